"""End times of facts within a slot."""

from datetime import UTC, datetime
from itertools import permutations

import pytest

from graph.rows import FactInterval, compute_end_times, select_changed
from tests.contracts.facts import make_fact


def day(number: int) -> datetime:
    return datetime(2026, 5, number, tzinfo=UTC)


def make_interval(name: str, at: int, *, relation: str = "CHOSE", slot: str = "tea", **changes: object) -> FactInterval:
    plain = FactInterval(name, "ana", relation, slot, day(at), 0, f"evidence-{name}", None, None)
    return plain._replace(**changes)


def test_fact_ends_when_next_begins() -> None:
    chain = [make_interval("a", 1), make_interval("b", 3), make_interval("c", 9)]
    for order in permutations(chain):
        assert compute_end_times(order) == {"a": day(3), "b": day(9), "c": None}


def test_a_stated_end_holds_unless_the_next_begins_before_it() -> None:
    chain = [make_interval("a", 1, stated_end=day(2)), make_interval("b", 3, stated_end=day(20)), make_interval("c", 9)]
    assert compute_end_times(chain) == {"a": day(2), "b": day(9), "c": None}


@pytest.mark.parametrize("relation", ["LIKES", "DISLIKES", "DEALBREAKER", "SKILLED_IN", "AVAILABLE", "KNOWS"])
def test_statements_do_not_supersede_each_other(relation: str) -> None:
    chain = [make_interval("a", 1, relation=relation), make_interval("b", 3, relation=relation, stated_end=day(9))]
    assert compute_end_times(chain) == {"a": None, "b": day(9)}


def test_other_slots_do_not_supersede() -> None:
    others = [
        make_interval("b", 3, slot="opera"),
        make_interval("c", 3, source="ben"),
        make_interval("d", 3, relation="VOTED"),
    ]
    assert compute_end_times([make_interval("a", 1), *others])["a"] is None


def test_precedence_orders_simultaneous_facts() -> None:
    chain = [
        make_interval("a", 3, precedence=5),
        make_interval("b", 3, precedence=1),
        make_interval("c", 3),
    ]
    for order in permutations(chain):
        assert compute_end_times(order) == {"a": None, "b": day(3), "c": day(3)}


def test_highest_priority_duplicate_wins() -> None:
    first, second = (make_fact("LIKES", "hills", day(3), evidence=id) for id in ("e1", "e2"))
    for order in permutations([first, second]):
        assert list(select_changed(order, {}).values()) == [second]
