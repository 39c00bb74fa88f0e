"""Adapt a twin's answers to its person's writing style and to their ratings of earlier answers."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import datetime
from statistics import median
from typing import NamedTuple

from actors.profile.prompts import MANNER_INSTRUCTIONS
from actors.profile.sentence_types import keep_statements
from parley.events.base import Event
from parley.events.chat import MessageSent
from parley.events.imports import ItemImported
from parley.events.twin import PreferenceStated, WordsPosted
from parley.journal import StoredEvent
from parley.profile.decisions import AnswerRating, Manner, VoiceRequest
from parley.profile.entries import Profile
from parley.profile.tastes import Preference
from parley.records import Evidence
from parley.text.quotation import split_by_author, split_quotable
from parley.text.style import StyleTally, describe_style, measure_formality, measure_median_length

_MAX_SAMPLE_TEXTS = 100
_MAX_SAMPLE_CHARS = 10_000
_MIN_QUOTES = 5
_MIN_SENTENCES = 10  # from which offline answers imitate the style
_TRAIT_THRESHOLD = 0.5  # weaker traits have no effect
_REQUESTED_CHANGES: dict[VoiceRequest, Manner] = {
    "shorter": Manner(length=-1),
    "longer": Manner(length=1),
    "more_formal": Manner(formality=1),
    "more_casual": Manner(formality=-1),
}
_CONTRACTIONS = {"I am": "I'm", "I would": "I'd", "do not": "don't", "cannot": "can't", "That is": "That's"}
_GREETINGS_WITH_NAME = frozenset({"dear", "liebe", "lieber", "sehr geehrte"})


class _Text(NamedTuple):
    written_at: datetime
    version: int
    event_id: str
    text: str
    is_typed: bool


class WritingSample:
    """A person's latest 100 texts or 10,000 characters from their files, and as many that they typed into Parley."""

    def __init__(self) -> None:
        self._texts: dict[object, _Text] = {}  # by their place in a file, or else by journal ID
        self._counted: set[_Text] = set()
        self._tally = StyleTally()

    def add(self, event_id: str, stored: StoredEvent) -> None:
        """Add the person's own writing in an event, if any. A sentence that states several things counts once."""
        text = extract_own_writing(stored.event)
        if not text:
            return

        span = stored.event.statement.span if isinstance(stored.event, PreferenceStated) else None
        place = (span.document, span.start) if span else event_id
        is_typed = isinstance(stored.event, MessageSent | WordsPosted)
        found = _Text(stored.occurred_at, stored.version, event_id, text[:_MAX_SAMPLE_CHARS], is_typed)
        self._texts.setdefault(place, found)
        if len(self._texts) > 4 * _MAX_SAMPLE_TEXTS:
            self._drop_oldest()

    @property
    def ids(self) -> list[str]:
        """The journal IDs of the sample's texts. Reading it drops the oldest texts beyond the sample's size."""
        self._drop_oldest()
        return [text.event_id for text in self._texts.values()]

    def count_style(self) -> StyleTally:
        """Return the texts' style. Only those that have come or gone since the last call are counted."""
        self._drop_oldest()
        texts = set(self._texts.values())
        for added in texts - self._counted:
            self._tally += StyleTally.from_text(added.text)
        for dropped in self._counted - texts:
            self._tally -= StyleTally.from_text(dropped.text)
        self._counted = texts
        return self._tally

    def _drop_oldest(self) -> None:
        """Keep the newest 100 texts or about 10,000 characters of chats and posts, and as much from imported files."""
        newest_first = sorted(self._texts.items(), key=lambda item: item[1], reverse=True)
        self._texts = {}

        texts: Counter[bool] = Counter()
        chars: Counter[bool] = Counter()
        for place, sample in newest_first:
            if texts[sample.is_typed] < _MAX_SAMPLE_TEXTS and chars[sample.is_typed] < _MAX_SAMPLE_CHARS:
                self._texts[place] = sample
                texts[sample.is_typed] += 1
                chars[sample.is_typed] += len(sample.text)


def extract_own_writing(event: Event) -> str:
    """Return the person's own prose in an event, without pasted text or questions. It may be empty."""
    match event:
        case MessageSent(role="person"):
            parts = split_by_author(event.content, 0, event.pasted)
            return "\n".join(keep_statements(text) for text, _, _, own in parts if own)
        case WordsPosted(pasted=()):
            return event.text
        case ItemImported() if event.is_own_writing and not event.revision.arrived_late:
            own = [passage.text for passage in event.passages if passage.own is not False]
            return event.text if len(own) == len(event.passages) else "\n".join(own)
        case PreferenceStated(statement=statement, revision=None) if statement.span:
            return statement.quote.rpartition("?")[2]  # only the answer in a form or a transcript
        case _:
            return ""


def build_style_prompt(profile: Profile, tally: StyleTally | None = None) -> str:
    """Describe the person's style for an LLM prompt, or return "" if too little is known.

    The profile's quotes are used if the tally is missing or too small. Instructions from ratings are appended.
    """
    measured = describe_style(tally, profile.name) if tally else ""
    sentences = [measured or _describe_quotes(profile)]
    for trait, value in profile.tuning:
        if abs(value) >= _TRAIT_THRESHOLD:
            less, more = MANNER_INSTRUCTIONS[trait]
            sentences.append(more if value > 0 else less)
    return " ".join(sentences).strip()


def _describe_quotes(profile: Profile) -> str:
    """Describe the person's style in one sentence from their entries' quotes, or return "" below five quotes."""
    quotes = list(dict.fromkeys(entry.quote.strip() for entry in profile.entries if entry.origin != "form"))
    if len(quotes) < _MIN_QUOTES:
        return ""

    length = median(len(quote.split()) for quote in quotes)
    if length <= 6:
        manner = "in very short sentences"
    elif length <= 12:
        manner = "in short sentences"
    else:
        manner = "in full sentences"

    lively = sum("!" in quote for quote in quotes) / len(quotes) >= 0.3
    extra = " with some exclamation marks" if lively else ""
    return f"You write {manner}{extra}."


def estimate_manner(tally: StyleTally, tuning: Manner) -> Manner:
    """Combine the person's measured style with the `tuning` from their ratings.

    Below ten sentences, only the tuning counts.
    """
    if tally.sentences < _MIN_SENTENCES:
        return tuning
    written = Manner(
        length=(measure_median_length(tally) - 11) / 14,
        formality=5 * ((measure_formality(tally) or 0.5) - 0.5),
        greeting=1.5 * sum(tally.greetings.values()) / tally.texts,
    )
    return _shift_manner(_shift_manner(Manner(), written, 0.9), tuning, 1.5)


def measure_manner(answer: str) -> Manner:
    """Measure the length, formality and greeting of one answer, each from -1 to 1."""
    tally = StyleTally.from_text(answer)
    spelt_out = any(long in answer for long in _CONTRACTIONS)
    formal = -1 if tally.register_marks.get("contraction") else int(spelt_out)
    measured = Manner(length=(tally.words - 20) / 20, formality=formal, greeting=len(tally.greetings))
    return _shift_manner(Manner(), measured, 1)


def derive_tuning(ratings: Iterable[AnswerRating]) -> Manner:
    """Accumulate a style adjustment from ratings, oldest first.

    An explicit request applies in full. Otherwise the style moves towards a rewrite or a well-rated answer, and away
    from a poorly rated one.
    """
    tuning = Manner()
    for rating in ratings:
        if rating.style_change is not None:
            tuning = _shift_manner(tuning, _REQUESTED_CHANGES[rating.style_change], 1)
        elif rating.rewrite is not None:
            difference = _shift_manner(measure_manner(rating.rewrite), rating.manner, -1)
            tuning = _shift_manner(tuning, difference, _TRAIT_THRESHOLD)
        elif rating.voice is not None:
            tuning = _shift_manner(tuning, rating.manner, (rating.voice - 3) / 8)
    return tuning


def _shift_manner(manner: Manner, by: Manner, factor: float) -> Manner:
    """Return `manner + factor * by`, with each trait kept between -1 and 1."""
    return Manner(**{name: round(max(-1, min(1, value + factor * getattr(by, name))), 3) for name, value in manner})


def apply_style(answer: str, evidence: Sequence[Evidence], profile: Profile, tally: StyleTally, opening: bool) -> str:
    """Adjust the length and formality of an offline answer to the person's style.

    Args:
        answer: The answer's text.
        evidence: What it cites. Without any, the answer is returned unchanged.
        profile: Supplies the tuning from ratings.
        tally: The person's writing statistics.
        opening: It is the session's first answer, so it may get their usual greeting.
    """
    manner = estimate_manner(tally, profile.tuning)
    if not evidence:
        return answer

    answer = _adjust_length(answer, evidence, profile, manner.length)
    if abs(manner.formality) >= _TRAIT_THRESHOLD:
        for sentence in split_quotable(answer):
            verbatim = any(sentence.rstrip(".") in cited.quote for cited in evidence)
            if '"' not in sentence and (not verbatim or abs(profile.tuning.formality) >= _TRAIT_THRESHOLD):
                answer = answer.replace(sentence, _adjust_contractions(sentence, manner.formality > 0), 1)

    if opening and manner.greeting >= _TRAIT_THRESHOLD:
        greetings = sorted(tally.greetings.keys() - _GREETINGS_WITH_NAME)
        greeting = max(greetings, key=lambda word: tally.greetings[word], default="hello")
        answer = f"{greeting.capitalize()}{'.' if manner.formality > 0 else '!'} {answer}"
    return answer


def _adjust_length(answer: str, evidence: Sequence[Evidence], profile: Profile, length: float) -> str:
    """Cut an answer for a person who writes briefly, or add a closing sentence for one who writes at length.

    Only lists of preferences are cut. Lists of allergies or times must stay complete.
    """
    preferences = {entry.id for entry in profile.current if isinstance(entry.value, Preference)}
    if length <= -_TRAIT_THRESHOLD and all(cited.id in preferences for cited in evidence):
        return " ".join(list(split_quotable(answer))[: 2 if length <= -0.9 else 3])
    if length >= _TRAIT_THRESHOLD and all(cited.whose == "own" for cited in evidence):
        return f"{answer} That's how I put it {'in writing' if evidence[0].source_file else 'when we talked'}."
    return answer


def _adjust_contractions(sentence: str, formal: bool) -> str:
    """Spell out contractions such as "I'm" if `formal`, and otherwise introduce them."""
    for long, short in _CONTRACTIONS.items():
        sentence = re.sub(rf"\b{short if formal else long}(?= \w)", long if formal else short, sentence)
    return sentence
