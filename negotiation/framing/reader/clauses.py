"""Options told as clauses: in "Brasa does a grill, Casa Lina does pasta or rice" the names are the items. Pure."""

import re
from collections.abc import Sequence
from itertools import pairwise

from negotiation.framing.reader.tagger import MarkedSpan
from negotiation.framing.wording import find, split
from parley.language.amounts import prices_in

_OPENS = r"(?:^|[.?!:;,] |\n|<and> |<or> )(?:<article> )?$"
_NAME = r"^(?:<article> )?(?-i:[A-ZÄÖÜ])\S*(?:(?: \S+)* (?-i:[A-ZÄÖÜ])\S*)?$"
_ANOTHER = r"(?:<article>|<we>|<asks>|<modal>|(?-i:[A-ZÄÖÜ]))"
_ENDS = rf"[.?!;](?:\s|$)|\n|, <or>|(?:,|,? <and>) {_ANOTHER}|(?<=\d)(?= <or>)|$"
_LAST_ENDS = rf"{_ENDS}| <or> {_ANOTHER}"  # the list's own "or"


def with_whole_clauses(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    """Where several names head a clause each, what was taken for an item inside one is a part of its fact."""
    heads = [each for each in marks if _is_head(question, each)]
    found = list(marks)
    for head in heads if len(heads) > 1 else ():
        ends = find(_LAST_ENDS if head is heads[-1] else _ENDS, question[head.end :])
        end = min([head.end + (ends.start() if ends else 0), *(x.start for x in marks if _tells(question, x, head))])
        inside = [each for each in found if head.end <= each.start < end]
        if any(each.is_item for each in inside):
            fact = head._replace(tag="fact", start=head.end + 1, end=max(end, inside[-1].end))
            found = sorted([fact, *(x for x in found if not head.end <= x.start < end)], key=lambda each: each.start)
    return found


def with_appositions(question: str, marks: Sequence[MarkedSpan]) -> list[MarkedSpan]:
    """In a list of names, "Brasa, a grill at €20" is one item; so is "or Brasa, a grill" at its end."""
    lists: list[list[MarkedSpan]] = []
    for item in (each for each in marks if each.is_item):
        if item.tag == "first" or not lists:
            lists.append([])
        lists[-1].append(item)
    told: set[int] = set()
    for items in lists:
        beside = {mark.start for name, mark in pairwise(items) if _describes(question, name, mark)}
        names = [each for each in items if each.start not in beside]
        if len(names) > 1 and all(question[each.start].isupper() for each in names):
            told |= beside
    return [each._replace(tag="fact") if each.start in told else each for each in marks]


def _describes(question: str, name: MarkedSpan, mark: MarkedSpan) -> bool:
    if name.kind == "time" or not re.fullmatch(r", an? [a-z]", question[name.end : mark.start + 1]):
        return False
    clause = split(r"[.?!;,](?:\s|$)|\n|<or>", question[mark.start :])[0]
    closes = find("<or> (?:<article> )?$", question[: name.start]) and not find("^[^.?!;]*<or>", question[mark.end :])
    return bool(closes or prices_in(clause))


def _is_head(question: str, mark: MarkedSpan) -> bool:
    named = mark.kind in ("one", "some") and find(_NAME, mark.words(question)) is not None
    return named and _tells(question, mark) and find(_OPENS, question[: mark.start]) is not None


def _tells(question: str, mark: MarkedSpan, after: MarkedSpan | None = None) -> bool:
    """An item with a verb of its own."""
    later = after is None or mark.start > after.start
    return mark.is_item and later and find("^ <tells> ", question[mark.end :]) is not None
