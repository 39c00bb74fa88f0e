"""A file that keeps old versions of a series."""

from tests.unit.sources.test_calendar_exports import export, starts


def test_what_only_an_old_version_of_a_series_excludes_takes_place() -> None:
    series = "UID:rounds\nDTSTART:20260604T090000Z\nDURATION:PT30M\nRRULE:FREQ=DAILY;BYHOUR=9,17;COUNT=2"
    old, new = f"{series}\nSEQUENCE:0\nEXDATE:20260604T170000Z", f"{series}\nSEQUENCE:2"
    assert starts(export(old, new)) == ["06-04T09:00", "06-04T17:00"]
