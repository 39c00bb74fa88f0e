"""What a person wants, how much, how hard, since when, on what evidence; what they decided and corrected."""

from collections import Counter
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Literal

from pydantic import AwareDatetime, Field

from parley.records import Span, Value


class PreferenceKind(StrEnum):
    LIKE = "like"
    DISLIKE = "dislike"
    DEALBREAKER = "dealbreaker"
    INTEREST = "interest"
    SKILL = "skill"
    RELATION = "relation"
    AVAILABILITY = "availability"
    FACT = "fact"


BINDING = (PreferenceKind.DEALBREAKER, PreferenceKind.AVAILABILITY)
"""The kinds that a veto can rest on."""

GIVEN_UP, FREED = "given up:", "freed:"
"""Begin the slot of a fact that tells an end, before the words for what is over: a pastime; an appointment."""

DatedBy = Literal["message", "header", "upload", "calendar"]
"""Where `valid_from` comes from: the message's own time, a date in the text's header, the upload, the calendar."""


PrivateMatter = Literal["health", "money", "beliefs", "law", "other"]


class Preference(Value):
    """One thing a person said about themselves.

    `object` is what it is about, as short as it can be said ("peanuts", "saturdays", "camping").
    `polarity` is +1 (wants, has, can), -1 (does not) or 0 (a plain fact); `strength` is 0..1.
    `slot` is what a later statement supersedes: the normalised object (see ingestion/statements/statement.py).
    `over` is what it was preferred to, where the person compared; `ranked` its place in their own order, from 1.
    `private`: nobody else is told. `confided`: because silence was asked for, not only because it is delicate.
    `valid_until` (exclusive) is when it stopped being so, where that is known: a job that ended, a course that is over.
    `written_at`: the date of its text, where its words ("since 2019") put `valid_from` elsewhere.
    """

    kind: PreferenceKind
    object: str = Field(min_length=1, max_length=300)
    slot: str = Field(min_length=1, max_length=300)
    polarity: Literal[-1, 0, 1]
    strength: float = Field(ge=0, le=1)
    quote: str
    valid_from: AwareDatetime
    dated_by: DatedBy
    valid_until: AwareDatetime | None = None
    source_file: str | None = None
    span: Span | None = None
    over: str | None = None
    private: bool = False
    confided: bool = True
    private_about: PrivateMatter | None = Field(default=None, exclude_if=lambda matter: matter is None)
    ranked: int | None = Field(default=None, ge=1, exclude_if=lambda place: place is None)
    written_at: AwareDatetime | None = Field(default=None, exclude_if=lambda at: at is None)

    @property
    def is_an_ending(self) -> bool:
        """It says that a diet, an allergy or a wheelchair's use is over: that supersedes it, and is no taste."""
        return self.slot.startswith(("diet:", "allergy:", "mobility:")) and not self.polarity

    @property
    def tells_what_is_over(self) -> bool:
        """A fact that was noted for what it ends: "I gave up driving"."""
        return self.slot.startswith((GIVEN_UP, FREED))

    @property
    def begins_later(self) -> bool:
        """It was told ahead: "from September I teach on Tuesdays"."""
        return self.written_at is not None and self.written_at < self.valid_from

    def reaches(self, start: datetime, end: datetime) -> bool:
        """Whether, by its own word, it holds at some time in [start, end)."""
        return (self.valid_until or end) > start and not (self.begins_later and self.valid_from >= end)


class Busy(Value):
    """A time the person is taken, [start, end). Opaque and not cancelled; the title stays with its twin.

    `unsure`: whole days that a program marked as free, which nobody may have chosen: neither taken nor free.
    On a card also what is left of a series that its person has quit.
    """

    start: AwareDatetime
    end: AwareDatetime
    title: str
    all_day: bool = False
    unsure: bool = False
    source_file: str | None = None
    span: Span | None = None


class KnownPreference(Value):
    """A preference as the card holds it. `evidence_id` is its journal id."""

    evidence_id: str
    preference: Preference
    superseded_at: datetime | None = None


class KnownBusy(Value):
    evidence_id: str
    busy: Busy


class CalendarSpan(Value):
    """A calendar was given for [start, end): inside it, a time that is not busy is free. Outside: unknown."""

    evidence_id: str
    start: AwareDatetime
    end: AwareDatetime
    source_file: str | None = None


CHOSEN, PASSED_OVER = 5.0, 1.5
"""What picking one of several says in scores: the rest was liked less, which is not to be against it."""


class Rated(Value):
    """One option of a decision: the person's own `score`, and what their twin had `expected` (0..5) how surely."""

    label: str
    score: float = Field(ge=0, le=5)
    expected: float | None = None
    confidence: float = 0.0


class Decision(Value):
    """An own choice or vote. Of several on one `subject` (a recommendation, `room/<id>#<issue>`) the last holds.

    `shared_in`: the project in whose room it was cast; only such votes help to predict other people.
    `strength`, `private`, `valid_until`: as of a Preference, and changed by the same corrections.
    """

    subject: str
    question: str
    options: tuple[Rated, ...] = Field(min_length=1)
    at: AwareDatetime
    why: str = ""
    shared_in: str | None = None
    strength: float = 0.8
    private: bool = False
    valid_until: AwareDatetime | None = None

    @property
    def best(self) -> Rated:
        return max(self.options, key=lambda each: each.score)

    @property
    def polarity(self) -> int:
        """Whether even the best option was wanted (1), left open (0) or turned down (-1)."""
        return vote_of(self.best.score)

    @property
    def told(self) -> str:
        """In the person's voice. Question and label may be somebody else's words, so they stand in quotation marks."""
        verb = {1: "chose", 0: "had no opinion on", -1: "turned down"}[self.polarity]
        label, question = (" ".join(text.replace('"', "'").split())[:300] for text in (self.best.label, self.question))
        return f'I {verb} "{label}" for "{question}". {self.why}'.strip()


def vote_of(score: float) -> int:
    """A score of 0..5 as disagree (-1), pass (0) or agree (1)."""
    return (score >= 3) - (score <= 2)


Change = Literal["confirm", "not_me", "not_any_more", "stronger", "weaker", "private", "not_private"]
Wish = Literal["shorter", "longer", "more_formal", "more_casual"]


class Manner(Value):
    """Each from -1 to 1, 0 the usual: terse to expansive, casual to formal, never greeting to always."""

    length: float = 0.0
    formality: float = 0.0
    greeting: float = 0.0


class Rating(Value):
    """Of the answer `evidence[0]`, whose `manner` was measured: 1 to 5 each. `rewrite`: how its person would put it."""

    evidence: tuple[str]
    manner: Manner
    content: int | None = None
    voice: int | None = None
    wish: Wish | None = None
    rewrite: str | None = None


class Correction(Value):
    """A person's word on the entries `evidence` of their card, and those entries as they are after it."""

    evidence: tuple[str, ...]
    change: Change
    preferences: dict[str, Preference] = Field(default_factory=dict)
    decision: Decision | None = None


class Cue(Value):
    """Something a person said speaks for (up to 1) or against (to -1) an option. `hinders`: it may be impossible."""

    evidence: str
    weight: float
    said_at: datetime
    hinders: bool = False
    vetoes: bool = False


class Cues(Value):
    """Of one option: `guessed` from sentences that mention it; `related` to it by a model, None if none answered.

    Among those, one of no weight is an entry in which the model saw no bearing. `doubts`: entry -> the chance that its
    veto rests on a misreading.
    """

    guessed: tuple[Cue, ...] = ()
    related: tuple[Cue, ...] | None = None
    doubts: dict[str, float] = Field(default_factory=dict[str, float])


class PreferenceCard(Value):
    """A fold over one person's journal up to `position`; independent of the order things arrived in.

    `decisions` by evidence id, oldest first. `corrected`: entry -> its person's last word on it. `tuning`: what
    their ratings add to the voice. `chances`, within a project: (question, option) -> that they are for it, predicted.
    `cues`, within a room: by issue and candidate.
    """

    person: str
    name: str
    timezone: str
    position: int
    preferences: tuple[KnownPreference, ...] = ()
    busy: tuple[KnownBusy, ...] = ()
    calendars: tuple[CalendarSpan, ...] = ()
    decisions: dict[str, Decision] = Field(default_factory=dict)
    corrected: dict[str, Change] = Field(default_factory=dict)
    tuning: Manner = Manner()
    chances: dict[tuple[str, str], float] = Field(default_factory=dict[tuple[str, str], float])
    cues: dict[tuple[str, str], Cues] = Field(default_factory=dict[tuple[str, str], Cues])

    @property
    def current(self) -> tuple[KnownPreference, ...]:
        return tuple(known for known in self.preferences if known.superseded_at is None)

    @property
    def days_away(self) -> tuple[KnownBusy, ...]:
        """Entries of whole days, but for single ones whose title comes again: bin day, work at home."""
        whole = [known for known in self.busy if known.busy.all_day]
        titles = Counter(known.busy.title for known in whole)
        return tuple(x for x in whole if titles[x.busy.title] == 1 or x.busy.end - x.busy.start > timedelta(hours=25))

    @property
    def empty(self) -> bool:
        return not (self.preferences or self.busy or self.calendars or self.decisions)
