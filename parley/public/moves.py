"""A debate as readers see it."""

from decimal import Decimal
from typing import Literal

from pydantic import Field

from parley.ballots import MoveKind
from parley.options import Choice
from parley.public.base import Public
from parley.schedule import Interval, Recurrence
from parley.terms import ClaimStatus, CommitmentStatus


class PublicFact(Public):
    """What somebody knows about `subject`. The times limit `available`, and `price` is per person."""

    type: Literal["knowledge"]
    subject: str
    text: str
    available: bool | None
    intervals: tuple[Interval, ...]
    recurrences: tuple[Recurrence, ...]
    price: Decimal | None
    currency: str | None


class PublicTerm(Public):
    """Something that a twin puts to the room. `person` is empty if the reader may not know whose."""

    person: str
    issue: str
    candidate: str
    evidence_id: str


class PublicClaim(PublicTerm):
    """A typed `fact`, or an `excerpt` of its person's words. `issue` and `candidate` are empty if it is about none.

    Ballots take it into account if it is `supported` or `confirmed`.
    """

    fact: PublicFact | None
    excerpt: str = ""
    status: ClaimStatus


class PublicNeed(PublicTerm):
    """A condition on which a person would accept a candidate."""

    text: str


class PublicCommitment(PublicTerm):
    """A promise to help if the candidate wins. It never says whose need it meets."""

    text: str
    status: CommitmentStatus
    need: Literal["undisclosed"] = "undisclosed"


class PublicSource(Public):
    """Words of a person that their twin cites."""

    id: str
    text: str


class PublicArgument(Public):
    """Why a move was made: an LLM's `text`, what that rests on, and the IDs of the remarks that it answers."""

    text: str = ""
    citations: tuple[PublicSource, ...] = ()
    replies_to: tuple[str, ...] = ()


class PublicMove(Public):
    """One act in the debate on a `version` of the proposal.

    Attributes:
        speaker: A person's ID, "@mediator", or "" if the reader may not know.
        against: For an objection, an evidence ID for each option ID that it rules out.
        choices: What the move puts forward.
        secret: The speaker's ballot is secret.
    """

    id: str = ""
    speaker: str
    kind: MoveKind
    option: str | None = None
    text: str
    argument: PublicArgument | None = None
    evidence: tuple[str, ...] = ()
    candidates: tuple[str, ...] = ()
    against: dict[str, str] = Field(default_factory=dict)
    choices: tuple[Choice, ...] = ()
    claim: PublicClaim | None = None
    need: PublicNeed | None = None
    commitment: PublicCommitment | None = None
    version: int = 1
    secret: bool = False


class PublicVersion(Public):
    """A version of the proposal, from 2, with the moves that caused it and the label of what led before."""

    number: int
    changes: tuple[PublicMove, ...]
    previous_leader: str | None
