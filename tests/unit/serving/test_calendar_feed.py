"""A person's feed follows what becomes of the plan's lines."""

from copy import replace

import pytest
import recurring_ical_events
from icalendar import Calendar

from parley.events.project import MemberLeft
from parley.options import Meeting
from serving.notifications.calendar_events import render_feed
from tests.unit.serving.club_plan import HOSTING, TUESDAYS, ClubPlan, in_berlin, on

WHOLE_TUESDAYS = replace(TUESDAYS, start=in_berlin("06-09 00:00"), end=in_berlin("06-10 00:00"))


def read_feed(club: ClubPlan, person: str = "ana") -> Calendar:
    return Calendar.from_ical(render_feed([club.decision], person))


def list_days(club: ClubPlan, first: str = "06-01", last: str = "07-01", person: str = "ana") -> list[str]:
    """List the days on which a calendar program shows something."""
    events = recurring_ical_events.of(read_feed(club, person)).between(on(first), on(last))
    return sorted(f"{event.start:%m-%d}" for event in events if event.status != "CANCELLED")


@pytest.mark.parametrize("series", [TUESDAYS, WHOLE_TUESDAYS])
@pytest.mark.parametrize("skipped", ["06-09", "06-16", "06-23"])
def test_a_date_that_is_called_off_leaves_the_others(series: Meeting, skipped: str) -> None:
    club = ClubPlan(replace(series, repeats="FREQ=WEEKLY;BYDAY=TU;COUNT=3"))
    [before] = read_feed(club).events
    club.mark("called_off", day=skipped)
    assert list_days(club) == [day for day in ("06-09", "06-16", "06-23") if day != skipped]
    [after] = read_feed(club).events
    assert (after.uid, after.sequence) == (before.uid, before.sequence + 1)


@pytest.mark.parametrize(
    ("series", "written"),
    [(TUESDAYS, b"EXDATE;TZID=Europe/Berlin:20261103T190000"), (WHOLE_TUESDAYS, b"EXDATE;VALUE=DATE:20261103")],
)
def test_a_skipped_date_is_written_like_the_start_also_after_the_clocks_change(series: Meeting, written: bytes) -> None:
    club = ClubPlan(series)
    club.mark("called_off", day="11-03")
    assert written in render_feed([club.decision], "ana").splitlines()
    assert list_days(club, "10-26", "11-12") == ["10-27", "11-10"]


@pytest.mark.parametrize("series", [TUESDAYS, WHOLE_TUESDAYS])
@pytest.mark.parametrize(("time", "kept"), [("06-05 12:00", []), ("06-23 12:00", ["06-09", "06-16"])])
def test_an_ended_series_keeps_its_past_dates(series: Meeting, time: str, kept: list[str]) -> None:
    club = ClubPlan(series)
    club.mark("called_off", time=time)
    assert list_days(club) == kept
    assert [event.status for event in read_feed(club).events] == ["CONFIRMED" if kept else "CANCELLED"]


def test_a_series_has_no_date_from_before_its_decision() -> None:
    club = ClubPlan(replace(TUESDAYS, start=in_berlin("05-19 19:00"), end=in_berlin("05-19 21:00")))
    assert list_days(club, "05-01", "06-05") == ["06-02"]


def test_a_meeting_is_not_in_the_feed_of_anybody_whom_it_does_not_bind() -> None:
    club = ClubPlan(TUESDAYS)
    club.append(MemberLeft(member="ben"), "06-02 12:00")
    assert read_feed(club, "ben").subcomponents == read_feed(club, "guest-of-another-room").subcomponents == []


def test_a_task_is_in_the_feed_of_whoever_has_accepted_it() -> None:
    def count_entries() -> list[tuple[int, int]]:
        return [(len(feed.todos), len(feed.events)) for feed in (read_feed(club, "ana"), read_feed(club, "cy"))]

    club = ClubPlan(HOSTING, is_offered=True)
    assert count_entries() == [(0, 0), (0, 0)]
    club.mark("taken")
    assert count_entries() == [(1, 1), (0, 0)]
    club.mark("handed_back")
    club.mark("taken", "cy")
    assert count_entries() == [(0, 0), (1, 1)]
    feed = read_feed(club, "cy")
    assert feed.todos[0].uid != feed.events[0].uid


def test_a_task_is_one_plain_todo_that_shows_its_present_turn_until_it_is_done() -> None:
    club = ClubPlan(replace(HOSTING, repeats="FREQ=WEEKLY;BYDAY=WE;COUNT=2"))
    todos = read_feed(club).todos
    for mark, time in (("done", "06-10 12:00"), ("done", "06-17 12:00"), ("open", "06-17 13:00")):
        club.mark(mark, time=time)
        todos += read_feed(club).todos

    assert [(todo["due"].dt, todo.status, "completed" in todo) for todo in todos] == [
        (on("06-10"), "NEEDS-ACTION", False),
        (on("06-17"), "NEEDS-ACTION", False),
        (on("06-17"), "COMPLETED", True),
        (on("06-17"), "NEEDS-ACTION", False),
    ]
    assert [todo.sequence - todos[0].sequence for todo in todos] == [0, 1, 2, 3]
    assert {(todo.uid, todo.summary, "rrule" in todo) for todo in todos} == {(todos[0].uid, "Hosting", False)}
