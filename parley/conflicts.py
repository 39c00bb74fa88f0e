"""How a twin checks what its person is bound to. The results are for that person alone."""

from typing import Literal

from pydantic import AwareDatetime

from parley.options import Choice
from parley.proposals import Proposal
from parley.records import Evidence, Value


class ConflictQuery(Value):
    """Candidates to check against a profile.

    Attributes:
        proposal: The room's whole question.
        against: The `choices` are a decision, which is also checked as a whole, or alternatives that got a vote.
        since: Dislikes from before this time are no news.
        counted_digest: The `limits_digest` of the position that the decision counted.
    """

    proposal: Proposal
    choices: tuple[Choice, ...]
    against: Literal["decision", "vote"]
    since: AwareDatetime
    counted_digest: str | None = None


class ConflictCause(Value):
    """An entry, an appointment or an earlier answer that speaks against one candidate.

    Attributes:
        ids: The evidence IDs of all statements of it.
        kind: A hard constraint is `violated` or `unknown`. A strong dislike or an optional person's absence is `soft`.
    """

    issue: str
    candidate: str
    ids: tuple[str, ...]
    description: str
    evidence: Evidence
    kind: Literal["violated", "unknown", "soft"]
