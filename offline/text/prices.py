"""Parse prices such as "€40 a head", "1.200 Euro total" and "200 pounds per night"."""

import re
from decimal import Decimal

from parley.attributes import Price, PriceUnit
from parley.text.words import fold_text

_CODES = "eur usd gbp chf inr jpy sek nok dkk pln czk huf cad aud nzd cny brl mxn zar sgd hkd krw aed thb"
_SYMBOLS = {"€": "EUR", "$": "USD", "£": "GBP", "₹": "INR", "¥": "JPY", "rs": "INR", "rs.": "INR"}
CURRENCY_PREFIXES = _SYMBOLS | {code: code.upper() for code in _CODES.split()}
CURRENCIES: dict[str, str | None] = {
    **CURRENCY_PREFIXES,
    "euro": "EUR",
    "dollar": "USD",
    "buck": "USD",
    "pound": "GBP",
    "quid": "GBP",
    "pfund": "GBP",
    "franc": "CHF",
    "franken": "CHF",
    "rupee": "INR",
    "yen": "JPY",
    "zł": "PLN",
    "zloty": "PLN",
    **dict.fromkeys(("kr", "kronor", "kroner", "crown", "peso")),  # the country is unknown
}
_SCALES = {"k": 1000, "m": 1_000_000, "lakh": 100_000, "crore": 10_000_000}
_PER = r"(?:\b(?:per|an?|each|every|pro|im|die) |/ ?)"
_UNITS: dict[PriceUnit, str] = {  # periods come first: "per person per night" is a nightly price
    "night": rf"{_PER}(?:night|nacht)|nightly|pppn",
    "day": rf"{_PER}(?:day|tag)|daily",
    "hour": rf"{_PER}(?:hour|hr?|stunde)|hourly",
    "week": rf"{_PER}(?:week|woche)|weekly",
    "month": rf"{_PER}(?:month|mo|monat)|monthly|pcm",
    "year": rf"{_PER}(?:year|yr|annum|jahr)|yearly|annually",
    "household": rf"{_PER}household",
    "person": rf"{_PER}(?:person|head|guest|ticket|kopf)|each|apiece|\bp[./]? ?p",
    "group": r"total|altogether|insgesamt|between us|(?:for|per) (?:all|everyone|everybody|(?:the )?(?:whole )?group)",
}
_UNIT_PATTERNS = {unit: re.compile(rf"(?:{pattern})\b") for unit, pattern in _UNITS.items()}
_PREFIX = "|".join(map(re.escape, sorted(CURRENCY_PREFIXES, reverse=True)))
_SUFFIX = "|".join(map(re.escape, sorted(CURRENCIES, reverse=True)))
_NUMBER = r"(?:\d{1,3}(?:(?:,\d\d){0,3}[.,' ]\d{3}(?!\d)){1,3}|\d{1,12})(?:[.,]\d\d?)?(?!\d)"
_PRICE = re.compile(
    rf"(?:(?:\b|(?=\W))(?P<prefix>{_PREFIX}) ?|(?<![\d.:]))(?:(?P<low>{_NUMBER})(?:-| to )(?:{_PREFIX})?)?"
    rf"(?P<number>{_NUMBER})(?:[.,]--?)?(?: ?(?P<scale>{'|'.join(_SCALES)})s?\b)?"
    rf"(?(prefix)| ?(?P<suffix>{_SUFFIX})s?(?![a-z\d]))",
    re.IGNORECASE,
)
_CLAUSE_END = re.compile(r"[,;()]|\. (?!p\b)| (?:and|or|but|with|for an?) ")
_THOUSANDS_SEPARATOR = re.compile(r"[.,' ](?!\d\d?$)")


def parse_prices(text: str) -> list[Price]:
    """Find the amounts that have a currency, in order. A range ("20-30 EUR") gives both of its ends.

    An extra may be optional, so "€35 plus €15" gives 35 and 50.
    `per` is None unless the words beside the amount state it. "$" is read as USD.
    """
    plain = fold_text(text)
    matches = list(_PRICE.finditer(plain))

    prices: list[Price] = []
    for index, match in enumerate(matches):
        end = matches[index + 1].start() if index + 1 < len(matches) else len(plain)
        after = _CLAUSE_END.split(plain[match.end() : end])[0].split()[:5]
        before = [] if index else _CLAUSE_END.split(plain[: match.start()])[-1].split()[-3:]
        unit = _find_unit(after) or _find_unit([word for word in before if word not in ("a", "an")])

        currency = CURRENCIES.get(match["prefix"] or match["suffix"])
        numbers = filter(None, (match["low"], match["number"]))
        amounts = (_parse_number(number) * _SCALES.get(match["scale"], 1) for number in numbers)

        gap = plain[matches[index - 1].end() : match.start()].split() if prices else []
        if {"plus", "+"} & set(gap) and currency == prices[-1].currency and unit in (None, prices[-1].per or "person"):
            amounts = [prices[-1].amount + amount for amount in amounts]
            unit = prices[-1].per
        prices += [Price(amount=amount, currency=currency, per=unit) for amount in amounts if amount <= 10**12]
    return list(dict.fromkeys(prices))


def parse_bare_price(text: str) -> Price | None:
    """Parse a text that is one price with its units and nothing else. Of a range, return the upper end."""
    rest, count = _PRICE.subn(" ", fold_text(text))
    for pattern in _UNIT_PATTERNS.values():
        rest = pattern.sub(" ", rest)
    if count != 1 or rest.strip(" ,."):
        return None
    return max(parse_prices(text), key=lambda price: price.amount, default=None)


def remove_prices(text: str) -> str:
    """Replace each price with a space."""
    return _PRICE.sub(" ", text)


def _find_unit(words: list[str]) -> PriceUnit | None:
    """Return the unit of a price that these words state, such as "night" for "per night", or None."""
    return next((unit for unit, pattern in _UNIT_PATTERNS.items() if pattern.search(" ".join(words))), None)


def _parse_number(digits: str) -> Decimal:
    """Parse a number with either style of separators.

    Read "1,200" and "1.200" as thousands, and "12.50" and "12,50" as decimals.
    """
    return Decimal(_THOUSANDS_SEPARATOR.sub("", digits).replace(",", "."))
