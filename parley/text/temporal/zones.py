"""Read time zones such as "ET", "Berlin time", "UTC+2" and "Asia/Kolkata". Names come from CLDR and the tz database."""

import re
from collections import defaultdict
from datetime import datetime, timedelta
from functools import cache, lru_cache
from statistics import mode
from typing import NamedTuple
from zoneinfo import ZoneInfo, available_timezones

from babel import Locale
from babel.core import get_global

from parley.text.temporal.hours import CLOCK, PART_OF_DAY
from parley.text.words import fold_text

_SEASONS = (datetime(2026, 1, 15), datetime(2026, 7, 15))  # noqa: DTZ001  wall-clock times in any zone
_OFFSET = r"(?:utc|gmt) ?([+\u2212-]) ?(\d\d?)(?::?(\d\d))?"
_NAME = re.compile(rf"\b(?:{_OFFSET}|[a-z]+/[\w/-]+|[^\W\d]+)", re.IGNORECASE)
_AFTER_TIME = re.compile(
    rf"(?:{CLOCK}|{PART_OF_DAY}|\d-\d\d?|\bat \d\d?|\btimes(?: are)?)(?: in)?[ ,(]+$", re.IGNORECASE
)
_ENDS_HEADING = re.compile(r"\([A-Z]+\)[:?].*\d")
_MAX_NAME_WORDS = 5


class ZoneMention(NamedTuple):
    """Words that name a time zone, their [start, end) offsets, and the IANA zones that they may mean."""

    text: str
    chars: tuple[int, int]
    zones: tuple[str, ...]


def look_up_zone(name: str) -> tuple[str, ...]:
    """Return the IANA zones that a name may mean, the likeliest first. "EST" in summer is New York's summer time."""
    key = " ".join(fold_text(name).split())
    if offset := re.fullmatch(_OFFSET, key):
        sign = 1 if offset[1] == "+" else -1
        return _find_fixed_zone(sign * timedelta(hours=int(offset[2]), minutes=int(offset[3] or 0)))
    return _load_abbreviations().get(key) or _load_names().get(key, ())


@lru_cache(maxsize=1024)
def find_zones(text: str) -> tuple[ZoneMention, ...]:
    """Find the zones in a text. Letters and bare names count only after a time: "5pm PT", but not "a PT session".

    Capital letters or "... time" after a time are returned even if they mean no known zone.
    """
    words, found = list(_NAME.finditer(text)), list[ZoneMention]()
    for index, first in enumerate(words):
        if found and first.start() < found[-1].chars[1]:
            continue
        follows_time = bool(_AFTER_TIME.search(text, max(0, first.start() - 30), first.start()))
        follows_time |= bool(_ENDS_HEADING.match(text, max(0, first.start() - 1)) and look_up_zone(first[0]))
        for last in reversed(words[index : index + _MAX_NAME_WORDS]):
            name = text[first.start() : last.end()]
            if text[: first.start()].endswith(", ") and text.startswith(" or ", last.end()) and name.isalpha():
                continue  # the first item of a list: "at 8pm, Pacific or Roma?"
            if (zones := _read_name(name, text[last.end() :], follows_time=follows_time)) is not None:
                found.append(ZoneMention(name, (first.start(), last.end()), zones))
                break
    return tuple(found)


def remove_zones(text: str) -> str:
    """Remove the known zones from a text."""
    for start, end in reversed([each.chars for each in find_zones(text) if each.zones]):
        text = text[:start].rstrip() + text[end:]
    return text


def list_abbreviations(zone: str) -> set[str]:
    """Return the letters of an IANA zone in winter and in summer, such as "CET" and "CEST"."""
    return {str(ZoneInfo(zone).tzname(season)) for season in _SEASONS}


def find_territory(zone: str) -> str | None:
    """Return the ISO 3166 code of the country that an IANA zone is in."""
    return get_global("zone_territories").get(get_global("zone_aliases").get(zone, zone))


def _read_name(name: str, following: str, *, follows_time: bool) -> tuple[str, ...] | None:
    """Return None if the words name no zone, and nothing if they name an unknown one."""
    key = name.lower()
    if re.fullmatch(rf"{_OFFSET}|utc|gmt", key):
        return look_up_zone(name)
    if key.endswith(" time") or "/" in key:
        is_unknown = follows_time and re.fullmatch(r"(?!in |are )(?:[^\W\d][\w'\u2019]* ){1,2}time", key)
        return look_up_zone(name) or (() if is_unknown else None)
    if not follows_time or key in ("am", "pm", "at", "or", "to"):
        return None
    if re.fullmatch("[A-Z]{2,5}", name):
        return look_up_zone(name) or look_up_zone(f"{name} time")
    region = _name_regions("en", "long").get(f"{key.removeprefix('us ')} time")
    ends_clause = re.match(r"\s*(?:$|[^\w\s]|(?:or|on|for) )", following)
    return (look_up_zone(name) or region) if ends_clause else None


@cache
def _list_zones() -> list[ZoneInfo]:
    """List the zones of all countries, beginning with those by which CLDR represents a region."""
    known = {name for name in available_timezones() if "/" in name and find_territory(name) not in (None, "001")}
    main = {*get_global("windows_zone_mapping").values()}
    aliases = get_global("zone_aliases")
    return [ZoneInfo(name) for name in sorted(known, key=lambda name: (aliases.get(name, name) not in main, name))]


def _list_offsets(zone: ZoneInfo) -> tuple[timedelta | None, ...]:
    return tuple(map(zone.utcoffset, _SEASONS))


def _find_fixed_zone(offset: timedelta) -> tuple[str, ...]:
    hours, rest = divmod(offset, timedelta(hours=1))
    if not rest and -12 <= hours <= 14:
        return (f"Etc/GMT{-hours:+}" if hours else "UTC",)  # the tz database inverts the sign
    return tuple(zone.key for zone in _list_zones() if set(_list_offsets(zone)) == {offset})[:1]


def _keep_distinct(zones: list[ZoneInfo]) -> tuple[str, ...]:
    """Keep the first zone of each standard time."""
    distinct: dict[timedelta, str] = {}
    for zone in zones:
        distinct.setdefault(min(offset or timedelta() for offset in _list_offsets(zone)), zone.key)
    return tuple(distinct.values())


@cache
def _load_regions() -> dict[str, str]:
    """Map each CLDR metazone, such as "America_Eastern", to a zone with the clock changes that most of it has."""
    members, windows = defaultdict[str, list[ZoneInfo]](list), get_global("windows_zone_mapping")
    for zone in _list_zones():
        members[get_global("meta_zones").get(get_global("zone_aliases").get(zone.key, zone.key), "")].append(zone)
    regions = {}
    for region, names in Locale("en").meta_zones.items():
        if zones := members[region]:
            usual = mode(map(_list_offsets, zones))
            typical = [zone.key for zone in zones if _list_offsets(zone) == usual]
            main = str(windows.get(names.get("long", {}).get("standard")))
            regions[region] = main if main in (zone.key for zone in zones) else typical[0]
    return regions


@cache
def _load_abbreviations() -> dict[str, tuple[str, ...]]:
    """CLDR's letters take precedence over those of the tz database, in which "PST" is also Manila."""
    users = defaultdict[str, list[ZoneInfo]](list)
    for zone in (*map(ZoneInfo, sorted(_load_regions().values())), *_list_zones()):
        for name in list_abbreviations(zone.key):
            users[name.lower()].append(zone)
    found = {name: _keep_distinct(zones) for name, zones in users.items() if name.isalpha()}
    for language in ("de", "en_SG", "en_AU", "en_GB", "en"):
        found |= _name_regions(language, "short")
    return found | {"utc": ("UTC",), "gmt": ("UTC",)}


@cache
def _load_names() -> dict[str, tuple[str, ...]]:
    """Small islands are left out, because "Christmas time" and "Easter time" are not zones."""
    places, english = defaultdict[str, list[ZoneInfo]](list), Locale("en")
    for zone in _list_zones():
        territory = str(find_territory(zone.key))
        places[english.territories.get(territory, territory)].append(zone)
        if not zone.key.startswith(("Indian/", "Pacific/Easter", "Chile/")):
            places[zone.key.rpartition("/")[2].replace("_", " ")].append(zone)
    names = {fold_text(f"{place} time"): _keep_distinct(zones) for place, zones in places.items()}
    names |= {zone.key.lower(): (zone.key,) for zone in _list_zones()}
    return names | _name_regions("en", "long") | {"uk time": ("Europe/London",)}


@cache
def _name_regions(language: str, width: str) -> dict[str, tuple[str, ...]]:
    names = Locale.parse(language).meta_zones
    return {
        fold_text(name): (zone,)
        for region, zone in _load_regions().items()
        for name in names.get(region, {}).get(width, {}).values()
    }
