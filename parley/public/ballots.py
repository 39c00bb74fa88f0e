"""Ballots as readers see them. An evidence ID that may not be named is left out, or reads `undisclosed`."""

from typing import Literal

from parley.ballots import TwinPhase
from parley.errors import ErrorCode
from parley.estimates import Basis
from parley.public.base import Public


class PublicVeto(Public):
    """Why a person cannot accept an option. A `late` veto rests on evidence that is newer than the room."""

    kind: Literal["dealbreaker", "calendar"]
    evidence_id: str
    reason: str
    late: bool = False


class PublicGround(Public):
    """A link from the text of a reason to the evidence behind it."""

    text: str
    evidence_id: str


class PublicRating(Public):
    """One person's `score` (0 to 5, neutral at 2.5) for an option or a candidate.

    Attributes:
        confidence: The probability that their own score is on the same side of 2.5. Knowing nothing is 0.5.
        basis: Whether they stated it, their twin inferred it, or nothing is known about them.
        unknowns: What the twin would have to ask its person.
        unknown_constraints: The hard constraints that the option may violate.
        joint_constraints: Those that its parts may violate together.
        struck: A veto that failed the audit.
    """

    option: str
    score: float
    confidence: float
    basis: Basis = "stated"
    reasons: tuple[str, ...] = ()
    grounds: tuple[PublicGround, ...] = ()
    evidence: tuple[str, ...] = ()
    unknowns: tuple[str, ...] = ()
    veto: PublicVeto | None = None
    predicted: bool = False
    unknown_constraints: tuple[str, ...] = ()
    joint_constraints: tuple[str, ...] = ()
    struck: PublicVeto | None = None


class PublicIssueRatings(Public):
    """A person's ratings on the items of one `subset` issue."""

    issue: str
    ratings: tuple[PublicRating, ...]


class PublicBallot(Public):
    """An open ballot, or the reader's `secret` one. An `own` ballot includes its person's own vote or answer."""

    person: str
    ratings: tuple[PublicRating, ...]
    predicted: bool = False
    own: bool = False
    members: tuple[PublicIssueRatings, ...] = ()
    secret: bool = False

    def find_rating(self, option: str) -> PublicRating | None:
        """Return the rating on the option with this ID, or None if there is none."""
        return next((rating for rating in self.ratings if rating.option == option), None)

    @property
    def choice(self) -> str:
        """The ID of the best option without a veto (lowest ID on a tie), or "" if all are vetoed."""
        ranked = sorted((-rating.score, rating.option) for rating in self.ratings if rating.veto is None)
        return ranked[0][1] if ranked else ""


class PublicAbsence(Public):
    """A twin's failure to answer in one phase."""

    person: str
    phase: TwinPhase
    code: ErrorCode
    reason: str


class OptionTotal(Public):
    """All ballots on one option.

    Attributes:
        ruled_out: Vetoes block it.
        mean_score: From 0 to 5, in multiples of `step` from 2.5. None if it is ruled out or too few ballots are secret.
        step: The precision of `mean_score`; 0 if it is exact.
    """

    option: str
    ruled_out: bool
    mean_score: float | None = None
    step: float = 0
