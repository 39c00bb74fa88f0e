"""Rewrite timestamps and numeric dates, whose punctuation would otherwise split a list, in one plain form."""

import re
from calendar import month_name

from babel import Locale, UnknownLocaleError

from negotiation.parsing.interface import ParseRequest
from parley.questions.request import MAX_LABEL_LENGTH, OptionRequest
from parley.text.locale import MONTH
from parley.text.temporal.hours import CLOCK
from parley.text.zone_names import find_territory

_TIMESTAMP = re.compile(r"(?<=-\d\d)T(\d\d:\d\d)(?::\d\d(?:\.\d+)?)?(?:Z|([+-]\d\d:?\d\d))")
_CLOCK_WITH_OFFSET = re.compile(r" (\d\d:\d\d)(?:Z| ?(\+\d\d:?\d\d|(?<= )-0\d:?\d\d))\b")
_SLASHED = re.compile(
    rf"(?<![\w/])(\d\d?)/(\d\d?)(?:/(?:20)?(\d\d)(?![\w/])|(?=,? (?:at |from )?(?:\d\d?-)?{CLOCK}))", re.IGNORECASE
)
_SHORT_MONTH = re.compile(rf"\b(?=\w{{3,4}}\.)({MONTH})\.(?= \d)", re.IGNORECASE)
_DOTTED_HALF = re.compile(r"(?<=[\d ])([apAP])\.[mM](?:\.(?! [A-Z][a-z]+ (?![Tt]ime|or\b))|\b)")


def normalise_notation(request: ParseRequest) -> tuple[ParseRequest, list[str]]:
    """Return the request in plain notation, and the dates in it whose day and month may be the other way round.

    "6/3/2028" is read like the request's other dates, or else as in the country of its time zone.
    """
    options = (each for issue in request.issues for each in issue.options if not each.start)
    dates = list(_SLASHED.finditer("\n".join([request.question, *(each.label for each in options)])))
    orders = {int(each[2]) > 12 for each in dates if max(int(each[1]), int(each[2])) > 12}
    month_first = orders.pop() if len(orders) == 1 else _writes_month_first(request.timezone) if dates else None

    def rewrite(text: str) -> str:
        for pattern in (_TIMESTAMP, _CLOCK_WITH_OFFSET):
            text = pattern.sub(r" \1 UTC\2", text)
        text = _SHORT_MONTH.sub(r"\1", _DOTTED_HALF.sub(r"\1m", text))
        return _SLASHED.sub(lambda match: _spell_date(match, month_first=bool(month_first)), text)

    def rewrite_option(option: OptionRequest) -> OptionRequest:
        label = rewrite(option.label)
        return option.replace(label=label) if len(label) <= MAX_LABEL_LENGTH else option

    issues = tuple(x.replace(options=tuple(map(rewrite_option, x.options))) for x in request.issues)
    ambiguous = [x[0] for x in dates if month_first is None and 12 >= int(x[1]) != int(x[2]) <= 12]
    return request.replace(question=rewrite(request.question), issues=issues), ambiguous


def _spell_date(match: re.Match[str], *, month_first: bool) -> str:
    day, month = int(match[1]), int(match[2])
    if month > 12 or (month_first and day <= 12):
        day, month = month, day
    return f"{day} {month_name[month]}{f' 20{match[3]}' if match[3] else ''}" if 1 <= month <= 12 else match[0]


def _writes_month_first(zone: str) -> bool | None:
    """Return None unless CLDR's short date for the zone's country has slashes and ends in the year."""
    if (territory := find_territory(zone)) in (None, "001"):
        return None
    try:
        pattern = Locale.parse(f"und_{territory}").date_formats["short"].pattern
    except UnknownLocaleError:
        return None
    return pattern.startswith("M") if "/" in pattern and pattern.endswith("y") else None
