"""What the question itself rules out is no option: "anything but steak", "but not sushi". Pure."""

from collections.abc import Sequence

from negotiation.framing.asks import Ask, ListItem
from negotiation.framing.wording import find, pattern, split, without
from parley.language.words import words

_STATED = r"(?:^|[.?!]\s+|\n)(?:<please>,? )?(?:<anything_but>|<none_of>) ([^.?!;\n]+)(?=[.!;\n]|$)"
_ADDED = r"(?:, <anything_but>|<but> (?:<please> )?<none_of>) ([^.?!;()\n]+)"
_OFFERS = r"(?:<or>[^.?!;]*|[.?!]\s+)$"  # not "Tom likes pizza but not sushi"


def without_excluded(asks: Sequence[Ask], question: str) -> list[Ask]:
    """A list that only repeats what is ruled out of another is dropped; any other that is emptied is open."""
    said = [hit[1] for hit in pattern(_STATED).finditer(question)]
    said += [hit[1] for hit in pattern(_ADDED).finditer(question) if find(_OFFERS, question[: hit.start()])]
    out = {name for each in said for part in split(",|<or>|<and>|<nor>", each) if (name := _name(part))}
    kept: list[Ask] = []
    struck = False
    for ask in asks:
        items = [item for item in ask.items if not _is_out(item, out, question)]
        if items or not (ask.items and struck):
            kept.append(ask)
        struck = struck or len(items) < len(ask.items)
        ask.items = items
    return kept


def _name(text: str) -> tuple[str, ...]:
    return tuple(words(without("<please>|<article>|^<preposition>", text)))


def _is_out(item: ListItem, out: set[tuple[str, ...]], question: str) -> bool:
    """By its whole name, a date also by its weekday. "No radio" is an option unless a "but" leads it."""
    if denied := find("^<none_of> ", item.label):
        led = (hit.end() for hit in pattern(r"<but> |[.?!]\s+").finditer(question))
        return _name(item.label[denied.end() :]) in out and any(question.startswith(item.label, at) for at in led)
    weekday = find(r"^<weekday>(?=,? \d)", item.label)
    return _name(item.label) in out or (weekday is not None and _name(weekday[0]) in out)
