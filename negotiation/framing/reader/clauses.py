"""Options told as clauses: in "Brasa does a grill, Casa Lina does pasta or rice" the names are the items. Pure."""

from collections.abc import Sequence

from negotiation.framing.reader.tagger import MarkedSpan
from negotiation.framing.wording import find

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


def _is_head(question: str, mark: MarkedSpan) -> bool:
    named = mark.kind in ("one", "some") and find(_NAME, mark.words(question)) is not None
    return named and _tells(question, mark) and find(_OPENS, question[: mark.start]) is not None


def _tells(question: str, mark: MarkedSpan, after: MarkedSpan | None = None) -> bool:
    """An item with a verb of its own."""
    later = after is None or mark.start > after.start
    return mark.is_item and later and find("^ <tells> ", question[mark.end :]) is not None
