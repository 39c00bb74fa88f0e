"""Date a document whose content has no date, by its name or by when it was saved."""

import re
from collections.abc import Iterable
from contextlib import suppress
from copy import replace
from datetime import date, datetime, timedelta
from pathlib import PurePosixPath
from zoneinfo import ZoneInfo

from ingestion.parsers.base import (
    ParsedDocument,
    ParseOptions,
)
from ingestion.parsers.chats.messages import MIN_TIMESTAMP, parse_iso_time
from ingestion.parsers.dates.written_dates import Moment, find_dates

_ZOOM_RECORDING = re.compile(r"GMT(\d{8})-(\d{6})")
_YEAR_FIRST = re.compile(r"(?<![\da-f])(\d{4})([-./ ]?)(\d\d)\2(\d\d)(?![\da-f])")  # not within a hexadecimal ID
_YEAR_LAST = re.compile(r"(?<!\d)(?<!\d[.-])(\d\d?)([-. ])(\d\d?)\2(\d{4})(?!\d)")
_EXPORT_NAME = re.compile(r"export|backup|takeout", re.IGNORECASE)
_EXPORTED_SOURCES = ("assistant", "linkedin", "mail", "twitter")
_MAX_WRITING_TIME = timedelta(days=31)
_TEMPLATE_TIMES = ("2013-12-23", "2013-01-27")  # in every file from python-docx and python-pptx


def date_document(document: ParsedDocument, options: ParseOptions) -> ParsedDocument:
    """Return an undated document with the date in its file or folder name, or else that of its last saving.

    The latter counts only within a month of its creation. Calendars and tables stay undated. So does an export: its
    texts are older than the file. A date in the name also outranks a plain text's heading that lacks the year.
    """
    is_export = document.source in _EXPORTED_SOURCES or any(item.at for item in document.items)
    lacks_year = document.dated and document.text_is_upload and str(document.dated.year) not in document.text
    if (document.dated and not lacks_year) or document.calendar or document.is_records or is_export:
        return document

    zone = ZoneInfo(options.timezone)
    path = PurePosixPath(document.name.replace("\\", "/"))
    saved = _list_saving_times(document.saved_at, options.now, zone)
    latest = max(saved, default=options.now).astimezone(zone).date()

    dated = _find_name_date(path.stem, latest) or document.dated
    if dated is None and any(item.kind != "page" for item in document.items):  # Zoom dates a meeting's folder.
        dated = _find_name_date(path.parent.name, latest)
    if dated is None and saved and max(saved) - min(saved) <= _MAX_WRITING_TIME:
        dated = max(saved)  # After a longer time, it may be an old text saved again, or a new one in an old template.
    return replace(document, dated=dated)


def _find_name_date(name: str, latest: date) -> Moment | None:
    """Return the date in a file's or folder's name. None if it is after `latest`, an export's, or ambiguous."""
    readings: set[Moment | None] = set()
    if recording := _ZOOM_RECORDING.search(name):
        readings.add(parse_iso_time("T".join(recording.groups()), ZoneInfo("UTC")))
    elif not _EXPORT_NAME.search(name):
        readings.update(_list_days(name.replace("_", " "), latest))
    found = readings.pop() if len(readings) == 1 else None
    return found if found and MIN_TIMESTAMP.toordinal() <= found.toordinal() <= latest.toordinal() else None


def _list_days(name: str, today: date) -> list[date]:
    """List every way to read a name's complete dates. "03-04-2023" has two."""
    numbers = [(year, month, day) for year, _, month, day in _YEAR_FIRST.findall(name)]
    for first, separator, second, year in _YEAR_LAST.findall(name):
        numbers.append((year, second, first))
        if separator != ".":
            numbers.append((year, first, second))

    days: list[date] = []
    for year, month, day in numbers:
        with suppress(ValueError):
            days.append(date(int(year), int(month), int(day)))
    if days:
        return days

    words = name.replace("-", " ")
    for start, end, when in find_dates(words, today):  # with the name of a month
        written = {int(number) for number in re.findall(r"\d+", words[start:end])}
        if {when.year, when.day} <= written:
            days.append(when)
    return days


def _list_saving_times(stamps: Iterable[str], now: datetime, zone: ZoneInfo) -> list[datetime]:
    """Parse the times in a file's metadata, without those that are invalid, in the future or a template's."""
    times = [parse_iso_time(stamp, zone) for stamp in stamps if not stamp.startswith(_TEMPLATE_TIMES)]
    return [time for time in times if time and time <= now]
