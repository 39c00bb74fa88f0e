"""Times as people jot them, written out for the readers of dates and hours: "Mo halb neun", "19/02", "KW 10". Pure."""

import re
from collections.abc import Callable, Sequence
from datetime import date, timedelta

from negotiation.framing.wording import count_of, pattern
from parley.language.locale import MONTHS, SHORT_WEEKDAYS, language
from parley.language.temporal.dates import month_end
from parley.language.temporal.hours import compounds_apart
from parley.language.words import folded

_SHORT_DAYS = {name: language("en").weekdays[day][:3] for name, day in SHORT_WEEKDAYS.items()}
_HOUR = r"(?<![\w.:/-])(?:[01]?\d|2[0-3])"
_NO_DATE = r"(?![\w.:/]| ?-? ?\d|(?: of)? <month>)"
_TO_MONTHS_END = (
    r"\b(?:(second half of|zweiten? halfte \w+)|(?:by|before|until|bis|vor) (?:the |zum )?(?:end of|ende)) "
    r"(?:(<month>)|the month|des monats)"
)
_ANYWHERE = (
    (r"\b(?:tmrw?|tomoz|tmw)\b", "tomorrow"),
    (r"\btonight\b", "today evening"),
    (r"\bthis (morning|afternoon|evening)\b", r"today \1"),
    (r"\bfruh\b", "morgens"),
    (r"\b(?:12 )?(?:noon|midday)\b", "12:00"),
    (r"\bmidnight\b|\bmitternacht\b", "24:00"),
    (r"\b(\w+day)s\b", r"\1"),
    (r"\b(?:on|at|over) the weekend\b(?! of)|\bam wochenende\b(?! vom)", "this weekend"),
    (r"\bfortnight\b", "2 weeks"),
    (r"\bw/c\b|\bweek (?:commencing|beginning|starting)\b|\bwoche ab\b", "week of"),
    (r"\b(\w+)(halfte|woche)\b", r"\2 im \1"),
    (r"\b(?:first|ersten?) (?:half|halfte) \w+ (<month>)", r"1 to 15 \1"),
    (r"\b(?:first|ersten) (?:2|beiden) (?:weeks|wochen) \w+ (<month>)", r"1 to 14 \1"),
    (r"\b(\d\d?\.?)(?:/| ?& ?)(?=\d\d?\.? <month>)", r"\1-"),  # "9/10 May" is one weekend
    (r"(?<![\d/])(\d\d?)/(0?[1-9]|1[0-2])\b(?!/)", r"\1.\2."),
    (r"(?<![\d/])(\d\d?)/(1[3-9]|[23]\d)\b(?!/)", r"\2.\1."),
    (r"\bhalf (?:past )?(\d\d?)\b", r"\1:30"),
    (r"\b(?:quarter past|viertel nach) (\d\d?)\b", r"\1:15"),
    (r"(?<=\d)-?ish\b", ""),
    (rf"\b(?:between|zwischen) ({_HOUR}\S*) <and> (?=[\d:]+ ?(?:[ap]m|uhr)|\d+:)", r"\1-"),
    (r"(?<=\d)(?= ?(?:in the (?:evening|afternoon)|abends|nachmittags))", " pm"),
)
_IN_A_TIME: Sequence[tuple[str, str | Callable[[re.Match[str]], str]]] = (  # where a number can be nothing else
    (r"(?<![\d.])(\d\d?\.(?:[1-9]|0[1-46-9]))(?![\d.])", r"\1."),  # "14.3"
    (rf"({_HOUR})h(\d\d)\b", r"\1:\2"),
    (r"(?<=\d) ?h\b", " uhr"),
    (rf"({_HOUR})\.([03]0|[14]5)\b(?!\.)", r"\1:\2"),
    (rf"(<month> \d\w*(?:-\d+)?)|({_HOUR} ?(?:-|<to>) ?\d\d?)$", lambda hit: hit[1] or f"{hit[2]}:00"),
    (rf"(<month> \d\w*)|({_HOUR}){_NO_DATE}(?! ?(?:[ap]\.?m|uhr|o'|<to>))", lambda hit: hit[1] or f"{hit[2]}:00"),
)


def in_digits(text: str) -> str:
    """In lower case. An article is no number."""
    return pattern("(?!<article>)<number>").sub(lambda hit: str(count_of(hit[0]) or hit[0]), text.lower())


def written_out(text: str, today: date) -> str:
    """Folded."""
    plain = compounds_apart(folded(in_digits(text)))
    for written, meant in _ANYWHERE:
        plain = pattern(written).sub(meant, plain)
    plain = pattern(_TO_MONTHS_END).sub(lambda hit: _to_months_end(hit, today), plain)
    plain = re.sub(r"week after next|ubernachsten? woche", f"week of {today + timedelta(weeks=2)}", plain)
    plain = re.sub(r"\b(?:(halb)|quarter to|viertel vor|dreiviertel) (\d\d?)\b", _before_the_hour, plain)
    return re.sub(
        r"\b(?:kw|cw|woche im kalender|calendar week) ?([1-4]?\d|5[0-2])\b", lambda hit: _week(hit, today), plain
    )


def time_written_out(label: str, today: date) -> str:
    """Of words that are known to name a time: "so" is Sunday there, "11" an hour, and "the 14th" the next one."""
    plain = pattern(r"(<short_weekday>)\.?").sub(lambda hit: _SHORT_DAYS[hit[1]], written_out(label, today))
    if not pattern("<month>|\\d\\.\\d").search(plain):
        plain = re.sub(r"\b(\d\d?)(?:st|nd|rd|th|\.)(?!\w)", lambda hit: _next_day(int(hit[1]), today), plain)
    for written, meant in _IN_A_TIME:
        plain = pattern(written).sub(meant, plain)
    return plain


def _before_the_hour(hit: re.Match[str]) -> str:
    return f"{int(hit[2]) - 1 or 12}:{30 if hit[1] else 45}"


def _to_months_end(hit: re.Match[str], today: date) -> str:
    month = MONTHS[hit[2]] if hit[2] else today.month
    middle = date(today.year + (month < today.month), month, 16)
    return f"{middle if hit[1] else today} to {month_end(middle)}"


def _week(hit: re.Match[str], today: date) -> str:
    year, week, _ = today.isocalendar()
    monday = date.fromisocalendar(year + (int(hit[1]) < week), max(1, int(hit[1])), 1)
    return f"{monday} to {monday + timedelta(days=6)}"


def _next_day(day: int, today: date) -> str:
    return f"{day}.{today.month if day >= today.day else today.month % 12 + 1}."
