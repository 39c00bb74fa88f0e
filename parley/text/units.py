"""Read the units and numbers of a form."""

from datetime import date

from pydantic import TypeAdapter

from parley.figures import DATE, Quantity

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
_QUANTITY = TypeAdapter[float | date](Quantity)


def normalise_unit(unit: str) -> str:
    """Turn "€/month" into "EUR per month". Who pays is no part of a unit, so "per person" goes."""
    first, *rest = unit.replace("/", " per ").split() or [""]
    if first.casefold() == DATE:
        return DATE
    return " ".join(
        [CURRENCIES.get(first.casefold()) or CURRENCIES.get(first.casefold().removesuffix("s")) or first, *rest]
    ).replace(" per person", "")


def read_quantity(text: str) -> float | date:
    """Read "12.5" or "2027-03-01". Raises ValueError."""
    return _QUANTITY.validate_python(text.strip())
