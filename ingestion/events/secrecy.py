"""Find the messages of an imported chat that a request for secrecy covers, if there is no LLM to judge that.

A request covers itself, its author's previous and next message, and all that was written within five minutes of these.
Code cannot tell which of them holds the secret, and a friend's reply may repeat it.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from itertools import groupby
from typing import NamedTuple

from ingestion.events.authorship import build_item_id
from ingestion.events.replies import order_oldest_first
from ingestion.extraction.privacy import contains_secrecy_request
from ingestion.parsers.base import Item
from parley.events.imports import ItemImported
from parley.journal import StoredEvent, select

_MARGIN_S = 5 * 60


class ThreadMessage(NamedTuple):
    """What the rule needs to know of an item. `is_request` means that it asks for secrecy."""

    id: str
    thread: str
    author: str
    at: datetime | None
    is_request: bool


def list_messages(items: Iterable[Item]) -> list[ThreadMessage]:
    """List the messages and posts among a file's items, each conversation oldest first."""
    messages: list[ThreadMessage] = []
    for thread, conversation in groupby(items, key=lambda item: item.thread):
        for item in order_oldest_first(list(conversation)):
            if item.kind != "page":
                is_request = contains_secrecy_request(item.text)
                messages.append(ThreadMessage(build_item_id(item), thread, item.author, item.at, is_request))
    return messages


def list_stored_messages(events: Sequence[StoredEvent]) -> list[ThreadMessage]:
    """List the journaled messages that another file can continue: the dated ones of a named conversation."""
    messages: dict[str, ThreadMessage] = {}
    for stored in select(events, ItemImported):
        item = stored.event
        if item.thread and item.dated_by == "message" and item.source != "meeting":
            id = item.revision.item
            is_request = contains_secrecy_request(item.text)
            messages[id] = ThreadMessage(id, item.thread, item.author, stored.occurred_at, is_request)
    return list(messages.values())


def find_covered(messages: Iterable[ThreadMessage]) -> set[str]:
    """Return the IDs of the messages that a request for secrecy in their conversation covers."""
    conversations: defaultdict[str, list[ThreadMessage]] = defaultdict(list)
    for message in messages:
        conversations[message.thread].append(message)

    covered: set[str] = set()
    for conversation in conversations.values():
        timeline = _build_timeline(conversation)
        times = [time for time, _ in timeline]
        for time in _find_secret_times(timeline):
            first = bisect_left(times, time - _MARGIN_S)
            last = bisect_right(times, time + _MARGIN_S)
            covered.update(message.id for _, message in timeline[first:last])
    return covered


def _build_timeline(conversation: Sequence[ThreadMessage]) -> list[tuple[float, ThreadMessage]]:
    """Pair the messages with their times in seconds, oldest first. Without times, each turn takes five minutes."""
    dated = [(message.at.timestamp(), message) for message in conversation if message.at]
    if len(dated) == len(conversation):
        return sorted(dated, key=lambda pair: pair[0])

    timeline: list[tuple[float, ThreadMessage]] = []
    turns = groupby(conversation, key=lambda message: message.author)
    for number, (_, turn) in enumerate(turns):
        timeline += [(number * _MARGIN_S, message) for message in turn]
    return timeline


def _find_secret_times(timeline: Iterable[tuple[float, ThreadMessage]]) -> Iterator[float]:
    """Yield the time of each request, and of its author's previous and next message."""
    latest: dict[str, tuple[float, ThreadMessage]] = {}  # by author
    for time, message in timeline:
        previous_time, previous = latest.get(message.author, (time, message))
        if message.is_request or previous.is_request:
            yield previous_time
            yield time
        latest[message.author] = (time, message)
