"""iCalendar feeds that a connector can poll."""

SECRET = "nobody-may-see-this"
CHOIR = (
    "BEGIN:VEVENT\nUID:choir\nDTSTAMP:20260101T000000Z\nSUMMARY:Choir\n"
    "DTSTART:20260603T070000Z\nDTEND:20260603T120000Z\nRRULE:FREQ=WEEKLY;COUNT=5\nEND:VEVENT"
)


def make_event(title: str) -> str:
    return CHOIR.replace("UID:choir", f"UID:{len(title)}").replace("Choir", title)


def make_calendar(*parts: str) -> bytes:
    return "\n".join(["BEGIN:VCALENDAR", "VERSION:2.0", *parts, "END:VCALENDAR\n"]).encode()
