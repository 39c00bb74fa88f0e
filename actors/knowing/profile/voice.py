"""Adapt a twin's answers to its person's writing style and to their ratings of earlier answers."""

from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import NamedTuple

from actors.knowing.profile.prompts import MANNER_INSTRUCTIONS
from parley.events.base import Event
from parley.events.chat import MessageSent
from parley.events.imports import ItemImported
from parley.events.twin import PreferenceStated, Retracted, WordsPosted
from parley.journal import StoredEvent
from parley.profile.decisions import AnswerRating, Manner, VoiceRequest
from parley.profile.entries import Profile
from parley.records import Evidence, Span
from parley.text.style import WritingStyle, describe_style, measure_style

_MAX_SAMPLE_TEXTS = 100
_MAX_SAMPLE_CHARS = 10_000
_TRAIT_THRESHOLD = 0.5  # weaker traits have no effect
_REQUESTED_CHANGES: dict[VoiceRequest, Manner] = {
    "shorter": Manner(length=-1),
    "longer": Manner(length=1),
    "more_formal": Manner(formality=1),
    "more_casual": Manner(formality=-1),
}


class _Text(NamedTuple):
    written_at: datetime
    version: int
    event_id: str
    text: str
    is_typed: bool
    span: Span | None


class WritingSample:
    """A person's latest 100 texts or 10,000 characters from their files, and as many that they typed into Parley."""

    def __init__(self) -> None:
        self._texts: dict[object, _Text] = {}  # by their place in a file, or else by journal ID
        self._measured: list[str] = []
        self._style = WritingStyle()

    def add(self, event_id: str, stored: StoredEvent) -> None:
        """Add the person's own writing in an event, if any. A sentence that states several things counts once."""
        if isinstance(stored.event, Retracted):
            retracted = set(stored.event.ids)
            self._texts = {place: kept for place, kept in self._texts.items() if kept.event_id not in retracted}

        text = extract_own_writing(stored.event)
        if not text:
            return

        span = stored.event.statement.span if isinstance(stored.event, PreferenceStated) else None
        place = (span.document, span.start) if span else event_id
        if isinstance(item := stored.event, ItemImported):
            span = Span(document=item.sha256, start=item.start, end=item.end)
        is_typed = isinstance(stored.event, MessageSent | WordsPosted)
        found = _Text(stored.occurred_at, stored.version, event_id, text[:_MAX_SAMPLE_CHARS], is_typed, span)
        self._texts.setdefault(place, found)
        if len(self._texts) > 4 * _MAX_SAMPLE_TEXTS:
            self._drop_oldest()

    @property
    def ids(self) -> list[str]:
        """The journal IDs of the sample's texts. Reading it drops the oldest texts beyond the sample's size."""
        self._drop_oldest()
        return [text.event_id for text in self._texts.values()]

    def cite_texts(self) -> Iterator[Evidence]:
        """Yield the newest texts from files, and then those typed into Parley. They may hold what must not be read."""
        self._drop_oldest()
        for kept in sorted(self._texts.values(), key=lambda kept: kept.is_typed):
            yield Evidence(
                id=kept.event_id,
                source="chat",
                quote=kept.text,
                whose="own",
                valid_from=kept.written_at,
                span=kept.span,
            )

    def measure(self) -> WritingStyle:
        """Return the texts' style. It is measured again only after they have changed."""
        self._drop_oldest()
        texts = [sample.text for sample in self._texts.values()]
        if texts != self._measured:
            self._style = measure_style(texts)
            self._measured = texts
        return self._style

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
    """Return the person's own prose in an event, without pasted text. It may be empty."""
    match event:
        case MessageSent(role="person"):
            return event.own_words
        case WordsPosted(pasted=()):
            return event.text
        case ItemImported() if event.is_own_writing and not event.revision.arrived_late:
            own = [passage.text for passage in event.passages if passage.own is not False]
            return event.text if len(own) == len(event.passages) else "\n".join(own)
        case PreferenceStated(statement=statement, revision=None) if statement.span:
            return statement.quote.rpartition("?")[2]  # only the answer in a form or a transcript
        case _:
            return ""


def build_style_prompt(profile: Profile, style: WritingStyle) -> str:
    """Describe the person's style for an LLM prompt, with the instructions from their ratings. It may be empty."""
    sentences = [describe_style(style, profile.name)]
    for trait, value in profile.tuning:
        if abs(value) >= _TRAIT_THRESHOLD:
            less, more = MANNER_INSTRUCTIONS[trait]
            sentences.append(more if value > 0 else less)
    return " ".join(sentences).strip()


def measure_manner(answer: str) -> Manner:
    """Measure how long and how casual one answer is, each from -1 to 1."""
    style = measure_style([answer])
    measured = Manner(length=(len(answer.split()) - 20) / 20, formality=-max(style.lower_case, style.emoji))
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
