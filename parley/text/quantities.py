"""Check an LLM's figure against the words that it cites."""

from datetime import date, timedelta

from parley.figures import DATE, is_money
from parley.text.numerals import digitise_numbers
from parley.text.prices import parse_prices
from parley.text.words import COMPOUND

_DAY = timedelta(days=1)


def list_numbers(text: str) -> set[float]:
    """Return the numbers of a text without their signs, also those that are spelled out in a supported language."""
    words = COMPOUND.findall(digitise_numbers(text.lower(), minimum=0))
    digits = "".join(char if char.isdecimal() or char in ".," else " " for char in " ".join(words)).split()
    prices = parse_prices(text)
    for number in (*words, *digits):
        prices += parse_prices(f"€{number}")
    return {float(each.amount) for each in prices}


def is_written(quantity: float | date, unit: str, text: str) -> bool:
    """Return whether a text has the number, and in no other currency. "$" may stand for any.

    Of a date only the day is checked. It may be off by one ("before the 15th"), or at an end of its month ("by May").
    """
    numbers = list_numbers(text)
    if isinstance(quantity, date):
        before, day, after = (each.day for each in (quantity - _DAY, quantity, quantity + _DAY))
        return unit == DATE and (1 in (day, after) or not numbers.isdisjoint((before, day, after)))
    currencies = {each.currency for each in parse_prices(text) if float(each.amount) == quantity}
    if currencies and is_money(unit) and currencies.isdisjoint((unit[:3], "USD", None)):
        return False
    return unit != DATE and abs(quantity) in numbers
