"""A project's decision log: what was decided, why, and for how long it held."""

from datetime import UTC, datetime

from pydantic import AwareDatetime, Field

from parley.identity import RoomId
from parley.records import Value

_MAX_QUOTED_CHARS = 300

END_OF_TIME = datetime(9999, 1, 1, tzinfo=UTC)


class LoggedDecision(Value):
    """One entry of the log, as every member may read it."""

    id: str = Field(description="The journal ID of the result, by which it is cited.")
    room_id: RoomId
    question: str
    result: str
    wording: str = Field(default="", description="The full text of the adopted proposal, which is then the decision.")
    items: tuple[str, ...] = Field(default=(), description="The parts of a poll's result, such as its tasks.")
    binding: bool = Field(default=True, description="False for a random tie-break, a guess or a provisional result.")
    valid_at: AwareDatetime
    invalid_at: AwareDatetime | None = Field(default=None, description="When it stopped holding, if it has.")
    gaps: tuple[tuple[AwareDatetime, AwareDatetime], ...] = Field(
        default=(), description="From when until when it was superseded by a room that later took that back."
    )
    supersedes: tuple[str, ...] = ()
    superseded_by: str | None = None

    @property
    def status(self) -> str:
        """The words to put before its result: "Decided" or "Not binding"."""
        return "Decided" if self.binding else "Not binding"

    @property
    def text(self) -> str:
        """What was decided: the adopted wording, or else the winner's label."""
        return self.wording or self.result

    def holds_at(self, at: datetime) -> bool:
        """Return whether it had been made at that time, and was not superseded or cancelled."""
        if any(start <= at < end for start, end in self.gaps):
            return False
        return self.valid_at <= at and (self.invalid_at is None or at < self.invalid_at)


class ExplainedDecision(LoggedDecision):
    """A decision for one reader."""

    title: str = Field(description="That of its room.")
    headline: str = Field(default="", description="That of its record, if the mediator wrote that for this reader.")
    reasons: tuple[str, ...] = Field(default=(), description="Those that its room shows to this reader today.")
    open_points: tuple[str, ...] = Field(default=(), description="The same for open points and next steps.")


class LogEntry(Value):
    """A decision as its own room knows it, before later ones are applied.

    Attributes:
        decision: It ends when its room closes again.
        headline: Its room's result in code's words, which nobody can withdraw.
        replaces: The IDs of the decisions whose place it takes.
        voters: The IDs of the people whose scores counted.
    """

    decision: LoggedDecision
    headline: str = ""
    replaces: tuple[str, ...] = ()
    voters: tuple[str, ...] = ()

    @property
    def search_text(self) -> str:
        """Its question and what was decided. A word that all had, such as "decided", would match every one."""
        return f"{self.decision.question[:_MAX_QUOTED_CHARS]} {self.decision.text}"

    def describe(self) -> str:
        """Return its question and all that was decided, with each of its items on a line."""
        decision = self.decision
        heading = f"{decision.question[:_MAX_QUOTED_CHARS]} {decision.status}: {decision.text}"
        return "\n- ".join([heading, *decision.items])


class LinkedDecision(Value):
    """A decision with the `earlier` ones that it replaces and the `later` ones that replace it, oldest first."""

    entry: LogEntry
    earlier: tuple[LogEntry, ...] = ()
    later: tuple[LogEntry, ...] = ()

    @property
    def id(self) -> str:
        """The decision's ID."""
        return self.entry.decision.id

    def resolve(self) -> LoggedDecision:
        """Return the decision with its period of validity."""
        decision = self.entry.decision
        if not (self.earlier or self.later):
            return decision

        end = decision.invalid_at or END_OF_TIME
        successor = None
        gaps = []
        for later in reversed([entry.decision for entry in self.later]):
            later_end = later.invalid_at or END_OF_TIME
            if later.valid_at <= end <= later_end:
                end = later.valid_at
                successor = later.id
            elif later.valid_at < later_end < end:
                gaps.append((later.valid_at, later_end))

        return decision.replace(
            invalid_at=None if end == END_OF_TIME else end,
            superseded_by=successor,
            gaps=sorted(gaps),
            supersedes=self._list_predecessors(),
        )

    def list_periods(self) -> list[tuple[datetime, datetime | None]]:
        """Return from when until when it held, in order. The last end is None if it stands."""
        decision = self.resolve()
        periods = []
        start = decision.valid_at
        for gap_start, gap_end in decision.gaps:
            if start < gap_start:
                periods.append((start, gap_start))
            start = max(start, gap_end)
        return [*periods, (start, decision.invalid_at and max(start, decision.invalid_at))]

    def describe_sequel(self, *, with_quotes: bool) -> str:
        """Say that a later decision has replaced it, and `with_quotes` which one. Return "" if none has."""
        successor = self.resolve().superseded_by
        if successor is None:
            return ""

        text = "This no longer holds. A later decision has replaced it"
        later = next(entry.decision for entry in self.later if entry.decision.id == successor)
        quote = f"{later.question[:_MAX_QUOTED_CHARS]} {later.status}: {later.result}"
        return f"{text}: “{quote}”." if with_quotes else f"{text}."

    def _list_predecessors(self) -> list[str]:
        """Return the IDs of the decisions that it replaces, except those that another of them had replaced."""
        indirect = {id for entry in self.earlier for id in entry.replaces}
        return [entry.decision.id for entry in self.earlier if entry.decision.id not in indirect]
