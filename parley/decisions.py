"""A project's decision log: what was decided, why, and for how long it held."""

from collections.abc import Sequence
from datetime import UTC, datetime
from textwrap import shorten

from pydantic import AwareDatetime, Field

from parley.identity import RoomId
from parley.records import Value

_MAX_QUOTED_CHARS = 300
_MAX_REPEATED_CHARS = 80  # of a question, before each of its items

END_OF_TIME = datetime(9999, 1, 1, tzinfo=UTC)
_MAX_QUOTED = 3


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
        """The words to put before its result: "Decided" or "Not binding"."""
        return "Decided" if self.binding else "Not binding"

    def holds_at(self, at: datetime) -> bool:
        """Return whether it had been made at that time, and was not superseded or cancelled."""
        if any(start <= at < end for start, end in self.gaps):
            return False
        return self.valid_at <= at and (self.invalid_at is None or at < self.invalid_at)


class ExplainedDecision(LoggedDecision):
    """A decision for one reader."""

    title: str = Field(description="That of its room, or the topic of its context entry.")
    headline: str = Field(default="", description="That of its record, if the mediator wrote that for this reader.")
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
        headline: Its room's result in code's words, which nobody can withdraw. Empty if it has no room.
        related: The IDs of the decisions of which nobody has said whether it replaces them.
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
        if item is None:
            return f"{question} {decision.status}: {decision.result}"

        question = shorten(question, _MAX_REPEATED_CHARS, placeholder="…")
        return f"{question} {decision.status}, among other things: {decision.items[item]}"


class Link(Value):
    """The other decision in a replacement, which lasts until the later one's room closes again.

    Attributes:
        item: The position of the earlier one's item that is replaced. None for all of it.
        stands: The other decision still holds.
    """

    entry: LogEntry
    item: int | None
    stands: bool


class LinkedDecision(Value):
    """A decision with the `earlier` ones that it replaces and the `later` ones that replace it, oldest first.

    Attributes:
        is_doubted: A later, standing decision is related, and nobody has said whether it replaces this one.
    """

    entry: LogEntry
    earlier: tuple[Link, ...] = ()
    later: tuple[Link, ...] = ()
    is_doubted: bool = False

    @property
    def id(self) -> str:
        """The decision's ID."""
        return self.entry.decision.id

    def resolve(self, at: datetime = END_OF_TIME) -> LoggedDecision:
        """Return the decision with its period of validity, and with the items that it had at a time."""
        decision = self.entry.decision
        if not (self.earlier or self.later):
            return decision

        end = decision.invalid_at or END_OF_TIME
        successor = None
        gaps = []
        for later in reversed([link.entry.decision for link in self.later if link.item is None]):
            later_end = later.invalid_at or END_OF_TIME
            if later.valid_at <= end <= later_end:
                end = later.valid_at
                successor = later.id
            elif later.valid_at < later_end < end:
                gaps.append((later.valid_at, later_end))

        decision = decision.replace(
            invalid_at=None if end == END_OF_TIME else end,
            superseded_by=successor,
            gaps=sorted(gaps),
            supersedes=self._list_predecessors(),
        )
        return self._remove_overturned(decision, at)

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

    def describe_sequel(self, related: Sequence[LogEntry], *, with_quotes: bool) -> str:
        """Say that later decisions have replaced all or part of it, or are related to it. Return "" if neither.

        `related` are the standing decisions that may contradict it. `with_quotes` quotes up to three later ones.
        """
        decision = self.resolve()
        standing = [link for link in self.later if link.stands]
        if decision.superseded_by:
            text = "This no longer holds. A later decision has replaced it"
            later = [link.entry for link in standing if link.entry.decision.id == decision.superseded_by]
        elif decision.overturned:
            text = "Parts of this no longer hold. Later decisions have replaced them"
            later = [link.entry for link in standing if link.item is not None]
        elif related:
            text = "A later decision is related, and both stand"
            later = [entry for entry in related if self.id in entry.related]
        else:
            return ""

        quotes = [f"“{entry.describe()}”" for entry in dict.fromkeys(later)]
        return f"{text}: {' and '.join(quotes[-_MAX_QUOTED:])}." if quotes and with_quotes else f"{text}."

    def _list_predecessors(self) -> list[str]:
        """Return the IDs of the decisions that it replaces whole, except those that another of them had replaced."""
        replaced = [link.entry for link in self.earlier if link.item is None]
        indirect: set[str] = set()
        for entry in replaced:
            indirect.update(earlier.decision for earlier in entry.replaces if earlier.item is None)
        return [entry.decision.id for entry in replaced if entry.decision.id not in indirect]

    def _remove_overturned(self, decision: LoggedDecision, at: datetime) -> LoggedDecision:
        """Return the decision without the items that later ones had replaced at a time. With none left, it ends."""
        overturned = {}
        for link in self.later:
            later = link.entry.decision
            if link.item is not None and link.item not in overturned and later.holds_at(at):
                overturned[link.item] = OverturnedItem(item=decision.items[link.item], by=later.id, at=later.valid_at)
        if not overturned:
            return decision

        items = [item for position, item in enumerate(decision.items) if position not in overturned]
        if not items:
            last = max(overturned.values(), key=lambda item: item.at)
            return decision.replace(invalid_at=min(last.at, decision.invalid_at or END_OF_TIME), superseded_by=last.by)
        decision = decision.replace(result="; ".join(items))
        return decision.replace(items=items, overturned=tuple(overturned.values()))
