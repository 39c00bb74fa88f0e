"""Calendars whose appointments take whole days."""

from collections.abc import Mapping
from datetime import date, timedelta


def write_days(today: date, titles: Mapping[int, str]) -> str:
    """Return an iCalendar text with these titles, each that many days from `today`."""
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0"]
    for offset, title in titles.items():
        day = today + timedelta(days=offset)
        lines += ["BEGIN:VEVENT", f"UID:{offset}", f"DTSTART;VALUE=DATE:{day:%Y%m%d}", f"SUMMARY:{title}", "END:VEVENT"]
    return "\r\n".join([*lines, "END:VCALENDAR", ""])
