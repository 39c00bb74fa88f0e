"""A currency or a rate that is said once holds for the other prices: "320 pounds each; 410 each". Pure."""

import re
from collections.abc import Sequence

from negotiation.framing.asks import Ask, ListItem
from negotiation.framing.wording import find, pattern, sentences
from parley.language.amounts import CURRENCY, DIGITS, amounts, prices_in, shared

_LEAD = r"(?:^|(?P<lead><priced>) )"
_PRICE = rf"{_LEAD}(?:(?P<sign>[€£$]) ?)?(?P<number>{DIGITS})(?P<name> ?{CURRENCY}(?!\w))?"
_BARE = rf"{_LEAD}(?P<number>{DIGITS})(?:(?= (?P<each><each>$|<a_head>|<a_night>))|\.?$)"
_LAST = rf"[^\W\d] {DIGITS}$"
_RATE = r"(?=per |pro |je )(?:<a_head>|<a_night>)(?: <a_head>| <a_night>)?(?: <and> \w+(?=:|,))?"
_ALIKE, _ALIKE_EACH = 4, 10  # times dearer or cheaper than a price that has its currency


def share_currency(asks: Sequence[Ask]) -> None:
    """In place, where the items' facts name one currency and no other."""
    facts = [fact for ask in asks for item in ask.items for fact in item.facts]
    if len({each.unit for fact in facts for each in amounts(fact) if each.is_money}) != 1:
        return
    for ask in (each for each in asks if each.wanted != "tasks"):
        ask.items = _with_last_numbers_apart(ask.items)
        for _ in range(2):  # "at 32" is like "at 85 a night" once that has its currency
            ask.items = [_with_currency(item, _prices(facts), ask.items) for item in ask.items]


def share_rate(asks: Sequence[Ask], question: str) -> None:
    """In place: "per person and night", said ahead of a list in its sentence, holds for each of its prices."""
    for ask in (each for each in asks if each.items):
        leads = (each.partition(ask.items[0].label) for each in sentences(question))
        lead = next((before for before, found, _ in leads if found), "")
        if not prices_in(lead) and (rate := pattern(_RATE).search(lead)):
            bare = [each for each in ask.items if prices_in(each.text) and not _is_counted(each.text)]
            ask.items = [_at_rate(each, rate[0].lower()) if each in bare else each for each in ask.items]


def _is_counted(text: str) -> bool:
    return shared(text) or pattern("<in_all>").search(text) is not None


def _at_rate(item: ListItem, rate: str) -> ListItem:
    return item._replace(facts=tuple(f"{each} {rate}" if prices_in(each) else each for each in item.facts))


def _with_last_numbers_apart(items: list[ListItem]) -> list[ListItem]:
    """In "rafting is 20 euro, the zoo 11, the museum 16" all that have no price end in a number: that is a fact."""
    bare = [each for each in items if not prices_in(each.text)]
    if not 1 < len(bare) < len(items) or not all(pattern(_LAST).search(each.text) for each in bare):
        return items

    def apart(item: ListItem) -> ListItem:
        *told, last = item.label, *item.facts
        rest, _, number = last.rpartition(" ")
        label, *facts = (*told, rest, number)
        return ListItem(label, tuple(facts))

    priced = _prices([fact for each in items for fact in each.facts])
    parted = [_with_currency(apart(each), priced, items) if each in bare else each for each in items]
    return parted if all(prices_in(each.text) for each in parted) else items


def _prices(facts: Sequence[str]) -> list[re.Match[str]]:
    return [hit for fact in facts for hit in pattern(_PRICE).finditer(fact) if hit["sign"] or hit["name"]]


def _with_currency(item: ListItem, prices: Sequence[re.Match[str]], listed: Sequence[ListItem]) -> ListItem:
    """Of two numbers that could be its price, neither is taken."""
    if any(each.is_money for each in amounts(item.text)):
        return item
    own = _prices([fact for each in listed for fact in each.facts])
    found = [
        (at, bare, price)
        for at, fact in enumerate(item.facts)
        if (bare := pattern(_BARE).search(fact)) and not find("<no_price> (?:<priced> )?$", fact[: bare.start(2)])
        if (price := next((each for each in (prices if bare["each"] else own) if _alike(bare, each)), None))
    ]
    if len(found) != 1:
        return item
    at, bare, price = found[0]
    fact = f"{bare.string[: bare.start('number')]}{_written(bare, price)}{bare.string[bare.end() :]}"
    return item._replace(facts=(*item.facts[:at], fact, *item.facts[at + 1 :]))


def _written(bare: re.Match[str], price: re.Match[str]) -> str:
    return f"{price['sign'] or ''}{bare['number']}{price['name'] or ''}"


def _alike(bare: re.Match[str], price: re.Match[str]) -> bool:
    """Of a like size; and, without an "each", put in the same words."""
    values = [amount.value for each in (bare, price) for amount in amounts(_written(each, price))]
    near = len(values) == 2 and max(values) <= min(values) * (_ALIKE_EACH if bare["each"] else _ALIKE)
    return near and bool(bare["each"] or bare["lead"] == price["lead"] or (price["lead"] is None and _costs(bare)))


def _costs(bare: re.Match[str]) -> bool:
    return find("<cost>", bare["lead"] or "") is not None
