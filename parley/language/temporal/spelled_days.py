"""Days of a month that are spelled out, in any language, put in digits before a text is read."""

import re
from functools import cache

from parley.language.locale import MONTH, SURE_MONTH, WEEKDAY, around, in_any, locales, one_of, unit, value_of


def days_in_digits(text: str) -> str:
    """ "the 3rd to the 10th of April" for "the third to the tenth of April", which else would be all of April."""

    def written(hit: re.Match[str]) -> str:
        ending = re.search(rf"{in_any(lambda locale: locale.ordinal_endings)}$", word := hit[0].lower())
        return f"{value_of(_days_spelled(), word)}{ending[0] if ending else '.'}"

    return _spelled().sub(written, text)


@cache
def _days_spelled() -> dict[str, int]:
    return {name: day for locale in locales() for day, name in enumerate(locale.days_spelled, 1)}


@cache
def _spelled() -> re.Pattern[str]:
    """Not of "a third of May" or "the first April weekend"."""
    day, article = one_of(_days_spelled()), around("article")
    another = rf" (?:{around('to')}|{around('and')}|{around('or')}) (?:{article} )?{day}"
    month = rf"{around('of')} {MONTH}|{SURE_MONTH}(?![ -](?:{WEEKDAY}|{unit('weekend')}|{unit('week')})\b)"
    return re.compile(rf"\b(?<!\ba ){day}(?=(?:{another})? (?:{month})\b)", re.IGNORECASE | re.ASCII)
