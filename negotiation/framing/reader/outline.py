"""The marked words of a question become its asks: lists with their items and facts, each under a name. Pure."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field

import numpy as np

from negotiation.framing.asks import Ask, ListItem, Wanted, asks_in
from negotiation.framing.reader.clauses import with_appositions, with_whole_clauses
from negotiation.framing.reader.exclusions import without_excluded
from negotiation.framing.reader.names import is_yes_or_no, name_lists, name_of_open, stems
from negotiation.framing.reader.prices import share_currency, share_rate
from negotiation.framing.reader.punctuation import straightened
from negotiation.framing.reader.tagger import KINDS, MarkedSpan
from negotiation.framing.times import with_months
from negotiation.framing.wording import find, pattern, sentences, split, without
from parley.language.amounts import amounts
from parley.language.locale import around
from parley.language.numerals import count_of


@dataclass
class _Listed:
    mark: MarkedSpan
    facts: list[MarkedSpan] = field(default_factory=list[MarkedSpan])


class Outline:
    """A question taken apart: its `asks` in order, and the `rest` of its words, which hold for all."""

    def __init__(self, question: str, marks: Sequence[MarkedSpan]) -> None:
        self._question = question
        self._marks = straightened(question, with_appositions(question, with_whole_clauses(question, marks)))
        found = self._lists()
        listed = {item.mark.start for each in found for item in each}
        self._marks = [each for each in self._marks if not each.is_item or each.start in listed]
        begins = min(listed, default=0)  # a fact before all items is about all: "Workshop (3 hours) on ..."
        self._marks = [each for each in self._marks if each.tag != "fact" or each.start > begins]
        self.rest = " ".join(self._without(("ask", "seats", "of all")).split())
        lists = {each[0].mark.start: self._ask(each) for each in found}
        name_lists(lists, self._without(("seats",)))
        self._count_seats(list(lists.values()))
        only_when = {each.wanted for each in lists.values()} == {"time"}
        asking = (x for x in self._marks if x.tag == "ask" and not (only_when and _is_idle(self._words(x))))
        opened = {each.start: name_of_open(self._words(each), each.kind) for each in asking}
        self.asks = [ask for _, ask in sorted((lists | opened).items())]
        self._heed_plain_words(list(lists.values()))
        self.asks = without_excluded(self.asks, question)
        share_currency(self.asks)
        share_rate(self.asks, question)

    def _heed_plain_words(self, lists: Sequence[Ask]) -> None:
        """ "Who does what" and "when" mean what they say; where nothing is marked, question words are all there is."""
        said = sentences(self._question)
        plain = [ask for sentence in said for ask in asks_in(sentence)]
        if len(lists) == 1 and any(ask.wanted == "tasks" for ask in plain) and not find("<or>", self.rest):
            lists[0].wanted = "tasks"
        if len(lists) == 1 and lists[0].wanted == "time" and not lists[0].clause and self.asks[-1] is lists[0]:
            self.asks = [ask for ask in self.asks if ask.items or not _only_announces(ask, said)]
        if not lists:
            if self.asks and all(ask.wanted != "time" for ask in self.asks):
                self.asks += [ask for ask in plain if find("^<when>$", ask.clause)]
            plain = plain or [name_of_open(each, "whether") for each in said if is_yes_or_no(each)]
            self.asks = [ask for ask in plain if ask.wanted == "tasks"] or self.asks or plain

    def _words(self, mark: MarkedSpan) -> str:
        return mark.words(self._question)

    def _without(self, kept: Sequence[str]) -> str:
        """As long as the question, with a semicolon in the place of whatever is marked otherwise."""
        text = self._question
        for mark in (each for each in self._marks if each.tag not in kept):
            text = text[: mark.start] + ";".ljust(mark.end - mark.start) + text[mark.end :]
        return text

    def _lists(self) -> list[list[_Listed]]:
        """One option alone is no choice: it joins its like beside it, or is left out."""
        runs: list[list[_Listed]] = []
        for item in self._items():
            if runs and item.mark.tag == "next":
                runs[-1].append(item)
            else:
                runs.append([item])
        lists: list[list[_Listed]] = []
        for run in runs:
            kinds = {_kind(each).replace("some", "one") for each in (run, *lists[-1:])}
            if (
                lists
                and len(kinds) == 1
                and (len(run) == 1 or (len(lists[-1]) == 1 and self._are_alike(lists[-1][0], run[0])))
            ):
                lists[-1] += run
            else:
                lists.append(run)
        return [each for each in lists if _kind(each) == "task" or (len(each) > 1 and not self._is_a_window(each))]

    def _are_alike(self, one: _Listed, other: _Listed) -> bool:
        return bool(one.facts and other.facts) or bool(find("<or>", self._question[one.mark.end : other.mark.start]))

    def _is_a_window(self, listed: Sequence[_Listed]) -> bool:
        """ "between 2 and 20 May"."""
        opening = find(rf"{around('between')} (?:<article> )?\d+\S*$", self._question[: listed[0].mark.end])
        return len(listed) == 2 and _kind(listed) == "time" and opening is not None

    def _items(self) -> list[_Listed]:
        items: list[_Listed] = []
        about: list[_Listed] = []
        ahead: list[MarkedSpan] = []
        for mark in self._marks:
            if mark.is_item:
                about, ahead = [_Listed(mark, ahead)], []
                items += about
            elif mark.tag == "again":
                about = self._meant(self._words(mark), items)
            elif mark.tag == "ahead":
                ahead.append(mark)
            for item in about if mark.tag == "fact" else _last_list(items) if mark.tag == "of all" else ():
                item.facts.append(mark)
        return items

    def _meant(self, name: str, items: Sequence[_Listed]) -> list[_Listed]:
        """By its words; else by its place: "the latter", or the first of which nothing was said yet."""
        shared = [len(stems(name) & stems(self._words(each.mark))) for each in items]
        if any(shared):
            return [items[shared.index(max(shared))]]
        last = _last_list(items)
        return last[-1:] if find("<latter>", name) else [each for each in last if not each.facts][:1]

    def _ask(self, listed: Sequence[_Listed]) -> Ask:
        kind, labels = _kind(listed), [self._words(each.mark).strip('"“”„,;:') for each in listed]
        if kind != "task" and find("<article> $", self._question[: listed[-1].mark.start]):
            labels[0] = without(r"^(?-i:[a-z])\w+ <article> ", labels[0])  # "rent a boat or a car"
        labels = with_months(labels, self.rest) if kind == "time" else _with_units(labels)
        items: list[ListItem] = []
        for label, each in zip(labels, listed, strict=True):
            facts = [fact for mark in each.facts for fact in _facts(self._words(mark))]
            items.append(ListItem(label, tuple(facts)))
        joints = self._question[listed[0].mark.end : listed[-1].mark.start]
        if (
            len(items) > 2
            and set(joints) & set(",;\n") == {","}
            and not (find("<or>|<and>", joints) or items[-1].facts)
        ):
            items[-1:] = map(ListItem, split("<and>", items[-1].label))  # "a, b, c and d" are four
        return Ask("", "tasks" if kind == "task" else kind, items=items)

    def _count_seats(self, lists: Sequence[Ask]) -> None:
        """Where the question says how many of its only list are wanted, that holds; "we three" is no such count."""
        counts = (x for x in self._marks if x.tag == "seats" and not find("<we> $", self._question[: x.start]))
        seats = next((count_of(self._words(each)) for each in counts), None)
        things = [ask for ask in lists if ask.wanted in ("one", "some")]
        for ask in things if len(things) == 1 else ():
            if pattern("<several>").search(self.rest):
                ask.wanted = "some"
            elif pattern("<only_one>").search(self.rest):
                ask.wanted = "one"
            elif find("<which_several>", ask.clause):
                ask.wanted = "one" if ask.wanted == "one" and find("<or>", self.rest) else "some"
            elif not seats and (
                find("<which_one>", ask.clause)
                or len(ask.items) == 2
                or find("; <or> (?:<article> )?;", without(r"[(),]", self.rest))
            ):
                ask.wanted = "one"
        for ask in lists:
            if ask.wanted == "some" or (
                len(lists) == 1 and ask.wanted != "tasks" and 1 < (seats or 0) < len(ask.items)
            ):
                ask.wanted, ask.seats = "some", seats


def _is_idle(clause: str) -> bool:
    """ "Who's up for bouldering, Friday or Saturday?" gives nobody a task."""
    return find("^<who>", clause) is not None and find("<idle>", clause) is not None


def _only_announces(ask: Ask, said: Sequence[str]) -> bool:
    """ "We need a Saturday." before a list of days is its ask where they are on offer, not "also" asked."""
    offered = any(find("<offer>|<offers>", each) and not find("^<filler>", each) for each in said[1:])
    return ask.wanted == "time" and offered and not find("<asks>", ask.clause)


def _kind(listed: Sequence[_Listed]) -> Wanted:
    """A list is never a yes or no."""
    return KINDS[int(np.sum([each.mark.kinds[:-1] / each.mark.kinds.sum() for each in listed], axis=0).argmax())]


def _last_list(items: Sequence[_Listed]) -> list[_Listed]:
    return list(items[max((at for at, each in enumerate(items) if each.mark.tag == "first"), default=0) :])


def _facts(said: str) -> list[str]:
    parts = split(r",(?![-\u2013])|[;|]| [-\u2013\u2014] ", re.sub(r"[()\[\]]", ", ", said))
    return [without(r"^(?::|(?:for|für|is|ist|are)\b)", each) for each in parts]


def _with_units(labels: Sequence[str]) -> list[str]:
    """ "35", "45", "60 euros" -> each with the unit of the last."""
    unit = re.fullmatch(r"[\d.,]+(\D+)", labels[-1]) if amounts(labels[-1]) else None
    return [label + unit[1] if unit and re.fullmatch(r"[\d.,]+", label) else label for label in labels]
