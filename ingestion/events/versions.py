"""Reconcile the versions of items that can change, such as tweets and calendar events.

An item has a stable ID, and each version has a content hash. The highest-ranked version is current, whatever the import
order. A `retracted` event withdraws superseded events: the journal keeps both, projections only the current.
"""

from collections.abc import Iterable, Sequence, Set
from datetime import UTC, datetime
from hashlib import sha256

from pydantic import AwareDatetime

from parley.journal import Draft, Episode, EpisodeKind
from parley.records import Value

VERSIONED_KINDS = frozenset({EpisodeKind.ITEM, EpisodeKind.PREFERENCE, EpisodeKind.BUSY, EpisodeKind.SUMMARY})
"""The events retracted with a version. Mentions stay, because their document still contains them."""

NEVER = datetime(1, 1, 1, tzinfo=UTC)


class VersionRank(Value):
    """Orders versions by the source's timestamp (`stated`), then by import time (`read`)."""

    stated: AwareDatetime = NEVER
    read: AwareDatetime

    @property
    def order(self) -> tuple[datetime, datetime]:
        """The sort key. The greatest is the current version."""
        return (self.stated, self.read)

    @property
    def encoded(self) -> list[str]:
        """Both times in ISO 8601 (UTC), as stored in event payloads."""
        return [self.stated.astimezone(UTC).isoformat(), self.read.astimezone(UTC).isoformat()]


class ItemVersion(Value):
    """One version of an item with the events it produces, the item's own event first."""

    item: str
    revision: str
    rank: VersionRank
    drafts: tuple[Draft, ...]


def hash_parts(*parts: object) -> str:
    """Hash values to 16 hex digits. The result is part of stored keys and must not change."""
    return sha256("\x1f".join(str(part) for part in parts).encode("utf-8", "surrogatepass")).hexdigest()[:16]


def reconcile_versions(versions: Sequence[ItemVersion], stored: Sequence[Episode]) -> list[Draft]:
    """Return the events and retractions that make each item's highest-ranked version current.

    Args:
        versions: Newly parsed versions.
        stored: All journaled events of those items.
    """
    known: dict[str, list[Episode]] = {}
    for episode in stored:
        known.setdefault(str(episode.payload["item"]), []).append(episode)
    drafts: list[Draft] = []
    for version in _select_latest(versions):
        drafts += _reconcile_item(version, known.get(version.item, []))
    return drafts


def _select_latest(versions: Iterable[ItemVersion]) -> list[ItemVersion]:
    """Keep one version per item. A file may hold duplicates, or a tweet and its edit."""
    best: dict[str, ItemVersion] = {}
    for version in versions:
        other = best.get(version.item)
        if other is None or version.rank.order > other.rank.order:
            best[version.item] = version
    return list(best.values())


def _reconcile_item(version: ItemVersion, stored: Sequence[Episode]) -> list[Draft]:
    active = _filter_active(stored)
    current = max(active, key=_get_rank, default=None)
    if current is None and not any(event.kind in VERSIONED_KINDS for event in stored):
        return list(version.drafts)
    if current is not None and current.payload["revision"] == version.revision:
        return []
    if current is not None and _get_rank(current) > version.rank.order:
        return [_mark_superseded(version)]
    is_revert = any(event.payload.get("revision") == version.revision for event in stored)
    drafts = [_rekey_revert(draft, version) for draft in version.drafts] if is_revert else list(version.drafts)
    return [*_retract_superseded(version, active), *drafts]


def find_settled(stored: Sequence[Episode]) -> set[tuple[str, str]]:
    """Return (item, revision) of the current versions. Importing one again adds nothing."""
    return {(str(event.payload["item"]), str(event.payload["revision"])) for event in _filter_active(stored)}


def find_private_items(stored: Sequence[Episode], extracted: Set[int] = frozenset()) -> set[tuple[str, str]]:
    """Return the (item, text) pairs that a later export must not make public.

    These are private, have a private statement, or were deferred and their version is not among the `extracted`.
    """
    marked = {(each.payload["item"], each.payload["revision"]) for each in stored if each.payload.get("private")}
    private = (
        event
        for event in _filter_active(stored)
        if event.kind is EpisodeKind.ITEM
        and (
            (event.payload["item"], event.payload["revision"]) in marked
            or (event.payload.get("deferred") and event.payload["own"] and event.version not in extracted)
        )
    )
    return {(str(event.payload["item"]), str(event.payload["text"])) for event in private}


def _filter_active(stored: Sequence[Episode]) -> list[Episode]:
    """Return the events that are neither retracted nor were superseded on arrival."""
    retracted_ids = {id for event in stored if event.kind is EpisodeKind.RETRACTED for id in event.payload["ids"]}
    events = (event for event in stored if event.kind in VERSIONED_KINDS and not event.payload.get("overtaken"))
    return [event for event in events if not retracted_ids or str(event.id) not in retracted_ids]


def _get_rank(episode: Episode) -> tuple[datetime, datetime]:
    stated, read = episode.payload["rank"]
    return (datetime.fromisoformat(stated), datetime.fromisoformat(read))


def _retract_superseded(version: ItemVersion, active: Sequence[Episode]) -> list[Draft]:
    if not active:
        return []
    first = version.drafts[0]
    key = f"retracted:{hash_parts(version.item)}:{hash_parts(version.revision, *version.rank.encoded)}"
    return [_build_retraction(first.stream, key, version.item, active, max(version.rank.order))]


def _build_retraction(stream: str, key: str, item: str, active: Sequence[Episode], at: datetime) -> Draft:
    payload = {"item": item, "ids": [str(event.id) for event in active]}
    return Draft(stream=stream, kind=EpisodeKind.RETRACTED, key=key, occurred_at=at, payload=payload)


def retract_missing(stream: str, stored: Sequence[Episode], present: set[str], at: datetime) -> list[Draft]:
    """Build a retraction, dated `at`, for each active item in `stored` whose ID is not in `present`.

    Args:
        stream: The address of the person's journal stream, such as "twin/ana".
        stored: The journal events of imported items, such as messages or calendar events.
        present: The IDs of the items that still exist at the source.
    """
    active: dict[str, list[Episode]] = {}
    for episode in _filter_active(stored):
        item = str(episode.payload["item"])
        if item not in present:
            active.setdefault(item, []).append(episode)
    return [
        _build_retraction(
            stream, f"retracted:{hash_parts(item)}:{hash_parts('gone', at.isoformat())}", item, events, at
        )
        for item, events in sorted(active.items())
    ]


def _mark_superseded(version: ItemVersion) -> Draft:
    """Keep an older version that arrives late, without its derived events."""
    draft = version.drafts[0]
    return draft.model_copy(update={"payload": draft.payload | {"overtaken": True}})


def _rekey_revert(draft: Draft, version: ItemVersion) -> Draft:
    """Give reverted content a new key, since its original events were retracted."""
    suffix = hash_parts(*version.rank.encoded)[:8]
    return draft.model_copy(update={"key": f"{draft.key}:{suffix}"})
