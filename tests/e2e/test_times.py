"""Nights and series, from the question to the calendar file."""

from datetime import UTC, date
from typing import Any

import pytest
import recurring_ical_events
from icalendar import Calendar

from tests.e2e.server import ApiClient, wait_for

MORNINGS = {"notes.md": "I prefer mornings."}


def write_calendar(busy_mondays: int) -> str:
    times = "DTSTART;TZID=Europe/Berlin:20270308T100000\nDTEND;TZID=Europe/Berlin:20270308T110000"
    event = f"UID:a\nSUMMARY:Course\n{times}\nRRULE:FREQ=WEEKLY;COUNT={busy_mondays}"
    return f"BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\n{event}\nEND:VEVENT\nEND:VCALENDAR\n"


@pytest.mark.parametrize("busy_mondays", [15, 1])
def test_a_series_avoids_later_clashes_and_keeps_its_hour(client: ApiClient, busy_mondays: int) -> None:
    project = f"series{busy_mondays}"
    files = {"ana": MORNINGS | {"a.ics": write_calendar(busy_mondays)}, "ben": {}}
    people = client.create_group(project, files, "Europe/Berlin")
    question = "Which slot for our weekly meeting from March 2027 on: Mondays 10:00-11:00 or Thursdays 14:00-15:00?"
    room = client.decide(project, question, people)
    assert room["winner"] == "Thursdays 14:00-15:00"
    calendar = Calendar.from_ical(client.http.get(f"/rooms/{room['room_id']}.ics").content)
    events = recurring_ical_events.of(calendar).between(date(2026, 1, 1), date(2027, 5, 7))
    assert [event.start.astimezone(UTC).hour for event in events] == [13] * 4 + [12] * 6
    assert [timezone.tz_name for timezone in calendar.timezones] == ["Europe/Berlin"]


def test_a_majority_cannot_choose_somebodys_night_until_they_agree(client: ApiClient) -> None:
    ben = client.create_person("ben-night", timezone="America/Los_Angeles")
    people = [*client.create_group("night", {"ana": MORNINGS, "cleo": MORNINGS}, "Europe/Berlin"), ben]
    question = "When is the call: 16 March 2027 11:00-12:00 Berlin time or 16 March 2027 17:00-18:00 Berlin time?"
    room = client.decide(client.create_project("night", *people), question, people)
    assert "17:00" in room["winner"]
    assert not room["result"].get("provisional")
    local = "Your time (America/Los_Angeles): Tuesday 16 March 2027 09:00-10:00."
    wait_for(lambda: local in client.http.get(f"/people/{ben}/notifications").text, "Ben is told his own time")
    url = f"/rooms/{room['room_id']}"
    client.http.get(f"{url}/ballots/{ben}?reasons=true").raise_for_status()
    asked: Any = next(x for x in client.http.get(f"/people/{ben}/questions").json() if "at night" in x["text"])
    client.http.post(f"/people/{ben}/answers", json={"question": asked["id"], "answer": "yes"}).raise_for_status()
    wait_for(lambda: "11:00" in (client.room(room["room_id"])["winner"] or ""), "the room moves to the morning")
