"""Resolve the time zone names in a calendar: IANA's, Windows', Outlook's and those that the file defines."""

import re
from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta, timezone, tzinfo
from functools import cache
from operator import eq
from typing import Any
from zoneinfo import ZoneInfo, available_timezones

from icalendar import Timezone
from icalendar.timezone.windows_to_olson import WINDOWS_TO_OLSON

_SAMPLE_MONTHS = (1, 4, 7, 10)
_OFFSET = re.compile(
    r"(?:UTC|GMT)\s*(?:(?P<sign>[+-])\s*(?P<hours>\d{1,2})(?:[:.]?(?P<minutes>\d\d))?)?", re.IGNORECASE
)
_OBSERVANCE = re.compile(r"^BEGIN:(STANDARD|DAYLIGHT)$(.*?)^END:\1$", re.IGNORECASE | re.MULTILINE | re.DOTALL)
_FIELD = re.compile(
    r"^(DTSTART|TZOFFSETFROM|TZOFFSETTO|RRULE|RDATE)(?:;[^:\n]*)?:([^\n]*)$", re.IGNORECASE | re.MULTILINE
)
_VALID_OFFSET = re.compile(r"[+-](?:[01]\d|2[0-3])[0-5]\d(?:[0-5]\d)?")


class ZoneResolver:
    """Resolves the zone names of one calendar, comparing definitions in `year`.

    The IANA database wins, because definitions in files are often outdated or partial. The file's definition is used if
    the name is not a place or the offsets never agree: Google's "Europe/lisbon" is an hour ahead of "Europe/Lisbon".

    icalendar's own lookup is not used. It keeps the first definition of a name for the whole process, so one file's
    "Customized Time Zone" would apply to every later file.
    """

    def __init__(self, definitions: Iterable[str], year: int) -> None:
        self._year = year
        defined = {name: zone for name, zone in map(_parse_vtimezone, definitions) if name and zone is not None}
        self._defined = {_normalize_name(name): zone for name, zone in defined.items()} | defined
        self._cache: dict[str, tzinfo | None] = {}
        self.unknown: set[str] = set()

    def resolve(self, name: str) -> tzinfo | None:
        """Return the zone for a name, or None after adding the name to `unknown`."""
        if name not in self._cache:
            self._cache[name] = self._look_up(name)
            if self._cache[name] is None:
                self.unknown.add(name)
        return self._cache[name]

    def _look_up(self, name: str) -> tzinfo | None:
        """Find a zone by its place, its definition in the file, its offset or its display name, without the cache."""
        place = _find_geographic_zone(name)
        defined = self._defined.get(name) or self._defined.get(_normalize_name(name))
        if place is not None and (defined is None or self._offsets_agree(place, defined)):
            return place
        return defined or _find_fixed_zone(name) or _parse_display_name(name, self._year)

    def _offsets_agree(self, place: tzinfo, defined: tzinfo) -> bool:
        """Return whether two zones have the same UTC offset in some season, or the same offsets in swapped seasons."""
        known = _sample_offsets(place, self._year)
        declared = _sample_offsets(defined, self._year)
        return any(map(eq, known, declared)) or set(known) == set(declared)  # Allow swapped seasons.


def _normalize_name(name: str) -> str:
    """Case-fold a zone's name and drop its escapes and quotes, which differ between a TZID property and parameter."""
    return " ".join(name.replace("\\", "").strip("\"'/: ").casefold().split())


def _sample_offsets(zone: tzinfo, year: int) -> list[timedelta | None]:
    """Return a zone's UTC offset on one day in each quarter of the year."""
    return [datetime(year, month, 15, 12, tzinfo=zone).utcoffset() for month in _SAMPLE_MONTHS]


def _find_geographic_zone(name: str) -> ZoneInfo | None:
    """Return the zone of a Windows or IANA name, or None if it names no place.

    The name may have a prefix, as in "/mozilla.org/2007/Europe/Berlin".
    """
    parts = name.strip("\"'/: ").split("/")
    for start in range(len(parts) - 1):
        key = _index_zone_keys().get("/".join(parts[start:]).replace(" ", "_").casefold())
        if key is not None and not key.startswith("Etc/"):
            return ZoneInfo(key)
    windows = WINDOWS_TO_OLSON.get(parts[-1].strip())
    return ZoneInfo(windows) if len(parts) == 1 and windows and not windows.startswith("Etc/") else None


def _find_fixed_zone(name: str) -> tzinfo | None:
    """Look up an abbreviation or offset, such as "GMT", "Etc/GMT-2" or "UTC+11"."""
    bare = name.strip("\"'/: ")
    if (key := _index_zone_keys().get(bare.casefold()) or WINDOWS_TO_OLSON.get(bare)) is not None:
        return ZoneInfo(key)
    if bare.casefold().endswith(("/utc", "/gmt")):  # tzone://Microsoft/Utc
        return ZoneInfo("UTC")
    match = _OFFSET.fullmatch(bare)
    return timezone(_parse_offset(match)) if match is not None else None


def _parse_display_name(name: str, year: int) -> tzinfo | None:
    """Resolve an Outlook name such as "(UTC-05:00) Eastern Time (US & Canada)" or "Berlin, Bern".

    The first place whose standard time in `year` fits the stated offset wins, or else that fixed offset. None if there
    is neither.
    """
    match = _OFFSET.search(name)
    offset = _parse_offset(match) if match is not None else None
    for place in _split_places(name):
        for key in _index_cities().get(place, ()):
            zone = ZoneInfo(key)
            winter = min(hours for hours in _sample_offsets(zone, year) if hours is not None)
            if offset is None or winter == offset:
                return zone
    return timezone(offset) if offset is not None else None


def _split_places(name: str) -> Iterator[str]:
    """Yield the case-folded parts of a zone's display name, each of which may be a place."""
    for part in re.split(r"[,;:/()]", name):
        yield part.strip().casefold().removesuffix(" time")


def _parse_offset(match: re.Match[str]) -> timedelta:
    """Convert a match such as "UTC-05:00" to its signed offset, with the hours capped at 14."""
    offset = timedelta(hours=min(int(match["hours"] or 0), 14), minutes=int(match["minutes"] or 0))
    return -offset if match["sign"] == "-" else offset


@cache
def _index_zone_keys() -> dict[str, str]:
    """Map case-folded IANA keys to their proper spelling."""
    return {key.casefold(): key for key in available_timezones()}


@cache
def _index_cities() -> dict[str, tuple[str, ...]]:
    """Index IANA keys by their last part, such as "berlin" or "eastern"."""
    index: dict[str, tuple[str, ...]] = {}
    for key in sorted(available_timezones(), reverse=True):  # US/Eastern before Canada/Eastern
        area, _, city = key.rpartition("/")
        if area and area != "Etc":
            city = city.replace("_", " ").casefold()
            index[city] = (*index.get(city, ()), key)
    return index


def _parse_vtimezone(block: str) -> tuple[str, tzinfo | None]:
    """Return a VTIMEZONE's name and its zone, which is None if it cannot be read.

    Impossible historical offsets such as +5328 are dropped.
    """
    named = re.search(r"^TZID(?:;[^:\n]*)?:([^\n]*)$", block, re.IGNORECASE | re.MULTILINE)
    name = named[1].strip() if named is not None else ""
    rules = "\n".join(filter(None, map(_repair_observance, _OBSERVANCE.finditer(block))))
    if not name or not rules:
        return name, None

    try:
        parsed: Any = Timezone.from_ical(f"BEGIN:VTIMEZONE\nTZID:{name}\n{rules}\nEND:VTIMEZONE\n")
        zone = parsed.to_tz(lookup_tzid=False)
        _sample_offsets(zone, 2000)
    except Exception:  # noqa: BLE001  Each library raises its own exceptions.
        return name, None
    return name, zone


def _repair_observance(part: re.Match[str]) -> str:
    """Rewrite a STANDARD or DAYLIGHT block so that icalendar accepts it. Return "" if it is beyond repair."""
    fields = {match[1].upper(): match[2].strip() for match in _FIELD.finditer(part[2])}
    after = fields.get("TZOFFSETTO", "")
    if not _VALID_OFFSET.fullmatch(after) or "DTSTART" not in fields:
        return ""

    if not _VALID_OFFSET.fullmatch(fields.get("TZOFFSETFROM", "")):
        fields["TZOFFSETFROM"] = after
    if "T" not in fields["DTSTART"].upper():
        fields["DTSTART"] += "T000000"
    if "T" not in fields.get("RDATE", "T").upper():
        del fields["RDATE"]

    kind = part[1].upper()
    return "\n".join([f"BEGIN:{kind}", *(f"{key}:{value}" for key, value in fields.items()), f"END:{kind}"])
