"""What a sentence lists, and says about each item: "Pottery (indoors, €40), a cat for £60 or Climbing". Pure."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from negotiation.framing.times import BARE_DAY, CLOSING_HOURS, TIME_BEGINS, hours_of, is_time, with_months
from negotiation.framing.wording import find, pattern, split, without
from parley.language.amounts import amounts

OR = r"<or>(?! (?:not|nicht|so|less|more)\b)| / "
_AMOUNT_BEGINS = r"(?:<before_amount> )*(?:[€£$] ?|\b(?:eur|chf|usd|gbp) )?(?<![\w.,·])\d"


class Item(NamedTuple):
    """`text` is all of it as it was written; `label` and `facts` are parts of that."""

    text: str
    label: str
    facts: tuple[str, ...]


def has_price(text: str) -> bool:
    return any(amount.is_money for amount in amounts(text))


def items_of(listed: str) -> tuple[list[str], str]:
    """The items of a list, and what is said behind them of all: "always 7 to 9 pm"."""
    shared = find(r"[,;] (?:<all>|<aside>)(?!.*<or>)", listed)
    if (hours := find(CLOSING_HOURS, listed)) and not hours_of(listed[: hours.start()], None, clocked=True):
        shared = shared or hours
    listed, of_all = (listed[: shared.start()], listed[shared.start() + 2 :]) if shared else (listed, "")
    if find(";", listed):
        return [without("^(?:<or>|<and>)|(?:<or>|<and>)$", each) for each in split(r";|, <or>", listed)], of_all
    *groups, last = split(OR, listed) or [""]
    if groups:
        return [*(each for group in groups for each in _by_commas(group, last)), last], of_all
    if len(parts := split(", <and>", last)) == 2:
        return [*_by_commas(*parts), parts[1]], of_all
    joint = find(r"<and>(?!.*<and>)(?!.*, [^\W\d])", last)
    if joint is None or not last[joint.end() :].strip() or find(r"\),[^()]*$", last[: joint.start()]):
        return _by_commas(last, ""), of_all
    return [*_by_commas(last[: joint.start()], last[joint.end() :].strip()), last[joint.end() :].strip()], of_all


def with_units(items: Sequence[str]) -> list[str]:
    """ "35", "45", "60 euros" -> each with the unit of the last."""
    unit = re.fullmatch(r"[\d.,]+(\D+)", items[-1]) if items and amounts(items[-1]) else None
    return [item + unit[1] if unit and re.fullmatch(r"[\d.,]+", item) else item for item in items]


def _by_commas(text: str, last: str) -> list[str]:
    """A comma begins an item, unless what follows only says more about the one before. `last`: the list's last item."""
    items: list[str] = []
    pieces = split(",", text)
    closed_by_prices = has_price(last) and len(split(",", last)) > 2 and has_price(split(",", last)[-1])
    for piece, dated in zip(pieces, with_months([*pieces, last]), strict=False):
        if items and ((closed_by_prices and not has_price(items[-1])) or _goes_on(dated, items[-1], last)):
            items[-1] += f", {piece}"
        else:
            items.append(piece)
    return items


def _goes_on(piece: str, before: str, last: str) -> bool:
    """Items of a list are alike: what looks like the last one's beginning is an item too."""
    label, model = item_of(piece).label, item_of(last or before).label
    if is_time(label):
        dated = r"<weekday>|<month>|\d[.·]\d\d?[.·]|\d{4}-|tomorrow"
        is_times = is_time(model) or find(f"{BARE_DAY}$", model)
        return not is_times or bool(
            find(dated, model) and find(f"{dated}|{BARE_DAY}$", before) and not find(dated, label)
        )
    if _is_amount(label):
        return not _is_amount(model)
    if piece.lower().split()[:1] == last.lower().split()[:1]:
        return False
    if has_price(last) and find("^<article>", last) and not has_price(before) and piece.islower():
        return not find("^<article>", piece)
    names = all(without("^<article>", each)[:1].isupper() for each in (before, last)) and find(",", last)
    return bool(find("^<remark>", piece) or (names and piece.islower() and not find("^<article>", piece)))


def _is_amount(text: str) -> bool:
    """Whether it begins with one."""
    begins = pattern(rf"{_AMOUNT_BEGINS}[\d.,]*(?: \d{{3}}|[-\u2013]\d+)?[ -]?[^\s\d(]*").match(text)
    return begins is not None and bool(amounts(begins[0]))


def item_of(text: str, *, sentence: bool = False) -> Item:
    """Its name ends where a bracket, a comma, a price or a time begins; that of a `sentence` also at its verb."""
    ends = [find(r" ?[(\[]|,| [-\u2013\u2014] |: (?-i:[^A-Z])", text), find(" <tells>|:", text) if sentence else None]
    cuts = [hit.start() for hit in ends if hit]
    priced = (hit.start() for hit in pattern(_AMOUNT_BEGINS).finditer(text) if _is_amount(text[hit.start() :]))
    cuts += [at for at in priced if without("<article>|<preposition>", text[:at])][:1] if not _is_amount(text) else []
    cut = min((at for at in cuts if at), default=len(text))
    if is_time(text[:cut]):
        more = re.match(r",[^,(]+", text[cut:])
        cut += more.end() if more and is_time(more[0]) else 0
    elif (timed := find(TIME_BEGINS, text[:cut])) and timed.start() and not find("^an? ", timed[0]):
        cut = timed.start()
    elif timed and (place := find(r" (?:<preposition>|<tells>)(?! \d| <month>)", text[:cut])):
        cut = place.start() if is_time(text[: place.start()]) else cut
    label = without(r"^(?:(?:in|on|at|to|am|im|ins|nach|zum|zur|an) )?(?:(?-i:(?=[a-z]))<article> )?", text[:cut])
    facts = split(r"[,;]| [-\u2013\u2014] ", re.sub(r"[()\[\]]", ", ", text[cut:]))
    return Item(
        text, label.strip('"“”„') or text, tuple(without(r"^(?::|(?:for|für|is|ist|are)\b)", each) for each in facts)
    )


def read_items(items: Sequence[str]) -> list[Item]:
    """Priced items that each have a verb are sentences about their options: "Miller wants £900".

    Who proposed an option is no part of it.
    """
    proposed = [find(r"^\w+ <proposes> ", each) for each in items]
    if all(proposed) and not any(find(f"<proposes> {_AMOUNT_BEGINS}", each) for each in items):
        return [item_of(without(r"^\w+ <proposes> ", each)) for each in items]
    told = all(has_price(each) and find(r"\w <tells> ", each) for each in items)
    return [item_of(each, sentence=told) for each in items]


def stem_apart(items: Sequence[str]) -> tuple[str, list[str]]:
    """A list inside a sentence: "Should we rent a boat", "a car for the day" -> the sentence's own words, the items."""
    timed = [find(f"{TIME_BEGINS}|{BARE_DAY}$", item) for item in items[:2]]
    if len(items) > 2 and timed[1] and not timed[0] and find(f"^{TIME_BEGINS}", items[-1]):
        return stem_apart([f"{items[0]}, {items[1]}", *items[2:]])  # "As for the date, 13 June or 27 June"
    first, second, last = items[0], with_months(items)[1], items[-1]
    at = _first_begins(first, _time_alone(second))
    listed = [first[at:].strip() or first, *items[1:]]
    others = " ".join(listed[:-1])
    tail = None if find("<occasion>", others) or has_price(last) else find(r" <occasion>(?! \d)", last)
    if find(r"^\w+en wir", first) and not re.search(r" [a-zäöü]+en$", listed[0]):  # a German sentence ends in its verb
        tail = tail or re.search(r" [a-zäöü]+e[lr]?n$", last)
    if _time_alone(last) != last and is_time(with_months(listed)[0]):
        listed[-1] = _time_alone(last)
    elif tail and not is_time(item_of(last).label):
        listed[-1] = last[: tail.start()]
    return f"{first[:at]}{last[len(listed[-1]) :]}".strip(), listed


def _time_alone(text: str) -> str:
    """ "27 June are both possible" -> "27 June"; what does not begin with a time, or has a remark, as it is."""
    ends = [hit.end() for hit in re.finditer(r"\S+", text)][:12] if find(f"^{TIME_BEGINS}", text) else []
    times = (text[:end] for end in reversed(ends) if is_time(text[:end]))
    return text if "(" in text or has_price(text) else without("(?: <occasion>| <article>)+$", next(times, text))


def _first_begins(first: str, second: str) -> int:
    """Where the first item begins: behind "either", or where it begins to look like the second."""
    if all(find("<proposes>", each) or (has_price(each) and find(r"\w <tells> ", each)) for each in (first, second)):
        return 0
    if either := find("<either> ", first):
        return either.end()
    if is_time(item_of(second).label) and (time := find(f"{TIME_BEGINS}|{BARE_DAY}$", first)):
        return time.start()
    if (_is_amount(second) or second.isdecimal()) and (amount := find(_AMOUNT_BEGINS, first)):
        return amount.start()
    subject = find(r"^(?:<filler> )?(?:<modal> <we>|<we> <modal>)(?: rather)? ", first)
    copula = find(r"^[^(,]*?(?:<modal> <we> )?+[^(,]*?<is> ", first) if not find("<is>", second) else None
    at = max((hit.end() for hit in (subject, copula) if hit), default=0)
    rest = first[at:]
    if find("^<preposition>", second):
        same = re.search(rf"\b{re.escape(second.split()[0])} ", rest, re.IGNORECASE) or find("<preposition>", rest)
        return at + (same.start() if same else 0)
    if at and find("^<article>", second) and (article := find("<article>", rest)):
        return at + article.start()
    own, other = item_of(rest).label.split(), item_of(second).label.split()
    if subject is None or copula or len(own) < 2 or find(r"^\w+ (?:<article>|(?!<occasion>)<preposition>)", second):
        return at
    if len(other) == 1 and find("<article>|<preposition>", " ".join(own)):
        return at + rest.index(own[-1])
    verb = find(r"^(?-i:[a-z])\w+ ", rest)
    return at + (verb.end() if verb and (len(own) > len(other) or find("<occasion>", second)) else 0)
