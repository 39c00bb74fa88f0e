"""Reconcile the versions of items that can change, such as tweets and ratings.

An item has a stable ID, and each version has a content hash. The highest-ranked version is current, whatever the import
order. A `Retracted` event withdraws superseded events: the journal keeps both, projections only the current.
"""

from collections.abc import Iterable, Sequence, Set
from copy import replace
from datetime import UTC
from hashlib import sha256
from typing import NamedTuple

from memory.journal.events import EventQuery
from memory.journal.file_queries import FileQueries
from parley.events.base import Event
from parley.events.chat import SessionSummarised
from parley.events.imports import AppointmentImported, CalendarCovered, EntitiesFound, FileEvent, ItemImported, Revision
from parley.events.twin import Forgotten, PreferenceStated, Retracted
from parley.journal import NewEvent, StoredEvent, select, select_events

FIELD_PREFIX = "stated:"
"""Begins the ID of an item that is only a statement, such as a job or a rating."""


class ItemVersion(NamedTuple):
    """One version of an item with the events it produces, the item's own event first."""

    revision: Revision
    events: Sequence[NewEvent]


def get_revision(event: Event) -> Revision | None:
    """Return the item version that an event belongs to and is retracted with, or None if it has none.

    Named entities have none: their file still has them.
    """
    if isinstance(event, ItemImported | PreferenceStated | AppointmentImported | SessionSummarised):
        return event.revision
    return None


def get_item_id(event: Event) -> str | None:
    """Return the ID of the item that an event belongs to, if any. In SQL, this is `item_of`."""
    if isinstance(event, Retracted | EntitiesFound):
        return event.item
    revision = get_revision(event)
    return revision.item if revision else None


def get_file_hash(event: Event) -> str | None:
    """Return the SHA-256 of the file that an event comes from, if any."""
    match event:
        case FileEvent() | CalendarCovered():
            return event.sha256
        case PreferenceStated(statement=quoted) | AppointmentImported(busy=quoted):
            return quoted.span.document if quoted.span else None
        case _:
            return None


def collect_retracted_ids(stored: Iterable[StoredEvent]) -> set[str]:
    """Return the IDs that these events retract or forget, and do not restore afterwards."""
    ids: set[str] = set()
    for removal in select_events(stored, Retracted, Forgotten):
        ids.update(removal.ids)
        ids.difference_update(removal.restores)
    return ids


def hash_parts(*parts: object) -> str:
    """Hash values to 16 hex digits. The result is part of stored keys and must not change."""
    return sha256("\x1f".join(str(part) for part in parts).encode("utf-8", "surrogatepass")).hexdigest()[:16]


async def decide_versions(person: str, versions: Sequence[ItemVersion], query: EventQuery) -> list[NewEvent]:
    """Reconcile versions with what a person's journal holds of their items. Run it under the stream's lock."""
    return reconcile_versions(versions, await FileQueries(query, person).read_items(list_item_ids(versions)))


def reconcile_versions(versions: Sequence[ItemVersion], stored: Sequence[StoredEvent]) -> list[NewEvent]:
    """Return the events and retractions that make each item's highest-ranked version current.

    Args:
        versions: Newly parsed versions.
        stored: All journaled events of those items.
    """
    known: dict[str | None, list[StoredEvent]] = {}
    for stored_event in stored:
        known.setdefault(get_item_id(stored_event.event), []).append(stored_event)

    events: list[NewEvent] = []
    for version in _select_latest(versions):
        events += _reconcile_item(version, known.get(version.revision.item, []))
    return events


def _select_latest(versions: Iterable[ItemVersion]) -> list[ItemVersion]:
    """Keep the highest-ranked version of each item. A file may hold duplicates, or a tweet and its edit."""
    best: dict[str, ItemVersion] = {}
    for version in versions:
        other = best.get(version.revision.item)
        if other is None or version.revision.rank > other.revision.rank:
            best[version.revision.item] = version
    return list(best.values())


def _reconcile_item(version: ItemVersion, stored: Sequence[StoredEvent]) -> list[NewEvent]:
    """Return the events that add a version of one item, and that retract the stored one if it is outranked.

    The current version adds nothing, and an older one is only recorded as having arrived late.
    """
    revision, events = version
    active = _find_active(stored)
    current = max(active.values(), key=lambda other: other.rank, default=None)
    if current and current.digest == revision.digest:
        return []

    first = events[0]
    if current and current.rank > revision.rank:  # It is kept, but without its derived events.
        (item,) = select_events([first], ItemImported, PreferenceStated, SessionSummarised)
        late = replace(item, revision=replace(revision, arrived_late=True))
        return [replace(first, event=late)]

    times = [at.astimezone(UTC).isoformat() for at in revision.rank]
    earlier = [get_revision(stored_event.event) for stored_event in stored]
    if any(old and old.digest == revision.digest for old in earlier):  # A revert: its old keys were retracted.
        events = [replace(new, key=f"{new.key}:{hash_parts(*times)[:8]}") for new in events]
    if not active:
        return list(events)

    cause = hash_parts(revision.digest, *times)
    file = get_file_hash(first.event)
    replaces_other_file = any(get_file_hash(old.event) != file for old in stored if str(old.id) in active)
    is_confided = isinstance(first.event, ItemImported) and first.event.confidential
    replacer = file if replaces_other_file or is_confided else None  # With one, projects lose their copies too.
    exposed = [str(entry.id) for entry in select(stored, PreferenceStated)] if is_confided else []
    event = Retracted(item=revision.item, ids=(*active, *exposed), sha256=replacer)
    key = f"retracted:{hash_parts(revision.item)}:{cause}"
    return [NewEvent(stream=first.stream, key=key, occurred_at=max(revision.rank), event=event), *events]


def find_current_revisions(stored: Sequence[StoredEvent]) -> set[tuple[str, str]]:
    """Return the item's name and the content's hash for each of the current revisions, which an import skips."""
    return {(revision.item, revision.digest) for revision in _find_active(stored).values()}


def find_private_items(stored: Sequence[StoredEvent], unread: Set[str] = frozenset()) -> set[tuple[str, str]]:
    """Return the (item, text) pairs that a later export must not make public.

    These are private, have a private statement, or their journal ID is among the `unread`.
    """
    marked: set[tuple[str, str]] = set()
    for event in select_events(stored, ItemImported, PreferenceStated):
        is_private = event.private if isinstance(event, ItemImported) else event.statement.private
        if is_private and event.revision:
            marked.add((event.revision.item, event.revision.digest))

    active = _find_active(stored)
    private: set[tuple[str, str]] = set()
    for stored_event in select(stored, ItemImported):
        item = stored_event.event
        revision = stored_event.event.revision
        is_unread = str(stored_event.id) in unread
        if str(stored_event.id) in active and (is_unread or (revision.item, revision.digest) in marked):
            private.add((revision.item, item.text))
    return private


def _find_active(stored: Sequence[StoredEvent]) -> dict[str, Revision]:
    """Return the revision, by journal ID, of each event that was neither retracted nor superseded on arrival.

    The entries of a text are left out. They outlast its revision, unless `ingestion.replacements` ends them.
    """
    retracted_ids = collect_retracted_ids(stored)
    active: dict[str, Revision] = {}
    for stored_event in stored:
        event_id = str(stored_event.id)
        revision = get_revision(stored_event.event)
        if revision is None or revision.arrived_late or event_id in retracted_ids:
            continue
        if revision.item.startswith(FIELD_PREFIX) or not isinstance(stored_event.event, PreferenceStated):
            active[event_id] = revision
    return active


def list_item_ids(versions: Iterable[ItemVersion]) -> list[str]:
    """Return the sorted, distinct item IDs of some versions."""
    return sorted({version.revision.item for version in versions})
