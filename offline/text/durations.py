"""Parse lengths of time such as "90 minutes", "2h30" and "an hour and a half"."""

import re

from offline.text.numerals import parse_count
from offline.text.prices import remove_prices
from parley.text.locale import join_locales

_DURATION = re.compile(
    rf"(?<![\w:.,])(?:(?P<digits>\d{{1,4}}(?:[.,]\d\d?)?)[ -]?"
    rf"|(?P<word>half an|an|{join_locales(lambda locale: locale.numbers)})[ -])"
    r"(?:and a half )?(?:(?P<minutes>min(?:ute[sn]?|s)?)|(?:hours?|hrs?|h|stunden?|std)"
    r"(?: and a half| ?(?P<extra>[1-5]\d)(?: ?min\w*|(?![ :]\w)))?)\b",
    re.IGNORECASE,
)


def parse_minutes(text: str) -> int | None:
    """Return the first duration in minutes. The "an hour" of a price is not one."""
    text = remove_prices(text).replace("  an hour", "")
    if (match := _DURATION.search(text)) is None:
        return None

    if match["digits"]:
        count = float(match["digits"].replace(",", "."))
    else:
        word = (match["word"] or "").lower()
        count = parse_count(word) or int(word == "an")
    if "half" in match[0].lower():
        count += 0.5

    minutes = count if match["minutes"] else 60 * count + int(match["extra"] or 0)
    return round(minutes) or None


def remove_durations(text: str) -> str:
    """Replace each duration with a space."""
    return _DURATION.sub(" ", text)
