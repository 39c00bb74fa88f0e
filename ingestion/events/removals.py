"""Retract calendar events that were cancelled or are missing from a newer full export."""

import re
from collections.abc import Sequence
from zoneinfo import ZoneInfo

from ingestion.events.drafts import UploadContext
from ingestion.events.items import build_event_id
from ingestion.events.versions import collect_retracted_ids, get_item_id, retract_missing
from ingestion.parsers.base import ParsedDocument, ParseOptions
from ingestion.parsers.calendars.cancellations import Cancellation, CancellationIndex, get_occurrence_date
from parley.events.imports import NEVER, AppointmentImported, Revision
from parley.identity import twin_address
from parley.journal import Draft, Episode, select

_EVENT_ID = re.compile(r"event:(?P<uid>.*):(?P<recurrence>(?:\d{4}-\d\d-\d\d(?:T[\d:.+-]+)?)?)", re.DOTALL)


def list_cancelled_series(document: ParsedDocument) -> tuple[str, ...]:
    """Return the sorted item ID prefixes of the series that have cancellations in a document."""
    return tuple(sorted({build_event_id(uid, "")[:-1] for uid, _ in document.cancelled}))


def build_calendar_retractions(
    document: ParsedDocument, upload: UploadContext, stored: Sequence[Episode]
) -> list[Draft]:
    """Retract cancelled and missing events, unless the document lists them or a later version is known.

    Args:
        stored: The appointments and retractions of this calendar, and of the cancelled series in any calendar.
    """
    present = {build_event_id(event.uid, event.recurrence) for event in document.events}
    retracted_ids = collect_retracted_ids(stored)
    appointments = select(stored, AppointmentImported)
    active = [each.event for each in appointments if str(each.id) not in retracted_ids]
    known = [each for each in active if each.revision.item not in present]
    removed_ids = _find_cancelled(document, upload, known)
    if not _is_stale_export(document, upload, [each.event for each in appointments]):
        removed_ids |= _find_missing(document, upload, known)
    affected = [episode for episode in stored if get_item_id(episode.event) in removed_ids]
    return retract_missing(twin_address(upload.person.uid), affected, set(), upload.uploaded_at)


def _find_cancelled(document: ParsedDocument, upload: UploadContext, known: Sequence[AppointmentImported]) -> set[str]:
    """Return the IDs of cancelled items that have no later version."""
    cancellations = CancellationIndex(Cancellation.decode(each) for each in document.cancelled)
    zone = ZoneInfo(upload.timezone)
    removed_ids: set[str] = set()
    for appointment in known:
        parts = _EVENT_ID.fullmatch(appointment.revision.item)
        if parts is None:
            continue
        day = get_occurrence_date(parts["recurrence"], appointment.busy.start, zone)
        for cancellation in cancellations.find(parts["uid"], parts["recurrence"], day):
            if not _is_later(appointment.revision, cancellation, upload):
                removed_ids.add(appointment.revision.item)
    return removed_ids


def _is_later(revision: Revision, cancelled: Cancellation, upload: UploadContext) -> bool:
    """Compare source timestamps if both have one, and otherwise import times."""
    if cancelled.stated is not None and revision.stated_at != NEVER:
        return revision.rank > (cancelled.stated, upload.uploaded_at)
    return max(revision.rank) > upload.uploaded_at


def _is_stale_export(document: ParsedDocument, upload: UploadContext, known: Sequence[AppointmentImported]) -> bool:
    """Return whether a later import of this calendar exists. An older one removes nothing."""
    read_later = {each.calendar for each in known if each.revision.read_at > upload.uploaded_at}
    return document.calendar is not None and document.calendar.id in read_later


def _find_missing(document: ParsedDocument, upload: UploadContext, known: Sequence[AppointmentImported]) -> set[str]:
    """Return the IDs of this calendar's items that a full export of their period lacks."""
    window = document.calendar
    if window is None or not window.whole:
        return set()
    latest = ParseOptions(now=upload.uploaded_at).window[1]  # No import has covered later events.
    removed_ids: set[str] = set()
    for appointment in known:
        if (
            appointment.calendar == window.id
            and appointment.busy.end > window.start
            and appointment.busy.start < latest
        ):
            removed_ids.add(appointment.revision.item)
    return removed_ids
