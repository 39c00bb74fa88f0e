"""Work out when a decision held, from the later ones that replace it."""

from collections.abc import Sequence
from datetime import UTC, datetime

from parley.decisions import LogEntry, LoggedDecision, OverturnedItem
from parley.records import Value

END_OF_TIME = datetime(9999, 1, 1, tzinfo=UTC)
_MAX_QUOTED = 3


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
        end, successor, gaps = decision.invalid_at or END_OF_TIME, None, []
        for later in reversed([each.entry.decision for each in self.later if each.item is None]):
            later_end = later.invalid_at or END_OF_TIME
            if later.valid_at <= end <= later_end:
                end, successor = later.valid_at, later.id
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
        decision, periods = self.resolve(), []
        start = decision.valid_at
        for gap_start, gap_end in decision.gaps:
            if start < gap_start:
                periods.append((start, gap_start))
            start = max(start, gap_end)
        return [*periods, (start, decision.invalid_at and max(start, decision.invalid_at))]

    def describe_sequel(self, related: Sequence[LogEntry], *, with_quotes: bool) -> str:
        """Say what later decisions have done to it, if anything, given the standing ones that may contradict it."""
        decision, standing = self.resolve(), [each for each in self.later if each.stands]
        if decision.superseded_by:
            text = "This no longer holds. A later decision has replaced it"
            later = [each.entry for each in standing if each.entry.decision.id == decision.superseded_by]
        elif decision.overturned:
            text = "Parts of this no longer hold. Later decisions have replaced them"
            later = [each.entry for each in standing if each.item is not None]
        elif related:
            text = "A later decision is related, and both stand"
            later = [each for each in related if self.id in each.related]
        else:
            return ""
        quotes = [f"“{each.describe()}”" for each in dict.fromkeys(later)]
        return f"{text}: {' and '.join(quotes[-_MAX_QUOTED:])}." if quotes and with_quotes else f"{text}."

    def _list_predecessors(self) -> list[str]:
        """Leave out what another predecessor had already replaced."""
        replaced = [each.entry for each in self.earlier if each.item is None]
        indirect = {each.decision for entry in replaced for each in entry.replaces if each.item is None}
        return [each.decision.id for each in replaced if each.decision.id not in indirect]

    def _remove_overturned(self, decision: LoggedDecision, at: datetime) -> LoggedDecision:
        overturned = {}
        for each in self.later:
            later = each.entry.decision
            if each.item is not None and each.item not in overturned and later.holds_at(at):
                overturned[each.item] = OverturnedItem(item=decision.items[each.item], by=later.id, at=later.valid_at)
        if not overturned:
            return decision
        items = [item for position, item in enumerate(decision.items) if position not in overturned]
        if not items:
            last = max(overturned.values(), key=lambda each: each.at)
            return decision.replace(invalid_at=min(last.at, decision.invalid_at or END_OF_TIME), superseded_by=last.by)
        if not self.entry.first_version:
            decision = decision.replace(result="; ".join(items))
        return decision.replace(items=items, overturned=tuple(overturned.values()))
