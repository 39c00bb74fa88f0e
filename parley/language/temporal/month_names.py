"""Months in languages that have no locale of ours, by CLDR."""

from functools import lru_cache

from babel import Locale

LANGUAGES = "en de es fr pt it nl pl ru uk tr sv da nb fi cs sk hu ro hr sl el bg ca id ms lt lv et he ar hi"


@lru_cache(maxsize=64)
def month_in(name: str, languages: str = LANGUAGES) -> int | None:
    """The month's number, by its whole or short name in small letters; the languages are looked through one by one."""
    for language in languages.split():
        for width in ("wide", "abbreviated"):
            for number, called in Locale(language).months["format"][width].items():
                if called.casefold().rstrip(".") == name:
                    return number
    return None
