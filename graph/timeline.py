"""Validity intervals: a fact ends at its stated end or when the next in its slot begins."""

from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple

from graph.ontology import get_relation_family

Slot = tuple[str, tuple[str, ...], str]
"""Source id, relations that supersede each other, slot name."""


class FactInterval(NamedTuple):
    """The part of a fact that determines when it is valid.

    Attributes:
        source: The ID of its source node.
        stated_end: The end that the fact itself states, if any.
        invalid_at: Its stored end, which is earlier if it was superseded.
    """

    id: str
    source: str
    relation: str
    slot: str
    valid_at: datetime
    precedence: int
    evidence_id: str
    stated_end: datetime | None
    invalid_at: datetime | None

    @property
    def slot_key(self) -> Slot:
        """The key shared by all facts that supersede each other."""
        return (self.source, get_relation_family(self.relation), self.slot)

    @property
    def priority(self) -> tuple[int, str]:
        """The order of facts that begin together. The highest holds; the others are never valid."""
        return (self.precedence, self.evidence_id)


def compute_end_times(intervals: Iterable[FactInterval]) -> dict[str, datetime | None]:
    """Return when each fact ends, by ID, or None if it is still valid. Input order does not matter."""
    slots: dict[Slot, list[FactInterval]] = {}
    for interval in intervals:
        slots.setdefault(interval.slot_key, []).append(interval)
    end_times: dict[str, datetime | None] = {}
    for chain in slots.values():
        chain.sort(key=lambda interval: (interval.valid_at, interval.priority))
        for interval, following in zip(chain, [*chain[1:], None], strict=True):
            limits = [interval.stated_end, following.valid_at if following else None]
            end_times[interval.id] = min((limit for limit in limits if limit is not None), default=None)
    return end_times
