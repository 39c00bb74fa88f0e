# ruff: noqa: RUF001  Markers in many scripts.
"""Parse localised chat timestamps, inferring the day and month order from the whole file."""

import re
from collections.abc import Iterable, Sequence
from datetime import date, datetime, time
from functools import lru_cache
from itertools import pairwise
from typing import Literal
from zoneinfo import ZoneInfo

from ingestion.parsers.base import ParseOptions
from ingestion.parsers.chats.messages import local_to_utc, parse_iso_time
from ingestion.parsers.dates.month_names import find_cldr_month

DateOrder = Literal["dmy", "mdy", "ymd"]
DATE_ORDERS: tuple[DateOrder, ...] = ("dmy", "mdy", "ymd")

SPACE = "[ \u00a0\u202f]"
INVISIBLE_CHARS = "\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff"
INVISIBLE = f"[{INVISIBLE_CHARS}]*"
DATE = (
    rf"(?P<a>\d{{1,4}}){INVISIBLE}(?P<mark>[./年-]|년){INVISIBLE}{SPACE}?(?P<b>\d{{1,2}}){INVISIBLE}(?:(?P=mark)|[月월]){INVISIBLE}"
    rf"{SPACE}?(?P<c>\d{{1,4}})[.日일]?"
)
"""A date of three numbers, perhaps with invisible characters or Chinese, Japanese or Korean separators."""
TIME = (
    rf"(?P<hour>\d{{1,2}})(?:[:.]|{SPACE}?h{SPACE}?)(?P<minute>\d{{2}})"
    rf"(?:(?:[:.]|{SPACE}?min{SPACE}?)(?P<second>\d{{2}})(?:{SPACE}s)?)?"
)
DateParts = tuple[int, int, int]

MONTH_FIRST_ZONES = re.compile(
    r"US/.*|America/(?:New_York|Chicago|Denver|Los_Angeles|Phoenix|Anchorage|Detroit|Boise|Juneau|Sitka|Nome|Adak|"
    r"Menominee|Metlakatla|Yakutat|Indianapolis|Louisville|Indiana/.*|Kentucky/.*|North_Dakota/.*|Puerto_Rico)|"
    r"Pacific/(?:Honolulu|Guam|Saipan)|Asia/Manila|EST5EDT|CST6CDT|MST7MDT|PST8PDT"
)
"""Zones of the United States and the Philippines."""
MIN_BUDDHIST_YEAR = 52  # Two-digit years from here on are Buddhist: 2552 is 2009.
SPAN_RATIO = 5
"""An order wins if its dates span this many times fewer days, since chats cluster in time."""

# Localised AM/PM markers from Unicode CLDR (Babel's `Locale.day_periods`), lower case and letters only.
_MORNING = """
a am ap damanhã de dop eparadites f fh fm g gh m pd pg priekšp priekšpusdienā priešpiet prijepodne prp rn s sa to v vm
öö πμ дп претпл проб таңкы тң үө ա ص غم ق قبلازظهر قظ पूर्वाह्न मपू قبلدوپہر ਪੂਦੁ ਸ முற்பகல் ఉ පෙ පෙව ก่อนเที่ยง ກ່ອນທ່ຽງ နံနက် ጠ ጥዋት
上午 午前 午夜 早上 朝 清晨 真夜中 아침 오전 자정
"""
_AFTERNOON = """
p pm ch datarde du eh em epasdites gd in ip md nm odp pop popiet popodne ptg pēcp pēcpusdienā tk ös μμ попл пп слоб тк
түштөнкийинки үх հ ب بظ بعدازظهر غو م अपराह्न मउ بعددوپہر ਬਾਦੁ ਸ਼ பிற்பகல் సా ප පව หลังเที่ยง ຫຼັງທ່ຽງ ညနေ ከ ከሰዓት
下午 中午 午後 夕方 昼 晚上 正午 오후 저녁 정오
"""
_NIGHT = "凌晨 夜 夜中 밤 새벽"  # from the evening until the morning
_DAY_PERIODS = {word: half for half, words in enumerate((_MORNING, _AFTERNOON, _NIGHT)) for word in words.split()}
_PUNCTUATION = (
    " \t.,،()-\u00a0\u00ad\u200b\u200c\u200d\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u202f\u2066\u2067\u2068\u2069"
)
_ONLY_LETTERS = str.maketrans("", "", _PUNCTUATION)

_TIME_WITH_MARKERS = rf"(?P<before>[^\d\n:]{{1,24}}){TIME}(?P<after>[^\d\n]{{0,16}})"
_NUMERIC_TIMESTAMP = re.compile(DATE + _TIME_WITH_MARKERS)
_GAP = r"[\s.,-]{1,3}(?:(?:de|del|of)\s)?"
_NAMED_TIMESTAMP = re.compile(
    rf"(?:[^\W\d_]{{2,14}},?\s)?(?:(?P<first>\d{{1,2}}){_GAP})?(?P<month>[^\W\d_]{{3,14}}){_GAP}"
    rf"(?:(?P<second_day>\d{{1,2}}){_GAP})?(?P<year>\d{{4}}|\d{{2}}){_TIME_WITH_MARKERS}"
)


def get_date_parts(match: re.Match[str]) -> DateParts:
    """Return the three numbers of a `DATE` match, in written order."""
    first, second, third = match.group("a", "b", "c")
    return int(first), int(second), int(third)


@lru_cache(maxsize=4096)  # Many messages share a date.
def build_date(numbers: DateParts, order: DateOrder) -> date | None:
    """Interpret three numbers as a date in the given order; None if invalid.

    A four-digit number is always the year. Thai Buddhist years are converted: 2569 or 69 is 2026.
    """
    first, _, third = numbers
    if first > 99 or (order == "ymd" and third <= 99):
        year, month, day = numbers
    elif order == "mdy":
        month, day, year = numbers
    else:
        day, month, year = numbers

    if year < 100:
        year += 2500 if MIN_BUDDHIST_YEAR <= year < 90 else 2000
    if year > 2500:
        year -= 543

    try:
        return date(year, month, day)
    except ValueError:
        return None


def build_time(match: re.Match[str]) -> time | None:
    """Return the time of a `TIME` match with an AM/PM marker in its group `after` or `before`, or None if invalid."""
    marker = match["after"] if normalize_day_period(match["after"]) else match["before"]
    try:
        return time(to_24_hour(int(match["hour"]), marker), int(match["minute"]), int(match["second"] or 0))
    except ValueError:
        return None


def infer_date_order(stamps: Sequence[DateParts], today: date, hints: Iterable[DateOrder | None]) -> DateOrder:
    """Infer the order of day, month and year in a file's dates.

    The criteria are, in turn: most valid dates, fewest steps backwards, fewest future dates, a much shorter span, the
    first applicable hint, and finally day first.

    Args:
        stamps: Dates in file order.
        today: The user's current date.
        hints: Likely orders, strongest first.
    """
    dates = [stamp for number, stamp in enumerate(stamps) if number == 0 or stamp != stamps[number - 1]]
    scores = {order: _score_order(dates, today, order) for order in DATE_ORDERS}
    best = min(scores[order][:3] for order in DATE_ORDERS)
    candidates: list[DateOrder] = [order for order in DATE_ORDERS if scores[order][:3] == best]

    if len(candidates) > 1 and len(set(dates)) > 2:
        closest = min(scores[order][3] for order in candidates)
        candidates = [order for order in candidates if scores[order][3] <= closest * SPAN_RATIO]

    if len(candidates) > 1:
        for hint in hints:
            if hint is not None and hint in candidates:
                return hint
    return candidates[0]


def _score_order(dates: Sequence[DateParts], today: date, order: DateOrder) -> tuple[int, int, int, int]:
    """Return (invalid dates, steps backwards, future dates, span in days). Lower is better."""
    if order == "ymd" and all(first <= 31 and third <= 31 for first, _, third in dates):
        return len(dates) + 1, 0, 0, 0  # A leading two-digit year is the last resort.

    days = [day for numbers in dates if (day := build_date(numbers, order)) is not None]
    backwards = sum(later < earlier for earlier, later in pairwise(days))
    span = (max(days) - min(days)).days + 1 if days else 0
    return len(dates) - len(days), backwards, sum(day > today for day in days), span


def guess_order_from_zone(zone: str) -> DateOrder:
    """Return the customary date order in an IANA time zone."""
    return "mdy" if MONTH_FIRST_ZONES.fullmatch(zone) else "dmy"


@lru_cache(maxsize=1024)
def normalize_day_period(marker: str) -> str:
    """Reduce an AM/PM marker to lower-case letters: " p. m." becomes "pm"."""
    return marker.translate(_ONLY_LETTERS).casefold()


def is_day_period(marker: str) -> bool:
    """Return whether the text is an AM/PM marker in a supported language."""
    return normalize_day_period(marker) in _DAY_PERIODS


def to_24_hour(hour: int, marker: str) -> int:
    """Apply a localised AM/PM marker to an hour. An unknown marker leaves the hour unchanged."""
    half = _DAY_PERIODS.get(normalize_day_period(marker))
    if half is None or hour > 12:
        return hour
    is_late = half == 1 or (half == 2 and 5 < hour < 12)
    return hour % 12 + (12 if is_late else 0)


def parse_timestamps(texts: Sequence[str], options: ParseOptions) -> list[datetime | None]:
    """Parse one file's localised timestamps, such as "6/13/2026 9:25 PM" or "13 juin 2026 à 21:25".

    All must share one date order. Times without an offset are in the user's zone.

    Returns:
        One UTC time per input, or None where the input is invalid.
    """
    zone = ZoneInfo(options.timezone)
    matches = [_NUMERIC_TIMESTAMP.fullmatch(text.strip()) for text in texts]

    numeric = [match for match in matches if match is not None]
    is_american = any(match["after"].strip() in ("AM", "PM") and match["mark"] == "/" for match in numeric)
    hints: list[DateOrder] = ["mdy" if is_american else guess_order_from_zone(options.timezone)]
    numbers = [get_date_parts(match) for match in numeric]
    order = infer_date_order(numbers, options.now.astimezone(zone).date(), hints)

    times: list[datetime | None] = []
    for text, match in zip(texts, matches, strict=True):
        if match is None:
            times.append(_parse_named_timestamp(text, zone))
        else:
            times.append(combine_date_and_time(match, build_date(get_date_parts(match), order), zone))
    return times


def _parse_named_timestamp(text: str, zone: ZoneInfo) -> datetime | None:
    """Parse a timestamp that has a month name or is in ISO 8601 to UTC; None if invalid."""
    plain = " ".join(text.split())
    match = _NAMED_TIMESTAMP.fullmatch(plain)
    if match is None:
        return parse_iso_time(plain, zone)

    month = find_cldr_month(match["month"].casefold())
    day = match["first"] or match["second_day"]
    if month is None or day is None:
        return None
    year = int(match["year"])
    return combine_date_and_time(match, build_date((int(day), month, year), "dmy"), zone)


def combine_date_and_time(match: re.Match[str], day: date | None, zone: ZoneInfo) -> datetime | None:
    """Return the time of a match (see `build_time`) on `day`, in UTC, or None if either is invalid."""
    clock = build_time(match)
    return None if day is None or clock is None else local_to_utc(datetime.combine(day, clock), zone)
