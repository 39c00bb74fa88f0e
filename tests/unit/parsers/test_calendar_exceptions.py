"""The exceptions of a series that recurs within a day."""

import pytest

from tests.unit.parsers.calendars import export, starts


def test_exclusion_in_old_version_is_ignored() -> None:
    series = "UID:rounds\nDTSTART:20260604T090000Z\nDURATION:PT30M\nRRULE:FREQ=DAILY;BYHOUR=9,17;COUNT=2"
    old = f"{series}\nSEQUENCE:0\nEXDATE:20260604T170000Z"
    new = f"{series}\nSEQUENCE:2"
    assert starts(export(old, new)) == ["06-04T09:00", "06-04T17:00"]


@pytest.mark.parametrize("rule", ["DAILY;BYHOUR=9,17;COUNT=3", "WEEKLY;BYDAY=TH,FR;BYHOUR=9,17;COUNT=3"])
def test_exception_spares_occurrence_one_utc_offset_away(rule: str) -> None:
    at = "TZID=Asia/Singapore:20260604T{}0000".format
    series = f"UID:rounds\nDTSTART;{at('09')}\nDURATION:PT30M\nRRULE:FREQ={rule}"
    moved = f"UID:rounds\nRECURRENCE-ID;{at(17)}\nDTSTART;{at(18)}\nDURATION:PT30M"
    assert starts(export(f"{series}\nEXDATE;{at(17)}")) == ["06-04T01:00", "06-05T01:00"]
    assert starts(export(series, moved)) == ["06-04T01:00", "06-04T10:00", "06-05T01:00"]


def test_exclusion_in_ambiguous_dst_hour() -> None:
    at = "TZID=Europe/Berlin:20261025T{}3000".format
    series = f"UID:rounds\nDTSTART;{at('00')}\nDURATION:PT10M\nRRULE:FREQ=DAILY;BYHOUR=0,2,9;COUNT=3\nEXDATE;{at('02')}"
    assert starts(export(series)) == ["10-24T22:30", "10-25T08:30"]
