"""Work out when each decision of a project held, from what the later ones replace."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import NamedTuple

from parley.decisions import LogEntry, LoggedDecision, OverturnedItem, Supersession

END_OF_TIME = datetime(9999, 1, 1, tzinfo=UTC)
_MAX_QUOTED = 3


class Replacement(NamedTuple):
    """The decision `by` replaces another, or one `item` of it, until its own room closes again."""

    start: datetime
    end: datetime
    by: str
    item: int | None


class Succession:
    """A project's decisions.

    Attributes:
        entries: By decision ID, oldest first.
        replacements: By the ID of the decision that is replaced.
    """

    def __init__(self, entries: Iterable[LogEntry]) -> None:
        self.entries: dict[str, LogEntry] = {}
        self.replacements = defaultdict[str, list[Replacement]](list)
        self._replaced = defaultdict[str, list[str]](list)
        for entry in sorted(entries, key=lambda each: each.decision.valid_at):
            decision = entry.decision
            end = decision.invalid_at or END_OF_TIME
            for each in dict.fromkeys([*entry.replaces, *self._list_implied(entry)]):
                self.replacements[each.decision].append(Replacement(each.at, end, decision.id, each.item))
                if each.item is None:
                    self._replaced[decision.id].append(each.decision)
            self.entries[decision.id] = entry

    def list_decisions(self, at: datetime | None) -> list[LoggedDecision]:
        """List the decisions that held at a time, oldest first. With None, list all."""
        decisions = [self.resolve(id, at or END_OF_TIME) for id in self.entries]
        return [each for each in decisions if at is None or each.holds_at(at)]

    def resolve(self, id: str, at: datetime) -> LoggedDecision:
        """Return a decision with its period of validity, and with the items that it had at a time."""
        decision = self.entries[id].decision
        if not (self.replacements[id] or self._replaced[id]):
            return decision
        end, successor, gaps = decision.invalid_at or END_OF_TIME, decision.superseded_by, []
        whole = [each for each in self.replacements[id] if each.item is None]
        for each in reversed(whole):
            if each.start <= end <= each.end:
                end, successor = each.start, each.by
            elif each.start < each.end < end:
                gaps.append((each.start, each.end))
        decision = decision.replace(
            invalid_at=None if end == END_OF_TIME else end,
            superseded_by=successor,
            gaps=sorted(gaps),
            supersedes=self._list_predecessors(id),
        )
        return self._remove_overturned(decision, at)

    def list_relatives(self, id: str) -> list[str]:
        """Return a decision's ID, and those of all that it replaces or is replaced by as a whole, nearest first."""
        found = [id]
        for current in found:
            successors = [each.by for each in self.replacements[current] if each.item is None]
            found += [each for each in (*successors, *self._replaced[current]) if each not in found]
        return found

    def list_related(self, id: str) -> list[LogEntry]:
        """Return the standing decisions that may contradict this one, if it stands itself, oldest first."""
        if id not in self.entries or not self._stands(id):
            return []
        own = self.entries[id].related
        return [x for other, x in self.entries.items() if (other in own or id in x.related) and self._stands(other)]

    def describe_sequel(self, room: str, *, with_quotes: bool) -> str:
        """Say what later decisions have done to a room's latest one, if anything."""
        ids = [id for id, entry in self.entries.items() if entry.decision.room_id == room]
        if not ids:
            return ""
        decision = self.resolve(ids[-1], END_OF_TIME)
        if decision.superseded_by:
            text, later = "This no longer holds. A later decision has replaced it", [decision.superseded_by]
        elif decision.overturned:
            text = "Parts of this no longer hold. Later decisions have replaced them"
            later = [each.by for each in decision.overturned]
        else:
            text = "A later decision is related, and both stand"
            later = [x.decision.id for x in self.list_related(decision.id) if with_quotes and decision.id in x.related]
        if not later:
            return ""
        quotes = [f"“{self.entries[id].describe()}”" for id in dict.fromkeys(later) if self._stands(id)]
        return f"{text}: {' and '.join(quotes[-_MAX_QUOTED:])}." if quotes and with_quotes else f"{text}."

    def _stands(self, id: str) -> bool:
        return self.resolve(id, END_OF_TIME).invalid_at is None

    def _list_predecessors(self, id: str) -> list[str]:
        """Leave out what another predecessor had already replaced."""
        replaced = [each for each in self._replaced[id] if each in self.entries]
        indirect = set[str]().union(*(self._replaced[each] for each in replaced))
        return [each for each in replaced if each not in indirect]

    def _list_implied(self, entry: LogEntry) -> list[Supersession]:
        implied = []
        for id, earlier in self.entries.items():
            if _is_new_version(entry, earlier) and entry.decision.binding:
                implied.append(Supersession(decision=id, at=entry.decision.valid_at))
        return implied

    def _remove_overturned(self, decision: LoggedDecision, at: datetime) -> LoggedDecision:
        overturned = {}
        for each in self.replacements[decision.id]:
            if each.item is not None and each.start <= at and (at < each.end or each.end == END_OF_TIME):
                overturned.setdefault(
                    each.item, OverturnedItem(item=decision.items[each.item], by=each.by, at=each.start)
                )
        if not overturned:
            return decision
        items = [item for position, item in enumerate(decision.items) if position not in overturned]
        if not items:
            last = max(overturned.values(), key=lambda each: each.at)
            return decision.replace(invalid_at=min(last.at, decision.invalid_at or END_OF_TIME), superseded_by=last.by)
        if not self.entries[decision.id].first_version:
            decision = decision.replace(result="; ".join(items))
        return decision.replace(items=items, overturned=tuple(overturned.values()))


def _is_new_version(entry: LogEntry, earlier: LogEntry) -> bool:
    """Whether it revises a plan, or put a copy of a plan or, without knowing it, a question to the same people."""
    asks_same_people = bool(earlier.voters) and set(earlier.voters) <= set(entry.voters)
    if entry.first_version:
        is_copy = asks_same_people and earlier.decision.items == entry.decision.items
        return is_copy or earlier.first_version == entry.first_version
    if not entry.is_unchecked or earlier.over_at or earlier.decision.question != entry.decision.question:
        return False
    return earlier.options == entry.options and asks_same_people
