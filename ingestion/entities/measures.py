# ruff: noqa: E501, SIM905  forms and word lists are read as one line
"""Dates, times, money, percentages, quantities, ordinals and numbers, by their forms.

Dates, clock times, digits and currencies are those of `parley.language`; the rest follows what OntoNotes marks in English.
Earlier kinds win: "3 pm" is a time, its 3 no number.
"""

import re
from collections.abc import Iterator

from ingestion.entities.kinds import EntityType, Mention
from parley.language.amounts import CURRENCY, DIGITS
from parley.language.locale import MONTH, MONTHS, locales
from parley.language.numerals import numerals
from parley.language.temporal.date_forms import one_date
from parley.language.temporal.hours import CLOCK

_SMALL = "|".join(numerals("en", range(2, 100)))
_TENS = "|".join(numerals("en", range(20, 100)))
_GERMAN = "|".join(numerals("de", range(2, 7)))
_LARGE = "hundred|thousand|million|billion|trillion|dozen"
_WORDS = (
    rf"(?:(?:(?:a|one|half a|several) )?(?:{_LARGE})s?|(?:{_SMALL}))(?:[ -](?:and )?(?:one|{_SMALL}|{_LARGE})){{0,6}}\b"
)
_NUMBER = rf"(?:{DIGITS}|{_WORDS})"
_SCALE = r"(?: ?(?:k|m|mn|bn|million|billion|trillion|thousand|hundred|Millionen|Milliarden|Tausend)\b)?"
_MONTHS = "|".join(sorted({name.capitalize() for name in MONTHS}, key=len, reverse=True))
_MONTH = rf"(?:{_MONTHS})\b\.?"
_DAYS = "|".join(
    name.capitalize() for each in locales() for names in each.weekdays for name in names.split() if len(name) > 5
)
_DAY = rf"(?:{_DAYS})s?\b"
_SPAN = r"(?:day|week|weekend|fortnight|month|quarter|semester|year|decade|century|spring|summer|autumn|fall|winter)"
_YEAR = r"(?:1[6-9]|20)\d\d"
_WHICH = "last|next|this|every|each|past|previous|coming"
_UNITS = (
    r"(?:square |cubic )?(?:km/h|mph|kmh|km²?|kilomet(?:er|re)s?|met(?:er|re)s?|cm|mm|m²|miles?|feet|foot|ft|inch(?:es)?|yards?"
    r"|kg|kilos?|kilograms?|grams?|mg|pounds?|lbs?|ounces?|oz|tons?|tonnes?|lit(?:er|re)s?|ml|gallons?|acres?|hectares?"
    r"|degrees?(?: (?:celsius|fahrenheit))?|°[CF]?|kwh|kw|watts?|volts?|[kmgt]b|sqm|calories|kcal|Meter|Liter|Gramm|Grad)(?!\w)"
)
_CURRENCY = rf"(?:[€£$]|(?:(?:US |Canadian )?(?!pound){CURRENCY}|cents?|buck|rupees)\b)"
"""Those of every language; as OntoNotes marks them, cents are money and pounds a weight."""

_TIME = (
    rf"{CLOCK}(?!\d)|(?:noon|midnight|tonight)\b"
    rf"|(?:this|yesterday|tomorrow|last|{_DAYS}) (?:morning|afternoon|evening|night)\b"
    rf"|(?:{_NUMBER}|an?|half an) ?(?:hours?|hrs?|minutes?|mins?|seconds?|secs?|Stunden?|Minuten?|Sekunden?)\b(?!-)"
)
_DATE = rf"(?:{_DAY},? )?(?:the (?=\d\d?\D))?{one_date(strict=True).replace(MONTH, f'(?:{_MONTHS})')}(?!\w)(?<!\.)|{_MONTH},? (?:of )?{_YEAR}\b"
"""Months need their capital here: "3 may be enough"."""
_DAYS_AND_SPANS = (
    rf"(?:(?:{_WHICH}) )?{_DAY}|(?:yesterday|today|tomorrow)\b|(?:{_WHICH}) (?:{_SPAN}|{_MONTH})\b"
    rf"|(?:the )?(?:early |late |mid-)?(?:1[6-9]|20)\d0s\b|(?:{_NUMBER}|an?|one) {_SPAN}s?\b(?: (?:ago|old|later)\b)?"
    rf"|(?:{_NUMBER}|{_GERMAN}) (?:Tagen?|Wochen?|Monaten?|Jahren?|Tage|Jahre)\b|(?:gestern|heute|morgen)\b"
)
_SINCE = (
    rf"(?:in|since|until|till|by|before|after|from|during|of|around|early|late|seit|bis|im) ({_YEAR})(?![\w.,:-]\d|\w)"
)

_FORMS: tuple[tuple[EntityType, str, int], ...] = (
    ("TIME", _TIME, re.IGNORECASE),
    ("DATE", _DATE, 0),
    ("DATE", _DAYS_AND_SPANS, re.IGNORECASE),
    ("PERCENT", rf"{_NUMBER} ?(?:%|percent\b|per cent\b|Prozent\b)", re.IGNORECASE),
    (
        "MONEY",
        rf"(?:US|A|C)?[$€£¥] ?{DIGITS}{_SCALE}|{_NUMBER}{_SCALE} ?{_CURRENCY}|(?:EUR|USD|GBP|CHF) ?{DIGITS}{_SCALE}",
        re.IGNORECASE,
    ),
    ("QUANTITY", rf"{_NUMBER}[ -]?{_UNITS}", re.IGNORECASE),
    (
        "ORDINAL",
        rf"\d{{1,9}}(?:st|nd|rd|th)\b|(?:(?:{_TENS})-)?"
        r"(?:first|second|third|fourth|fifth|sixth|seventh|eighth|ninth|tenth|eleventh|twelfth|thirteenth|twentieth|hundredth|thousandth)\b",
        re.IGNORECASE,
    ),
    ("CARDINAL", rf"{DIGITS}{_SCALE}(?!\w|[.,:/-]?\d)|{_WORDS}", re.IGNORECASE),
)
_KINDS: list[tuple[EntityType, re.Pattern[str]]] = [(kind, re.compile(form, flags)) for kind, form, flags in _FORMS]
_YEARS = re.compile(_SINCE, re.IGNORECASE)

# A form is looked for only where one can begin: at a number, or at one of these words.
_BEGINNINGS = frozenset(
    f"{_SMALL}|{_LARGE}|{_MONTHS}|{_DAYS}|{_WHICH}|a|an|one|half|several|the|yesterday|today|tomorrow|gestern|heute|morgen|noon|midnight"
    f"|tonight|early|late|mid|us|eur|usd|gbp|chf|{_GERMAN}|first|second|third|fourth|fifth|sixth|seventh|eighth|ninth"
    "|tenth|eleventh|twelfth|thirteenth|twentieth|hundredth|thousandth|hundreds|thousands|millions|billions|dozens".lower().split(
        "|"
    )
) | {f"{day}s" for day in _DAYS.lower().split("|")}
_SINCE_WORDS = frozenset("in since until till by before after from during of around early late seit bis im".split())
_PLACE = re.compile(r"(?<![\w$€£.,:/-])(?:\d|[$€£¥]|[^\W\d_]+)|(?<=-)\d(?=\d? )")


def found(text: str) -> Iterator[Mention]:
    """What is a measure, in order, none inside another."""
    free = 0
    for place in _PLACE.finditer(text):
        start = place.start()
        if start < free:
            continue
        begins = place.group().lower()
        if begins in _SINCE_WORDS and (year := _YEARS.match(text, start)):
            yield Mention(type="DATE", text=year[1], start=year.start(1), end=year.end(1))
            free = year.end()
        elif (not begins[0].isalpha() or begins in _BEGINNINGS) and (mention := _at(text, start)):
            yield mention
            free = mention.end


def _at(text: str, start: int) -> Mention | None:
    for kind, pattern in _KINDS:
        if each := pattern.match(text, start):
            return Mention(type=kind, text=each.group(), start=start, end=each.end())
    return None
