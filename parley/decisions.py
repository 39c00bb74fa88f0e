"""A project's decision log: what was decided, why, and for how long it held."""

from datetime import datetime

from pydantic import AwareDatetime, Field

from parley.identity import RoomId
from parley.records import Value


class Decision(Value):
    """One entry of the log, as every member may read it."""

    id: str = Field(description="The journal ID of the verdict or context entry, by which it is cited.")
    room_id: RoomId | None = Field(default=None, description="Null if it was entered as project context.")
    question: str
    result: str
    items: tuple[str, ...] = Field(default=(), description="What a plan contains, with owners, hours and dates.")
    binding: bool = Field(default=True, description="False for a random tie-break, a guess or a provisional result.")
    valid_at: AwareDatetime
    invalid_at: AwareDatetime | None = Field(default=None, description="When it stopped holding, if it has.")
    supersedes: tuple[str, ...] = ()
    superseded_by: str | None = None

    def holds_at(self, at: datetime) -> bool:
        """Return whether it had been made, and not yet superseded or reopened, at that time."""
        return self.valid_at <= at and (self.invalid_at is None or at < self.invalid_at)


class ExplainedDecision(Decision):
    """A decision for one reader."""

    reasons: tuple[str, ...] = Field(default=(), description="Those that its room shows to this reader today.")
