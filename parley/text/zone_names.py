"""Look up time zones by name, in CLDR and the tz database."""

import re
from collections import defaultdict
from datetime import datetime, timedelta
from functools import cache
from statistics import mode
from zoneinfo import ZoneInfo, available_timezones

from babel import Locale
from babel.core import get_global

from parley.text.words import fold_text

_SEASONS = (datetime(2026, 1, 15), datetime(2026, 7, 15))  # noqa: DTZ001  wall-clock times in any zone
OFFSET = r"(?:utc|gmt) ?([+\u2212-]) ?(\d\d?)(?::?(\d\d))?"


def look_up_zone(name: str) -> tuple[str, ...]:
    """Return the IANA zones that a name may mean, the likeliest first. "EST" in summer is New York's summer time."""
    key = " ".join(fold_text(name).split())
    if offset := re.fullmatch(OFFSET, key):
        sign = 1 if offset[1] == "+" else -1
        return _find_fixed_zone(sign * timedelta(hours=int(offset[2]), minutes=int(offset[3] or 0)))
    return _load_abbreviations().get(key) or _load_names().get(key, ())


def list_abbreviations(zone: str) -> set[str]:
    """Return the letters of an IANA zone in winter and in summer, such as "CET" and "CEST"."""
    return {str(ZoneInfo(zone).tzname(season)) for season in _SEASONS}


def find_territory(zone: str) -> str | None:
    """Return the ISO 3166 code of the country that an IANA zone is in."""
    return get_global("zone_territories").get(get_global("zone_aliases").get(zone, zone))


@cache
def _list_zones() -> list[ZoneInfo]:
    """List the zones of all countries, beginning with those by which CLDR represents a region."""
    known = {name for name in available_timezones() if "/" in name and find_territory(name) not in (None, "001")}
    main = {*get_global("windows_zone_mapping").values()}
    aliases = get_global("zone_aliases")
    return [ZoneInfo(name) for name in sorted(known, key=lambda name: (aliases.get(name, name) not in main, name))]


def _list_offsets(zone: ZoneInfo) -> tuple[timedelta | None, ...]:
    """Return a zone's UTC offsets in January and in July."""
    return tuple(map(zone.utcoffset, _SEASONS))


def _find_fixed_zone(offset: timedelta) -> tuple[str, ...]:
    """Return one IANA zone that has this UTC offset all year, or () if there is none."""
    hours, rest = divmod(offset, timedelta(hours=1))
    if not rest and -12 <= hours <= 14:
        return (f"Etc/GMT{-hours:+}" if hours else "UTC",)  # the tz database inverts the sign
    return tuple(zone.key for zone in _list_zones() if set(_list_offsets(zone)) == {offset})[:1]


def _keep_distinct(zones: list[ZoneInfo]) -> tuple[str, ...]:
    """Return the names of the zones, keeping only the first with each standard (winter) UTC offset."""
    distinct: dict[timedelta, str] = {}
    for zone in zones:
        distinct.setdefault(min(offset or timedelta() for offset in _list_offsets(zone)), zone.key)
    return tuple(distinct.values())


@cache
def _load_regions() -> dict[str, str]:
    """Map each CLDR metazone, such as "America_Eastern", to a zone with the clock changes that most of it has."""
    members: defaultdict[str, list[ZoneInfo]] = defaultdict(list)
    windows = get_global("windows_zone_mapping")
    for zone in _list_zones():
        canonical = get_global("zone_aliases").get(zone.key, zone.key)
        members[get_global("meta_zones").get(canonical, "")].append(zone)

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
    """Map lower-case abbreviations such as "cet" to the IANA zones that they may mean.

    CLDR's letters take precedence over those of the tz database, in which "PST" is also Manila.
    """
    users: defaultdict[str, list[ZoneInfo]] = defaultdict(list)
    for zone in (*map(ZoneInfo, sorted(_load_regions().values())), *_list_zones()):
        for name in list_abbreviations(zone.key):
            users[name.lower()].append(zone)

    found = {name: _keep_distinct(zones) for name, zones in users.items() if name.isalpha()}
    for language in ("de", "en_SG", "en_AU", "en_GB", "en"):
        found |= _name_regions(language, "short")
    return found | {"utc": ("UTC",), "gmt": ("UTC",)}


@cache
def _load_names() -> dict[str, tuple[str, ...]]:
    """Map lower-case names such as "berlin time" and "asia/kolkata" to the IANA zones that they may mean.

    Small islands are left out, because "Christmas time" and "Easter time" are not zones.
    """
    places: defaultdict[str, list[ZoneInfo]] = defaultdict(list)
    english = Locale("en")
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
    """Map CLDR's "long" or "short" names of regions in a language, such as "pacific time", to their zones."""
    names = Locale.parse(language).meta_zones
    return {
        fold_text(name): (zone,)
        for region, zone in _load_regions().items()
        for name in names.get(region, {}).get(width, {}).values()
    }
