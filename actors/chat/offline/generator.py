"""Answer offline with a command, a lookup, search results, or what the chat can do."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from actors.chat.confirmation import PROFILE_LINK
from actors.chat.decisions import FoundDecision
from actors.chat.interface import AnswerRequest, ChatPassage, CommandTarget, Reply, Selection, TextSink
from actors.chat.offline.availability import search_calendar
from actors.chat.offline.lookup import ProfileLookup, find_decision_topic, has_form, simplify_question
from actors.chat.workspace import ListWaiting, SearchDecisions, ToolResult, join_results
from actors.matching.similarity import SimilarityService
from actors.profile.citations import cite_entries, contains_words, introduce_author, may_answer_for_owner
from actors.profile.sentence_types import is_question_sentence, keep_statements
from actors.profile.voice import apply_style
from memory.retrieval.query import to_first_person
from parley.chat import AnswerKind, PageLink
from parley.commands import Command, parse_command
from parley.errors import RetrievalError
from parley.events.project import CONVERSATION
from parley.ports import Embedder
from parley.profile.description import format_day
from parley.profile.entries import Profile, ProfileEntry
from parley.text.foods import translate_food
from parley.text.numerals import digitise_numbers
from parley.text.quotation import FIRST_PERSON, quote_text, split_quotable
from parley.text.times import parse_time_pattern
from parley.text.words import collect_stems, measure_overlap, normalise_text

SEARCH_LABEL = "Search results, which may not answer this:"

_MIN_SCORE = 0.38
_ALL_WORDS_BONUS = 0.3
_NEAR_MISS_PENALTY = 0.1
_NO_NUMBER_PENALTY = 0.3
_MIN_GUEST_SCORE = 0.55  # a guest does not know the person's notes, and would take a near miss for the answer
_QUANTITY_QUESTIONS = ("how much", "how many", "how old", "how long", "how far", "what time", "what year")
_SEARCH_MARGIN = 0.2  # below the best score
_MAX_COMPARED = 40
_MAX_SENTENCES = 3
_MAX_CHARS = 400

DONT_KNOW = "I don't know: I found nothing about that."
_USE_THE_PAGE = "For advice, press “Recommend”. To open a room, vote or change your profile, use the page."
ONLY_SEARCHED = f"Without an LLM I can only search. {_USE_THE_PAGE}"
ABILITIES = (
    "Without an LLM I answer plain questions, such as “What do you know about me?”, “Am I free on 16 May?”, "
    f"“What did we decide?” or “What is waiting?”, and only search for the rest. {_USE_THE_PAGE}"
)

_PAGES = (
    PageLink(label="Our projects", fragment="#/projects"),
    PROFILE_LINK,
    PageLink(label="Your inbox", fragment="#/inbox"),
)
_NOT_DECIDED = "I found nothing on that in the decision log."
_WAITING_FORMS = ("what is waiting", "what is waiting for me")
_LIMIT_FORMS = ("portrait", "allergies", "food_limits", "limits", "food")  # which an unread sentence might answer
_MAX_QUESTION_CHARS = 500
_TYPE_WORDS = {"price_limit": "budget", "access_need": "access"}
AS_OF_FORM = "what held "
_PLAN_FORM = "what is in the plan"
_CLOSEST = "The closest in the decision log:"
_WHICH_DAY = 'Which day do you mean? Write, for example, "What held on 1 March?"'
# A decision's score is a cosine plus the weighted share of the question's words.
_NEAR = 0.3
_CLOSE = 0.5
_MARGIN = 0.15  # below the best score
_WORD_WEIGHT = 0.5
_MAX_RESULTS = 3

type _Scored = Sequence[tuple[float, FoundDecision]]


class _Excerpt(NamedTuple):
    """A sentence or two that a search may quote, and the passage that they are from."""

    text: str
    passage: ChatPassage


async def search_passages(question: str, request: AnswerRequest, similarity: SimilarityService) -> Reply | None:
    """Return up to three quotations with author and date, or None if nothing is close.

    `question` must refer to the twin's person in the first person.
    """
    unique: dict[object, _Excerpt] = {}
    for excerpt in _list_excerpts(question, request):
        unique.setdefault((normalise_text(excerpt.text), excerpt.passage.evidence.speaker), excerpt)
    excerpts = sorted(unique.values(), key=lambda excerpt: -measure_overlap(question, excerpt.text))[:_MAX_COMPARED]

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
    """Score by cosine, or by shared words while the embedder is unavailable.

    A passage with only some of the question's words tends to be a near miss: the sister's town for the brother's.
    """
    try:
        [cosines] = await similarity.compare([query], [text for text, _ in excerpts])
        scores = cosines.tolist()
    except RetrievalError:
        scores = [measure_overlap(query, text) for text, _ in excerpts]

    needs_number = query.lower().startswith(_QUANTITY_QUESTIONS)
    for index, (text, passage) in enumerate(excerpts):
        if measure_overlap(query, text) == 1:
            scores[index] += _ALL_WORDS_BONUS
        if 0 < measure_overlap(query, passage.evidence.quote) < 1:
            scores[index] -= _NEAR_MISS_PENALTY
        if needs_number and not any(map(str.isdigit, digitise_numbers(text.lower(), minimum=1))):
            scores[index] -= _NO_NUMBER_PENALTY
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
    skipped |= {entry.quote for entry in request.recorded}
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


class OfflineAnswerGenerator:
    """Answers chat messages without an LLM.

    Needs only the embedder, and still works while that is unavailable.
    """

    def __init__(self, embedder: Embedder) -> None:
        self._similarity = SimilarityService(embedder)

    async def answer(self, request: AnswerRequest, sink: TextSink) -> Reply:
        """Return a command, a lookup or search results. Any text goes to `sink` in one piece."""
        command = read_command(request.command_text)
        if command and not _opens_statement(command, request):
            return Reply(kind="command", command=command)
        reply = await self._compose_reply(request)
        if reply.kind == "unknown" and not request.is_owner:
            reply = Reply(kind="unknown", text=request.not_shared)
        if reply.text:
            await sink(reply.text)
        return reply

    async def select_targets(
        self, request: AnswerRequest, command: Command, candidates: Sequence[CommandTarget]
    ) -> Selection:
        """Choose what a command applies to by its words."""
        return match_targets(command, candidates)

    async def search(self, request: AnswerRequest) -> Reply | None:
        """Return the entries that the message plainly asks for, or else what resembles it, if anything."""
        query = to_first_person(request.message.strip()[:_MAX_QUESTION_CHARS], [request.profile.name])
        entries = ProfileLookup(request).answer(query)
        if entries and entries.evidence:
            return entries.replace(text=f"{SEARCH_LABEL}\n{entries.text}")
        return await search_everything(query, request, self._similarity)

    async def _compose_reply(self, request: AnswerRequest) -> Reply:
        """Reply to a message that is no command: with a lookup, with search results, or without text to a statement."""
        message = request.message.strip()
        asked, question = _read_question(message, request.profile.name)
        is_statement = request.is_owner and bool(keep_statements(message))

        reply = await self._look_up(question, request)
        if reply:
            is_statement = is_statement and bool(asked)
        elif (is_statement and not asked) or any(asked in entry.quote for entry in request.recorded):
            return Reply(kind="recorded", is_statement=is_statement)
        else:
            reply = await self._search(question, request)

        if request.profile.unread and (reply.kind == "unknown" or has_form(question, *_LIMIT_FORMS)):
            note = f"Sentences that may state a limit, but that I could not read: {len(request.profile.unread)}."
            reply = reply.replace(
                text=f"{reply.text}\n{note} Check them in your profile.", links=(*reply.links, PROFILE_LINK)
            )
        return reply.replace(is_statement=is_statement)

    async def _search(self, question: str, request: AnswerRequest) -> Reply:
        """Reply with search results, or admit that there are none.

        The owner is told that the twin only searched: a request must not seem to have been carried out.
        """
        reply = await search_everything(question, request, self._similarity)
        if reply is None:
            return _admit_no_result(question, request)
        return reply.replace(text=f"{reply.text}\n{ONLY_SEARCHED}") if request.is_owner else reply

    async def _look_up(self, question: str, request: AnswerRequest) -> Reply | None:
        """Answer a question of a known form from the inbox, the decision log, the profile or the calendar."""
        if request.is_owner and request.tools and simplify_question(question) in _WAITING_FORMS:
            looked_up = await request.tools.look_up(ListWaiting(), request)
            waiting = join_results("profile", looked_up.results)
            return Reply(kind="profile", text=waiting.text, evidence=waiting.evidence, links=waiting.links)
        if reply := await look_up_decisions(question, request, self._similarity):
            return reply

        reply = ProfileLookup(request).answer(question)
        if reply is None or reply.kind != "profile":
            return reply
        text = apply_style(reply.text, reply.evidence, request.profile, request.style, opening=not request.history)
        return reply.replace(text=text)


def needs_search(message: str, name: str) -> bool:
    """Return whether the offline reply to the owner's message may use search results. That to a statement does not."""
    asked, question = _read_question(message.strip(), name)
    is_about_log = asks_for_decision(question) or simplify_question(question).startswith(AS_OF_FORM)
    return bool(asked) or not keep_statements(message.strip()) or is_about_log or has_form(question, "portrait")


def _read_question(message: str, name: str) -> tuple[str, str]:
    """Return the sentences that ask something, and those, or else the whole message, in the first person."""
    asked = " ".join(sentence for sentence in split_quotable(message) if not keep_statements(sentence))
    return asked, to_first_person((asked or message)[:_MAX_QUESTION_CHARS], [name])


async def search_everything(query: str, request: AnswerRequest, similarity: SimilarityService) -> Reply | None:
    """Search the decisions, the calendar and the texts. Return None if nothing is close, or the query has no topic."""
    if not collect_stems(query):
        return None
    calendar = search_calendar(query, request)
    if calendar:  # Its file would give the same appointments again.
        files = {coverage.source_file for coverage in request.profile.calendars}
        passages = [passage for passage in request.passages if passage.evidence.source_file not in files]
        request = replace(request, passages=passages)

    decisions, texts = await search_with_decisions(query, request, similarity)
    found = [part for part in (decisions, calendar, texts) if part]
    if not found:
        return None
    return Reply(
        kind="search",
        text="\n".join(part.text for part in found),
        evidence=tuple(evidence for part in found for evidence in part.evidence),
        links=decisions.links if decisions else (),
    )


def _opens_statement(command: Command, request: AnswerRequest) -> bool:
    """Return whether a bare "forget it" only opens a sentence that was recorded, as in "Forget it, I love jazz"."""
    return command.is_bare_forget and any(contains_words(entry.quote, command.quote) for entry in request.recorded)


def _admit_no_result(question: str, request: AnswerRequest) -> Reply:
    """Say that nothing was found, and add what the chat can do, how much the profile holds, and where to go on."""
    if request.decisions and asks_for_decision(question):
        return Reply(kind="unknown", text=_NOT_DECIDED)
    text = f"{DONT_KNOW} {ABILITIES}" if collect_stems(question) else ABILITIES
    counts = f"Entries in your profile: {len(request.profile.current)}. Hard limits: {len(request.profile.limits)}."
    return Reply(kind="unknown", text=f"{text}\n{counts}", links=_PAGES)


def read_command(text: str) -> Command | None:
    """Return the command in the owner's own words, with any question that comes with it."""
    command = parse_command(text)
    if command is None:
        return None
    others = split_quotable(text.replace(command.quote, "").strip())
    return command.replace(question=" ".join(filter(is_question_sentence, others)))


def match_targets(command: Command, candidates: Sequence[CommandTarget]) -> Selection:
    """Select what has every word of the topic. Without a topic, select what was just talked about.

    Only what is named is certain, and a hard limit never is, unless it is to be kept private. "That" is certain where
    the privacy filter has already applied the request.
    """
    is_secrecy = command.action == "keep_private"
    if not command.topic:
        recent = [target for target in candidates if target.recent]
        is_applied = all(target.entry and target.entry.confidential for target in recent)
        return Selection(recent, certain=is_secrecy and is_applied)

    named = _match_topic(command, candidates)
    has_limit = any(target.entry and target.entry.value.is_hard for target in named)
    return Selection(named, certain=is_secrecy or not has_limit)


def _match_topic(command: Command, candidates: Sequence[CommandTarget]) -> list[CommandTarget]:
    """List the candidates whose text has every word of the command's topic, then the entries whose quote has."""
    spellings = (command.topic, translate_food(command.topic))
    topics = [stems for stems in map(collect_stems, spellings) if stems]
    named = [target for target in candidates if any(topic <= _list_stems(target) for topic in topics)]
    explained = {key for target in named if target.entry for key in target.sentences}

    quoted = []
    for target in candidates:
        entry = target.entry
        if entry is None or not explained.isdisjoint(target.sentences):
            continue
        if not any(topic <= collect_stems(entry.quote) for topic in topics):
            continue
        # If only the quote has the topic ("I'm coeliac, like my sister"), a hard limit was probably not meant.
        if command.action == "keep_private" or not entry.value.is_hard or topics[0] & _list_stems(target):
            quoted.append(target)
    return named + quoted


def _list_stems(target: CommandTarget) -> frozenset[str]:
    """Return the stems by which a target can be named: those of its text and, for an entry, of its type."""
    entry = target.entry
    if entry is None:
        return collect_stems(target.text)
    return collect_stems(f"{target.text} {_TYPE_WORDS.get(entry.value.type, entry.value.type)}")


def asks_for_decision(question: str) -> bool:
    """Return whether a question has the form "What did we decide …?" or "What is in the plan?"."""
    return find_decision_topic(question) is not None or simplify_question(question) == _PLAN_FORM


async def look_up_decisions(question: str, request: AnswerRequest, similarity: SimilarityService) -> Reply | None:
    """Answer "What did we decide …?", "What held on …?" or "What is in the plan?", or else return None."""
    plain = simplify_question(question)
    topic = find_decision_topic(question)
    if plain.startswith(AS_OF_FORM):
        return await _look_up_day(plain.removeprefix(AS_OF_FORM), request)

    newest = sorted(request.decisions, key=lambda found: found.decision.valid_at, reverse=True)
    if plain == _PLAN_FORM:
        plans = [found for found in newest if found.is_plan] or [found for found in newest if found.decision.items]
        return _quote("profile", "From the decision log:", plans, "", request)
    if topic is None:
        return None
    if not collect_stems(topic):
        return _quote("profile", "The latest in the decision log:", newest, "", request)
    scored = await _score_decisions(topic, request.decisions, similarity)
    return _quote("profile", _CLOSEST, _select_best(scored, _NEAR), topic, request)


async def search_with_decisions(
    question: str, request: AnswerRequest, similarity: SimilarityService
) -> tuple[Reply | None, Reply | None]:
    """Return the standing decisions that are close to a question, and the closest passages. Either may be None.

    What the group wrote must not pass for its decision. So a message comes with the decision that it is about, and is
    left out if that decision has since replaced another.
    """
    scored = await _score_decisions(question, request.decisions, similarity)
    passages: list[ChatPassage] = []
    subjects: dict[str, list[FoundDecision]] = {}  # the decisions that each passage is about, by its ID
    for passage in request.passages:
        text = passage.evidence
        if request.decisions and (text.source == "context" or text.source_file == CONVERSATION):
            subjects[text.id] = _select_best(await _score_decisions(text.quote, request.decisions, similarity), _CLOSE)
        if not _is_overtaken(passage, [*subjects.get(text.id, ()), *_select_best(scored, _NEAR)]):
            passages.append(passage)

    found = await search_passages(question, replace(request, passages=passages), similarity)
    close = _select_best(scored, _CLOSE)
    for text in found.evidence if found else ():
        close += [decision for decision in subjects.get(text.id, [])[:1] if decision not in close]
    return _quote("search", _CLOSEST, close, question, request), found


async def _look_up_day(words: str, request: AnswerRequest) -> Reply | None:
    """Answer "What held on <words>?" from the decision log, or ask for the day. None if there is no log to read."""
    today = request.now.astimezone(request.zone).date()
    time = parse_time_pattern(words, today, "latest")
    if not request.tools:
        return None
    if not time.dates:
        return Reply(kind="profile", text=_WHICH_DAY) if request.decisions else None

    tool = SearchDecisions(query=time.rest, as_of=min(time.dates[0].last, today))
    looked_up = await request.tools.look_up(tool, request)
    return _join("profile", looked_up.results)


async def _score_decisions(query: str, found: Sequence[FoundDecision], similarity: SimilarityService) -> _Scored:
    """Score each decision by its wording that is closest to a query, and return them best first.

    Only shared words count while the embedder is down.
    """
    texts = [text for decision in found for text in decision.wordings]
    scores = {text: _WORD_WEIGHT * measure_overlap(query, text) for text in texts}
    with suppress(RetrievalError):
        cosines = (await similarity.compare([query], list(scores)))[0].tolist()
        scores = {text: scores[text] + cosine for text, cosine in zip(scores, cosines, strict=True)}
    scored = [(max(scores[text] for text in decision.wordings), decision) for decision in found]
    return sorted(scored, key=lambda pair: -pair[0])


def _select_best(scored: _Scored, minimum: float) -> list[FoundDecision]:
    """Keep the decisions that score at least `minimum`, and nearly as well as the best one."""
    return [decision for score, decision in scored if score >= max(minimum, scored[0][0] - _MARGIN)]


def _is_overtaken(passage: ChatPassage, found: Sequence[FoundDecision]) -> bool:
    """Return whether a passage is a message that the group wrote before one of these decisions replaced another."""
    evidence = passage.evidence
    if evidence.source_file != CONVERSATION or passage.written_at is None:
        return False
    return any(match.decision.supersedes and passage.written_at <= match.decision.valid_at for match in found)


def _quote(
    kind: AnswerKind, heading: str, found: Sequence[FoundDecision], query: str, request: AnswerRequest
) -> Reply | None:
    """Build a reply that cites up to three decisions below a heading, the first in full. None if there are none."""
    if not found:
        return None
    cited = [decision.cite(query, request.zone, in_full=decision is found[0]) for decision in found[:_MAX_RESULTS]]
    return _join(kind, [ToolResult(heading), *cited])


def _join(kind: AnswerKind, results: Sequence[ToolResult]) -> Reply:
    """Build a reply with one line for each tool result."""
    answer = join_results(kind, results)
    return Reply(kind=kind, text=answer.text, evidence=answer.evidence, links=answer.links)
