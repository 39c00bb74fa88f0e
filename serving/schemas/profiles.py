"""Schemas for profiles, corrections, ratings and a twin's questions."""

from datetime import datetime
from typing import Annotated, Any, Literal, Self

from pydantic import ConfigDict, Field, model_validator

from actors.prediction.faithfulness import Faithfulness
from actors.profile.golden import GoldenFact
from memory.monitoring.metrics import SelftestResult
from parley.attributes import Phrase
from parley.identity import PersonId, ProjectId, SessionId
from parley.outcomes import Question
from parley.profile.account import ValueStatement
from parley.profile.base import Audience
from parley.profile.entries import Change, EntryOrigin, EntryStatus
from parley.profile.ratings import Manner, VoiceRequest
from parley.profile.scope import Scope
from parley.profile.tastes import Leaning
from parley.profile.time import Availability
from parley.profile.unread import UnreadSentence
from parley.profile.values import ProfileValue
from parley.records import Evidence
from parley.schedule import Timestamp
from serving.schemas.base import FreeText, Schema, ShortText, Uid

_YEARS = range(1900, 2200)
EXAMPLE_VALUES: list[dict[str, Any]] = [
    {"type": "allergy", "allergen": "peanut"},
    {"type": "diet", "name": "vegetarian"},
    {"type": "access_need", "need": "step_free"},
    {"type": "availability", "recurrences": [{"rrule": "FREQ=WEEKLY;BYDAY=MO,TH", "start_time": "18:00:00"}]},
    {"type": "availability", "intervals": [{"start": "2027-01-08T00:00:00Z", "end": "2027-01-21T00:00:00Z"}]},
    {"type": "price_limit", "amount": "80", "currency": "EUR", "per": "night", "category": "lodging"},
    {"type": "capacity", "amount": 5, "unit": "hours", "per": "week"},
    {"type": "skill", "name": "welding", "level": "expert"},
    {"type": "preference", "subject": "Thai food", "score": 0.6},
    {"type": "opinion", "statement": "Meetings should be short", "agreement": 1},
    {"type": "relationship", "relation": "sister", "name": "Wenke"},
    {"type": "conditional", "subject": "the lake", "condition": "somebody drives me"},
    {"type": "constraint", "text": "No flying", "topic": "travel", "excludes": ["flying"]},
    {"type": "fact", "text": "Lives in Lisbon", "attribute": "home"},
]
MAX_SELFTEST_FACTS = 50
_PROJECT = "The ID of the only project in which it holds. Allergies, diets and access needs hold in all."
_OCCASION = "The only kind of occasion that it is for, such as `lunch`. Allergies and access needs hold for all."

ValueId = Annotated[str, Field(min_length=1, max_length=64)]
Stars = Annotated[int, Field(ge=1, le=5)]


class EntryChoice(Schema):
    """The option that a person rated highest in one decision."""

    label: str
    score: float = Field(description="From 0 to 5, where 2.5 means no opinion.")
    weight: float = Field(description="How much the choice counts, from 0 to 1. Corrections change it.")


class ProfileEntryOut(Schema):
    """A statement, a choice or a calendar routine."""

    id: str
    value: ProfileValue | None = Field(default=None, description="Null for a choice or a calendar routine.")
    description: str
    status: EntryStatus
    origin: EntryOrigin | Literal["choice", "calendar"]
    choice: EntryChoice | None = None
    hard: bool = Field(default=False, description="Whether the value can rule an option out.")
    confidence: float = Field(
        description="A rough weight, not a probability: it grows with repetition, and is 1 if confirmed."
    )
    confirmed: bool = Field(description="Whether the person has confirmed or corrected it.")
    reason: str | None = Field(default=None, description="Why, in the person's words.")
    project: str | None = Field(default=None, description=_PROJECT)
    occasion: str | None = Field(default=None, description=_OCCASION)
    audience: Audience = Field(default="self", description="Who may hear `wording`.")
    wording: str = Field(default="", description="All that the group or the mediator would get of it.")
    private: bool = Field(description="Its sentence is withheld even from a project with which its file is shared.")
    unused: bool = Field(False, description="Its person said not to use it, so it counts in no room.")
    valid_from: datetime
    begins_later: bool = Field(default=False, description="It was announced before `valid_from`.")
    valid_until: datetime | None = None
    dated_by: str
    superseded: bool
    superseded_at: datetime | None
    evidence: Evidence

    def is_valid_at(self, at: datetime) -> bool:
        """Return whether the entry had begun and was not yet superseded at this time."""
        return self.valid_from <= at and (self.superseded_at is None or at < self.superseded_at)


class ProfileStats(Schema):
    """Counts of what a twin knows."""

    entries: int
    superseded: int
    documents: int
    chat_turns: int
    busy_times: int
    position: int = Field(description="Journal events projected to both the memory store and the graph.")
    head: int = Field(description="Total events in the person's journal.")


class ProfileOut(Schema):
    """What a twin knows about its person."""

    person: PersonId
    name: str
    voice: str = Field(description="A description of their writing style. Empty until there is enough text.")
    style: dict[str, Any] = Field(description="Measurements of their writing style.")
    entries: list[ProfileEntryOut]
    unread: list[UnreadSentence] = Field(
        description="Until these are dismissed, rooms about food or a place are provisional; if one `failed`, all are."
    )
    values: list[ValueStatement] = Field(description="The current account of their values and trade-offs.")
    manner: Manner = Field(description="The twin's speaking style, based on their writing and ratings.")
    tendencies: list[str] = Field(description="Patterns in their own decisions.")
    faithfulness: Faithfulness
    selftest: SelftestResult
    stats: ProfileStats


class ValueIn(Schema):
    """A statement of the person's values, in their own words."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"text": "I would rather pay more than travel far."}]})
    text: Phrase
    replaces: ValueId | None = Field(None, description="To rewrite a statement: its ID.")


class ValuesOut(Schema):
    """The summary of a person's values and trade-offs."""

    values: list[ValueStatement]


class CorrectionIn(Schema):
    """A correction to a profile entry.

    `not_me`: it was never true. `not_any_more`: it was true until now. `confirm`: it is true, or true again.
    """

    model_config = ConfigDict(json_schema_extra={"examples": [{"change": "not_any_more"}]})
    change: Change


class CorrectionOut(Schema):
    """The result of a correction."""

    id: str
    change: Change
    entry: ProfileEntryOut | None = Field(description="The updated entry, or null if it was removed.")
    conflicts: list[Question] = Field(description="With decisions or own votes. Show them: they count as told.")


class RatingIn(Schema):
    """Ratings of an answer from 1 to 5: `content` for accuracy, `voice` for sounding like the person.

    `style_change` requests a change of style. A later rating of the same answer replaces the earlier one.
    """

    model_config = ConfigDict(
        json_schema_extra={
            "examples": [{"session_id": "s1", "message_id": "m1", "content": 5, "voice": 2, "style_change": "shorter"}]
        }
    )
    session_id: SessionId
    message_id: SessionId
    content: Stars | None = None
    voice: Stars | None = None
    style_change: VoiceRequest | None = None
    rewrite: ShortText | None = Field(None, description="How the person would have worded it.")

    @model_validator(mode="after")
    def _require_any(self) -> Self:
        if not (self.content or self.voice or self.style_change or self.rewrite):
            raise ValueError("give content, voice, style_change or rewrite")
        return self


class RatingOut(Schema):
    """A recorded rating."""

    id: str
    manner: Manner = Field(description="The twin's updated speaking style.")


class SelftestIn(Schema):
    """The facts to test a twin on."""

    model_config = ConfigDict(
        json_schema_extra={"examples": [{"facts": [{"question": "Which fish do you like?", "said": "love sardines"}]}]}
    )
    facts: list[GoldenFact] | None = Field(
        None, max_length=MAX_SELFTEST_FACTS, description="Defaults to the latest confirmed entries."
    )


class EntryIn(Schema):
    """A typed value, and where and when it holds."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"value": EXAMPLE_VALUES[0]}]})
    value: ProfileValue
    reason: ShortText | None = Field(None, description="Why they hold this view. Only their own twin reads it.")
    project: ProjectId | None = Field(None, description=_PROJECT)
    occasion: Phrase | None = Field(None, description=_OCCASION)
    valid_from: Timestamp | None = Field(None, description="Defaults to now.")
    valid_until: Timestamp | None = Field(None, description="Exclusive. Defaults to no end.")
    audience: Audience | None = Field(
        None,
        description="Who may hear it. By default: `mediator` for a hard limit, `group` for a plain taste, skill or "
        "opinion, and otherwise `self`. An edit then gets no wider audience than the entry that it replaces.",
    )
    wording: FreeText = Field("", max_length=1000, description="What that audience gets. By default, the bare value.")

    @model_validator(mode="after")
    def _check_wording(self) -> Self:
        if self.wording and self.audience is None:
            raise ValueError("choose the `audience` that may hear this `wording`")
        return self

    @model_validator(mode="after")
    def _check_reason(self) -> Self:
        if self.reason and not isinstance(self.value, Leaning):
            raise ValueError("only a preference or an opinion has a `reason`: leave it out")
        return self

    @model_validator(mode="after")
    def _check_dates(self) -> Self:
        intervals = (*self.value.intervals, *self.value.exceptions) if isinstance(self.value, Availability) else ()
        times = [self.valid_from, self.valid_until, *(at for each in intervals for at in (each.start, each.end))]
        if any(at.year not in _YEARS for at in times if at):
            raise ValueError(f"use dates in the years {_YEARS[0]} to {_YEARS[-1]}")
        if self.valid_from and self.valid_until and self.valid_until <= self.valid_from:
            raise ValueError("`valid_until` must be after `valid_from`")
        return self


class EntriesIn(Schema):
    """Entries to add together."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"entries": [{"value": v} for v in EXAMPLE_VALUES]}]})
    entries: list[EntryIn] = Field(min_length=1, max_length=100)
    replaces: Uid | None = Field(None, description="To edit an entry: its ID. It ends, and stays in the history.")

    @model_validator(mode="after")
    def _check_conflicts(self) -> Self:
        if self.replaces and len(self.entries) > 1:
            raise ValueError("replace an entry with exactly one entry")
        seen: dict[tuple[object, ...], int] = {}
        for index, entry in enumerate(self.entries):
            scope = Scope(project=entry.project, occasion=entry.occasion).conditions
            first = seen.setdefault((entry.value.key, entry.valid_from, entry.valid_until is None, scope), index)
            if self.entries[first] != entry:
                raise ValueError(f"entries {first} and {index} would replace each other: send only one of them")
        return self


class EntriesOut(Schema):
    """The saved entries, in the order of the request."""

    entries: list[ProfileEntryOut]
    conflicts: list[Question] = Field(description="With decisions or own votes. Show them: they count as told.")
