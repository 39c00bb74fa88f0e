"""Find time zones such as "ET", "Berlin time", "UTC+2" and "Asia/Kolkata" in a text."""

import re
from functools import lru_cache
from typing import NamedTuple

from offline.text.temporal.hours import CLOCK, PART_OF_DAY
from parley.text.zone_names import OFFSET, look_up_region, look_up_zone

_NAME = re.compile(rf"\b(?:{OFFSET}|[a-z]+/[\w/-]+|[^\W\d]+)", re.IGNORECASE)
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


@lru_cache(maxsize=1024)
def find_zones(text: str) -> tuple[ZoneMention, ...]:
    """Find the zones in a text. Letters and bare names count only after a time: "5pm PT", but not "a PT session".

    Capital letters or "... time" after a time are returned even if they mean no known zone.
    """
    words = list(_NAME.finditer(text))
    found: list[ZoneMention] = []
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
    for start, end in reversed([mention.chars for mention in find_zones(text) if mention.zones]):
        text = text[:start].rstrip() + text[end:]
    return text


def _read_name(name: str, following: str, *, follows_time: bool) -> tuple[str, ...] | None:
    """Return the IANA zones that some words may mean: None if they name no zone, and () for an unknown one.

    "PT" or "Pacific" counts only after a time (`follows_time`), and the latter only if the `following` text ends the
    clause.
    """
    key = name.lower()
    if re.fullmatch(rf"{OFFSET}|utc|gmt", key):
        return look_up_zone(name)
    if key.endswith(" time") or "/" in key:
        is_unknown = follows_time and re.fullmatch(r"(?!in |are )(?:[^\W\d][\w'\u2019]* ){1,2}time", key)
        return look_up_zone(name) or (() if is_unknown else None)

    if not follows_time or key in ("am", "pm", "at", "or", "to"):
        return None
    if re.fullmatch("[A-Z]{2,5}", name):
        return look_up_zone(name) or look_up_zone(f"{name} time")
    ends_clause = re.match(r"\s*(?:$|[^\w\s]|(?:or|on|for) )", following)
    return (look_up_zone(name) or look_up_region(name)) if ends_clause else None
