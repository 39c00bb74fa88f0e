"""What a debate can attach to a candidate: claims about it, needs for help, and commitments to help."""

from typing import Literal

from pydantic import Field

from parley.identity import derive_id
from parley.profile.conditions import HelpKind
from parley.profile.facts import Knowledge
from parley.records import Value

ClaimStatus = Literal["supported", "confirmed", "unconfirmed", "disputed"]
COUNTED_CLAIMS: tuple[ClaimStatus, ...] = ("supported", "confirmed")
CommitmentStatus = Literal["pending", "approved", "delegated"]


class Term(Value):
    """Something that one person's twin says about one candidate.

    Attributes:
        person: Whose twin says it. Empty if the reader may not know.
        issue: The issue's name.
        candidate: The candidate's ID.
        evidence_id: The entry of that person's profile on which it rests.
    """

    person: str = ""
    issue: str
    candidate: str
    evidence_id: str

    @property
    def key(self) -> str:
        """An identifier that is the same in every round of a room."""
        return derive_id("term", self.issue, self.candidate, self.evidence_id).hex[:16]

    @property
    def target(self) -> tuple[str, str]:
        """The issue's name and the candidate's ID."""
        return self.issue, self.candidate


class Claim(Term):
    """A fact about a candidate, according to one person. It never enters another twin's memory.

    Attributes:
        fact: A copy of the cited entry, made by code. It has no text if the entry may not be named.
        status: `supported`: the person knew it before the room opened. `confirmed`: somebody else vouches for it.
            `unconfirmed`: it is newer than the room, or does not name the candidate. `disputed`: somebody denies it.
    """

    fact: Knowledge | None = None
    status: ClaimStatus = "unconfirmed"

    @property
    def counts(self) -> bool:
        """Whether ballots take the claim into account."""
        return self.status in COUNTED_CLAIMS


class Need(Term):
    """Help without which a candidate does not work for a person. `text` is empty if it may not be named."""

    kind: HelpKind = "other"
    text: str = Field(default="", max_length=300)


class Commitment(Term):
    """A promise to meet a need if the candidate wins.

    Attributes:
        need: The `key` of the need.
        text: What the person would do, such as "give a lift".
        status: `pending` until the person approves, unless they have `delegated` such promises to their twin.
    """

    need: str
    text: str = Field(default="", max_length=300)
    status: CommitmentStatus = "pending"
