"""Build the journal events for the appointments of a calendar."""

from copy import replace
from datetime import UTC
from functools import partial

from ingestion.events.upload import UploadContext, build_event, shorten_key
from ingestion.events.versions import hash_parts
from ingestion.parsers.base import CalendarEvent, ParsedDocument
from parley.events.imports import NEVER, AppointmentImported, Revision
from parley.journal import NewEvent
from parley.profile.calendars import Busy
from parley.records import Span


def build_appointment_events(document: ParsedDocument, upload: UploadContext) -> list[NewEvent[AppointmentImported]]:
    """Build an event for each busy or unknown time and each deadline. All files that list it give it one key."""
    if document.calendar is None:
        return []
    build = partial(_build_appointment, calendar=document.calendar.origin.id, upload=upload)
    deadlines = [replace(new, event=replace(new.event, reading="deadline")) for new in map(build, document.deadlines)]
    return [*map(build, (*document.events, *document.unknown_times)), *deadlines]


def _build_appointment(event: CalendarEvent, calendar: str, upload: UploadContext) -> NewEvent[AppointmentImported]:
    """Build the journal event for one occurrence of a calendar event, keyed by its ID and content."""
    name = f"event:{event.uid}:{event.recurrence}"
    moments = (event.start.astimezone(UTC), event.end.astimezone(UTC))
    days = (event.start.date(), event.end.date())
    # Hash in UTC, so that a file and the API give the same revision.
    bounds = [bound.isoformat() for bound in (days if event.all_day else moments)]
    content_hash = hash_parts(*bounds, event.title, event.all_day, *(["unsure"] if event.unsure else []))
    revision = Revision(item=name, digest=content_hash, stated_at=event.revised_at or NEVER, read_at=upload.uploaded_at)

    busy = Busy(
        start=event.start,
        end=event.end,
        title=event.title,
        all_day=event.all_day,
        unsure=event.unsure,
        source_file=upload.name,
        span=Span(document=upload.sha256, start=event.span[0], end=event.span[1]),
    )
    appointment = AppointmentImported(revision=revision, calendar=calendar, busy=busy, project=upload.project)
    key = f"busy:{shorten_key(event.uid)}:{event.recurrence}:{content_hash}"
    return build_event(upload.person, key, event.start, appointment)
