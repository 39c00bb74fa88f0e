"""Quote the sentences that are closest to a question, each with its author and date."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from actors.chatting.interface import AnswerRequest, ChatPassage, Reply
from actors.chatting.toolbox import SEARCH_LABEL
from actors.knowing.profile.citations import cite_entries, contains_words, introduce_author, may_answer_for_owner
from actors.knowing.similarity import SimilarityService
from offline.text.sentence_types import keep_statements
from parley.description import format_day
from parley.errors import RetrievalError
from parley.iterables import keep_first
from parley.profile.entries import Profile, ProfileEntry
from parley.text.quotation import FIRST_PERSON, quote_text, split_quotable
from parley.text.words import collect_stems, measure_overlap, normalise_text

_MIN_SCORE = 0.38
_ALL_WORDS_BONUS = 0.3
_NEAR_MISS_PENALTY = 0.1
_MIN_GUEST_SCORE = 0.55  # a guest does not know the person's notes, and would take a near miss for the answer
_SEARCH_MARGIN = 0.2  # below the best score
_MAX_COMPARED = 40
_MAX_SENTENCES = 3
_MAX_CHARS = 400


class _Excerpt(NamedTuple):
    """A sentence or two that a search may quote, and the passage that they are from."""

    text: str
    passage: ChatPassage


async def search_passages(question: str, request: AnswerRequest, similarity: SimilarityService) -> Reply | None:
    """Return up to three quotations with author and date, or None if nothing is close.

    `question` must refer to the twin's person in the first person.
    """
    found = _list_excerpts(question, request)
    unique = keep_first(found, lambda excerpt: (normalise_text(excerpt.text), excerpt.passage.evidence.speaker))
    excerpts = sorted(unique, key=lambda excerpt: -measure_overlap(question, excerpt.text))[:_MAX_COMPARED]

    scores = await _score_excerpts(question, excerpts, similarity)
    ranked = sorted(zip(scores, excerpts, strict=True), key=lambda pair: -pair[0])[:_MAX_SENTENCES]
    min_score = _MIN_SCORE if request.is_owner else _MIN_GUEST_SCORE
    results = [excerpt for score, excerpt in ranked if score >= max(min_score, ranked[0][0] - _SEARCH_MARGIN)]
    if not results:
        return None

    return Reply(
        kind="search",
        text="\n".join([SEARCH_LABEL, *(_format_result(result, request) for result in results)]),
        evidence=tuple(dict.fromkeys(result.passage.evidence for result in results)),
    )


async def _score_excerpts(query: str, excerpts: Sequence[_Excerpt], similarity: SimilarityService) -> list[float]:
    """Score each excerpt against the query by cosine, or by shared words while the embedder is unavailable.

    Having all of the query's words earns a bonus. Having only some costs, because that tends to be a near
    miss: the sister's town for the brother's.
    """
    try:
        [cosines] = await similarity.compare([query], [text for text, _ in excerpts])
        scores = cosines.tolist()
    except RetrievalError:
        scores = [measure_overlap(query, text) for text, _ in excerpts]

    for index, (text, passage) in enumerate(excerpts):
        if measure_overlap(query, text) == 1:
            scores[index] += _ALL_WORDS_BONUS
        if 0 < measure_overlap(query, passage.evidence.quote) < 1:
            scores[index] -= _NEAR_MISS_PENALTY
    return scores


def _list_excerpts(question: str, request: AnswerRequest) -> Iterator[_Excerpt]:
    """Yield what a search may quote: the sentences of retrieved passages, then the quotes of related entries.

    Outdated sentences are left out, and so is another author's "I" if the question is about the owner.
    """
    is_about_owner = FIRST_PERSON.search(question) is not None
    for passage in request.passages:
        evidence = passage.evidence
        if evidence.source in ("profile", "graph"):
            continue
        replaced = [entry for entry in passage.superseded if not _has_only_expired(entry, request.profile)]
        for text in _split_text(keep_statements(evidence.quote) if evidence.source == "chat" else evidence.quote):
            is_about_author = not may_answer_for_owner(evidence) and FIRST_PERSON.search(text)
            is_outdated = any(contains_words(text, entry.quote) for entry in replaced)
            if not (is_outdated or (is_about_owner and is_about_author) or contains_words(request.message, text)):
                yield _Excerpt(text, passage)

    related = (
        entry
        for entry in request.profile.current
        if entry.id in request.entry_ranks or measure_overlap(question, entry.quote)
    )
    skipped = {entry.quote for passage in request.passages for entry in passage.superseded}
    skipped |= {entry.quote for entry in request.recorded.entries}
    by_quote = {entry.quote: entry for entry in related if entry.quote not in skipped}
    for quote, entry in by_quote.items():
        written_at = entry.stated_at if entry.is_dated else None
        narrow = [entry] if entry.is_narrow else []
        yield _Excerpt(quote, ChatPassage(cite_entries([entry])[0], written_at, narrow=narrow))


def _has_only_expired(entry: ProfileEntry, profile: Profile) -> bool:
    """Return whether an entry ended only because its period ran out.

    A trip that is over still took place, unlike something that the person corrected or replaced.
    """
    return entry.superseded_at == entry.valid_until and entry.id not in profile.corrected


def _split_text(text: str) -> list[str]:
    """List sentences. A question, heading or label stays with the next, and one without a topic with the previous."""
    excerpts: list[str] = []
    lead = ""
    for sentence in filter(None, (part.strip(" -*\t") for part in split_quotable(text))):
        if sentence.endswith(("?", ":")) or sentence.startswith("#"):
            lead = f"{sentence} "
        elif excerpts and not lead and not _has_topic(sentence):  # It may reverse it: "But I don't."
            excerpts[-1] += f" {sentence}"
        else:
            excerpts.append(lead + sentence)
            lead = ""
    return excerpts


def _has_topic(sentence: str) -> bool:
    """Return whether a sentence has more than function words and contractions."""
    return any("'" not in stem for stem in collect_stems(sentence))


def _format_result(result: _Excerpt, request: AnswerRequest) -> str:
    """Format a search result as a list item with its author, its date and any restriction recorded from it."""
    evidence = result.passage.evidence
    written_at = result.passage.written_at
    day = f" ({format_day(written_at.astimezone(request.zone))})" if written_at else ""
    text = result.text if len(result.text) <= _MAX_CHARS else f"{result.text[:_MAX_CHARS]}…"
    author = "You wrote" if request.is_owner and evidence.whose == "own" else introduce_author(evidence)
    stated = [entry for entry in result.passage.narrow if contains_words(result.text, entry.quote)]
    narrow = "; ".join(map(request.describe, stated))
    return f"- {author}: {quote_text(text)}{day}" + (f". Recorded as: {narrow}." if narrow else "")
