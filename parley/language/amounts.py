"""Amounts and the limits people set to them: "more than 800 euros" against "Lake house, 950 EUR" (pure)."""

import re
from functools import cache, lru_cache
from typing import Literal, NamedTuple

from parley.language.locale import MONTH, in_any, locales, one_of
from parley.language.numerals import count_of, in_digits
from parley.language.words import folded

_FACTORS = {"minutes": 1 / 60, "miles": 1.609, "weeks": 7.0}
_SAME = {"minutes": "hours", "miles": "distance", "weeks": "days"}
_BEFORE = {"eur": r"(?:€|\beur)", "usd": r"(?:\$|\busd)", "gbp": r"(?:£|\bgbp)", "chf": r"\bchf"}
_BEFORE |= {"inr": r"(?:₹|\brs\.?|\binr)", "jpy": r"(?:¥|\bjpy)"}
CURRENCIES = frozenset([*_BEFORE, "money"])
_SCALES = {"k": 1000, "m": 1_000_000, "lakh": 100_000, "crore": 10_000_000}
_SCALE = r"(?:k|lakhs?|crores?|(?:(?<=[$€£]\d)|(?<=[$€£]\d[.,]\d)|(?<=[$€£]\d[.,]\d\d))m)\b"  # "200m" is a walk
DIGITS = r"\d{1,15}(?:[.,]\d{3}){0,5}(?:[.,]\d{1,6})?"
"""Longer ones are no amounts, and looking for a unit behind each of their digits would take minutes."""
_NUMBER = rf"(?<!\d)((?:\d{{1,3}} (?=\d{{3}}\b)){{0,4}}{DIGITS})\s?({_SCALE})?"
CURRENCY = in_any(lambda locale: (*locale.currencies, *locale.money_slang))
_GROUPED = r"(?:\d{1,3}[ '\u2019](?=\d{3}\b)){0,4}\d[\d.,]*(?:(?<=,)--?)?"
PRICE = re.compile(
    rf"(?:{one_of(_BEFORE.values())} ?{_GROUPED}(?: ?{_SCALE})?|(?<!\d){_GROUPED}(?: ?{_SCALE}|k)? ?{CURRENCY})"
    rf"(?: {in_any(lambda locale: locale.bounds.get('per', ()))}\b)?"
)
"""A price as somebody writes it, in lower case: "40 euros a head"."""
COUNTED = re.compile(rf" ?(?:{CURRENCY}|%|{in_any(lambda locale: locale.counted)})(?!\w)", re.IGNORECASE)
"""What makes the number before it no hour and no day."""


@cache
def _units() -> dict[str, str]:
    """Unit -> a pattern for what any language calls it."""
    names = dict.fromkeys(unit for locale in locales() for unit in locale.amounts)  # money first, as the files have it
    return {unit: one_of(form for each in locales() for form in each.amounts.get(unit, ())) for unit in names}


@cache
def _bound(side: str) -> str:
    """What stands before an amount that is a limit: `above`, `below`, `at_most`, `at_least`; and `each`, beside it."""
    return one_of(form for locale in locales() for form in locale.bounds.get(side, ()))


class Amount(NamedTuple):
    value: float
    unit: str

    @property
    def is_money(self) -> bool:
        return self.unit in CURRENCIES

    def compares(self, other: "Amount") -> bool:
        """Whether the two are of one unit; an amount without a currency is of any."""
        if self.is_money and other.is_money:
            return self.unit == other.unit or "money" in (self.unit, other.unit)
        return self.unit == other.unit


def shared(text: str) -> bool:
    """Whether the amount is for one person or one night, so that a total cannot be read off it."""
    return re.search(rf"{_bound('each')}", folded(text)) is not None


def is_floor(price: str, said: str) -> bool:
    """Whether a price is the least that somebody takes: "I won't sell below 150 euros". Both in lower case."""
    return re.search(_bound("floor"), said.replace(price, "¤")) is not None


def is_bound(text: str) -> bool:
    """Whether it begins as a comparison with a number: "more than 5 km". In lower case."""
    return re.match(rf"(?:{_bound('above')}|{_bound('below')}) \d", text) is not None


def is_bare_budget(number: str, said: str) -> bool:
    """Whether a number without a currency is called a budget: "my budget is 300". `said`: in lower case."""
    return bool(re.fullmatch(DIGITS, number) and re.search(_bound("bare"), said.replace(number, "¤")))


def price_like(limit: Amount, limit_said: str, offer: str, people: int) -> Amount:
    """What an offer with a price in the limit's currency comes to, counted as the limit is: a head, a night.

    Its dearest item, without deposits, earlier prices and the sum of everybody's shares; of a range the lower end.
    """
    prices: list[float] = []
    limit_said, offer = folded(limit_said), folded(offer)
    nightly = re.search(_bound("nightly"), limit_said) is not None
    parts = [each for each in re.split(r", |[;()]", offer) if any(map(limit.compares, amounts(each)))] or [offer]
    parts = [each for each in parts if not re.search(_bound("aside"), each)] or parts
    bare = rf"{_bound('each')} ?$"  # not "100 each for the room"
    heads = (each.value for part in parts if re.search(bare, part) for each in amounts(part) if limit.compares(each))
    shares = {} if re.search(_bound("for_all"), limit_said) else {people * each: each for each in heads}
    for part in [each for each in parts if nightly and re.search(_bound("nightly"), each)] or parts:
        values = [shares.get(each.value, each.value) for each in amounts(part) if limit.compares(each)]
        price = min(values) if re.search(r"\d ?\W? ?(?:-|to|bis) ?\W?\d", part) else max(values)
        if re.search(_bound("for_all"), part) and not (shared(part) or re.search(_bound("for_all"), limit_said)):
            price /= people
        if nightly and (stay := re.search(rf"\b(?:for|fur) (\S+) {_bound('nights')}", part)):
            price /= count_of(stay[1]) or 2  # "the weekend"
        prices.append(price)
    return Amount(max(prices), limit.unit)


class Limit(NamedTuple):
    """What is acceptable: at most, or at least, that much. `strict`: the amount itself is not."""

    side: Literal["at most", "at least"]
    amount: Amount
    strict: bool = False

    def allows(self, amount: Amount) -> bool:
        if self.side == "at most":
            return amount.value < self.amount.value if self.strict else amount.value <= self.amount.value
        return amount.value > self.amount.value if self.strict else amount.value >= self.amount.value


@lru_cache(maxsize=20_000)
def amounts(text: str) -> tuple[Amount, ...]:
    """Every amount with a unit in the text."""
    plain = re.sub(r"(?<=\d)[,.]--?", "", folded(in_digits(text.lower())))  # "890,- €"
    plain = re.sub(r"(?<=\d),(?=(?:\d\d,){1,3}\d{3}\b)", "", plain)  # "1,50,000"
    plain = re.sub(r"(?<=\d)'(?=\d{3}\b)", "", plain)  # "CHF 1'200"
    found: list[Amount] = []
    for name, unit in _units().items():
        after = rf"{_NUMBER}[ -]?{unit}(?![a-z])"
        before = rf"{_BEFORE[name]}\s?{_NUMBER}" if name in _BEFORE else None
        for expression in filter(None, (after, before)):
            hits = re.finditer(expression, plain)
            found += [Amount(_value(hit[1], hit[2]) * _FACTORS.get(name, 1.0), _SAME.get(name, name)) for hit in hits]
    return tuple(dict.fromkeys(found))


def prices_in(text: str) -> list[Amount]:
    """Its amounts of money."""
    return [each for each in amounts(text) if each.is_money]


@lru_cache(maxsize=20_000)
def limit_of(text: str, wanted: bool) -> Limit | None:
    """The limit a condition sets; None when it sets none. `wanted`: the text says what has to be, not what must not."""
    plain = folded(text)
    found = amounts(plain) or _bare_amount(plain)
    return _limit(plain, found[0], wanted) if found else None


def counted_alike(text: str, wanted: bool, offer: str) -> tuple[Limit, list[Amount]] | None:
    """A limit in a unit that no table has, "under 200 Mbps", and what the offer has of it; None where it has none.

    The unit ends the condition: "2 in a room" and "the 2nd floor" have none. An hour or a month is none either.
    """
    plain = folded(text)
    end = rf"(?: of \w+| {_bound('at_most')}| {_bound('at_least')})?$"
    counted = rf"{_NUMBER}[ -]?(?!(?:[ap]m|{MONTH})\b)([a-z]{{2,}}?)[ens]?{end}"
    if limit_of(text, wanted) or not (hit := re.search(counted, plain)) or ", " in plain:
        return None
    limit = _limit(plain, Amount(_value(hit[1], hit[2]), hit[3]), wanted)
    stated = re.finditer(rf"{_NUMBER}[ -]?{hit[3]}[ens]{{0,2}}\b", folded(offer))
    found = [Amount(_value(each[1], each[2]), hit[3]) for each in stated]
    return (limit, found) if limit and found else None


def _limit(plain: str, amount: Amount, wanted: bool) -> Limit | None:
    if re.search(rf"\b{_bound('at_most')}\b", plain):
        return Limit("at most", amount)
    if re.search(rf"\b{_bound('at_least')}\b", plain):
        return Limit("at least", amount)
    above, below = re.search(rf"\b{_bound('above')}\b", plain), re.search(rf"\b{_bound('below')}\b", plain)
    if above:
        return Limit("at least", amount, strict=True) if wanted else Limit("at most", amount)
    if below:
        return Limit("at most", amount, strict=True) if wanted else Limit("at least", amount)
    return None


def _bare_amount(plain: str) -> tuple[Amount, ...]:
    """A number after a word of comparison is money when no unit is given: "more than 800"."""
    hit = re.search(rf"\b(?:{_bound('above')}|{_bound('below')}|{_bound('at_most')}) {_NUMBER}(?!\w)(?! ?[a-z])", plain)
    return (Amount(_value(hit[1], hit[2]), "money"),) if hit else ()


def _value(digits: str, scale: str | None) -> float:
    """ "1,200" and "1.200" are thousands; "12.50" and "12,50" are not."""
    whole = re.sub(r"[ .,](?=\d{3}(?!\d))", "", digits)
    return float(whole.replace(",", ".").replace(" ", "")) * (_SCALES[scale.removesuffix("s")] if scale else 1)
