"""What twins send to a room: ballots, which hold ratings and no reasons.

Before anything public depends on a secret number, it is rounded down to a fixed scale: 1, 2, 3, 4, 5, 6, 8, 10, 15,
20, 30, 40, 50, 60, 80, 100, 150 and so on, and likewise below 1. The scale depends on no question, so nobody can
refine it by asking again.
"""

from collections.abc import Iterable, Sequence
from decimal import Decimal
from statistics import fmean
from typing import Literal, Self

from pydantic import AwareDatetime, Field

from parley.attributes import LimitStatus
from parley.errors import ErrorCode, LlmFailure
from parley.identity import PersonId
from parley.options import EVEN_ODDS, NO_OPINION
from parley.profile.estimates import MIN_CLEAR_CONFIDENCE, Basis
from parley.profile.hours import WorkingHours
from parley.profile.money import PriceLimit
from parley.profile.work import Capacity
from parley.records import Value
from parley.rooms.outcomes import PendingReason

VIOLATION_CONFIDENCE = 0.95
"""How sure a twin is that its person is against what breaks a limit."""

BASE_IMPORTANCE = 0.2
"""The weight of a part of an option on which the person has no opinion."""

_MARKS = (10, 15, 20, 30, 40, 50, 60, 80, 100)


class Veto(Value):
    """Why a person cannot accept an option. It has no words."""

    kind: Literal["dealbreaker", "calendar"]
    evidence_id: str
    is_own: bool = False  # the person cast it themselves
    booked: bool = False  # by another room; never published
    skippable: bool = False  # the person cannot take part, but others may go ahead; never published


class BaseRating(Value):
    """One person's assessment of an option or a candidate.

    Attributes:
        option: The ID of the option or candidate.
        score: From 0 to 5, where 2.5 means no opinion.
        confidence: The probability that the person's own score is on the same side of 2.5. Knowing nothing is 0.5.
        basis: What the score rests on.
        evidence: The journal IDs behind the score.
        unknowns: What the twin would have to ask its person.
        predicted: The score is a prediction. It is tallied, but does not count as an opinion.
        unknown_limits: Evidence IDs of hard limits that the option may violate.
        joint_limits: Evidence IDs of limits that its parts may violate together, such as a day with an hour.
        has_clash: The person is not free at its hour on its day.
        refuses: The person says no to exactly this. Unlike a veto, it does not carry over from a part to the whole.
    """

    option: str
    score: float = Field(ge=0, le=5)
    confidence: float = Field(ge=0, le=1)
    basis: Basis = "stated"
    evidence: tuple[str, ...] = ()
    unknowns: tuple[str, ...] = ()
    veto: Veto | None = None
    predicted: bool = False
    unknown_limits: tuple[str, ...] = ()
    joint_limits: tuple[str, ...] = ()
    has_clash: bool = False
    refuses: bool = False

    @property
    def status(self) -> LimitStatus:
        """The worst status of the person's hard limits."""
        if self.veto:
            return "violated"
        return "unknown" if self.unknown_limits else "met"

    @property
    def violations(self) -> frozenset[str]:
        """The evidence IDs behind the veto against a candidate. The veto cites one, and `evidence` has them all."""
        return frozenset([self.veto.evidence_id, *self.evidence] if self.veto else ())

    @property
    def has_own_veto(self) -> bool:
        """Whether the person has ruled it out themselves, rather than their twin."""
        return self.veto is not None and self.veto.is_own

    @property
    def obstacles(self) -> frozenset[str]:
        """The evidence IDs of the limits that are violated or unknown."""
        return frozenset([*self.unknown_limits, *([self.veto.evidence_id] if self.veto else ())])

    @property
    def is_disputed(self) -> bool:
        """Whether the veto rests on an unknown limit. It then stands until the person answers."""
        return self.veto is not None and self.veto.evidence_id in self.unknown_limits

    def add_unknown_limits(self, ids: Iterable[str]) -> Self:
        """Return a copy in which these limits are unknown too."""
        return self.replace(unknown_limits=tuple(sorted({*self.unknown_limits, *ids})))

    @property
    def is_unknown(self) -> bool:
        """Whether nothing that is known about the person bears on it. A poll then counts it as 2.5."""
        return self.basis == "unknown" and self.veto is None

    @property
    def is_opinion(self) -> bool:
        """Whether the rating is neither predicted nor neutral, and rests on something known about the person."""
        takes_side = self.score != NO_OPINION and self.basis != "unknown"
        return not self.predicted and (takes_side or self.veto is not None)

    @property
    def importance(self) -> float:
        """How much it weighs as a part of an option: from 0.2 without an opinion to 1.2 for a strong, certain one."""
        return BASE_IMPORTANCE + abs(self.score / NO_OPINION - 1) * self.confidence

    @property
    def is_clear(self) -> bool:
        """Whether a twin may voice it: it is a veto, or an opinion that is more than a faint guess."""
        is_sure = self.basis == "stated" or self.confidence >= MIN_CLEAR_CONFIDENCE
        return self.veto is not None or (self.is_opinion and is_sure)

    @classmethod
    def merge(cls, option: str, parts: Sequence[Self], score: float, *, has_clash: bool = False) -> Self:
        """Combine the ratings on the parts of an option, which is worth `score` unless a part is vetoed.

        An undisputed veto takes precedence.

        Args:
            option: The option's ID.
            parts: The ratings on the candidates that make up the option.
            score: From 0 to 5.
            has_clash: The parts do not fit together, so the option scores 0.
        """
        ranked = sorted(parts, key=lambda part: (not part.veto, part.is_disputed, -abs(part.score - NO_OPINION)))
        veto = ranked[0].veto if ranked else None
        score = 0.0 if veto or has_clash else round(score, 3)

        unknown_limits = {id for part in parts for id in part.unknown_limits}
        if veto and not ranked[0].is_disputed:
            unknown_limits.discard(veto.evidence_id)

        basis = _merge_bases(parts)
        confidence = _merge_confidences(parts, score)
        if veto:
            basis = "stated"
            confidence = ranked[0].confidence
        elif has_clash:
            basis = "stated"
            confidence = VIOLATION_CONFIDENCE

        return cls(
            option=option,
            score=score,
            confidence=confidence,
            basis=basis,
            evidence=tuple(dict.fromkeys(id for part in ranked for id in part.evidence)),
            unknowns=tuple(dict.fromkeys(unknown for part in ranked for unknown in part.unknowns)),
            veto=veto,
            predicted=any(part.predicted for part in parts) and not any(part.is_opinion for part in parts),
            unknown_limits=tuple(sorted(unknown_limits)),
            has_clash=has_clash,
        )


def _merge_bases(parts: Sequence[BaseRating]) -> Basis:
    """Return the basis of a whole option: stated or unknown if all of its parts are, and otherwise inferred."""
    bases = {part.basis for part in parts}
    if bases <= {"unknown"}:
        return "unknown"
    return "stated" if bases == {"stated"} else "inferred"


def _merge_confidences(parts: Sequence[BaseRating], score: float) -> float:
    """Average, by importance, the chance that the person is on the side of `score` about each part."""
    if not parts:
        return EVEN_ODDS
    if all(part.confidence == 1 for part in parts):  # their own scores leave no doubt about the sum
        return 1.0

    chances = []
    for part in parts:
        agrees = (part.score > NO_OPINION) == (score > NO_OPINION)
        chances.append(part.confidence if agrees else 1 - part.confidence)
    return round(max(EVEN_ODDS, fmean(chances, [part.importance for part in parts])), 3)


class PrivateRating(BaseRating):
    """A rating as its twin knows it, with every reason. No room accepts one: see `actors.rating.ballot`.

    Attributes:
        explanation: One sentence on why, for the person alone. An LLM wrote it, or it quotes the person.
    """

    reasons: tuple[str, ...] = ()
    explanation: str = ""


class Rating(BaseRating):
    """A rating as a room stores it, without words.

    Attributes:
        is_own: The person gave the score themselves.
        struck: A veto that failed the audit.
        avoidable_veto: Against an item of a set, such as a dish. It holds only for a set whose every item has one.
    """

    is_own: bool = False
    struck: Veto | None = None
    avoidable_veto: Veto | None = None


class IssueRatings(Value):
    """A person's ratings on the candidates of one issue, before any option is composed."""

    issue: str
    ratings: tuple[Rating, ...]  # Rating.option is the candidate's id


class Clash(Value):
    """Candidates that are, or may be, impossible only together, such as a day with an hour.

    Attributes:
        parts: The issue name and the ID of each.
        limits: The evidence IDs of what they may violate.
        is_certain: The person is not free then.
        veto: Set if they also have to attend.
    """

    parts: tuple[tuple[str, str], ...]
    limits: tuple[str, ...] = ()
    is_certain: bool = False
    veto: Veto | None = None


class Ballot(Value):
    """A twin's sealed ballot. It has all that a room needs to count any combination of the candidates.

    Attributes:
        ratings: On the candidates of each issue.
        sum_limits: By evidence ID, the limits that several parts could exceed together.
        importance: Weights by issue name that sum to 1.
        hours: The most hours of tasks that the person can take on, if that is known.
        working_hours: Their hours on each day, if the tasks have a period.
        coarse_hours: The same with each limit rounded down, for what the room publishes.
        needs_period: `hours` is only one week's or month's, because they have none.
        importing: The twin is still reading its person's text.
        is_import_long: All of that text is a long history.
        has_unread: The person has unread text to check, which may state a limit that matters in this room.
        llm_failure: Why the twin has only checked typed limits.
        booking_version: The stream version of the last booking that the twin knew, or 0.
        vetoed_since: When the newest evidence of its vetoes was recorded. The audit sets it.
        scored_by: Set by the room: the `person` has given input, or the scores of `nobody` count.
        limits_digest: Tells the twin later whether it has learned of a limit that this ballot lacks.
        limits_version: The twin's `digest_limits` just before it rated. No room closes on an outdated one.
    """

    person: PersonId
    ratings: tuple[IssueRatings, ...] = ()
    clashes: tuple[Clash, ...] = ()
    sum_limits: dict[str, PriceLimit | Capacity] = Field(default_factory=dict)
    importance: dict[str, float] = Field(default_factory=dict)
    hours: float | None = Field(default=None, ge=0)
    working_hours: WorkingHours | None = None
    coarse_hours: WorkingHours | None = None
    needs_period: bool = False
    max_tasks: int | None = Field(default=None, ge=0)
    importing: bool = False
    is_import_long: bool = False
    has_unread: bool = False
    llm_failure: LlmFailure | None = None
    booking_version: int | None = None
    vetoed_since: AwareDatetime | None = None
    scored_by: Literal["twin", "person", "nobody"] = "twin"
    limits_digest: str | None = None
    limits_version: str = Field(default="", exclude_if=lambda version: not version)

    @property
    def is_awaited(self) -> bool:
        """Whether the room waits for the twin, because it is reading a message or a few files."""
        return self.importing and not self.is_import_long

    @property
    def gaps(self) -> list[PendingReason]:
        """Why it may lack some wishes and limits that its twin knows: "unrated" if the LLM failed."""
        return ["unrated"] if self.llm_failure else []

    def index_ratings(self) -> dict[tuple[str, str], Rating]:
        """Return the ratings by issue name and candidate ID."""
        return {(group.issue, rating.option): rating for group in self.ratings for rating in group.ratings}


CastBy = Literal["twin", "person", "both"]
"""A twin's ballot, a person's own vote, or their input with the twin's for the rest."""


class CountedBallot(Value):
    """One person's ratings on whole options, which the room derives from their twin's ballot and their own vote.

    Attributes:
        predicted: It depends on something that the twin could not ask its person.
        own: It includes the person's own vote or answer.
    """

    person: PersonId
    ratings: tuple[Rating, ...]
    predicted: bool = False
    own: bool = False

    def find_rating(self, option: str) -> Rating | None:
        """Return the rating on the option with this ID, or None if there is none."""
        return next((rating for rating in self.ratings if rating.option == option), None)

    @property
    def favourites(self) -> list[Rating]:
        """The best ratings that are in favour. None has a veto.

        Among equals, those that the person gave displace their twin's.
        """
        liked = [rating for rating in self.ratings if rating.veto is None and rating.score > NO_OPINION]
        top_score = max((rating.score for rating in liked), default=0)
        best = [rating for rating in liked if rating.score == top_score]
        return [rating for rating in best if rating.is_own] or best

    @property
    def choice(self) -> str:
        """The ID of the one favourite option, or "" if there is none or a tie."""
        return self.favourites[0].option if len(self.favourites) == 1 else ""

    @property
    def cast_by(self) -> CastBy:
        """Who is behind the favourites or, if there are none, behind the ratings."""
        decisive = self.favourites or self.ratings
        if self.own and all(rating.is_own for rating in decisive):
            return "person"
        return "both" if self.own else "twin"


class Absence(Value):
    """A twin's failure to cast a ballot. It counts neither as a vote nor towards the quorum."""

    person: PersonId
    code: ErrorCode
    reason: str


def round_down_to_scale(amount: float) -> float:
    """Round an upper limit down to the module's fixed scale, such as 7 to 6 or 27 to 20.

    This hides the exact number, and whatever keeps the rounded limit keeps the real one.
    """
    if amount == 0:
        return 0.0

    exponent = Decimal(str(amount)).adjusted() - 1
    marks = [float(Decimal(mark).scaleb(exponent)) for mark in _MARKS]
    if amount >= 1:  # a count must stay whole
        marks = [mark for mark in marks if mark.is_integer()]
    return max(mark for mark in marks if mark <= amount)
