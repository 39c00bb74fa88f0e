"""A project's decision log: what was decided, why, and for how long it held."""

from datetime import datetime
from textwrap import shorten

from pydantic import AwareDatetime, Field

from parley.identity import RoomId
from parley.records import Value

_MAX_QUOTED_CHARS = 300
_MAX_REPEATED_CHARS = 80  # of a question, before each of its items


class OverturnedItem(Value):
    """An item that the decision with the ID `by` has replaced."""

    item: str
    by: str
    at: AwareDatetime


class LoggedDecision(Value):
    """One entry of the log, as every member may read it."""

    id: str = Field(description="The journal ID of the result or context entry, by which it is cited.")
    room_id: RoomId | None = Field(default=None, description="Null if it was entered as project context.")
    question: str
    result: str
    items: tuple[str, ...] = Field(default=(), description="What a plan contains, with owners, hours and dates.")
    binding: bool = Field(default=True, description="False for a random tie-break, a guess or a provisional result.")
    valid_at: AwareDatetime
    invalid_at: AwareDatetime | None = Field(default=None, description="When it stopped holding, if it has.")
    gaps: tuple[tuple[AwareDatetime, AwareDatetime], ...] = Field(
        default=(), description="From when until when it was superseded by a room that later took that back."
    )
    supersedes: tuple[str, ...] = ()
    superseded_by: str | None = None
    overturned: tuple[OverturnedItem, ...] = Field(default=(), description="What is no longer among its `items`.")

    @property
    def status(self) -> str:
        """The words to put before its result."""
        return "Decided" if self.binding else "Not binding"

    def holds_at(self, at: datetime) -> bool:
        """Return whether it had been made at that time, and was not superseded or cancelled."""
        if any(start <= at < end for start, end in self.gaps):
            return False
        return self.valid_at <= at and (self.invalid_at is None or at < self.invalid_at)


class ExplainedDecision(LoggedDecision):
    """A decision for one reader."""

    wording: str = Field(default="", description="The full text of the proposal that won, if it has one.")
    reasons: tuple[str, ...] = Field(default=(), description="Those that its room shows to this reader today.")
    open_points: tuple[str, ...] = Field(default=(), description="The same for open points and next steps.")
    related: tuple[str, ...] = Field(
        default=(), description="The latest three standing decisions that may contradict it, until an organiser says."
    )


class DecisionWarning(Value):
    """What voters are told about a standing decision that their question bears on."""

    decision: str = Field(description="Its ID. Empty for guests.")
    item: int | None = Field(default=None, description="The position of the item concerned, from 0. Null for all.")
    text: str
    replaces: bool | None = Field(description="Whether the result can take its place. Null until the organiser says.")


class Supersession(Value):
    """What a result replaces: a decision, or only its `item` with this position from 0."""

    decision: str
    item: int | None = None


class LogEntry(Value):
    """A decision as its own room or context entry knows it, before later ones are applied.

    Attributes:
        decision: It ends when its room closes again, or its entry is replaced.
        headline: That of its room's record when it closed. Empty if it was entered as project context.
        related: The IDs of the decisions of which nobody has said whether it replaces them.
        first_version: For a plan, the room of its first version.
        options: The labels of the options and tasks that its question listed.
        voters: The IDs of the people whose scores counted.
        is_by_few: Fewer than half of them had an opinion.
        is_unchecked: Its room was checked against no decision.
        over_at: When the time that it chose ends, if it chose one.
    """

    decision: LoggedDecision
    headline: str = ""
    replaces: tuple[Supersession, ...] = ()
    related: tuple[str, ...] = ()
    first_version: RoomId | None = None
    options: tuple[str, ...] = ()
    voters: tuple[str, ...] = ()
    is_by_few: bool = False
    is_unchecked: bool = False
    over_at: AwareDatetime | None = None

    @property
    def search_text(self) -> str:
        """Its question and result. A word that all decisions had, such as "decided", would match every one."""
        return f"{self.decision.question[:_MAX_QUOTED_CHARS]} {self.decision.result}"

    def describe(self, item: int | None = None) -> str:
        """Return the decision in one line, or only its item with this position."""
        decision = self.decision
        question = decision.question[:_MAX_QUOTED_CHARS]
        if item is None and self.first_version:
            return f"The accepted plan {question}"
        if item is None:
            return f"{question} {decision.status}: {decision.result}"
        question = shorten(question, _MAX_REPEATED_CHARS, placeholder="…")
        if self.first_version:
            return f"Accepted as part of the plan {question}: {decision.items[item]}"
        return f"{question} {decision.status}, among other things: {decision.items[item]}"
