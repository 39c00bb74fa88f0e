"""Hand-written truth about a group's everyday questions, and which follow-up questions it makes needless.

Nothing here uses a twin's scores or a room's count. The best option is the possible one with the highest total rating.
"""

from collections.abc import Sequence
from pathlib import Path
from typing import Annotated, Literal, NamedTuple, Self

import yaml
from pydantic import AwareDatetime, Field, model_validator

from parley.profile.values import ProfileValue
from parley.records import Value
from parley.rooms.submissions import MAX_SCORE

Fault = Literal["already_stated", "unrelated_limit", "cannot_matter", "off_topic"]


class Person(Value):
    """What a person enters in `forms`, `says` to their twin, and uploads as `notes`, one file each."""

    forms: tuple[ProfileValue, ...] = ()
    says: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()


class Case(Value):
    """A question with one thing to decide. Twins learn from answers, so avoid the options of other `rooms`.

    Attributes:
        ratings: By option, each person's true rating from 0 to 5, in the order of `people`; null if it is impossible
            for them. An option is named by a part of its label that no other has, or by "yes" and "no".
        stated: By option, the people whose forms, words or earlier ballots already give their view of it.
        doubts: By option, the people whom a careful friend would ask whether a limit of theirs allows it.
        is_open: The question lists no options. `ratings` then has every idea that would be on topic.
    """

    question: str
    ratings: dict[str, tuple[Annotated[float, Field(ge=0, le=MAX_SCORE)] | None, ...]] = Field(min_length=1)
    stated: dict[str, tuple[str, ...]] = Field(default_factory=dict)
    doubts: dict[str, tuple[str, ...]] = Field(default_factory=dict)
    is_open: bool = False

    def find_option(self, label: str) -> str | None:
        """Return the option that a room's label stands for, if any."""
        return max((each for each in self.ratings if each.casefold() in label.casefold()), key=len, default=None)


class Group(Value):
    """People by ID, the `earlier` rooms in which all voted by hand, and the `rooms` that are measured."""

    now: AwareDatetime
    people: dict[str, Person]
    earlier: tuple[Case, ...] = ()
    rooms: tuple[Case, ...]

    @model_validator(mode="after")
    def _check_names(self) -> Self:
        for case in (*self.earlier, *self.rooms):
            if any(len(each) != len(self.people) for each in case.ratings.values()):
                raise ValueError(f"{case.question} needs one rating per person and option")
            for option, people in (*case.stated.items(), *case.doubts.items()):
                if option not in case.ratings or not self.people.keys() >= set(people):
                    raise ValueError(f"{case.question} names an unknown option or person under {option!r}")
        return self


def read_group(file: Path) -> Group:
    """Read a YAML file. Raises ValueError if it is missing or malformed."""
    try:
        return Group.model_validate(yaml.safe_load(file.read_bytes()))
    except (OSError, yaml.YAMLError) as cause:
        raise ValueError(f"cannot read {file}: {cause}") from cause


class Card(NamedTuple):
    """A question that a person is shown. An option that the truth does not have is None."""

    person: str
    asks: Literal["rating", "limit", "availability"]
    options: tuple[str | None, ...]


class Referee:
    """Follows what the people of one room have said so far, as pairs of a person and an option."""

    def __init__(self, case: Case, people: Sequence[str]) -> None:
        self._case, self._people = case, people
        self._known = {(person, option) for option, each in case.stated.items() for person in each}
        self._doubts = {(person, option) for option, each in case.doubts.items() for person in each}

    def get_rating(self, person: str, option: str | None) -> float | None:
        """Return the true rating, None if the option is impossible for them, and 0 if it is off topic."""
        return self._case.ratings[option][self._people.index(person)] if option else 0

    def find_fault(self, card: Card) -> Fault | None:
        """Return why a card is needless now, or None if any part of it is needed."""
        faults = [self._judge_part(card, option) for option in card.options]
        return faults[0] if all(faults) else None

    def record_answer(self, card: Card) -> None:
        """Note that the person has answered truthfully."""
        for option in filter(None, card.options):
            self._doubts.discard((card.person, option))
            if card.asks == "rating" or self.get_rating(card.person, option) is None:
                self._known.add((card.person, option))

    def list_missed_limits(self, winner: str | None) -> list[str]:
        """Return the people who should have been asked whether the winner is possible for them."""
        return [person for person in self._people if (person, winner) in self._doubts]

    def list_missed_ratings(self, winner: str | None) -> list[str]:
        """If a worse option or none won, return the people who prefer the best one and never got to say so."""
        totals = {option: self._sum_ratings(option) for option in self._case.ratings}
        best = max(totals, key=totals.__getitem__)
        if self._case.is_open or totals[best] <= totals.get(winner or "", 0):
            return []
        missed = []
        for person in self._people:
            prefers_best = (self.get_rating(person, best) or 0) > (self.get_rating(person, winner) or 0)
            if prefers_best and not self._known >= {(person, best), (person, winner or best)}:
                missed.append(person)
        return missed

    def _judge_part(self, card: Card, option: str | None) -> Fault | None:
        if option is None:
            return "off_topic"
        contenders = self._list_contenders()
        if (card.person, option) in self._doubts:
            return None if option in contenders else "cannot_matter"
        if (card.person, option) in self._known:
            return "already_stated"
        if card.asks == "limit":
            return "unrelated_limit"
        may_matter = len(contenders) > 1 or self._case.is_open or card.asks == "availability"  # a no rules it out
        return None if may_matter and option in contenders else "cannot_matter"

    def _list_contenders(self) -> list[str]:
        """Return the options that some answers to what is still unknown would make the best."""
        in_doubt = {option for _, option in self._doubts}
        highest, secured = {}, 0.0
        for option in self._case.ratings:
            known = self._list_known(option)
            if None in known:
                continue
            total = sum(filter(None, known))
            highest[option] = total + MAX_SCORE * (len(self._people) - len(known))
            if option not in in_doubt:
                secured = max(secured, total)
        return [option for option, total in highest.items() if total >= secured]

    def _list_known(self, option: str) -> list[float | None]:
        return [self.get_rating(person, option) for person in self._people if (person, option) in self._known]

    def _sum_ratings(self, option: str) -> float:
        ratings = self._case.ratings[option]
        return 0 if None in ratings else sum(filter(None, ratings))
