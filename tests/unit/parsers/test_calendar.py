"""iCalendar busy times, windows and limits."""

import re
import time
from datetime import UTC, datetime, timedelta

import pytest

from ingestion.events.normalise import build_document_events
from ingestion.events.project_copies import build_shared_events
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import ParsedDocument, RejectedInputError
from ingestion.parsers.calendars.limits import estimate_expansion_steps
from ingestion.parsers.registry import parse_file
from parley.events.project import PassageShared
from parley.journal import select_events
from parley.profile.extraction import Author
from tests.unit.parsers.builders import NOW, calendar, four_letter_pieces, make_parse_options
from tests.unit.parsers.calendars import WEEKLY, occurrences, parse_events


def starts(document: ParsedDocument) -> list[str]:
    return [event.start.isoformat() for event in document.events]


def test_weekly_series_applies_exclusions_and_overrides() -> None:
    document = parse_events(
        "UID:w\nSUMMARY:Choir\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=4\n"
        "EXDATE:20260611T190000Z",
        "UID:w\nSUMMARY:Choir\nRECURRENCE-ID:20260618T190000Z\nDTSTART:20260619T190000Z\nDTEND:20260619T210000Z",
    )
    assert [event.start.astimezone(UTC).day for event in document.events] == [4, 19, 25]


def test_floating_times_use_user_zone() -> None:
    assert starts(parse_events("SUMMARY:x\nDTSTART:20260610T100000\nDTEND:20260610T110000")) == [
        "2026-06-10T10:00:00+01:00"
    ]


def test_named_zone_is_kept() -> None:
    zone = "TZID=America/New_York"
    document = parse_events(f"SUMMARY:x\nDTSTART;{zone}:20260610T100000\nDTEND;{zone}:20260610T110000")
    assert document.events[0].start == datetime(2026, 6, 10, 14, tzinfo=UTC)


def test_all_day_end_is_exclusive() -> None:
    (event,) = parse_events("SUMMARY:Trip\nDTSTART;VALUE=DATE:20260612\nDTEND;VALUE=DATE:20260614").events
    assert (event.all_day, event.end - event.start) == (True, timedelta(days=2))
    assert event.start.isoformat() == "2026-06-12T00:00:00+01:00"


@pytest.mark.parametrize("field", ["TRANSP:TRANSPARENT", "STATUS:CANCELLED", "X-MICROSOFT-CDO-BUSYSTATUS:FREE"])
def test_free_and_cancelled_events_are_not_busy(field: str) -> None:
    assert parse_events(f"SUMMARY:x\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z\n{field}").events == ()


def test_window_ends_after_sixty_days_or_last_event() -> None:
    first = "SUMMARY:x\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"
    near = parse_events(first, first.replace("10T", "11T")).calendar
    far = parse_events(first, first.replace("202606", "202610")).calendar
    assert near is not None
    assert far is not None
    assert (near.start.isoformat(), near.end.isoformat()) == ("2026-06-01T00:00:00+01:00", "2026-07-31T00:00:00+01:00")
    assert far.end.isoformat() == "2026-10-11T00:00:00+01:00"


@pytest.mark.parametrize(("interval", "expected"), [("", "weekly"), (";INTERVAL=2", "every 2 weeks")])
def test_recurrence_interval_is_rendered(interval: str, expected: str) -> None:
    document = parse_events(
        f"SUMMARY:Choir\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY{interval}"
    )
    assert f"repeats {expected}" in document.text


def test_events_span_points_at_its_line_in_the_readable_text() -> None:
    document = parse_events("SUMMARY:Jantar à beira-mar\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z")
    start, end = document.events[0].span
    assert document.text.encode()[start:end].decode().startswith("Jantar à beira-mar: 2026-06-10 11:00 Europe/Lisbon")


@pytest.mark.parametrize(
    "rule",
    [
        "RRULE:FREQ=SECONDLY",
        "RRULE:FREQ=MINUTELY",
        "RRULE:FREQ=DAILY;INTERVAL=0",
        "RRULE:FREQ=DAILY;BYHOUR=1;BYMINUTE=" + ",".join(str(minute) for minute in range(60)),
        "RRULE:FREQ=DAILY;BYMONTHDAY=" + ",".join(["30"] * 1000),
    ],
)
def test_rule_over_the_limits_is_not_expanded(rule: str) -> None:
    document = parse_events(f"SUMMARY:x\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z\n{rule}")
    assert len(document.events) == 1
    assert 300 < len(document.unknown_times) < 400  # one a day


def test_too_many_events_are_rejected() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_events("SUMMARY:x\nDTSTART:20260601T100000Z\nDTEND:20260601T103000Z\nRRULE:FREQ=DAILY", limit_events=100)
    assert rejection.value.code == "too_large"


def test_moved_occurrence_keeps_recurrence_id() -> None:
    moved = "UID:w\nSUMMARY:Choir\nRECURRENCE-ID:20260618T190000Z\nDTSTART:20260619T200000Z\nDTEND:20260619T210000Z"
    assert occurrences(parse_events(WEEKLY, moved)) == [
        ("06-04T19:00", "06-04T19:00"),
        ("06-11T19:00", "06-11T19:00"),
        ("06-18T19:00", "06-19T20:00"),
        ("06-25T19:00", "06-25T19:00"),
    ]


def test_event_that_happens_once_has_no_recurrence() -> None:
    (event,) = parse_events("UID:a\nSUMMARY:x\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z").events
    assert (event.uid, event.recurrence) == ("a", "")


def test_this_and_future_shift_keeps_recurrence_ids() -> None:
    change = (
        "UID:w\nSUMMARY:Choir\nRECURRENCE-ID;RANGE=THISANDFUTURE:20260611T190000Z\nDTSTART:20260611T180000Z\n"
        "DTEND:20260611T200000Z"
    )
    assert occurrences(parse_events(WEEKLY, change)) == [
        ("06-04T19:00", "06-04T19:00"),
        ("06-11T19:00", "06-11T18:00"),
        ("06-18T19:00", "06-18T18:00"),
        ("06-25T19:00", "06-25T18:00"),
    ]


def test_recurrence_id_near_datetime_max_is_handled() -> None:
    zone = "TZID=Europe/Berlin"
    far = f"UID:w\nRECURRENCE-ID:99991231T235959Z\nDTSTART;{zone}:20260612T210000\nDTEND;{zone}:20260612T220000"
    off = "UID:w\nSTATUS:CANCELLED\nRECURRENCE-ID;VALUE=DATE:20260611\nDTSTART;VALUE=DATE:20260611"
    document = parse_events(
        "UID:w\nDTSTART:20260604T190000Z\nDTEND:20260604T210000Z\nRRULE:FREQ=WEEKLY;COUNT=2", far, off
    )
    assert "06-12T19:00" in [at for _, at in occurrences(document)]


def test_rdate_and_exdate_are_applied() -> None:
    document = parse_events(WEEKLY + "\nRDATE:20260606T080000Z\nEXDATE:20260604T190000Z,20260611T190000Z")
    assert [at for _, at in occurrences(document)] == ["06-06T08:00", "06-18T19:00", "06-25T19:00"]


def test_weekly_event_keeps_its_hour_when_the_clocks_change() -> None:
    zone = "TZID=Europe/Berlin"
    document = parse_events(
        f"UID:b\nDTSTART;{zone}:20261021T190000\nDTEND;{zone}:20261021T200000\nRRULE:FREQ=WEEKLY;COUNT=2"
    )
    assert [at for _, at in occurrences(document)] == ["10-21T17:00", "10-28T18:00"]


@pytest.mark.filterwarnings("ignore:Timezone.*is a globally unique TZID")
@pytest.mark.parametrize(
    "zone", ["W. Europe Standard Time", "/freeassociation.sourceforge.net/Europe/Berlin", "Europe/Berlin"]
)
def test_vendor_zone_names_are_resolved(zone: str) -> None:
    document = parse_events(f"SUMMARY:x\nDTSTART;TZID={zone}:20260610T100000\nDTEND;TZID={zone}:20260610T110000")
    assert document.events[0].start == datetime(2026, 6, 10, 8, tzinfo=UTC)


def test_custom_vtimezone_is_used() -> None:
    zone = (
        "BEGIN:VTIMEZONE\nTZID:Customized Time Zone\nBEGIN:STANDARD\nDTSTART:16010101T030000\nTZOFFSETFROM:+0200\n"
        "TZOFFSETTO:+0100\nRRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10\nEND:STANDARD\nBEGIN:DAYLIGHT\n"
        "DTSTART:16010101T020000\nTZOFFSETFROM:+0100\nTZOFFSETTO:+0200\nRRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3\n"
        "END:DAYLIGHT\nEND:VTIMEZONE\n"
    ).replace("\n", "\r\n")
    event = "UID:z\nDTSTART;TZID=Customized Time Zone:20260610T100000\nDTEND;TZID=Customized Time Zone:20260610T110000"
    data = calendar(event).replace(b"BEGIN:VEVENT", zone.encode() + b"BEGIN:VEVENT", 1)
    assert parse_file("c.ics", data, make_parse_options()).events[0].start == datetime(2026, 6, 10, 8, tzinfo=UTC)


def test_duration_sets_end() -> None:
    (event,) = parse_events("SUMMARY:x\nDTSTART:20260610T100000Z\nDURATION:PT1H30M").events
    assert event.end - event.start == timedelta(minutes=90)


def test_default_durations() -> None:
    document = parse_events("UID:a\nDTSTART:20260610T100000Z", "UID:b\nDTSTART;VALUE=DATE:20260612")
    assert [(event.uid, event.end - event.start) for event in document.events] == [("b", timedelta(days=1))]


def test_all_day_recurrence_id_is_a_date() -> None:
    document = parse_events("UID:d\nDTSTART;VALUE=DATE:20260612\nDTEND;VALUE=DATE:20260613\nRRULE:FREQ=YEARLY")
    assert [(event.recurrence, event.all_day) for event in document.events] == [
        ("2026-06-12", True), ("2027-06-12", True),
    ]  # fmt: skip


def test_declined_event_is_not_busy() -> None:
    event = (
        "UID:a\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z\nATTENDEE;PARTSTAT=DECLINED:mailto:ana@club.example"
    )
    data = calendar(event).replace(b"VERSION:2.0", b"VERSION:2.0\r\nX-WR-CALNAME:ana@club.example")
    assert parse_file("c.ics", data, make_parse_options()).events == ()


@pytest.mark.parametrize(
    ("fields", "revised"),
    [
        ("LAST-MODIFIED:20260520T080000Z\nDTSTAMP:20260601T080000Z", datetime(2026, 5, 20, 8, tzinfo=UTC)),
        ("SEQUENCE:2\nDTSTAMP:20260521T080000Z", datetime(2026, 5, 21, 8, tzinfo=UTC)),
        ("SEQUENCE:0\nDTSTAMP:20260601T080000Z", None),
    ],
)
def test_revision_time(fields: str, revised: datetime | None) -> None:
    (event,) = parse_events(f"SUMMARY:x\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z\n{fields}").events
    assert event.revised_at == revised


def test_calendar_id_is_stable_across_exports() -> None:
    event = "UID:a\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"
    named = calendar(event).replace(b"PRODID:-//test//EN", b"PRODID:-//Maker 4.2//EN\r\nX-WR-CALNAME:Work")
    later = named.replace(b"4.2", b"5.0")
    ids = [
        parse_file(name, data, make_parse_options()).calendar for name, data in (("a.ics", named), ("b (1).ics", later))
    ]
    assert {found.origin.id for found in ids if found} == {"-//maker //en:work"}


def test_google_calendars_with_same_title_differ() -> None:
    named = calendar("UID:a\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z")
    named = named.replace(b"PRODID:-//test//EN", b"PRODID:-//Google Inc//EN\r\nX-WR-CALNAME:Us")
    names = ("ana@mail.example.ics", "Us_x1@group.calendar.google.com.ics", "Us_x2@group.calendar.google.com.ics")
    found = [parse_file(name, named, make_parse_options()).calendar for name in names]
    assert [event.origin.id for event in found if event] == [
        "google:us", "google:x1@group.calendar.google.com", "google:x2@group.calendar.google.com"
    ]  # fmt: skip


@pytest.mark.parametrize("name", ["home.ics", "home (1).ics", "home-2026-06-01.ics", "home 20260601.ics"])
def test_unnamed_calendar_uses_file_name(name: str) -> None:
    found = parse_file(
        name, calendar("UID:a\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"), make_parse_options()
    ).calendar
    assert found is not None
    assert found.origin.id == "-//test//en:home"


def test_invitation_has_empty_window() -> None:
    event = "UID:a\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z"
    found = parse_file(
        "i.ics", calendar(event).replace(b"VERSION:2.0", b"VERSION:2.0\r\nMETHOD:REQUEST"), make_parse_options()
    )
    assert found.calendar is not None
    assert len(found.events) == 1
    assert (found.calendar.origin.is_whole, found.calendar.end - found.calendar.start) == (False, timedelta(0))


def test_unreadable_event_does_not_affect_others() -> None:
    document = parse_events(
        "UID:a\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z",
        "UID:b\nSUMMARY:no start",
        "UID:c\nDTSTART:20260611T100000Z\nDTEND;VALUE=DATE:20260612\nRRULE:FREQ=DAILY;UNTIL=nonsense",
    )
    assert "a" in {event.uid for event in document.events}


@pytest.mark.usefixtures("real_sandbox")
@pytest.mark.slow
@pytest.mark.parametrize(
    "event",
    [
        "RDATE:" + ",".join(["20260610T100000Z"] * 60_000),
        "RRULE:FREQ=HOURLY;COUNT=1000000000",
        "RRULE:FREQ=HOURLY;INTERVAL=2;BYMONTH=2;BYMONTHDAY=30",
    ],
)
def test_recurrence_bombs_are_rejected_quickly(event: str) -> None:
    began = time.process_time()
    with pytest.raises(RejectedInputError) as rejection:
        parse_events(f"SUMMARY:x\nDTSTART:20200610T100000Z\nDTEND:20200610T110000Z\n{event}", limit_events=2_000)
    assert rejection.value.code in ("malformed", "too_large")
    assert time.process_time() - began < 10


def test_zone_that_changes_by_the_hour_is_rejected() -> None:
    zone = "BEGIN:VTIMEZONE\r\nTZID:X\r\nBEGIN:STANDARD\r\nDTSTART:16010101T000000\r\nTZOFFSETFROM:+0200\r\n"
    zone += "TZOFFSETTO:+0100\r\nRRULE:FREQ=HOURLY\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\n"
    data = calendar("UID:z\nDTSTART;TZID=X:20260610T100000").replace(b"BEGIN:VEVENT", zone.encode() + b"BEGIN:VEVENT")
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("c.ics", data, make_parse_options())
    assert rejection.value.code == "malformed"


@pytest.mark.parametrize(
    "rule",
    [
        "FREQ=DAILY", "FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,TH", "FREQ=MONTHLY;INTERVAL=3;BYDAY=1MO",
        "FREQ=HOURLY;INTERVAL=6", "FREQ=MONTHLY;BYMONTHDAY=15", "FREQ=YEARLY;BYMONTH=12;BYMONTHDAY=24,25",
        "FREQ=DAILY;BYMONTH=6,7",
        "FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1",
    ],
)  # fmt: skip
def test_common_rules_are_cheap(rule: str) -> None:
    text = calendar(f"DTSTART:20150601T100000Z\nRRULE:{rule}").decode()
    assert estimate_expansion_steps("c.ics", text, 2027) < 30_000


@pytest.mark.usefixtures("real_sandbox")
@pytest.mark.slow
def test_impossible_date_is_expanded_in_sandbox() -> None:
    never = "UID:n\nDTSTART:20260610T100000Z\nDTEND:20260610T110000Z\nRRULE:FREQ=WEEKLY;BYMONTH=2;BYMONTHDAY=30"
    assert estimate_expansion_steps("c.ics", calendar(never).decode(), 2027) > 400_000
    assert [event.recurrence[:10] for event in parse_events(never).events] in ([], ["2026-06-10"])


def test_deep_nesting_is_rejected() -> None:
    data = b"BEGIN:VCALENDAR\r\n" + b"BEGIN:VEVENT\r\n" * 50_000
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("deep.ics", data, make_parse_options())
    assert rejection.value.code == "malformed"


def test_private_event_is_busy_but_not_shared() -> None:
    when = "DTSTART:20260610T100000Z\nDTEND:20260610T110000Z"
    document = parse_events(
        f"SUMMARY:Choir\n{when}", f"CLASS:PRIVATE\nSUMMARY:Clinic. Call Dr. Ruiz! Soon\nLOCATION:Rua 1. Porto\n{when}"
    )
    upload = UploadContext(
        person=Author(uid="ana", name="Ana"), sha256="ab" * 32, name="c.ics", size=1, uploaded_at=NOW, project="p"
    )
    events = build_shared_events("p", "ana", build_document_events(document, upload, four_letter_pieces))
    shared = " ".join(event.text for event in select_events(events, PassageShared))
    assert "Choir" in shared
    assert not {"Clinic", "Ruiz", "Soon", "Rua", "Porto"} & set(re.findall(r"\w+", shared))
    assert len(document.events) == 2
