"""Render a calendar as text: a line for each event, and then, in private, the user's notes and who takes part."""

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date, datetime, timedelta
from itertools import accumulate, pairwise
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from ingestion.parsers.base import (
    CalendarNote,
    ParseOptions,
)
from ingestion.parsers.calendars.occurrences import (
    CalendarContext,
    clean_property,
    format_time_property,
    get_recurrence_id,
    infer_owner,
    is_invitation,
    list_companions,
)
from ingestion.parsers.calendars.recurrence import Component
from parley.text.locale import get_locale

_MAX_NOTE_LENGTH = 400
_MAX_COMPANIONS = 10
_PASTED = re.compile(r"(?m)^(?:>|.*:(?: .*)?\r?\n)")
"""The start of pasted text: a quoted line, or a label such as "From: Otto" with more lines below."""
_UNITS = {"daily": "day", "weekly": "week", "monthly": "month", "yearly": "year"}
_WEEKDAYS = {names[:2].upper(): names.split()[0].title() for names in get_locale("en").weekdays}


class RenderedAgenda(NamedTuple):
    """A calendar rendered as text.

    Attributes:
        lines: Byte range of each event's line, by (uid, recurrence).
        invitations: Byte ranges written by other people.
        private: Character ranges that are never shared: the private events, the notes, and whom events are with.
    """

    text: str
    lines: dict[tuple[str, str], tuple[int, int]]
    invitations: tuple[tuple[int, int], ...]
    private: tuple[tuple[int, int], ...]
    notes: tuple[CalendarNote, ...]


def render_agenda(events: Sequence[Component], context: CalendarContext, options: ParseOptions) -> RenderedAgenda:
    """Render the user's own events, their invitations, the notes on their own events, and whom events are with."""
    user_zone = ZoneInfo(options.timezone)
    owner = infer_owner(f"{context.title} {context.name}", events, options.names)
    own = [event for event in events if not is_invitation(event, owner)]
    invited = [event for event in events if is_invitation(event, owner)]

    lines = [
        f"Calendar {context.title or context.name}\n",
        *(f"{_format_event(event, user_zone)}\n" for event in (*own, *invited)),
    ]
    ends = list(accumulate(len(line.encode()) for line in lines))
    spans: dict[tuple[str, str], tuple[int, int]] = {}
    for event, start, end in zip((*own, *invited), ends, ends[1:], strict=False):
        spans.setdefault((str(event["UID"]), get_recurrence_id(event, context.zone)), (start, end - 1))

    text = "".join(lines)
    notes_text, notes = _render_notes(own, user_zone, ends[-1])
    companions = _render_companions(events, owner, user_zone)

    foreign = [(ends[len(own)], ends[-1])] if invited else []
    if companions:
        notes_end = ends[-1] + len(notes_text.encode())
        foreign.append((notes_end, notes_end + len(companions.encode())))

    whole = text + notes_text + companions
    private = [(len(text), len(whole))]
    borders = pairwise(accumulate(map(len, lines)))
    for event, line in zip((*own, *invited), borders, strict=True):
        if _is_private(event):
            private.append(line)
    return RenderedAgenda(whole, spans, tuple(foreign), tuple(private), notes)


def _is_private(event: Component) -> bool:
    return str(event.get("CLASS", "")).upper() in ("PRIVATE", "CONFIDENTIAL")


def _render_companions(events: Sequence[Component], owner: frozenset[str], user_zone: ZoneInfo) -> str:
    """Return a line such as "Review (2026-03-02): with Sam, Bo" for each event that names other people."""
    lines: list[str] = []
    for event in events:
        if names := list_companions(event, owner):
            day = _format_local_time(event, "DTSTART", user_zone)[:10]
            lines.append(f"\n{_get_title(event)} ({day}): with {', '.join(names[:_MAX_COMPANIONS])}\n")
    return "".join(lines)


def _render_notes(
    events: Sequence[Component], user_zone: ZoneInfo, offset: int
) -> tuple[str, tuple[CalendarNote, ...]]:
    """Return the notes section, which starts at byte `offset`, and the individual notes."""
    lines: list[str] = []
    notes: list[CalendarNote] = []
    for event in events:
        note = clean_property(event.get("DESCRIPTION"))[:_MAX_NOTE_LENGTH]
        if not note:
            continue

        day = _format_local_time(event, "DTSTART", user_zone)[:10]
        head = f"\n{_get_title(event)} ({day}): "
        if own := _extract_own_note(event):
            with suppress(ValueError):  # an event without a start
                notes.append(CalendarNote(text=own, start=offset + len(head.encode()), day=date.fromisoformat(day)))
        lines.append(f"{head}{note}\n")
        offset += len(lines[-1].encode())
    return "".join(lines), tuple(notes)


def _extract_own_note(event: Component) -> str:
    """Return the description up to any pasted or truncated text.

    Events with attendees are skipped, because booking pages put the guest's words there.
    """
    note = event.get("DESCRIPTION")
    if "ATTENDEE" in event or not isinstance(note, str):
        return ""
    truncated = note if len(note) <= _MAX_NOTE_LENGTH else note[: note.rfind(". ", 0, _MAX_NOTE_LENGTH) + 1]
    return clean_property(_PASTED.split(truncated)[0])


def _get_title(event: Component) -> str:
    return clean_property(event.get("SUMMARY")) or "busy"


def _format_event(event: Component, user_zone: ZoneInfo) -> str:
    """Format an event as "Choir: <start> to <end>, repeats weekly on Friday"."""
    start = _format_local_time(event, "DTSTART", user_zone)
    parts = [f"{_get_title(event)}: {start}"]
    if event.get("DTEND") is not None and (end := _format_local_time(event, "DTEND", user_zone)) > start:
        parts[0] += f" to {end}"

    rule: Any = event.get("RRULE")
    if rule is not None and not isinstance(rule, list) and rule.get("FREQ"):
        parts.append(_format_rule(rule, start))
    if str(event.get("STATUS", "")).upper() == "CANCELLED":
        parts.append("cancelled")
    if place := clean_property(event.get("LOCATION")):
        parts.append(f"at {place}")

    line = ", ".join(parts)
    return f"Private: {line}" if _is_private(event) else line


def _format_rule(rule: Any, start: str) -> str:
    """Describe a recurrence rule, such as "repeats every 2 months until 2026-09-29"."""
    frequency = str(rule["FREQ"][0]).lower()
    interval = int((rule.get("INTERVAL") or [1])[0])
    if interval > 1 and frequency in _UNITS:
        text = f"repeats every {interval} {_UNITS[frequency]}s"
    else:
        text = f"repeats {frequency}"

    days = [_WEEKDAYS.get(day, str(day)) for day in rule.get("BYDAY", ())]
    if frequency == "weekly" and not days:
        with suppress(ValueError):  # an event without a start
            days = [f"{date.fromisoformat(start[:10]):%A}"]
    if days:
        text += f" on {' and '.join(days)}"

    text += "".join(f" until {str(last)[:10]}" for last in rule.get("UNTIL", ()))
    return text + "".join(f", {count} times" for count in rule.get("COUNT", ()))


def _format_local_time(event: Component, name: str, user_zone: ZoneInfo) -> str:
    """Format the event's time property `name`, converting UTC to the user's zone and making all-day ends inclusive."""
    value = getattr(event.get(name), "dt", None)
    with suppress(OverflowError):
        if isinstance(value, datetime) and str(value.tzinfo) == "UTC":
            return f"{value.astimezone(user_zone):%Y-%m-%d %H:%M} {user_zone}"
        if name == "DTEND" and type(value) is date:
            return str(value - timedelta(days=1))
    return format_time_property(event, name)
