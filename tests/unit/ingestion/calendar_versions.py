"""Successive exports and fetches of one calendar."""

from ingestion.parsers.calendars.ics import LIVE_HEADER
from tests.unit.parsers.builders import calendar


def export(*events: str, name: str = "Work") -> bytes:
    return calendar(*events).replace(b"VERSION:2.0", f"VERSION:2.0\r\nX-WR-CALNAME:{name}".encode())


def meet(uid: str, day: int, more: str = "") -> str:
    return f"UID:{uid}\nSUMMARY:{uid}\nDTSTART:202606{day}T100000Z\nDTEND:202606{day}T110000Z\n{more}".strip()


def stamped(day: int, *events: str, name: str = "Work") -> bytes:
    """Build a calendar export whose events are stamped with this day of May 2026."""
    return export(*(f"{event}\nDTSTAMP:202605{day:02}T080000Z" for event in events), name=name)


AUDIT = meet("Audit", 10)
BOARD = meet("Board", 11)
CLASS = meet("Class", 12)
DINNER = meet("Dinner", 13)


def fetch(source: str, *events: str) -> bytes:
    return export(*events).replace(b"BEGIN:VCALENDAR\r\n", f"{LIVE_HEADER}{source}\n".encode())
