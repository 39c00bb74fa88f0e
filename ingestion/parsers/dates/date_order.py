"""Tell day and month apart in dates of three numbers, once for a whole file of any format."""

import re
from collections.abc import Iterable, Sequence
from copy import replace
from datetime import date
from functools import lru_cache
from itertools import chain, groupby, pairwise
from typing import Literal

from ingestion.parsers.base import ParseOptions
from parley.text.date_reading import DateReading

type DateOrder = Literal["dmy", "mdy", "ymd"]

_MONTH_FIRST_ZONES = re.compile(
    r"US/.*|America/(?:New_York|Chicago|Denver|Los_Angeles|Phoenix|Anchorage|Detroit|Boise|Juneau|Sitka|Nome|Adak|"
    r"Menominee|Metlakatla|Yakutat|Indianapolis|Louisville|Indiana/.*|Kentucky/.*|North_Dakota/.*|Puerto_Rico)|"
    r"Pacific/(?:Honolulu|Guam|Saipan)|Asia/Manila|EST5EDT|CST6CDT|MST7MDT|PST8PDT"
)
"""Zones of the United States and the Philippines."""
_BUDDHIST_YEARS = range(52, 90)  # with two digits: 2552 is 2009
_SPAN_RATIO = 5
"""An order wins if its dates span this many times fewer days, since chats cluster in time and events are short."""
_LEADING_YEAR = re.compile(r"3[2-9]|[4-9]\d|\d{3}")
_IN_TEXT = re.compile(  # It begins with a digit, and only then looks behind, which is several times faster.
    r"(?P<a>\d(?<![^\W_]\d)(?<!\d[./-]\d)\d?)(?P<mark>[./] ?|-(?=\d\d?-\d{4}))(?P<b>\d\d?)"
    r"(?P<year>(?P=mark)(?:\d{4}|\d\d))(?![./]?\d)"
)


@lru_cache(maxsize=4096)  # Many messages share a date.
def read_date(written: str, order: DateOrder) -> date | None:
    """Read a text with three numbers as a date in the given order; None if invalid.

    A four-digit number is always the year. Thai Buddhist years are converted: 2569 or 69 is 2026.
    """
    day, month, year = map(int, re.findall(r"\d+", written))
    if day > 99 or (order == "ymd" and year <= 99):
        year, day = day, year
    elif order == "mdy":
        month, day = day, month

    if year < 100:
        year += 2500 if year in _BUDDHIST_YEARS else 2000 if year < _BUDDHIST_YEARS.start else 1900
    try:
        return date(year - 543 if year > 2500 else year, month, day)
    except ValueError:
        return None


def infer_date_order(
    runs: Iterable[Iterable[str]], options: ParseOptions, hints: Iterable[DateOrder] = (), *, is_past: bool = True
) -> tuple[DateOrder, DateReading | None]:
    """Infer the order of day, month and year in all of a file's dates.

    The file proves it by, in turn: most valid dates, fewest steps backwards, fewest future dates, and dots, which go
    with the day first. Otherwise it is assumed from: the person's answer, a much shorter span, dates that are sorted,
    the first hint, and the person's zone.

    Args:
        runs: The dates as they are written, in groups whose order in time is known: a chat, or an event's two ends.
        hints: Likely orders, going by the file's language or clock. They are only consumed if there is a doubt.
        is_past: The dates are those of messages, so none is in the future, and two may well be months apart.

    Returns:
        The order, and how it was chosen. The latter is None if no date can be misread by taking the day first.
    """
    steps = [[written for written, _ in groupby(run)] for run in runs]
    dates = dict.fromkeys(chain(*steps))
    has_year_first = any(map(_LEADING_YEAR.match, dates))
    orders: list[DateOrder] = ["dmy", "mdy", "ymd"] if has_year_first else ["dmy", "mdy"]
    scores = {order: _score_order(steps, order, options.today if is_past else date.max) for order in orders}
    order, *others = [order for order in orders if scores[order][:3] == min(scores.values())[:3]]

    twofold = [written for written in dates if len({read_date(written, "dmy"), read_date(written, "mdy")} - {None}) > 1]
    is_assumed = "mdy" in others and any("." not in written for written in twofold)
    if is_assumed and options.day_first is not None:
        order = "dmy" if options.day_first else "mdy"
    elif is_assumed:
        usual = next(iter(hints), "mdy" if _MONTH_FIRST_ZONES.fullmatch(options.timezone) else "dmy")
        longest = _SPAN_RATIO * min(scores["dmy"][3], scores["mdy"][3]) if len(dates) > 2 or not is_past else None
        order = min(orders[:2], key=lambda o: (scores[o][3] > (longest or scores[o][3]), scores[o][4], o != usual))

    example = next(iter(twofold or [written for written in dates if order == "mdy"]), None)
    if example is None or (day := read_date(example, order)) is None:
        return order, None
    return order, DateReading(day_first=order != "mdy", example=example, day=day, is_assumed=is_assumed)


def _score_order(runs: Sequence[Sequence[str]], order: DateOrder, today: date) -> tuple[int, int, int, int, bool]:
    """Return (invalid dates, steps backwards, future dates, span in days, is unsorted). Lower is better."""
    valid = [[day for written in run if (day := read_date(written, order))] for run in runs]
    days = list(chain(*valid))
    return (
        sum(map(len, runs)) - len(days),
        sum(later < earlier for run in valid for earlier, later in pairwise(run)),
        sum(day > today for day in days),
        sum((max(run) - min(run)).days for run in valid if run) + 1,
        len(days) > 3 and sorted(days) not in (days, days[::-1]),  # Fewer are often sorted by chance.
    )


def infer_text_order(text: str, options: ParseOptions) -> DateReading | None:
    """Infer the order of the dates in a text, which may be past or future, and in any sequence."""
    dates = dict.fromkeys(match[0] for match in _IN_TEXT.finditer(text))
    return infer_date_order(zip(dates, strict=True), options, is_past=False)[1]


def settle_order(text: str, options: ParseOptions) -> ParseOptions:
    """Return the options with the order of the dates in a text, for a parser that reads them one by one."""
    dates = infer_text_order(text, options)
    return replace(options, day_first=dates.day_first if dates else None)


@lru_cache(maxsize=8)  # The parts of a document share its text.
def put_day_first(text: str, *, day_first: bool | None) -> str:
    """Return a text whose dates all have the day first, as the readers of prose expect. Offsets do not change."""
    return _IN_TEXT.sub(r"\g<b>\g<mark>\g<a>\g<year>", text) if day_first is False else text
