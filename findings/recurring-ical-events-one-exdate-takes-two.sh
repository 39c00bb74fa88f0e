#!/usr/bin/env bash
# recurring-ical-events 3.8.2: one EXDATE takes out two occurrences, where they are as far apart as their zone is from UTC.
#
# A series at 09:00 and 17:00, of which only that at 17:00 is excluded. In Tokyo 09:00 stays. In Singapore (UTC+8) it is
# gone too, and in Los Angeles in winter (UTC-8) but not in summer. Moving the one by RECURRENCE-ID loses the other in the
# same way. An occurrence is known by its time in UTC and by its time on the wall, both without a zone, and either may match.
# Takes some seconds. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check \
  recurring-ical-events==3.8.2 icalendar==7.3.0 python-dateutil==2.9.0.post0 tzdata==2026.6
cd "$folder"
"$folder/venv/bin/python" - <<'PYTHON'
import recurring_ical_events
from icalendar import Calendar


def left(zone, day, change):
    def at(hour):
        return f"TZID={zone}:{day}T{hour:02}0000"

    event = ["BEGIN:VEVENT", "UID:rounds", "DTSTAMP:20260101T000000Z", "DURATION:PT30M"]
    series = [*event, f"DTSTART;{at(9)}", "RRULE:FREQ=DAILY;BYHOUR=9,17"]
    rest = {
        "excluded": [f"EXDATE;{at(17)}"],
        "moved to 18:00": ["END:VEVENT", *event, f"RECURRENCE-ID;{at(17)}", f"DTSTART;{at(18)}"],
    }[change]
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Example//EN", *series, *rest, "END:VEVENT", "END:VCALENDAR", ""]
    calendar = Calendar.from_ical("\r\n".join(lines))
    calendar.add_missing_timezones()
    hours = sorted(each.start.hour for each in recurring_ical_events.of(calendar).at(day))
    print(f"{zone}, {day}, 17:00 {change}: hours left {hours}")
    return hours


seen = [
    left(zone, day, change)
    for change in ("excluded", "moved to 18:00")
    for zone, day in (
        ("Asia/Tokyo", "20260112"),
        ("Asia/Singapore", "20260112"),
        ("America/Los_Angeles", "20260112"),
        ("America/Los_Angeles", "20260713"),
    )
]
assert seen == [[9], [], [], [9], [9, 18], [18], [18], [9, 18]], "it has changed"
PYTHON
