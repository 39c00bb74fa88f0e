"""What goes into and comes out of reading a plan, and what a revision leaves as it was."""

from collections.abc import Callable, Mapping, Sequence
from difflib import SequenceMatcher
from itertools import count

from pydantic import Field

from negotiation.parsing.interface import ParseRequest
from parley.issues.plan import PLAN_DATES, Plan
from parley.options import Candidate
from parley.records import Value
from parley.schedule import Period
from parley.text.quotation import split_quotable


def _number_sentences(text: str) -> dict[int, str]:
    """Return a text's sentences and lines by number, from 1."""
    return dict(enumerate(filter(None, map(str.strip, split_quotable(text))), 1))


class TextDiff:
    """Compares a plan's text with that of its `previous` version. A sentence that has moved counts as changed.

    Attributes:
        sentences: Those of the new text, by number.
        unchanged: The new numbers of the sentences of each item that is repeated word for word, by its ID. Empty
            unless that holds for half of the items, since a text that gives only changes may quote what has to go.
        repeated: The numbers of the old sentences that need no new item.
    """

    def __init__(self, text: str, previous: Plan) -> None:
        self.sentences = _number_sentences(text)
        before = _number_sentences(previous.text)
        moved = _match_sentences(before, self.sentences)

        cited = {origin.item: origin.sentences for origin in previous.origins if origin.sentences}
        intact = {id for id, numbers in cited.items() if moved.keys() >= set(numbers)}
        if 2 * len(intact) < len(cited) or 2 * len(moved) < len(self.sentences):
            intact.clear()
        if PLAN_DATES in cited.keys() - intact:  # "on Saturday" is now another day
            intact -= {item.id for item in previous.items if item.is_dated}

        self.unchanged: dict[str, tuple[int, ...]] = {}
        reopened: set[int] = set()
        for id, numbers in cited.items():
            if id in intact:
                self.unchanged[id] = tuple(moved[number] for number in numbers)
            else:
                reopened.update(numbers)
        reopened.update(number for number, sentence in before.items() if sentence in previous.unread)
        self.repeated = {new for old, new in moved.items() if intact and old not in reopened}

    def abridge(self) -> dict[int, str]:
        """Return the sentences for a prompt, with its ID in the place of each unchanged item."""
        shown = dict(self.sentences)
        for number in self.repeated:
            ids = [id for id, numbers in self.unchanged.items() if number in numbers]
            shown[number] = f"[{ids[0]}]" if len(ids) == 1 else f"[as before] {shown[number]}"
        return shown


def _match_sentences(before: Mapping[int, str], after: Mapping[int, str]) -> dict[int, int]:
    """Return the new number of each sentence that is unchanged and in order, by its old number."""
    matcher = SequenceMatcher(a=list(before.values()), b=list(after.values()), autojunk=False)
    moved = {}
    for old, new, size in matcher.get_matching_blocks():
        moved |= {old + offset: new + offset for offset in range(1, size + 1)}
    return moved


def identify_items(items: Sequence[Candidate], previous: Plan) -> list[Candidate]:
    """Give each item a distinct label and ID. One that says the same as an item of `previous` becomes that item."""
    earlier = {_list_terms(item): item for item in previous.contents}
    matches = [earlier.pop(_list_terms(item), None) for item in items]
    labels = {match.label for match in matches if match}
    free_ids = (id for id in map("item-{}".format, count(1)) if id not in previous.labels)

    identified = []
    for item, match in zip(items, matches, strict=True):
        label = item.label
        copies = count(2)
        while label in labels:
            label = f"{item.label[:290]} ({next(copies)})"
        identified.append(match or item.replace(id=next(free_ids), label=label))
        labels.add(identified[-1].label)
    return identified


def _list_terms(item: Candidate) -> tuple[object, ...]:
    """Return the key by which two items count as saying the same.

    An LLM may give the same wording another label or other categories.
    """
    wording = item.text or (item.label, item.attributes.model_dump_json())
    return wording, item.facts, item.timing, item.attributes.prices, item.owner, item.hours, item.weekly_hours


class PlanReading(Value):
    """What a plan's text says.

    Attributes:
        items: What people would do, eat, use or pay for.
        dates: When the whole plan takes place.
        total: What the whole plan costs.
        period: When its work is done.
        sentences: The numbers of the sentences that describe each item, the dates and the total, by ID.
        unread: The sentences that none of these covers.
    """

    items: tuple[Candidate, ...] = ()
    dates: Candidate | None = None
    total: Candidate | None = None
    period: Period | None = None
    sentences: dict[str, tuple[int, ...]] = Field(default_factory=dict)
    unread: tuple[str, ...] = ()


type RestoreItem = Callable[[ParseRequest, Candidate], Candidate]
"""Returns an LLM's item with the price and the date that its text has."""
