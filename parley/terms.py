"""The facts, conditions and offers that twins put to a room, and the changes of mind that they cause."""

from typing import Literal, Self

from pydantic import Field

from parley.identity import derive_id
from parley.options import Candidate
from parley.profile.conditions import OUTLINES
from parley.profile.facts import Knowledge
from parley.records import Value

ClaimStatus = Literal["supported", "confirmed", "unconfirmed", "disputed", "retracted"]
COUNTED_CLAIMS: tuple[ClaimStatus, ...] = ("supported", "confirmed")
CommitmentStatus = Literal["pending", "approved", "delegated"]

MAX_EXCERPT_LENGTH = 400


class Term(Value):
    """Something that one person's twin puts to the room. Code copies its words from their evidence.

    Attributes:
        person: Whose twin says it. Empty if the reader may not know.
        issue: The issue's name.
        candidate: The candidate's ID. Like `issue`, it is empty for a fact that is about no candidate.
        evidence_id: The entry, passage or comment of that person on which it rests.
        excerpt: Whole sentences of that source, unless it is a typed fact, condition or offer.
    """

    person: str = ""
    issue: str = ""
    candidate: str = ""
    evidence_id: str
    excerpt: str = ""

    @property
    def key(self) -> str:
        """An identifier that is the same in every round of a room."""
        return derive_id("term", self.issue, self.candidate, self.evidence_id + self.excerpt).hex[:16]

    @property
    def target(self) -> tuple[str, str]:
        """The issue's name and the candidate's ID."""
        return self.issue, self.candidate


class Claim(Term):
    """A fact, according to one person. It never enters another twin's memory.

    Attributes:
        fact: A copy of the cited entry, made by code. It has no text if the entry may not be named.
        status: `supported`: the person's evidence says so. `unconfirmed`: the entry is about a candidate, but is newer
            than the room or does not name it; or it came after the last ballot. `confirmed`: somebody else vouches
            for it. `disputed`: somebody denies it. `retracted`: its own person does.
        denies: The `key` of the claim that it contradicts, if any.
    """

    fact: Knowledge | None = None
    status: ClaimStatus = "unconfirmed"
    denies: str = ""

    def describe(self, timezone: str) -> str:
        """Return the fact with its subject, or "" if its words are gone."""
        return self.fact.describe(timezone) if self.fact else self.excerpt

    def redact(self, candidate: Candidate | None) -> Self:
        """Return what remains if it may not be named: at most an outline, under the candidate's label."""
        outline = None
        if candidate and self.fact and self.fact.outline:
            outline = self.fact.outline.replace(subject=candidate.label)
        return self.replace(fact=outline, excerpt="")

    @property
    def counts(self) -> bool:
        """Whether ballots take the claim into account."""
        return self.status in COUNTED_CLAIMS


class Need(Term):
    """A condition on which a person would accept a candidate.

    Attributes:
        text: Their words for it. Empty if those may not be named.
        outline: What its entry lets others hear in any case.
    """

    text: str = Field(default="", max_length=300)
    outline: str = Field(default="", max_length=300)

    @property
    def condition(self) -> str:
        """The words that follow "only if"."""
        return self.text.rstrip(".") or f"somebody can {self.outline or 'help'}"


class Commitment(Term):
    """A promise to do something if the candidate wins.

    Attributes:
        need: The `key` of the need that it meets, if one was put to the room.
        text: What the person would do, such as "give a lift".
        status: `pending` until the person approves, unless they have `delegated` such promises to their twin.
        drafts: The IDs of the proposals that the mediator has written since. They may count on it too.
        carried_to: The one of those that has won, in a verdict. The `status` is then about that one.
    """

    need: str = ""
    text: str = Field(default="", max_length=500)
    status: CommitmentStatus = "pending"
    drafts: tuple[str, ...] = ()
    carried_to: str = ""

    def redact(self) -> Self:
        """Return what remains if it may not be named: at most an outline."""
        return self.replace(text=self.text if self.text in OUTLINES.values() else "help", excerpt="")


class ChangeOfMind(Value):
    """How facts and offers moved a twin's rating on a candidate. It holds no words.

    Attributes:
        before: The score without them, from 0 to 5.
        after: The score with them.
        terms: The keys of those claims and commitments.
        reasons: The IDs of the person's own evidence that they answer.
    """

    issue: str
    candidate: str
    before: float = Field(ge=0, le=5)
    after: float = Field(ge=0, le=5)
    terms: tuple[str, ...]
    reasons: tuple[str, ...]
