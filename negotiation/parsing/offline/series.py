"""Read how often a meeting repeats, in the terms of RFC 5545: a frequency, an interval, and a count or a length."""

import re
from datetime import date, timedelta
from typing import NamedTuple

from dateutil.relativedelta import relativedelta

from parley.schedule import Recurrence, start_series
from parley.text.locale import WEEKDAY, get_locale, join_locales, join_patterns
from parley.text.numerals import parse_count

COUNT = rf"(?:[1-9]\d?|{join_locales(lambda locale: locale.numbers)})"
_ORDINALS = get_locale("en").ordinals
_FREQUENCIES = {"day": "DAILY", "week": "WEEKLY", "month": "MONTHLY"}
_ADVERBS = {frequency.lower(): (frequency, 1) for frequency in _FREQUENCIES.values()}
_ADVERBS |= {"fortnightly": ("WEEKLY", 2), "biweekly": ("WEEKLY", 2), "quarterly": ("MONTHLY", 3)}
_CADENCE = re.compile(
    rf"\b(?:(?<!-)(?P<adverb>bi-weekly|{'|'.join(_ADVERBS)})"
    rf"|(?<!of )(?:every|each|once a) (?:(?P<step>other|{COUNT}) )?(?P<unit>day|week|month)s?"
    rf"|(?:for )?(?P<count>{COUNT}) (?:times|sessions)(?! (?:a|per) ))\b",
    re.IGNORECASE,
)
LENGTH = re.compile(rf"\bfor (?:the next )?({COUNT}) (week|month)s?\b", re.IGNORECASE)
_POSITION = re.compile(rf"\b{join_patterns(_ORDINALS)} {WEEKDAY}s?\b(?! (?:of|in)\b)", re.IGNORECASE)


class Cadence(NamedTuple):
    """What a text says about repetition. The frequency is empty if it names none."""

    frequency: str = ""
    interval: int = 1
    times: int | None = None
    length: relativedelta | None = None

    @property
    def repeats(self) -> bool:
        """Whether it names a frequency or a number of times."""
        return bool(self.frequency or self.times)


def read_cadence(text: str) -> Cadence:
    """Read "fortnightly", "every 3 weeks", "8 times" and "for 6 weeks". Of two values, the later one holds."""
    cadence = Cadence()
    for match in _CADENCE.finditer(text.lower()):
        if match["count"]:
            cadence = cadence._replace(times=parse_count(match["count"]))
        elif match["adverb"]:
            frequency, interval = _ADVERBS[match["adverb"].replace("-", "")]
            cadence = cadence._replace(frequency=frequency, interval=interval)
        else:
            interval = parse_count(match["step"] or "1") or 2
            cadence = cadence._replace(frequency=_FREQUENCIES[match["unit"]], interval=interval)
    if length := LENGTH.search(text.lower()):
        unit = relativedelta(weeks=1) if length[2] == "week" else relativedelta(months=1)
        cadence = cadence._replace(length=unit * (parse_count(length[1]) or 1))
    return cadence


def remove_cadence(text: str) -> str:
    """Remove frequencies and counts. A length stays, because it may be that of a stay."""
    return _CADENCE.sub(" ", text)


def complete_positions(question: str) -> str:
    """Rewrite "first Monday" as "first Monday of the month" in a question about a monthly meeting."""
    is_monthly = read_cadence(question).frequency == "MONTHLY"
    return _POSITION.sub(r"\g<0> of the month", question) if is_monthly else question


def apply_cadence(recurrence: Recurrence, cadence: Cadence, earliest: date) -> Recurrence:
    """Return the dated series. Raises ValueError if the cadence does not fit the days, as in "monthly on Mondays"."""
    rule = recurrence.rrule
    if cadence.frequency not in rule and cadence[:2] != ("DAILY", 1):
        raise ValueError("the frequency does not fit the days")
    if cadence.interval > 1 and "INTERVAL" not in rule:
        rule += f";INTERVAL={cadence.interval}"
    if cadence.times:
        rule += f";COUNT={cadence.times}"
    last = recurrence.last_day
    if cadence.length:
        last = (recurrence.first_day or earliest) + cadence.length - timedelta(days=1)
    return start_series(recurrence.replace(rrule=rule, last_day=last), earliest)
