"""Load the words for dates, times, numbers and people from `locales/<code>.toml`.

People mix languages, so most patterns match all locales at once, both as written and in folded form.
"""

import tomllib
from collections.abc import Callable, Iterable, Mapping
from functools import cache
from pathlib import Path
from typing import Self

from pydantic import BaseModel, ConfigDict, Field, model_validator

from parley.text.words import fold_text

FOLDER = Path(__file__).parent / "locales"


class DetectionWords(BaseModel):
    """The words that identify a language."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    words: str  # function words that no other language has


class NoteWords(BaseModel):
    """Words that surround the dates in notes, diaries and CVs."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    label: tuple[str, ...] = ()  # precedes a date in a header: "Date:"
    revised: tuple[str, ...] = ()  # marks a date in a title as the date of writing
    since: tuple[str, ...] = ()  # before a date, a month or a year
    place: tuple[str, ...] = ()  # between an entry's date and its place
    beside: tuple[str, ...] = ()  # other lower-case words in place names and times of day
    until: tuple[str, ...] = ()
    ongoing: tuple[str, ...] = ()  # replaces an end date: "present"


class Locale(BaseModel):
    """One language's words. List items and table keys may be regular expressions without groups."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    code: str = Field(pattern=r"^[a-z]{2,3}$")
    name: str = ""  # in English
    months: tuple[str, ...] = Field(min_length=12, max_length=12)  # "january jan": the full name comes first
    weekdays: tuple[str, ...] = Field(min_length=7, max_length=7)  # from Monday
    months_that_are_words: tuple[str, ...]  # a month only after "in" and the like: "may"
    people: tuple[str, ...] = ()  # relatives, friends, colleagues
    detect: DetectionWords
    days: Mapping[str, tuple[str, ...]]  # today, tomorrow ...; `plural`: endings of weekdays; weekday, weekend: groups
    units: Mapping[str, tuple[str, ...]]  # day, week, weekend, month, year
    ordinals: Mapping[str, int] = {}  # from 0; -1 is the last
    numerals: Mapping[str, int]  # up to twelve
    around: Mapping[str, tuple[str, ...]]  # words before, between and after dates
    hours: Mapping[str, tuple[str, ...]]  # words before and after clock times; `whole`: of a 24-hour clock
    parts_of_day: Mapping[str, tuple[float, float]]  # from and to, in hours
    holidays: Mapping[str, int | tuple[int, int]] = {}  # days from Easter Sunday; or month and day
    counts: Mapping[str, int] = {}  # other words that count: "couple"
    currencies: tuple[str, ...] = ()  # words that mark a number as a price
    money_slang: tuple[str, ...] = ()  # the same, but only after digits: "drei Mäuse" are mice
    short_weekdays: tuple[str, ...] = ()  # from Monday; a weekday only beside a date or a time: "so", "do"
    numbers_that_are_words: tuple[str, ...] = ()  # "ein" is an article too
    counted: tuple[str, ...] = ()  # units other than currencies; a number before one is not a time
    ordinal_endings: tuple[str, ...] = ()  # after digits: "rd"
    dotted_ordinals: bool = False  # "3. Mai": the dot does not end a sentence
    abbreviations: tuple[str, ...] = ()  # their dot does not end a sentence
    connectors: tuple[str, ...] = ()  # a line that ends in one continues on the next
    notes: NoteWords = NoteWords()
    time_words: tuple[str, ...] = ()  # other words that can answer "when?"

    @model_validator(mode="after")
    def _require_keys(self) -> Self:
        """Raise ValueError if a table lacks a key that the parsers look up."""
        for table, keys in _REQUIRED_KEYS.items():
            if missing := set(keys.split(", ")) - set(getattr(self, table)):
                raise ValueError(f"[{table}] lacks {', '.join(sorted(missing))}")
        return self

    @property
    def numbers(self) -> dict[str, int]:
        """The words that count days, weeks and hours: `numerals` and `counts`."""
        return {**self.numerals, **self.counts}


@cache
def load_locales() -> tuple[Locale, ...]:
    """Return all locales, sorted by file name. The files are read once.

    Raises:
        ValueError: A file is invalid. The message names the file and the key.
    """
    return tuple(_load_locale(file) for file in sorted(FOLDER.glob("*.toml")))


_REQUIRED_KEYS = {
    "days": "today, tomorrow, day after tomorrow, plural, weekday, weekend",
    "units": "day, week, weekend, month, year",
    "around": "to, and, or, between, article, of, before, until, after, from, inside, this, next, coming, within, on, "
    "early, mid, late",
    "hours": "at, before, after, clock, noon",
}


def _load_locale(file: Path) -> Locale:
    """Read and validate one locale file. Raises ValueError with the file's name."""
    try:
        return Locale.model_validate(tomllib.loads(file.read_text(encoding="utf-8")))
    except ValueError as cause:
        raise ValueError(f"{file.name} is not a valid locale file: {cause}") from cause


def join_patterns(choices: Iterable[str]) -> str:
    """Build a regex for any of the choices, as written or folded, longest first.

    The choices are not escaped. Without any, the regex never matches.
    """
    both = {form for choice in choices for form in (choice, fold_text(choice))}
    return f"(?:{'|'.join(sorted(both, key=lambda form: (-len(form), form))) or '(?!)'})"


@cache
def date_word(key: str) -> str:
    """Return a regex for a key of `[around]`, such as "to" or "before", in every locale."""
    return join_patterns(form for locale in load_locales() for form in locale.around.get(key, ()))


def day_word(key: str) -> str:
    """Return a regex for a key of `[days]`, such as "today" or "weekend", in every locale."""
    return join_patterns(form for locale in load_locales() for form in locale.days[key])


def unit_word(key: str) -> str:
    """Return a regex for a key of `[units]`, such as "week" or "month", in every locale."""
    return join_patterns(form for locale in load_locales() for form in locale.units[key])


def join_locales(select: Callable[[Locale], Iterable[str]]) -> str:
    """Build a regex for any of the words that `select` takes from each locale."""
    return join_patterns(word for locale in load_locales() for word in select(locale))


def add_folded_keys(table: Mapping[str, int]) -> dict[str, int]:
    """Return a copy of the table that also has each key in folded form."""
    return {form: value for name, value in table.items() for form in (name, fold_text(name))}


def _number_names(lists: Iterable[tuple[str, ...]], first: int) -> dict[str, int]:
    """Map each name, also folded, to its position in its list, from `first`. An element may hold several names."""
    numbers: dict[str, int] = {}
    for names in lists:
        for number, spellings in enumerate(names, first):
            numbers |= dict.fromkeys(spellings.split(), number)
    return add_folded_keys(numbers)


MONTHS: Mapping[str, int] = _number_names((locale.months for locale in load_locales()), 1)
"""The month number, 1 to 12, by lower-case name."""

WEEKDAYS: Mapping[str, int] = _number_names((locale.weekdays for locale in load_locales()), 0)
"""The weekday number, 0 (Monday) to 6, by lower-case singular name."""


MONTH = join_patterns(MONTHS)
UNAMBIGUOUS_MONTH = join_patterns(
    name
    for locale in load_locales()
    for name in (names.split()[0] for names in locale.months)
    if name not in locale.months_that_are_words
)
"""Full month names that are not also ordinary words, as "may" is."""

WEEKDAY = join_patterns(names.split()[0] for locale in load_locales() for names in locale.weekdays)
"""Full names of weekdays, singular."""


def get_locale(code: str) -> Locale:
    """Return the locale with this code, such as "en". Raises `StopIteration` if there is none."""
    return next(locale for locale in load_locales() if locale.code == code)


def join_month_prefixes(languages: Iterable[Locale]) -> str:
    """Build a regex for the capitalised first three letters of the locales' months: "Jan", "Mär"."""
    prefixes: set[str] = set()
    for locale in languages:
        for spellings in locale.months:
            prefixes.update(name[:3].capitalize() for name in spellings.split())
    return f"(?:{'|'.join(sorted(prefixes)) or '(?!)'})"


def parse_month(name: str) -> int | None:
    """Return 1 to 12 for a month's name or a prefix of at least three letters, else None."""
    wanted = name.lower().rstrip(".")
    if wanted in MONTHS:
        return MONTHS[wanted]
    return next((number for month, number in MONTHS.items() if len(wanted) > 2 and month.startswith(wanted)), None)
