"""Retract calendar events that were cancelled or are missing from a newer full export."""

import re
from collections.abc import Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from ingestion.events.drafts import UploadContext
from ingestion.events.items import build_event_id
from ingestion.events.versions import NEVER, retract_missing
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.calendars.cancellations import Cancellation, CancellationIndex, get_occurrence_date
from parley.identity import twin_address
from parley.journal import Draft, Episode, EpisodeKind

_EVENT_ID = re.compile(r"event:(?P<uid>.*):(?P<recurrence>(?:\d{4}-\d\d-\d\d(?:T[\d:.+-]+)?)?)", re.DOTALL)


def list_cancelled_series(document: ParsedDocument) -> tuple[str, ...]:
    """Return the sorted item ID prefixes of the series that have cancellations in a document."""
    return tuple(sorted({build_event_id(uid, "")[:-1] for uid, _ in document.cancelled}))


def build_calendar_retractions(
    document: ParsedDocument, upload: UploadContext, stored: Sequence[Episode]
) -> list[Draft]:
    """Retract cancelled and missing events, unless the document lists them or a later version is known.

    Args:
        stored: The busy and retraction events of this calendar, and of the cancelled series in any calendar.
    """
    present = {build_event_id(event.uid, event.recurrence) for event in document.events}
    retracted_ids = {id for episode in stored if episode.kind is EpisodeKind.RETRACTED for id in episode.payload["ids"]}
    busy = [episode for episode in stored if episode.kind is EpisodeKind.BUSY]
    known = [
        episode
        for episode in busy
        if str(episode.id) not in retracted_ids and str(episode.payload["item"]) not in present
    ]
    removed_ids = _find_cancelled(document, upload, known)
    if not _is_stale_export(document, upload, busy):
        removed_ids |= _find_missing(document, upload, known)
    affected = [episode for episode in stored if str(episode.payload["item"]) in removed_ids]
    return retract_missing(twin_address(upload.person.uid), affected, set(), upload.uploaded_at)


def _find_cancelled(document: ParsedDocument, upload: UploadContext, known: Sequence[Episode]) -> set[str]:
    """Return the IDs of cancelled items that have no later version."""
    cancellations = CancellationIndex(Cancellation.decode(each) for each in document.cancelled)
    zone = ZoneInfo(upload.timezone)
    removed_ids: set[str] = set()
    for episode in known:
        item = str(episode.payload["item"])
        if not all(
            _is_later(episode, each, upload) for each in _find_cancellations(item, episode, cancellations, zone)
        ):
            removed_ids.add(item)
    return removed_ids


def _find_cancellations(
    item: str, episode: Episode, cancellations: CancellationIndex, zone: ZoneInfo
) -> list[Cancellation]:
    parts = _EVENT_ID.fullmatch(item)
    if parts is None:
        return []
    day = get_occurrence_date(parts["recurrence"], datetime.fromisoformat(episode.payload["start"]), zone)
    return list(cancellations.find(parts["uid"], parts["recurrence"], day))


def _is_later(episode: Episode, cancelled: Cancellation, upload: UploadContext) -> bool:
    """Compare source timestamps if both have one, and otherwise import times."""
    stated, read = (datetime.fromisoformat(each) for each in episode.payload["rank"])
    if cancelled.stated is not None and stated != NEVER:
        return (stated, read) > (cancelled.stated, upload.uploaded_at)
    return max(stated, read) > upload.uploaded_at


def _is_stale_export(document: ParsedDocument, upload: UploadContext, busy: Sequence[Episode]) -> bool:
    """Return whether a later import of this calendar exists. An older one removes nothing."""
    own = [episode for episode in busy if _is_same_calendar(episode, document)]
    return (
        max((datetime.fromisoformat(episode.payload["rank"][1]) for episode in own), default=NEVER) > upload.uploaded_at
    )


def _is_same_calendar(episode: Episode, document: ParsedDocument) -> bool:
    return document.calendar is not None and episode.payload.get("calendar") == document.calendar.id


def _find_missing(document: ParsedDocument, upload: UploadContext, known: Sequence[Episode]) -> set[str]:
    """Return the IDs of this calendar's items that a full export of their period lacks."""
    window = document.calendar
    if window is None or not window.whole:
        return set()
    latest = ParseOptions(now=upload.uploaded_at).window[1]  # No import has covered later events.
    removed_ids: set[str] = set()
    for episode in known:
        start, end = (datetime.fromisoformat(episode.payload[name]) for name in ("start", "end"))
        if _is_same_calendar(episode, document) and end > window.start and start < latest:
            removed_ids.add(str(episode.payload["item"]))
    return removed_ids
