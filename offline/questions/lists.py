"""Prepare a question for the offline parser: write its dates plainly, and split it into sentences and list items.

Brackets, dates and numbers stay whole.
"""

import re
from calendar import month_name
from typing import NamedTuple

from babel import Locale, UnknownLocaleError

from negotiation.shared.parsing.interface import ParseRequest
from offline.text.prices import parse_prices
from offline.text.temporal.hours import CLOCK
from parley.issues.request import MAX_LABEL_LENGTH, OptionRequest
from parley.text.locale import MONTH, WEEKDAYS, date_word, join_patterns
from parley.text.words import split_words
from parley.text.zone_names import find_territory

OR = rf"\b(?:{date_word('or')}|vs|versus)\b\.?"
_AND = rf" {date_word('and')} "
_PROTECTED = re.compile(
    r"\([^()]*\)|\[[^\[\]]*\]|“[^“”]*”|\"[^\"]*\"|(?<=\d)[,:.](?=\d)|\b(?:mrs?|ms|dr|st|e\.g|approx|incl|max)\."
    rf"|\b{join_patterns(WEEKDAYS)}[.,](?= (?:the )?\d| {MONTH}\b)|(?<=\d)\.(?=,| (?:{MONTH}|bis|oder)\b)|(?<=vs)\."
    r"|\d(?: ?[ap]m)? [-\u2013] (?=\d)|\d(?:st|nd|rd|th)?,(?= 20\d\d\b)|\b(?:any or all|or (?:not|so|more|less))\b"
    rf"|\d\w* {MONTH} [-\u2013\u2014] (?=\d\w* {MONTH}\b)|\d [-\u2013\u2014] (?={MONTH} \d)"
    r"|\bbetween \d[^,]{0,15} and",
    re.IGNORECASE,
)
_BRACKETS = re.compile(r" ?[(\[]([^()\[\]]*)[)\]]")
_AMOUNT = r"(?:[€£$] ?\d|[\d.,]+ ?(?:€|eur|pound|dollar|h\b|hour|min))"
_DETAIL = rf"(?:is |are |costs? |takes? )?(?:at |for |from |about )?{_AMOUNT}"

_TIMESTAMP = re.compile(r"(?<=-\d\d)T(\d\d:\d\d)(?::\d\d(?:\.\d+)?)?(?:Z|([+-]\d\d:?\d\d))")
_CLOCK_WITH_OFFSET = re.compile(r" (\d\d:\d\d)(?:Z| ?(\+\d\d:?\d\d|(?<= )-0\d:?\d\d))\b")
_SLASHED = re.compile(
    rf"(?<![\w/])(\d\d?)/(\d\d?)(?:/(?:20)?(\d\d)(?![\w/])|(?=,? (?:at |from )?(?:\d\d?-)?{CLOCK}))", re.IGNORECASE
)
_SHORT_MONTH = re.compile(rf"\b(?=\w{{3,4}}\.)({MONTH})\.(?= \d)", re.IGNORECASE)
_DOTTED_HALF = re.compile(r"(?<=[\d ])([apAP])\.[mM](?:\.(?! [A-Z][a-z]+ (?![Tt]ime|or\b))|\b)")


class ListItem(NamedTuple):
    """An entry of a list, and what is written about it."""

    label: str
    facts: tuple[str, ...] = ()

    @property
    def text(self) -> str:
        """The label and facts, separated by commas."""
        return ", ".join((self.label, *self.facts))


def search(pattern: str, text: str) -> re.Match[str] | None:
    """Return the first match of a regular expression in the text, ignoring case."""
    return re.search(pattern, text, re.IGNORECASE)


def remove(pattern: str, text: str) -> str:
    """Remove all matches of a regular expression, ignoring case, and strip the result."""
    return re.sub(pattern, "", text, flags=re.IGNORECASE).strip()


def split(separator: str, text: str, limit: int | None = None) -> list[str]:
    """Split at most `limit` times, outside brackets, quotes, dates and numbers. Empty parts are dropped.

    Args:
        separator: A regular expression, which is matched ignoring case.
    """
    masked = _PROTECTED.sub(lambda match: "_" * len(match[0]), text)
    matches = list(re.finditer(separator, masked, re.IGNORECASE))[:limit]
    edges = [0, *(edge for match in matches for edge in match.span()), len(text)]
    parts = (text[start:end].strip(" ,;") for start, end in zip(edges[::2], edges[1::2], strict=True))
    return [part for part in parts if part]


def split_sentences(text: str) -> list[str]:
    """Split into sentences. The lines of a bulleted list become one sentence, with "•" before each."""
    text = re.sub(r"(?:^|\n)\s*(?:[-*•]|\d\d?[.)]|[a-h]\)) +(.*)", lambda match: f" • {match[1].strip('. ')}", text)
    sentences = []
    for line in text.splitlines():
        prose, bullet, items = " ".join(line.split()).partition("•")
        sentences += split(r"(?<=[.?!]) ", prose)
        if items:
            sentences.append(bullet + items)
    return sentences


def has_alternatives(text: str) -> bool:
    """Return whether the text has an "or" between two parts."""
    return len(split(OR, text)) > 1


def split_items(text: str) -> list[ListItem]:
    """Split a written list into items, at bullets, semicolons, slashes or bars, or else at commas and "or".

    "And" separates only the last two items, and only if there is no "or": "fish and chips".
    """
    parts = split("•" if "•" in text else r";| / | \| ", text)
    if len(parts) > 1:
        return [parse_item(remove(rf"^(?:{OR}|and )", part)) for part in parts]

    parts = split(rf",? ?{OR}|,(?! (?:{_DETAIL}|which |with |but |no ))", text)
    if all(parse_prices(part) and len(split_words(part)) <= 4 for part in split(f",|{OR}", text)):
        parts = split(f",|{OR}", text)
    if parts and not has_alternatives(text):
        parts[-1:] = [parts[-1][4:]] if parts[-1].startswith("and ") else split(_AND, parts[-1], 1)
    return [parse_item(part) for part in parts]


def parse_item(text: str) -> ListItem:
    """Separate an entry's label, without its article, from what is written about it."""
    bracketed = [fact for match in _BRACKETS.finditer(text) for fact in split("[,;]", match[1])]
    end_of_label = rf"[,:]| [-\u2013\u2014] |(?<=[^\W\d])(?<!\bthe)(?<!\ba) (?={_DETAIL})"
    label, *facts = split(end_of_label, _BRACKETS.sub("", text), 1) or [text]
    label = remove(r"^(?:either |maybe )?(?-i:(?:the|an?) )?", label).strip('"“” ') or label
    return ListItem(label or "?", (*facts, *bracketed))


def normalise_notation(request: ParseRequest) -> tuple[ParseRequest, list[str]]:
    """Return the request in plain notation, and the dates in it whose day and month may be the other way round.

    "6/3/2028" is read like the request's other dates, or else as in the country of its time zone.
    """
    labels = [option.label for issue in request.issues for option in issue.options if not option.start]
    dates = list(_SLASHED.finditer("\n".join([request.question, *labels])))
    orders = {int(date[2]) > 12 for date in dates if max(int(date[1]), int(date[2])) > 12}
    month_first = None
    if len(orders) == 1:
        month_first = orders.pop()
    elif dates:
        month_first = _writes_month_first(request.timezone)

    def rewrite(text: str) -> str:
        """Write timestamps, "a.m.", short months and slashed dates in the forms that the parser reads."""
        for pattern in (_TIMESTAMP, _CLOCK_WITH_OFFSET):
            text = pattern.sub(r" \1 UTC\2", text)
        text = _SHORT_MONTH.sub(r"\1", _DOTTED_HALF.sub(r"\1m", text))
        return _SLASHED.sub(lambda match: _spell_date(match, month_first=bool(month_first)), text)

    def rewrite_option(option: OptionRequest) -> OptionRequest:
        """Return the option with plain dates and times in its label, unless that makes the label too long."""
        label = rewrite(option.label)
        return option.replace(label=label) if len(label) <= MAX_LABEL_LENGTH else option

    issues = tuple(issue.replace(options=tuple(map(rewrite_option, issue.options))) for issue in request.issues)
    ambiguous = [date[0] for date in dates if month_first is None and 12 >= int(date[1]) != int(date[2]) <= 12]
    return request.replace(question=rewrite(request.question), issues=issues), ambiguous


def _spell_date(match: re.Match[str], *, month_first: bool) -> str:
    """Write a slashed date with its month's name, as in "6 March 2028". One without a valid month stays as it is."""
    first = int(match[1])
    second = int(match[2])
    starts_with_month = second > 12 or (month_first and first <= 12)
    day = second if starts_with_month else first
    month = first if starts_with_month else second
    if not 1 <= month <= 12:
        return match[0]

    year = f" 20{match[3]}" if match[3] else ""
    return f"{day} {month_name[month]}{year}"


def _writes_month_first(zone: str) -> bool | None:
    """Return whether the country of a time zone writes the month before the day.

    Return None unless CLDR's short date for the zone's country has slashes and ends in the year.
    """
    if (territory := find_territory(zone)) in (None, "001"):
        return None
    try:
        pattern = Locale.parse(f"und_{territory}").date_formats["short"].pattern
    except UnknownLocaleError:
        return None
    return pattern.startswith("M") if "/" in pattern and pattern.endswith("y") else None
