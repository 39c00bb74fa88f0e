"""Recognise the messages of a chat's export that an earlier export has brought.

An export only adds. Where it gives no IDs, a message is known by its author and text. Its time is that of the phone
that made the export, so it may be shifted by the difference between two time zones.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from datetime import datetime, timedelta
from itertools import batched

from ingestion.events.authorship import build_item_id, normalize_name
from ingestion.events.versions import hash_parts
from ingestion.parsers.base import Item, ParsedDocument
from memory.journal.file_queries import FileQueries
from parley.events.imports import ItemImported
from parley.journal import select

_MAX_SHIFT = 24 * 60 - 1  # minutes
_ZONE_STEP = 15  # minutes
_NEIGHBOURS = 3  # on each side
_TEXTS_PER_LOOKUP = 1000

type _Copies = Mapping[tuple[str, str], Sequence[tuple[int, str]]]
"""The minute and item ID of stored messages, oldest first, by their author and the hash of their text."""


async def match_messages(history: FileQueries, document: ParsedDocument) -> ParsedDocument:
    """Return an uploaded document in which each message that the journal holds has the ID of its copy there."""
    items = list(map(_drop_key_if_edited, document.items))
    places = [place for place, item in enumerate(items) if item.at and not item.key]
    messages = [items[place] for place in places]
    if not messages:
        return document

    copies = await _load_copies(history, messages)
    for place, id in zip(places, _choose_ids(messages, copies), strict=True):
        if id != build_item_id(items[place]):
            items[place] = replace(items[place], key=id)
    return replace(document, items=items)


def _drop_key_if_edited(item: Item) -> Item:
    """Make an edited message one of its own. Under its ID, it would replace its earlier wording."""
    is_edited = item.kind == "message" and item.revised_at
    return replace(item, key="", label=item.label or item.key) if is_edited else item


async def _load_copies(history: FileQueries, messages: Sequence[Item]) -> _Copies:
    """Load the stored messages that have any of these texts, and are from about the same period."""
    times = [message.at for message in messages if message.at]
    period = (min(times) - timedelta(days=1), max(times) + timedelta(days=1))

    copies: defaultdict[tuple[str, str], list[tuple[int, str]]] = defaultdict(list)
    for hashes in batched({hash_parts(message.text) for message in messages}, _TEXTS_PER_LOOKUP):
        for stored in select(await history.find_messages(hashes, *period), ItemImported):
            revision = stored.event.revision
            words = (normalize_name(stored.event.author), revision.digest)
            copies[words].append((_count_minutes(stored.occurred_at), revision.item))
    return {words: sorted(found) for words, found in copies.items()}


def _choose_ids(messages: Sequence[Item], copies: _Copies) -> Iterator[str]:
    """Yield for each message the ID of its copy, or else a new one. Somebody who wrote "ok" twice gets two."""
    candidates = [_list_candidates(message, copies) for message in messages]
    taken: set[str] = set()
    for place, message in enumerate(messages):
        # A lone "yes" at another hour is another answer. In a shifted export, its neighbours are shifted alike.
        around = [*candidates[max(0, place - _NEIGHBOURS) : place], *candidates[place + 1 : place + 1 + _NEIGHBOURS]]
        shifts = {0, *(shift for neighbour in around for shift, _ in neighbour)}
        free = (id for shift, id in candidates[place] if shift in shifts and id not in taken)

        id = next(free, None) or build_item_id(message)
        while id in taken:
            id += "+"
        taken.add(id)
        yield id


def _list_candidates(message: Item, copies: _Copies) -> list[tuple[int, str]]:
    """List the shift in minutes and the ID of each copy that another time zone could explain, nearest first."""
    assert message.at is not None
    minute = _count_minutes(message.at)
    found = copies.get((normalize_name(message.author), hash_parts(message.text)), ())
    first = bisect_left(found, minute - _MAX_SHIFT, key=lambda copy: copy[0])
    last = bisect_right(found, minute + _MAX_SHIFT, key=lambda copy: copy[0])

    shifted = [(at - minute, id) for at, id in found[first:last] if (at - minute) % _ZONE_STEP == 0]
    return sorted(shifted, key=lambda copy: abs(copy[0]))


def _count_minutes(at: datetime) -> int:
    """Return the minutes since 1970. One phone exports the seconds, and another does not."""
    return int(at.timestamp() // 60)
