"""Parse month names and dates from CLDR data, for languages that have no locale file."""

import re
from contextlib import suppress
from datetime import date
from functools import lru_cache

from babel import Locale

from parley.text.locale import MONTHS

_FOREIGN = re.compile(
    r"(?:[\w ]{3,14}, |\w{3,10} (?=\d))?"
    r"(?:(?P<day>\d\d?)(?:er| de)? )?(?P<month>[^\W\d]{3,10})\.?(?: de)? (?P<year>20\d\d)"
)
LANGUAGES = "en de es fr pt it nl pl ru uk tr sv da nb fi cs sk hu ro hr sl el bg ca id ms lt lv et he ar hi"


@lru_cache(maxsize=64)
def find_cldr_month(name: str, languages: str = LANGUAGES) -> int | None:
    """Return 1 to 12 for a full or abbreviated lower-case month name, or None if it is unknown.

    `languages` holds space-separated codes, which are tried in order.
    """
    for language in languages.split():
        for width in ("wide", "abbreviated"):
            for number, month_name in Locale(language).months["format"][width].items():
                if month_name.casefold().rstrip(".") == name:
                    return number
    return None


def parse_foreign_date(line: str) -> date | None:
    """Parse a line that is only a Spanish, French, Italian, Portuguese or Dutch date, or return None.

    A month without a day, as in "octobre 2023", means its first day.
    """
    match = _FOREIGN.fullmatch(line.strip(" *#.:;"))
    if match is None or match["month"].lower() in MONTHS:
        return None

    month = find_cldr_month(match["month"].casefold(), "es fr it pt nl")
    with suppress(ValueError):
        return date(int(match["year"]), month, int(match["day"] or 1)) if month else None
