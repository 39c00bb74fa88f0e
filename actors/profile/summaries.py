"""Summarise chat sessions, by quoting key sentences or with an LLM.

Only the person's own non-private sentences are used. A guest's words must not become their memory, the twin's answers
come from that memory already, and private text must reach neither a summary nor an LLM.
"""

import json
import math
import re
from collections import Counter
from collections.abc import Callable, Sequence
from datetime import datetime
from itertools import groupby

from pydantic import AwareDatetime, Field

from actors.profile.prompts import SESSION_SUMMARY_PROMPT
from actors.profile.sentence_types import keep_statements
from parley.events.chat import ChatTurn
from parley.journal import StoredEvent
from parley.llm.answers import ask_and_read, compose_prompt, get_numbered
from parley.llm.job import Job
from parley.llm.masking import mask_messages
from parley.ports import ChatMessage, ChatModel
from parley.records import Value
from parley.text.locale import get_locale
from parley.text.quotation import FIRST_PERSON, quote_text
from parley.text.style import find_own_sentences
from parley.text.style_forms import PERSONAL, SLANG
from parley.text.words import fold_text, list_content_words, split_words, stem

MAX_SENTENCES = 3
MAX_QUOTE_CHARS = 280
_MAX_SCORED_WORDS = 8  # Further content words do not raise a sentence's score.
_DUPLICATE_OVERLAP = 0.75  # of the shorter sentence's stems
_MIN_RELATIVE_SCORE = 0.6  # of the best sentence's score

_GERMAN_STOP_WORDS = (*get_locale("de").detect.words.split(), "da", "wo", "zusammen")
_FILLER_WORDS = frozenset(fold_text(word) for word in (*_GERMAN_STOP_WORDS, *PERSONAL, *SLANG))


MIN_TURNS = 4
"""A session needs this many turns of at least `MIN_TURN_WORDS` words, by any speaker."""
MIN_TURN_WORDS = 3
MAX_PROMPT_CHARS = 12_000

FindPrivateSpans = Callable[[str], list[tuple[int, int]]]
"""Returns the private [start, end) character spans of a text."""

_LAYOUT_MARKS = re.compile(r"\A[\s#>|`~*=•-]+|[\r\n]")
_NUMBER_OR_LINK = re.compile(r"\d+|[a-z]+://\S+|www\.\S+")


class TurnSentence(Value):
    """A verbatim sentence of the person, with the journal ID and the time of its turn."""

    id: str
    at: AwareDatetime
    text: str

    @property
    def quote(self) -> str:
        """The sentence, truncated at a word boundary if it exceeds `MAX_QUOTE_CHARS`."""
        if len(self.text) <= MAX_QUOTE_CHARS:
            return self.text
        head = self.text[:MAX_QUOTE_CHARS]
        return f"{head.rsplit(maxsplit=1)[0]} …"

    @property
    def is_question(self) -> bool:
        """Whether it ends in a question mark, ignoring trailing emoji."""
        return "?" in self.text and not any(map(str.isalnum, self.text.rpartition("?")[2]))


def select_key_sentences(sentences: Sequence[TurnSentence]) -> list[TurnSentence]:
    """Select up to three informative sentences in their original order, or none if nothing is stated.

    Rare words, the first person and a late position raise a sentence's score. Questions and requests count for a third.
    Near-duplicates and sentences far below the best score are left out.
    """
    stems = [_collect_content_stems(sentence.text) for sentence in sentences]
    scores = _score_sentences(sentences, stems)
    if not any(scores[index] and not _is_request(sentence) for index, sentence in enumerate(sentences)):
        return []

    chosen: list[int] = []
    threshold = _MIN_RELATIVE_SCORE * max(scores)
    for index in sorted(range(len(sentences)), key=lambda index: (-scores[index], index)):
        if (
            len(chosen) < MAX_SENTENCES
            and scores[index] >= threshold
            and not any(_is_near_duplicate(stems[index], stems[other]) for other in chosen)
        ):
            chosen.append(index)
    return [sentences[index] for index in sorted(chosen)]


def _collect_content_stems(sentence: str) -> frozenset[str]:
    """Return the stems of a sentence's words, without stop words, pronouns and slang."""
    return frozenset(
        stem(word) for word in list_content_words(sentence[: 4 * MAX_QUOTE_CHARS]) if word not in _FILLER_WORDS
    )


def _score_sentences(sentences: Sequence[TurnSentence], stems: Sequence[frozenset[str]]) -> list[float]:
    """Score how informative each sentence is, given its `stems`. One with fewer than two gets 0."""
    frequencies = Counter(word for words in stems for word in words)
    max_rarity = _MAX_SCORED_WORDS * math.log(1 + len(sentences))

    scores: list[float] = []
    for position, (sentence, words) in enumerate(zip(sentences, stems, strict=True), 1):
        if len(words) < 2:
            scores.append(0.0)
            continue
        rarities = sorted((math.log(1 + len(sentences) / frequencies[word]) for word in words), reverse=True)
        score = sum(rarities[:_MAX_SCORED_WORDS]) / max_rarity + 0.2 * position / len(sentences)
        if FIRST_PERSON.search(sentence.quote):
            score += 0.5
        score = max(score, 0.01)
        scores.append(score / 3 if _is_request(sentence) else score)
    return scores


def _is_request(sentence: TurnSentence) -> bool:
    """Return whether a sentence asks or requests something instead of stating it."""
    return sentence.is_question or not keep_statements(sentence.text)


def _is_near_duplicate(stems: frozenset[str], other: frozenset[str]) -> bool:
    """Return whether two sentences share at least three quarters of the shorter one's stems."""
    return len(stems & other) >= _DUPLICATE_OVERLAP * min(len(stems), len(other))


class SessionSummary(Value):
    """A session summary. `evidence` holds the journal IDs of its source turns, oldest first."""

    text: str
    evidence: tuple[str, ...]


async def summarise_session(
    turns: Sequence[StoredEvent[ChatTurn]], person_name: str, model: ChatModel | None, *, private: FindPrivateSpans
) -> SessionSummary | None:
    """Summarise the person's plans, preferences and decisions in at most three sentences.

    Args:
        turns: The chat turns of one session, in any order.
        person_name: The name to use in the summary.
        model: Writes the summary. If it is None, key sentences are quoted instead.
        private: Finds the text to leave out.

    Returns:
        The summary, or None if the session is too short or has no usable statement.

    Raises:
        LlmError: The LLM gave no usable summary.
    """
    ordered = sorted(turns, key=lambda turn: turn.version)
    sentences = list_public_sentences(ordered, private)
    if _count_substantial_turns(ordered, sentences) < MIN_TURNS:
        return None
    if not select_key_sentences(sentences):
        return None
    if model is None:
        return _quote_key_sentences(sentences, person_name)
    return await SUMMARISE.run(model, sentences, person_name)


def list_public_sentences(turns: Sequence[StoredEvent[ChatTurn]], private: FindPrivateSpans) -> list[TurnSentence]:
    """List the person's own sentences that overlap no private span.

    Messages are checked both separately and joined, because "Please don't tell anyone." refers to the previous one.
    """
    own = [turn for turn in turns if turn.event.role == "person"]
    texts = [turn.event.content for turn in own]
    joint_spans = _find_joint_private_spans(texts, private)

    sentences = []
    for turn, text, joint in zip(own, texts, joint_spans, strict=True):
        hidden = [*private(text), *joint]
        for start, end in find_own_sentences(text):
            if not any(max(start, hidden_start) < min(end, hidden_end) for hidden_start, hidden_end in hidden):
                sentences.append(TurnSentence(id=str(turn.id), at=turn.occurred_at, text=text[start:end]))
    return sentences


def _find_joint_private_spans(texts: Sequence[str], private: FindPrivateSpans) -> list[list[tuple[int, int]]]:
    """Return each message's private spans when all messages are read as one paragraph."""
    lines = [_LAYOUT_MARKS.sub(lambda match: " " * len(match[0]), text) for text in texts]
    whole = ""
    begins: list[int] = []
    for line in lines:
        begins.append(len(whole))
        whole += line + (" " if line.rstrip().endswith((".", "!", "?", "…", ":")) else ". ")

    spans = private(whole)
    return [
        [(start - begin, end - begin) for start, end in spans if start < begin + len(line) and begin < end]
        for begin, line in zip(begins, lines, strict=True)
    ]


def _count_substantial_turns(turns: Sequence[StoredEvent[ChatTurn]], sentences: Sequence[TurnSentence]) -> int:
    """Count the turns with at least three words. Of the person's own turns, only the given `sentences` count."""
    others = [turn.event.content for turn in turns if turn.event.role != "person"]
    by_turn = groupby(sentences, key=lambda sentence: sentence.id)
    own = [" ".join(sentence.text for sentence in group) for _, group in by_turn]
    return sum(len(split_words(text)) >= MIN_TURN_WORDS for text in (*others, *own))


def _quote_key_sentences(sentences: Sequence[TurnSentence], name: str) -> SessionSummary:
    """Summarise without an LLM by quoting the key sentences: `On 3 May 2026 Ana said: "We book the hut."`."""

    def introduce(sentence: TurnSentence) -> str:
        """Return the words before a quote, such as "On 3 May 2026 Ana said"."""
        verb = "asked" if sentence.is_question else "said"
        return f"On {_format_day(sentence.at)} {name} {verb}"

    chosen = select_key_sentences(sentences)
    parts: list[str] = []
    for introduction, group in groupby(chosen, key=introduce):
        quotes = " ".join(quote_text(sentence.quote) for sentence in group)
        parts.append(f"{introduction}: {quotes}")
    return SessionSummary(text=" ".join(parts), evidence=_list_turn_ids(chosen))


def _format_day(at: datetime) -> str:
    """Format a day as in "3 May 2026"."""
    return f"{at.day} {at:%B %Y}"


def _list_turn_ids(sentences: Sequence[TurnSentence]) -> tuple[str, ...]:
    """Return the distinct journal IDs of the chat turns that the sentences are from, in order."""
    return tuple(dict.fromkeys(sentence.id for sentence in sentences))


class WrittenSummary(Value):
    """The summary, and the numbers `n` of the lines that it is based on."""

    summary: str = Field(max_length=1_500)
    citations: tuple[int, ...]


def _build_prompt(sentences: Sequence[TurnSentence], name: str) -> list[ChatMessage]:
    """Build the messages that ask for a summary, with the sentences as numbered lines of JSON."""
    lines = (
        json.dumps({"n": number, "on": sentence.at.date().isoformat(), "text": sentence.text}, ensure_ascii=False)
        for number, sentence in enumerate(sentences, 1)
    )
    fenced = "\n".join(line.replace("<", "\\u003c").replace(">", "\\u003e") for line in lines)
    return mask_messages(compose_prompt(SESSION_SUMMARY_PROMPT, f"The person is {name}.\n<said>\n{fenced}\n</said>"))


async def _generate_summary(model: ChatModel, sentences: Sequence[TurnSentence], name: str) -> SessionSummary:
    """Have the LLM summarise the latest sentences that fit its prompt. Raises LlmError."""
    shown = _take_latest(sentences)
    prompt = _build_prompt(shown, name)
    return await ask_and_read(model, prompt, WrittenSummary, lambda answer: _read_summary(answer, shown, name))


def _take_latest(sentences: Sequence[TurnSentence]) -> list[TurnSentence]:
    """Return the last sentences that fit the prompt, each truncated to the length of a quote."""
    kept: list[TurnSentence] = []
    budget = MAX_PROMPT_CHARS
    for sentence in reversed(sentences):
        budget -= len(sentence.quote)
        if budget < 0:
            break
        kept.append(TurnSentence(id=sentence.id, at=sentence.at, text=sentence.quote))
    return kept[::-1]


def _read_summary(generated: WrittenSummary, sentences: Sequence[TurnSentence], name: str) -> SessionSummary:
    """Date the LLM's summary. Raises ValueError if its citations are wrong, or it adds a number, date or link."""
    cited = [get_numbered(sentences, number, "line") for number in sorted(set(generated.citations))]
    text = " ".join(generated.summary.split())
    if not cited or not text:
        raise ValueError("write a summary, and cite its lines")

    said = [sentence.text.lower() for sentence in sentences]
    days = [sentence.at.date() for sentence in sentences]
    dates = [f"{day.day} {day.month} {day.year} {day.isoformat()}" for day in days]
    known = set(_NUMBER_OR_LINK.findall(" ".join([*said, *dates])))
    if added := set(_NUMBER_OR_LINK.findall(text.lower())) - known:
        raise ValueError(f"{min(added)!r} is not in the lines")

    first = _format_day(cited[0].at)
    last = _format_day(cited[-1].at)
    when = f"on {first}" if first == last else f"between {first} and {last}"
    return SessionSummary(text=f"From what {name} said {when}: {text}", evidence=_list_turn_ids(cited))


SUMMARISE = Job("answer", llm=_generate_summary)
