"""What a twin is asked to judge, and its verdicts. They are the same in a debate, a poll and a recommendation."""

from typing import Literal

from pydantic import Field

from parley.errors import LlmFailure
from parley.identity import PersonId, derive_id
from parley.options import NO_OPINION, Option
from parley.profile.hours import WorkingHours
from parley.records import Value
from parley.rooms.debate import Source

FOR_FROM = 3.0
"""A twin is for an option that it rates at least so high, on the scale from 0 to 5."""

AGAINST_BELOW = 2.0

NIGHT_EVIDENCE = str(derive_id("assumption", "night"))
"""Stands in for a journal ID where a doubt rests only on the clock in the person's time zone."""

LimitKind = Literal["time", "money", "hours", "food", "access", "other"]


class Breach(Value):
    """A hard limit or an appointment, by its journal ID, and the option's `lines`, from 1, that break it or may."""

    evidence_id: str
    kind: LimitKind = "other"
    lines: tuple[int, ...] = ()


class Verdict(Value):
    """A twin's judgement of one `option`, by ID, as a whole. Only its person sees it.

    Attributes:
        rating: From 0 to 5. None if the twin knows nothing that bears on the option.
        vetoes: What makes it impossible for the person.
        doubts: What might, so that the person has to be asked.
        supporting: The journal IDs of the entries, choices and passages that speak for it.
        against: The same for those that speak against it.
        misses: The meetings, numbered from 1, that an optional participant cannot attend. They bring no veto.
        is_skipped: On a list with several picks, others may have it if the person can have another pick.
        sure: For a debate's proposal, the chance in percent that the person would be content not to have been asked.
        reason: One sentence to the person. It stays with their twin, and no room gets it.
    """

    option: str
    rating: float | None = Field(default=None, ge=0, le=5)
    vetoes: tuple[Breach, ...] = ()
    doubts: tuple[Breach, ...] = ()
    supporting: tuple[str, ...] = ()
    against: tuple[str, ...] = ()
    misses: tuple[int, ...] = ()
    is_skipped: bool = Field(default=False, exclude_if=lambda is_skipped: not is_skipped)
    sure: int | None = Field(default=None, ge=0, le=100, exclude_if=lambda sure: sure is None)
    reason: str = Field(default="", exclude_if=lambda reason: not reason)

    @property
    def limits(self) -> tuple[str, ...]:
        """The sorted journal IDs of the limits and appointments that the option breaks, or may."""
        return tuple(sorted({breach.evidence_id for breach in (*self.vetoes, *self.doubts)}))

    @property
    def counted_rating(self) -> float:
        """Its rating, or 2.5 if that is unknown."""
        return NO_OPINION if self.rating is None else self.rating

    @property
    def expected_score(self) -> float | None:
        """The score that the twin expects its person to give: 0 for a veto, and otherwise its rating."""
        return 0.0 if self.vetoes else self.rating

    @property
    def is_for(self) -> bool:
        """Whether the twin rates the option 3 or more."""
        return self.rating is not None and self.rating >= FOR_FROM

    @property
    def is_against(self) -> bool:
        """Whether the twin rates the option below 2."""
        return self.rating is not None and self.rating < AGAINST_BELOW


def predict_side(expected: float | None) -> int:
    """Return 1 if an `expected_score` is for an option, -1 if it is against, and 0 if it is unknown or neutral."""
    return 0 if expected is None else (expected >= FOR_FROM) - (expected < AGAINST_BELOW)


class WorkLimits(Value):
    """How much of a list of tasks a person can take on, for the solver. None stands for no known limit.

    Attributes:
        hours: The most hours in all.
        working_hours: Their hours on each day, if the tasks have days.
    """

    hours: float | None = Field(default=None, ge=0)
    max_tasks: int | None = Field(default=None, ge=0)
    working_hours: WorkingHours | None = None


class TwinVerdicts(Value):
    """A twin's verdicts on some options, and what it knew when it gave them. It has no words.

    Attributes:
        workload: Set if an option has a task without an owner.
        limits_version: The twin's `digest_limits` just before it judged. No room closes on an outdated one.
        limits_digest: A hash of the stated limits alone, as its `Opening` has. Appointments are in no note.
        may_speak: The twin does not only vote.
        settles: It would agree to a debate's proposal for its person, unless they take part themselves.
        known_limits: A fingerprint of each entry that could cause a conflict later, if it had not known it.
        booking_version: The stream version of the last booking that it knew, or 0.
        plan_version: That of the briefing which it read.
        has_unread: The person has unread text, which may state a limit that matters here.
        is_reading: The twin was still reading its person's text.
        awaits_text: Some of that is a message or a few files, for which a room waits, and not a long history.
        llm_failure: Why only the facts were checked. If there are no verdicts either, the twin did not answer.
    """

    person: PersonId
    verdicts: tuple[Verdict, ...] = ()
    workload: WorkLimits | None = None
    limits_version: str = ""
    limits_digest: str = ""
    may_speak: bool = False
    settles: bool = Field(default=False, exclude_if=lambda settles: not settles)
    known_limits: tuple[str, ...] = ()
    booking_version: int | None = None
    plan_version: int = 0
    has_unread: bool = False
    is_reading: bool = False
    awaits_text: bool = False
    llm_failure: LlmFailure | None = None

    def get_verdict(self, option: str) -> Verdict:
        """Return the verdict on the option with this ID, or else one that knows nothing."""
        return next((verdict for verdict in self.verdicts if verdict.option == option), Verdict(option=option))


class DraftToJudge(Value):
    """What a twin is asked to judge: a poll's options, or a proposal with the words around it.

    Attributes:
        options: A debate has its resolution here, or nothing if the mediator only has questions.
        words: The lines of the proposal's explanation, and then what the mediator would ask other members in private.
        is_proposal: It comes from a debate, whose mediator may be told what speaks against it.
        may_strike: The mediator wrote it in sight of the notes, and no person has seen it.
        picks: The labels of the listed options that the proposal takes.
        diff: The change that a planner's proposal sums up.
        confided: What the twin's own person has written to the mediator in this room.
        heard: All that their notes have told the mediator here, in its words. Some of it may no longer hold.
    """

    options: tuple[Option, ...] = ()
    words: tuple[str, ...] = ()
    is_proposal: bool = False
    may_strike: bool = False
    picks: tuple[str, ...] = ()
    diff: str = ""
    confided: tuple[str, ...] = ()
    heard: tuple[Source, ...] = ()


class ResponseToDraft(Value):
    """A twin's answer to a draft. A room stores the `check`, and uses the rest at once.

    Attributes:
        struck: The lines that misstate or expose its person, numbered from 1 through the options and the `words`.
        entries: In a debate, if it is against the proposal or vetoes it, the wordings of the entries that say so, as
            far as the mediator may read them. It can object in words from those that are `is_open`.
    """

    check: TwinVerdicts
    struck: tuple[int, ...] = ()
    entries: tuple[Source, ...] = ()
