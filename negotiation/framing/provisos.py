"""What a question says of the whole room: in whose time its hours are, and how many hours each has for tasks. Pure."""

from collections.abc import Mapping
from functools import cache
from zoneinfo import available_timezones

from negotiation.framing.wording import find, pattern, sentences, split
from parley.language.temporal.shorthand import minutes_of

_CALLED = {
    "uk": "london",
    "bst": "london",
    "gmt": "utc",
    "cet": "berlin",
    "cest": "berlin",
    "mez": "berlin",
    "german": "berlin",
    "deutscher": "berlin",
    "eastern": "new york",
    "pacific": "los angeles",
}


def zone_named(question: str) -> str | None:
    """The IANA name of "London time" or "CET"."""
    return next(iter(zones_named(question).values()), None)


def zones_named(question: str) -> dict[int, str]:
    """By where their names end, in order."""
    found: dict[int, str] = {}
    for hit in pattern(r"\b(?:(\w+) )?(\w+) (?:time|zeit)\b|\b(utc|gmt|bst|ces?t|mez)\b(?![+-])").finditer(question):
        for name in (f"{hit[1]} {hit[2]}".lower(), (hit[2] or hit[3]).lower()):
            if zone := _zones().get(_CALLED.get(name, name)):
                found.setdefault(hit.end(), zone)
    return found


def known_zone(name: str) -> str | None:
    return name if name in _zones().values() else None


@cache
def _zones() -> dict[str, str]:
    """By city. Not the oceans' islands: Christmas, Easter and Reunion are times of another kind."""
    lands = ("Africa/", "America/", "Asia/", "Australia/", "Europe/", "Pacific/Auckland", "UTC")
    zones = sorted(zone for zone in available_timezones() if zone.startswith(lands))
    return {zone.rpartition("/")[2].replace("_", " ").lower(): zone for zone in zones}


def hours_named(question: str, first_names: Mapping[str, str]) -> dict[str, float]:
    """uid -> the most hours: "Nobody does more than 4 hours", "Ana has 2 hours". `first_names`: lower case -> uid."""
    everybody: dict[str, float] = {}
    own: dict[str, float] = {}
    for clause in (each for sentence in sentences(question) for each in split("[,;]|<and>", sentence)):
        uid = first_names.get(clause.partition(" ")[0].casefold())
        if (uid or find("^<everybody>", clause)) and "(" not in clause and (minutes := minutes_of(clause)):
            own |= {uid: minutes / 60} if uid else {}
            everybody = everybody if uid else dict.fromkeys(first_names.values(), minutes / 60)
    return everybody | own
