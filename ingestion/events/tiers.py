"""Decide whether an import is large enough for tiers, and which of its messages come first."""

from collections.abc import Sequence
from datetime import timedelta

from ingestion.parsers.base import Item

MAX_UNTIERED_MESSAGES = 1_000
"""An import with at most this many new messages by its owner is extracted completely while it is journaled."""

_RECENT_PERIOD = timedelta(days=14)
_MAX_RECENT_MESSAGES = 1_000


def needs_tiers(own: Sequence[Item]) -> bool:
    """Return whether the person's new items are too many to read at once. Web pages have no useful order."""
    return len(own) > MAX_UNTIERED_MESSAGES and all(item.kind != "page" for item in own)


def split_recent(items: Sequence[Item], own: Sequence[Item]) -> tuple[list[Item], list[Item]]:
    """Split items into those of the last two weeks in which the person wrote, and the others.

    Both lists are ordered by thread and time, so that a reply is journaled right after its question.
    """
    times = sorted(item.at for item in own if item.at)[-_MAX_RECENT_MESSAGES:]
    since = max(times[0], times[-1] - _RECENT_PERIOD) if times else None
    recent, older = list[Item](), list[Item]()
    for item in sorted(items, key=lambda item: (item.thread, item.at.timestamp() if item.at else 0)):
        (recent if since and item.at and item.at >= since else older).append(item)
    return recent, older
