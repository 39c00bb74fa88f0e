"""Events as Google's Calendar API lists them, and the same in iCalendar."""

import json
from typing import Any

ZONE = "Europe/Berlin"


def at(wall: str, zone: str = ZONE) -> dict[str, str]:
    return {"dateTime": f"{wall}+02:00", "timeZone": zone}


def item(number: str, start: str = "2026-06-04T20:00:00", end: str = "2026-06-04T22:00:00", **more: Any) -> Any:
    return {
        "id": number, "iCalUID": f"{number}@google.com", "status": "confirmed", "summary": "Choir", "start": at(start),
        "end": at(end), **more,
    }  # fmt: skip


def body(*items: Any, whole: bool = True) -> bytes:
    """Build the JSON that a poll of Google Calendar stores for these events."""
    response = {"kind": "calendar#events", "summary": "ana@club.example", "timeZone": ZONE, "items": list(items)}
    return json.dumps(response | {"parley": {"whole": whole, "calendar": "primary"}}).encode()


SERIES = (
    f"UID:choir@google.com\nSUMMARY:Choir\nDTSTART;TZID={ZONE}:20260604T200000\nDTEND;TZID={ZONE}:20260604T220000\n"
    "RRULE:FREQ=WEEKLY;COUNT=3\nLAST-MODIFIED:20260520T080000Z"
)
MOVED = (
    f"UID:choir@google.com\nSUMMARY:Choir\nRECURRENCE-ID;TZID={ZONE}:20260611T200000\nLAST-MODIFIED:20260521T080000Z\n"
    f"DTSTART;TZID={ZONE}:20260612T190000\nDTEND;TZID={ZONE}:20260612T210000"
)
MOVED_ITEM = item(
    "choir_20260611T180000Z", "2026-06-12T19:00:00", "2026-06-12T21:00:00", iCalUID="choir@google.com",
    recurringEventId="choir", originalStartTime=at("2026-06-11T20:00:00"), updated="2026-05-21T08:00:00.000Z",
)  # fmt: skip
