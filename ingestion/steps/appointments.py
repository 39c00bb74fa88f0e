"""Journal a calendar's appointments, each with what the LLM makes of it."""

from collections.abc import Sequence
from copy import replace
from itertools import batched

from ingestion.events.appointments import build_appointment_events
from ingestion.extraction.appointments import read_appointments
from ingestion.steps.parsing import ParsedFile
from ingestion.steps.progress import ProgressReporter
from ingestion.steps.stores import IngestionStores
from parley.events.imports import AppointmentImported
from parley.journal import NewEvent
from parley.llm.cause import Cause, bind_cause
from parley.profile.calendars import AppointmentReading, Busy
from parley.schedule import load_zone

_EVENTS_PER_COMMIT = 1000

type _Appointment = NewEvent[AppointmentImported]
type _Series = tuple[str, str]


async def append_appointments(stores: IngestionStores, file: ParsedFile, progress: ProgressReporter) -> None:
    """Journal the appointments, unknown times and deadlines of a calendar. Other files have none."""
    appointments = build_appointment_events(file.document, file.upload)
    if not appointments:
        return

    readings = await _read_coming(stores, file, [new for new in appointments if new.event.reading is None])
    appointments = [
        new if new.event.reading else _add_reading(new, readings.get(_identify(new))) for new in appointments
    ]
    for batch in batched(appointments, _EVENTS_PER_COMMIT):
        stored = await stores.journal.append(batch, file.job.transaction_id)
        progress.track(stored)
    await progress.advance(len(file.document.events))


async def _read_coming(
    stores: IngestionStores, file: ParsedFile, appointments: Sequence[_Appointment]
) -> dict[_Series, AppointmentReading]:
    """Return the readings of a file's series. The LLM gets each that is new and still to come, with its next date."""
    journaled = await stores.open_history(file.job.person).read_keys([new.key for new in appointments])
    earlier = {stored.key: stored.event for stored in journaled}

    readings: dict[_Series, AppointmentReading] = {}
    coming: dict[_Series, Busy] = {}
    for new in sorted(appointments, key=lambda new: new.occurred_at):
        busy = new.event.busy
        known = earlier.get(new.key)
        if isinstance(known, AppointmentImported) and known.reading and known.reading != "deadline":
            readings[_identify(new)] = known.reading
        elif known is None and busy.title and busy.end > file.upload.uploaded_at:
            coming.setdefault(_identify(new), busy)

    if stores.model:
        unread = {series: busy for series, busy in coming.items() if series not in readings}
        with bind_cause(Cause(file.job.person, is_import=True)):
            readings |= await read_appointments(stores.model, unread, load_zone(file.upload.person.timezone))
    return readings


def _identify(new: _Appointment) -> _Series:
    """Return what is read once: a series with its title, or a single event. An old and a new date may share a title."""
    item = new.event.revision.item  # `event:<uid>:<recurrence>`
    return item if item.endswith(":") else "", new.event.busy.title


def _add_reading(new: _Appointment, reading: AppointmentReading | None) -> _Appointment:
    """Return an appointment's event with its reading. What its calendar calls tentative does not become certain."""
    busy = replace(new.event.busy, unsure=new.event.busy.unsure or reading == "unsure")
    return replace(new, event=replace(new.event, busy=busy, reading=reading))
