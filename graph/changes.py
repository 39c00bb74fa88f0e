"""Compare incoming facts with stored ones to find what must be written."""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from graph import rows
from graph.timeline import FactInterval, compute_end_times
from parley.records import Fact


class StoredFact(NamedTuple):
    """A stored fact's interval and its row from `queries.SLOT_FACTS`."""

    interval: FactInterval
    row: rows.Row


def select_changed(facts: Sequence[Fact], stored: Mapping[str, StoredFact]) -> dict[str, Fact]:
    """Return, by ID, the facts that are new or differ from a stored one of no higher priority."""
    by_priority = sorted(facts, key=lambda fact: rows.build_interval(fact).priority)
    winners = {rows.derive_fact_id(fact): fact for fact in by_priority}
    return {id: fact for id, fact in winners.items() if id not in stored or _should_replace(fact, stored[id])}


def _should_replace(fact: Fact, stored: StoredFact) -> bool:
    interval, (current, row) = rows.build_interval(fact), stored
    if interval.priority < current.priority:
        return False
    same = (row["text"], row["attributes"], row["target"], current.stated_end, current.evidence_id)
    target = rows.derive_entity_id(fact.group, fact.target)
    return same != (fact.text, rows.dump_attributes(fact.attributes), target, interval.stated_end, interval.evidence_id)


def find_retargeted(changed: Mapping[str, Fact], stored: Mapping[str, StoredFact]) -> list[FactInterval]:
    """Return the stored facts whose target changes. Their edges must be deleted and created again."""
    return [
        stored[id].interval
        for id, fact in changed.items()
        if id in stored and stored[id].row["target"] != rows.derive_entity_id(fact.group, fact.target)
    ]


def correct_end_times(stored: Iterable[StoredFact]) -> list[FactInterval]:
    """Return the intervals whose stored `invalid_at` is out of date, with the correct value."""
    intervals = [interval for interval, _ in stored]
    end_times = compute_end_times(intervals)
    return [
        interval._replace(invalid_at=end_times[interval.id])
        for interval in intervals
        if interval.invalid_at != end_times[interval.id]
    ]
