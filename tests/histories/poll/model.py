"""What the people of a generated poll have done, kept without any of the room's code."""

from dataclasses import dataclass, field
from datetime import datetime

type Hazard = str | datetime
"""An allergen, or the start of an hour."""


@dataclass(frozen=True)
class Item:
    """An option, with what a limit could have against it."""

    label: str
    hazard: Hazard

    @property
    def is_time(self) -> bool:
        return isinstance(self.hazard, datetime)


@dataclass
class Person:
    """Options are named by label, and limits by the ID of their entry.

    Attributes:
        unannounced: The limits of which the room has not been told. It must still find them before it closes.
        lifted: For each option, the limits despite which they have said yes.
        refused: What they have called impossible, by a No to a time or in answer to a question.
        kept_vetoes: What they had ruled out when they were removed.
    """

    is_seated: bool = True
    limits: dict[str, Hazard] = field(default_factory=dict)
    unannounced: set[str] = field(default_factory=set)
    marks: dict[str, str] = field(default_factory=dict)
    lifted: dict[str, set[str]] = field(default_factory=dict)
    confirmed: dict[str, set[str]] = field(default_factory=dict)
    refused: set[str] = field(default_factory=set)
    accepted: set[str] = field(default_factory=set)
    has_delegated: bool = False
    kept_vetoes: set[str] = field(default_factory=set)

    def vote(self, answers: dict[Item, str]) -> None:
        self.marks = {label: "no" for label in self.refused if self.marks.get(label) == "no"}
        self.lifted = {}
        for item, answer in answers.items():
            self.marks[item.label] = answer
            if answer != "no":
                self.lifted[item.label] = set(self.limits)
                self.refused.discard(item.label)
            elif item.is_time:
                self.refused.add(item.label)

    def list_broken(self, item: Item) -> set[str]:
        """Return the limits that an option breaks, and that they have not lifted."""
        broken = {id for id, hazard in self.limits.items() if hazard == item.hazard}
        return broken - self.lifted.get(item.label, set()) - self.confirmed.get(item.label, set())

    def vetoes(self, item: Item, *, at_closing: bool) -> bool:
        if not self.is_seated:
            return item.label in self.kept_vetoes
        return item.label in self.refused or bool(self.list_broken(item) - (set() if at_closing else self.unannounced))

    def has_covered(self, items: list[Item]) -> bool:
        """Return whether they have marked every option, said that it looks right, or left it to their twin."""
        return self.has_delegated or all(item.label in {*self.marks, *self.accepted} for item in items)
