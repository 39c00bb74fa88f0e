"""What the people of a poll have said and done, and what follows from it. It imports nothing from Parley."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

type Hazard = str | datetime
"""What somebody may have to avoid: an allergen, or the hour that starts at a time."""

UNKNOWN = "unknown"
"""In place of a hazard: nobody has said what the dish contains."""


class Item(NamedTuple):
    """An option. One that is added in the place of another has its `name`, and the next `number`.

    If the question is what to give up, an item has no hazard, and `dropped` is the option as it was listed.
    """

    name: str
    hazard: Hazard | None
    dropped: "Item | None" = None
    number: int = 0

    @property
    def issue(self) -> str:
        return "when" if (self.dropped or self).is_time else "dish"

    def reverse(self) -> "Item":
        return self.dropped or Item(self.name, None, self)

    @property
    def is_time(self) -> bool:
        return isinstance(self.hazard, datetime)


type Lead = frozenset[Item]
"""What leads: an item of each issue."""


@dataclass
class Person:
    """One person's limits and answers.

    Attributes:
        limits: The ID of the profile entry for each hazard that they must avoid.
        vote: Their last ballot.
        waived: The items that they accepted although they had a limit against them.
        unwarned: Those of them that no count had shown them as vetoed. The room may ask before it lifts that veto.
        ruled_out: The items that they called impossible when the room asked.
        risked: The allergies despite which they accepted a dish of unknown contents.
        confirmed: Those of them that they accepted in answer to a question, which outlasts their vote.
        suspected: The items that their twin's last ballot could not clear.
        feared: The items to which they said no, and which their twin suspected then or since.
        shown: The items on the ballots that they sent or accepted. None before the first.
        has_delegated: They leave it to their twin.
    """

    limits: dict[Hazard, str] = field(default_factory=dict)
    vote: dict[Item, str] = field(default_factory=dict)
    waived: set[Item] = field(default_factory=set)
    unwarned: set[Item] = field(default_factory=set)
    ruled_out: set[Item] = field(default_factory=set)
    risked: set[Hazard] = field(default_factory=set)
    confirmed: set[Hazard] = field(default_factory=set)
    suspected: set[Item] = field(default_factory=set)
    feared: set[Item] = field(default_factory=set)
    shown: set[Item] | None = None
    has_delegated: bool = False

    def see(self, rows: Collection[Item]) -> None:
        self.shown = {*(self.shown or ()), *rows}

    def may_have_answered(self, lead: Lead | None) -> bool:
        """Whether they have done anything that could be an answer to what leads. Comments and limits are none."""
        if self.has_delegated:
            return True
        return self.shown is not None and (lead is None or lead <= self.shown)

    def accept(self, item: Item) -> None:
        self.ruled_out.discard(item)
        if item.hazard in self.limits:
            self.waived.add(item)
        if item.hazard == UNKNOWN:
            self.risked |= self.limits.keys()

    def confirm(self, item: Item) -> None:
        self.accept(item)
        self.feared.discard(item)
        if item.hazard == UNKNOWN:
            self.confirmed |= self.limits.keys()
            self.suspected.discard(item)

    def count(self, items: Collection[Item]) -> None:
        """Note what a count makes of their doubts: a no to a suspected dish is a veto."""
        before = self.suspected
        self.suspected = {item for item in items if item.hazard == UNKNOWN and self.limits.keys() - self.confirmed}
        self.feared |= {item for item in before | self.suspected if self.vote.get(item) == "no"}

    def drop_limit(self, hazard: Hazard) -> str:
        self.waived = {item for item in self.waived if item.hazard != hazard}
        self.risked.discard(hazard)
        self.confirmed.discard(hazard)
        return self.limits.pop(hazard)

    def is_endangered_by(self, item: Item) -> bool:
        return item.hazard in self.limits and item not in self.waived

    def doubts(self, item: Item) -> bool:
        return item.hazard == UNKNOWN and not self.limits.keys() <= self.risked

    def vetoes(self, item: Item) -> bool:
        cannot_come = item.is_time and self.vote.get(item) == "no"
        return cannot_come or item in self.ruled_out | self.feared or self.is_endangered_by(item)


@dataclass
class Group:
    """The options and the people.

    Attributes:
        items: The options of all issues.
        seated: The participants, the organiser first.
        left_behind: What each removed person had vetoed when the room last counted them.
    """

    items: list[Item]
    seated: list[str]
    people: defaultdict[str, Person] = field(default_factory=lambda: defaultdict(Person))
    left_behind: dict[str, set[Item]] = field(default_factory=dict)

    def record_vote(self, uid: str, vote: dict[Item, str]) -> None:
        person = self.people[uid]
        person.vote = vote
        person.feared -= vote.keys()
        for item, answer in vote.items():
            if answer != "no":
                person.accept(item)

    def replace_item(self, old: Item, new: Item) -> None:
        """Replace an item with a new one.

        Votes lapse, but a veto stays with the label of a dish, or with a time.
        """
        self.items[self.items.index(old)] = new
        if old.is_time and old.hazard != new.hazard:
            return
        for person in self.people.values():
            if old.is_time and person.vote.get(old) == "no":
                person.vote[new] = "no"
            if old in person.ruled_out:
                person.ruled_out.add(new)
            if old in person.feared:
                person.feared.add(new)
        for items in self.left_behind.values():
            if old in items:
                items.add(new)

    def list_vetoers(self, item: Item) -> set[str]:
        present = {uid for uid in self.seated if self.people[uid].vetoes(item)}
        return present | {uid for uid, items in self.left_behind.items() if item in items}

    def count_answers(self, item: Item, answer: str) -> int:
        return sum(self.people[uid].vote.get(item) == answer for uid in self.seated)

    def has_answered(self, uid: str, lead: Lead | None) -> bool:
        """Whether the person has certainly answered: by delegating, or by marking every item without a veto."""
        person = self.people[uid]
        if person.has_delegated:
            return True
        if not person.may_have_answered(lead):
            return False
        for item in self.items:
            if item not in person.vote or (person.vote[item] != "no" and person.vetoes(item)):
                return False
        return True

    def suits_everybody(self, item: Item, now: datetime) -> bool:
        is_past = item.is_time and item.hazard < now
        accepted = self.count_answers(item, "yes") + self.count_answers(item, "if_need_be")
        accepted -= sum(item in self.people[uid].unwarned for uid in self.seated)
        return accepted == len(self.seated) and not (is_past or self.left_behind or self.list_vetoers(item))
