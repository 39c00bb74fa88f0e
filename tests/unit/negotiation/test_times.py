"""Every part of a time in a question reaches a value or is asked about. The LLM's answers are scripted."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from negotiation.questions.interface import ParsedQuestion, ParseRequest
from offline.questions.parser import parse_question
from tests.unit.negotiation.scripted_parsing import choice, parse


def read(question: str, zone: str = "Europe/Berlin") -> ParsedQuestion:
    return parse_question(ParseRequest(question=question, asked_at=datetime(2026, 11, 20, tzinfo=UTC), timezone=zone))


def summarise(parsed: ParsedQuestion) -> list[str]:
    """Each option's first start in UTC and its hours; for a series also the count and the last start."""
    lines = []
    for option in parsed.options:
        first, *later = option.facts.meetings[0].list_times(ZoneInfo(parsed.timezone))
        line = f"{first.start.astimezone(UTC):%y-%m-%d %H:%M} {(first.end - first.start).total_seconds() / 3600:g}h"
        lines.append(f"{line} x{len(later) + 1} {later[-1].start.astimezone(UTC):%m-%d %H:%M}" if later else line)
    return lines


@pytest.mark.parametrize(
    ("options", "first", "second"),
    [
        ("June 3, 2028 or June 10, 2028", "28-06-02 22:00 24h", "28-06-09 22:00 24h"),
        ("Jun. 3rd, 2028, 2:30 p.m. or Jun. 10th, 2028, 4 p.m.", "28-06-03 12:30 2h", "28-06-10 14:00 2h"),
        ("Mondays 10:00 or Fridays 14:00", "26-11-23 09:00 2h x53 11-22 09:00", "26-11-27 13:00 2h x53 11-26 13:00"),
        ("1 July 23:00 for 90 minutes or 2 July 3pm (30 min)", "27-07-01 21:00 1.5h", "27-07-02 13:00 0.5h"),
        ("1 July 2pm or 2 July 3pm, for 3 hours", "27-07-01 12:00 3h", "27-07-02 13:00 3h"),
    ],
)
def test_notation_is_read(options: str, first: str, second: str) -> None:
    parsed = read(f"When is the call: {options}?")
    assert (summarise(parsed), parsed.unused) == ([first, second], ())


@pytest.mark.parametrize(
    ("question", "part"),
    [
        ("When: 1 July 14:00 IST or 2 July 14:00 IST?", "IST"),
        ("When: 1 July 11:00 or 2 July 17:00 Berlin time?", "Berlin time"),
        ("Call, London time: 5 June 15:00 or 6 June 16:00?", "London time"),
        ("When: 1 July 2pm or 2 July 3pm? All times are Central Time.", "Central Time"),
        ("When: 2027-07-01T14:00-05:00 or 2027-07-02T14:00-05:00?", "T14:00-"),
        ("When: Thu 4 March 7pm to Sun 7 March 11am or 9 March?", "7pm to Sun"),
        ("When: Mondays 10:00 or Fridays 10:00, from 1 March?", "from 1 March"),
        ("When: Tuesdays 18:00 or Fridays 18:00 until 4 December?", "December"),
        ("When: every other Monday 10:00 or Fridays 10:00?", "every other"),
        ("Find a weekly 30-minute slot in March 2027.", "weekly"),
        ("When shall we meet in winter?", "winter"),
        ("When shall we meet on the 8th of next month?", "8th"),
        ("Dinner on the third of July: pizza or sushi?", "third of July"),
        ("Dinner on Friday at half past seven: pizza or sushi?", "half past"),
        ("Malta (12 March, 5 nights) or Rome (19 March)?", "5 nights"),
        ("Rome, w/c 9 March or Malta?", "w/c"),
        ("When: 1 July 2pm or 2 July 3pm my time?", "my time"),
        ("Dinner on 1 July at 7pm XYZ: pizza or sushi?", "XYZ"),
        ("When: 1 July 9am or 2 July 9am in New York?", "New York"),
        ("When: 1 July or 2 July at sunset?", "at sunset"),
        ("When: 30 February 10:00 or 2 March 11:00?", "30 February"),
        ("Which slot until the holidays: Mondays 10:00 or Fridays 10:00?", "holidays"),
        ("When: 6/3/2028 or 6/10/2028?", "6/3/2028"),
        ("When: 1 July late morning or 2 July early afternoon?", "late morning"),
        ("When is the half-day workshop: 1 July 9:00 or 2 July 13:00?", "half-day"),
        ("When is our monthly meeting: Mondays 10:00 or Fridays 10:00?", "monthly"),
        ("When do we train twice a week: Mondays 10:00 or Fridays 10:00?", "twice"),
        ("When: Mondays 10:00 or Fridays 10:00, except in August?", "August"),
    ],
)
def test_what_is_not_read_is_asked(question: str, part: str) -> None:
    assert part in " ".join(read(question).unused)


def test_letters_away_from_a_time_are_no_zone() -> None:
    assert read("What do we do on Friday: yoga or PT?").unused == ()


async def test_an_open_weekly_time_gives_series() -> None:
    answer = choice(kind="times", open_time={"minutes": 30, "repeats": "FREQ=WEEKLY"})
    march = {"start": "2027-03-01", "end": "2027-03-31"}
    parsed = await parse("Find a weekly 30-minute slot in March 2027.", answer | {"period": march})
    assert summarise(parsed)[0] == "27-03-01 09:00 0.5h x5 03-29 09:00"


@pytest.mark.parametrize("days", ["30 March - 2 April 2027", "March 30 \u2013 April 2, 2027"])
def test_a_range_across_months_keeps_its_end(days: str) -> None:
    assert summarise(read(f"When is the retreat: 16-18 March 2027 or {days}?"))[1] == "27-03-29 22:00 96h"


def test_a_clock_time_that_looks_like_a_length_is_asked_about() -> None:
    assert len(read("When do we meet: 16 March 2027 14h or 17 March 2027 15h30?").unused) == 2


@pytest.mark.parametrize(
    ("options", "days"),
    [
        ("Saturday or Sunday next week", ["26-11-28", "26-11-29"]),
        ("Saturday or Sunday in March", ["27-03-06", "27-03-07"]),
        ("Next Saturday or Sunday", ["26-11-28", "26-11-29"]),
        ("Saturday or Sunday 6 June", ["27-06-05", "27-06-06"]),
        ("Sunday 6 June or Monday", ["27-06-06", "27-06-07"]),
        ("Tomorrow or Sunday next week", ["26-11-21", "26-11-29"]),
    ],
)
def test_a_weekday_takes_its_week_from_the_other_options(options: str, days: list[str]) -> None:
    parsed = read(f"{options}?", "UTC")
    assert (summarise(parsed), parsed.unused) == ([f"{day} 00:00 24h" for day in days], ())


@pytest.mark.parametrize(
    "options",
    [
        pytest.param("Friday or Saturday, but not this week", id="an exception"),
        pytest.param("Monday this week or Tuesday next week", id="a day that has passed"),
        pytest.param("28 March 2027 02:30 or 29 March 2027 02:30", id="a time that the clock change skips"),
    ],
)
def test_a_time_that_cannot_be_placed_is_asked_about(options: str) -> None:
    assert read(f"When do we meet: {options}?").unused


@pytest.mark.parametrize(
    ("offset", "zones", "start"), [("+02:00", [None], "11:00"), ("", ["India time", "Asia/Kolkata"], "07:30")]
)
async def test_a_zone_is_an_offset_or_a_known_name_or_else_is_repaired(
    offset: str, zones: list[str | None], start: str
) -> None:
    call = {"label": "Call", "start": f"2027-07-01T13:00{offset}", "end": f"2027-07-01T14:00{offset}"}
    answers = (choice({"label": "Call"}, occasion=call) | {"timezone": zone} for zone in zones)
    assert summarise(await parse("A call at one, their time?", *answers)) == [f"27-07-01 {start} 1h"]
