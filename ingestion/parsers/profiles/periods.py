# ruff: noqa: RUF001  people write ranges with three kinds of dash
"""Parse English and German career periods such as "Mar 2019 - Present" or "2014"."""

import re
from dataclasses import dataclass
from datetime import date

from parley.text.locale import parse_month

_DATE = r"(?:[A-Za-zäÄ]{3,9}\.? )?(?:19|20)\d\d"
_NOW = r"present|heute|today|now|current|aktuell|gegenwart|derzeit"
_RANGE = re.compile(
    rf"(?P<from>{_DATE}) ?(?:-|–|—|to|bis) ?(?:(?P<to>{_DATE})|(?P<now>{_NOW}))(?![\w/])", re.IGNORECASE
)
_SINGLE = re.compile(rf"(?P<from>{_DATE})")


@dataclass(frozen=True, slots=True)
class CareerPeriod:
    """The dates [since, until). `since` is None if unknown, and `until` is None if ongoing."""

    since: date | None = None
    until: date | None = None


def parse_start(text: str) -> date | None:
    """Return the first day of "Mar 2019" or "2019"; None if invalid."""
    span = _parse_span(text)
    return span[0] if span else None


def parse_end(text: str) -> date | None:
    """Return the first day after "Aug 2022" or "2022"; None if invalid."""
    span = _parse_span(text)
    return span[1] if span else None


def parse_period(start: str, end: str) -> CareerPeriod | None:
    """Parse start and end months or years, either of which may be empty; None if invalid or reversed."""
    since, until = parse_start(start), parse_end(end)
    if (start.strip() and since is None) or (end.strip() and until is None):
        return None
    return None if since and until and until <= since else CareerPeriod(since, until)


def parse_range(line: str) -> CareerPeriod | None:
    """Parse the range that starts a line, as in "Mar 2019 - Present · 4 yrs"; None if there is none."""
    short = " ".join(line[:120].split())
    match = _RANGE.match(short)
    if match is None:
        return None
    return parse_period(match["from"], match["to"] or "")


def parse_single_period(line: str) -> CareerPeriod | None:
    """Parse a line that holds only a month or year, such as "2014"; None for any other line."""
    short = " ".join(line[:60].split())
    return parse_period(short, short) if _SINGLE.fullmatch(short) else None


def _parse_span(text: str) -> tuple[date, date] | None:
    words = text[:40].strip().split()
    if not words or len(words) > 2 or not re.fullmatch(r"(?:19|20)\d\d", words[-1], re.ASCII):
        return None
    year = int(words[-1])
    if len(words) == 1:
        return date(year, 1, 1), date(year + 1, 1, 1)
    month = parse_month(words[0])
    if month is None:
        return None
    return date(year, month, 1), date(year + month // 12, month % 12 + 1, 1)
