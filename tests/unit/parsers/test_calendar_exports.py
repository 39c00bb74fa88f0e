"""Quirks of real calendar exports: default marks, unusual zones and invalid lines."""

from datetime import UTC, datetime, timedelta

import pytest

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.calendars import export, starts
from tests.unit.wording import Containing

# --- events marked free


def days(title: str, first: str, last: str, more: str = "") -> str:
    when = f"DTSTART;VALUE=DATE:{first}\nDTEND;VALUE=DATE:{last}"
    return f"UID:{title}\nSUMMARY:{title}\n{when}\nTRANSP:TRANSPARENT{more}"


@pytest.mark.parametrize("more", ["", "\nX-MICROSOFT-CDO-BUSYSTATUS:FREE\nX-MICROSOFT-CDO-INTENDEDSTATUS:BUSY"])
def test_multi_day_event_marked_free_is_unsure(more: str) -> None:
    (event,) = export(days("Hiking in Norway", "20260610", "20260620", more)).events
    assert (event.title, event.unsure, event.end - event.start) == ("Hiking in Norway", True, timedelta(days=10))


def test_free_day_with_guests_is_unsure() -> None:
    guests = "\nATTENDEE;PARTSTAT=ACCEPTED:mailto:ana@club.example\nATTENDEE;PARTSTAT=ACCEPTED:mailto:ben@club.example"
    assert [
        event.unsure
        for event in export(days("Rota", "20260613", "20260614", f"{guests}\nRRULE:FREQ=WEEKLY;COUNT=1")).events
    ] == [True]


@pytest.mark.parametrize(
    "event",
    [
        days("Recycling bin", "20260610", "20260611", "\nRRULE:FREQ=WEEKLY;COUNT=3\nLOCATION:Rua 1"),
        days("Carnival", "20260610", "20260613", "\nRRULE:FREQ=YEARLY"),
        days("20260610_4t8pd1d4vqvrompkbqt@google.com", "20260610", "20260612"),
    ],
)
def test_holidays_birthdays_and_reminders_stay_free(event: str) -> None:
    assert export(event).events == ()


def test_timed_event_marked_free_is_free() -> None:
    assert export("DTSTART:20260610T100000Z\nDTEND:20260612T100000Z\nTRANSP:TRANSPARENT").events == ()


def test_zero_length_all_day_event_lasts_one_day() -> None:
    (event,) = export("SUMMARY:Move\nDTSTART;VALUE=DATE:20260610\nDTEND;VALUE=DATE:20260610").events
    assert event.end - event.start == timedelta(days=1)


# --- declined


def meeting(uid: str, host: str, **answers: str) -> str:
    guests = "".join(f"\nATTENDEE;CN={who};PARTSTAT={how}:mailto:{who}@club.example" for who, how in answers.items())
    day = 10 + int(uid)
    when = f"DTSTART:202606{day}T100000Z\nDTEND:202606{day}T110000Z"
    return f"UID:{uid}\n{when}\nORGANIZER:mailto:{host}@club.example{guests}"


def test_owner_is_inferred_from_common_attendee() -> None:
    others = meeting("2", "carl", ana="ACCEPTED", carl="ACCEPTED")
    assert starts(export(meeting("1", "ben", ana="DECLINED", ben="ACCEPTED", eva="ACCEPTED"), others)) == [
        "06-12T10:00"
    ]


def test_owner_is_matched_by_name() -> None:
    event = meeting("1", "ben", ana="DECLINED", ben="ACCEPTED", eva="ACCEPTED")
    assert starts(export(event)) == ["06-11T10:00"]
    assert starts(export(event, names=("Ana",))) == []


def test_meeting_that_all_guests_declined_does_not_take_place() -> None:
    assert starts(export(meeting("1", "ben", ben="ACCEPTED", ana="DECLINED"))) == []


def test_other_guest_declining_keeps_event() -> None:
    event = meeting("1", "ben", ana="ACCEPTED", ben="ACCEPTED", eva="DECLINED")
    assert starts(export(event, headers="X-WR-CALNAME:ana@club.example")) == ["06-11T10:00"]


# --- series


@pytest.mark.parametrize("until", ["20260618", "20260618T235959", "20260618T180000Z"])
def test_until_date_is_inclusive(until: str) -> None:
    zone = "TZID=Europe/Berlin"
    event = f"DTSTART;{zone}:20260604T200000\nDTEND;{zone}:20260604T210000\nRRULE:FREQ=WEEKLY;UNTIL={until}"
    assert starts(export(event)) == ["06-04T18:00", "06-11T18:00", "06-18T18:00"]


@pytest.mark.parametrize("until", ["20260611", "20260610T220000Z", "20260611T215959Z", "20260611T000000Z"])
def test_all_day_until_is_normalised(until: str) -> None:
    event = f"DTSTART;VALUE=DATE:20260609\nDTEND;VALUE=DATE:20260610\nRRULE:FREQ=DAILY;UNTIL={until}"
    assert [parsed.recurrence for parsed in export(event, timezone="Europe/Berlin").events] == [
        "2026-06-09", "2026-06-10", "2026-06-11",
    ]  # fmt: skip


@pytest.mark.parametrize("excluded", ["EXDATE:20260611T190000Z", "EXDATE;VALUE=DATE:20260611"])
def test_override_wins_over_exdate(excluded: str) -> None:
    series = f"UID:w\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=3\n{excluded}"
    moved = "UID:w\nRECURRENCE-ID:20260611T190000Z\nDTSTART:20260612T190000Z\nDTEND:20260612T210000Z"
    assert starts(export(series, moved)) == ["06-04T19:00", "06-12T19:00", "06-18T19:00"]


def test_midnight_recurrence_id_matches_all_day_event() -> None:
    series = "UID:w\nDTSTART;VALUE=DATE:20260604\nDTEND;VALUE=DATE:20260605\nRRULE:FREQ=WEEKLY;COUNT=2"
    moved = "UID:w\nRECURRENCE-ID;TZID=W. Europe Standard Time:20260611T000000\nDTSTART;VALUE=DATE:20260612"
    found = export(series, moved + "\nDTEND;VALUE=DATE:20260613").events
    assert [(event.recurrence, event.start.day) for event in found] == [("2026-06-04", 4), ("2026-06-11", 12)]


def test_spaces_in_rule_are_ignored() -> None:
    rule = "RRULE:FREQ=DAILY;COUNT=3;INTERVAL=1;BYDAY=MO, TU, WE, TH, FR;WKST=SU"
    assert starts(export(f"DTSTART:20260611T080000Z\nDTEND:20260611T083000Z\n{rule}")) == [
        "06-11T08:00", "06-12T08:00", "06-15T08:00",
    ]  # fmt: skip


ONE_HOUR = "DTSTART:20260603T100000Z\nDTEND:20260603T110000Z"


@pytest.mark.parametrize(
    "rule",
    ["RSCALE=GREGORIAN;FREQ=WEEKLY;COUNT=3;SKIP=FORWARD", "FREQ=WEEKLY;COUNT=3;X-ENDS=never", "FREQ=WEEKLY\\;COUNT=3"],
)
def test_unknown_rule_parts_are_ignored(rule: str) -> None:
    found = export(f"{ONE_HOUR}\nRRULE:{rule}")
    assert (starts(found), found.left_out) == (["06-03T10:00", "06-10T10:00", "06-17T10:00"], ())


@pytest.mark.parametrize(
    "rule", ["RSCALE=CHINESE;FREQ=YEARLY", "FREQ=WEEKLY;BYDAY=XX", "FREQ=MONTHLY;BYSETPOS=0", "FREQ=FORTNIGHTLY"]
)
def test_invalid_rule_keeps_first_date_and_warns(rule: str) -> None:
    found = export(f"{ONE_HOUR}\nRRULE:{rule}", DENTIST)
    assert starts(found) == ["06-03T10:00", "06-10T08:00"]
    assert found.left_out == (Containing("first date", ": 1."), Containing("not count as free"))


def test_sequence_decides_between_override_and_exclusion() -> None:
    """As Confluence's team calendars export them: each version of a series, and what was once changed of it."""
    series = "UID:w\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=3\nSEQUENCE:"
    changed = "UID:w\nRECURRENCE-ID:20260611T190000Z\nDTSTART:20260612T190000Z\nDTEND:20260612T210000Z\nSEQUENCE:"
    excluded = f"{series}2\nEXDATE:20260611T190000Z"
    assert starts(export(f"{series}1", f"{changed}1", excluded)) == ["06-04T19:00", "06-18T19:00"]
    assert starts(export(f"{series}1", f"{changed}2", excluded)) == ["06-04T19:00", "06-12T19:00", "06-18T19:00"]


# --- days and lengths


@pytest.mark.parametrize("zone", ["", ";TZID=Europe/Berlin", ';TZID="W. Europe Standard Time"'])
@pytest.mark.parametrize("end", ["DTEND;VALUE=DATE:20260624", "DURATION:P1W", "DURATION:PT1W", "DURATION:P7DT"])
def test_all_day_event_ignores_zone_and_duration_format(zone: str, end: str) -> None:
    (trip,) = export(f"DTSTART{zone};VALUE=DATE:20260617\n{end}", timezone="America/New_York").events
    assert (trip.all_day, trip.start.isoformat()) == (True, "2026-06-17T00:00:00-04:00")
    assert trip.end - trip.start == timedelta(days=7)


def test_space_before_time_is_ignored() -> None:
    """As banks send their appointments, with an end and a length."""
    (visit,) = export("DTSTART:20260617T213000Z\nDTEND: 20260617T223000Z\nDURATION: PT60M").events
    assert visit.end - visit.start == timedelta(hours=1)


def test_all_day_event_with_invalid_end_lasts_one_day() -> None:
    (day,) = export("DTSTART;VALUE=DATE:20260617\nDTEND;VALUE=DATE:2026").events
    assert (day.start.day, day.end - day.start) == (17, timedelta(days=1))


# --- time zones


def lunch(zone: str = "") -> str:
    named = f';TZID="{zone}"' if zone else ""
    return f"UID:l\nDTSTART{named}:20260610T133000\nDTEND{named}:20260610T143000"


@pytest.mark.parametrize(
    ("zone", "hour"),
    [
        ("(UTC-05:00) Eastern Time (US & Canada)", "17:30"),
        ("(UTC-05:00) Eastern Time (USA & Kanada)", "17:30"),
        ("(GMT+10:00) Canberra, Melbourne, Sydney", "03:30"),
        ("Amsterdam, Belgrade, Berlin, Brussels, Budapest", "11:30"),
        ("(UTC-03:00) Brasília", "16:30"),
        ("UTC+11", "02:30"),
        ("europe/berlin", "11:30"),
        ("tzone://Microsoft/Utc", "13:30"),
    ],
)
def test_outlook_display_names_are_resolved(zone: str, hour: str) -> None:
    document = export(lunch(zone))
    assert (starts(document), document.left_out) == ([f"06-10T{hour}"], ())


def test_unknown_zone_warns() -> None:
    document = export(lunch("Planet Nine"))
    assert starts(document) == ["06-10T12:30"]
    assert "Planet Nine" in document.left_out[0]


def test_floating_times_use_calendar_zone() -> None:
    assert starts(export(lunch(), headers="X-WR-CALNAME:Trips\nX-WR-TIMEZONE:America/New_York")) == ["06-10T17:30"]


def make_vtimezone(name: str, winter: str, summer: str) -> str:
    """A VTIMEZONE with the European Union's changes."""
    rule = "RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH="
    return (
        f"BEGIN:VTIMEZONE\nTZID:{name}\nBEGIN:STANDARD\nDTSTART:16010101T030000\nTZOFFSETFROM:{summer}\n"
        f"TZOFFSETTO:{winter}\n{rule}10\nEND:STANDARD\nBEGIN:DAYLIGHT\nDTSTART:16010101T020000\n"
        f"TZOFFSETFROM:{winter}\nTZOFFSETTO:{summer}\n{rule}3\nEND:DAYLIGHT\nEND:VTIMEZONE"
    )


@pytest.mark.parametrize(
    ("name", "winter", "summer", "hour"),
    [
        ("Eastern Standard Time", "+1000", "+1100", "02:30"),  # Australia's
        ("GMT", "+0000", "+0100", "12:30"),  # London's
        ("Europe/lisbon", "+0100", "+0200", "11:30"),  # what Google calls so is an hour ahead of Lisbon
        ("Europe/Berlin", "+0200", "+0100", "11:30"),  # summer and winter confused
        ("Europe/Berlin", "+0100", "+0100", "11:30"),  # half a definition: the place is known better
        ("Europe/Berlin", "+5328", "+0100", "11:30"),  # its time by the sun until 1893
    ],
)
def test_vtimezone_wins_only_if_it_contradicts_name(name: str, winter: str, summer: str, hour: str) -> None:
    assert starts(export(lunch(name), headers=make_vtimezone(name, winter, summer))) == [f"06-10T{hour}"]


def test_zone_names_can_differ_by_case() -> None:
    both = make_vtimezone("Europe/lisbon", "+0100", "+0200") + "\n" + make_vtimezone("Europe/Lisbon", "+0000", "+0100")
    assert starts(export(lunch("Europe/lisbon"), headers=both)) == ["06-10T11:30"]
    assert starts(export(lunch("Europe/Lisbon"), headers=both)) == ["06-10T12:30"]


def test_zone_definitions_do_not_leak_between_files() -> None:
    custom = "Customized Time Zone"
    found = [
        starts(export(lunch(custom), headers=make_vtimezone(custom, *hours)))
        for hours in (("+0100", "+0200"), ("+0400",) * 2)
    ]
    assert found == [["06-10T11:30"], ["06-10T09:30"]]


def test_outlook_all_day_flag_uses_user_zone() -> None:
    zone = "TZID=W. Europe Standard Time"
    event = f"DTSTART;{zone}:20260610T000000\nDTEND;{zone}:20260611T000000\nX-MICROSOFT-CDO-ALLDAYEVENT:TRUE"
    (day,) = export(event, timezone="America/New_York").events
    assert (day.start.isoformat(), day.end - day.start) == ("2026-06-10T00:00:00-04:00", timedelta(days=1))


# --- calendar windows


@pytest.mark.parametrize("headers", ["METHOD:REQUEST\nX-WR-CALNAME:Home", "METHOD:PUBLISH", "CALSCALE:GREGORIAN"])
def test_single_event_has_empty_window(headers: str) -> None:
    found = export("DTSTART:20260610T100000Z\nDTEND:20260610T110000Z\nRRULE:FREQ=DAILY;COUNT=3", headers=headers)
    assert found.calendar is not None
    assert len(found.events) == 3
    assert (found.calendar.origin.is_whole, found.calendar.end - found.calendar.start) == (False, timedelta(0))


def test_outlook_export_range_clips_window() -> None:
    period = "X-CLIPSTART:20260602T230000Z\nX-CLIPEND:20260609T230000Z"
    window = export("DTSTART:20260605T100000Z\nDTEND:20260605T110000Z", headers=f"X-WR-CALNAME:Home\n{period}").calendar
    assert window is not None
    assert (window.start, window.end) == (datetime(2026, 6, 2, 23, tzinfo=UTC), datetime(2026, 6, 9, 23, tzinfo=UTC))


# --- invalid lines


DENTIST = "UID:d\nSUMMARY:Dentist\nDTSTART:20260610T080000Z\nDTEND:20260610T083000Z"


@pytest.mark.parametrize(
    "stray",
    [
        "X",
        "BEGIN:VFREEBUSY\nDTSTART:20260610T080000Z\nDTEND:20260609T080000Z\nEND:VFREEBUSY",
        "BEGIN:VTIMEZONE\nTZID:Europe/Berlin\nEND:VTIMEZONE",
        "BEGIN:VTODO\nDUE:someday\nGEO:here\nEND:VTODO",
        "END:VALARM",
    ],
)
def test_irrelevant_invalid_lines_are_ignored(stray: str) -> None:
    assert starts(export(DENTIST, headers=stray)) == ["06-10T08:00"]


def test_skipped_content_is_reported() -> None:
    document = export(DENTIST, "UID:b\nDTSTART:someday", f"{DENTIST}\nof a letter", headers="X")
    assert starts(document) == ["06-10T08:00"]
    assert document.left_out == (
        Containing("lines", ": 2."),
        Containing("Events", "left out: 1."),
        Containing("no readable date", "not show", "free"),
    )


def test_invalid_optional_properties_are_dropped() -> None:
    damaged = "GEO:here\nATTACH;ENCODING=BASE64;VALUE=BINARY:***\nEXDATE:never\nDESCRIPTION;;:x"
    assert starts(export(f"{DENTIST}\n{damaged}")) == ["06-10T08:00"]


def test_first_calendar_title_wins() -> None:
    window = export(DENTIST, headers="X-WR-CALNAME:Home\nX-WR-CALNAME:Ana at home").calendar
    assert window is not None
    assert (window.name, window.origin.id) == ("Home", "-//test//en:home")


@pytest.mark.parametrize("rest", ["BEGIN:VEVENT\nDTSTART:nonsense\n", "X", "VERSION:2.0\n"])
def test_unreadable_calendar_is_rejected(rest: str) -> None:
    with pytest.raises(RejectedInputError, match="no event"):
        parse_file("torn.ics", f"BEGIN:VCALENDAR\n{rest}".encode(), make_parse_options())


def test_free_busy_periods_are_busy_within_the_published_range() -> None:
    periods = (
        "FREEBUSY:20260616T100000Z/20260616T110000Z,20260617T100000Z/PT1H",
        "FREEBUSY;FBTYPE=FREE:20260618T100000Z/PT1H",
        "FREEBUSY;FBTYPE=BUSY-UNAVAILABLE:20260619T100000Z/PT1H",
    )
    lines = ("BEGIN:VFREEBUSY", "DTSTART:20260615T000000Z", "DTEND:20260622T000000Z", *periods, "END:VFREEBUSY")
    document = export(headers="\n".join(lines))
    assert starts(document) == ["06-16T10:00", "06-17T10:00", "06-19T10:00"]
    assert {event.end - event.start for event in document.events} == {timedelta(hours=1)}
    assert document.calendar
    assert document.calendar.end == datetime(2026, 6, 22, tzinfo=UTC)
