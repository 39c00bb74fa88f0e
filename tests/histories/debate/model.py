"""What the people of a debate have said and done, and what follows from it by the room's rules.

It imports nothing from Parley. Whatever has to be traced is a made-up word that begins with "zq".
"""

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

DISHES = ("curry", "risotto", "noodles")
FAR = 24 * 400
"""In hours. No history lasts so long."""

type WordKind = Literal["private", "said", "guess", "question", "text"]


def find_words(text: str) -> set[str]:
    return set(re.findall(r"zq[a-z]+\d+", text))


class Text(NamedTuple):
    """What people agree to: a `dish` in the headline, a `word` in the decision, and its facts.

    Those are a `price`, and a dinner that begins so many `hours` after the room's opening.
    """

    dish: str
    word: str
    price: int = 12
    hours: int = FAR


class Limit(NamedTuple):
    """A hard limit against a dish. Its ID is a `word`. Unless it `is_certain`, its twin only doubts."""

    word: str
    dish: str
    is_certain: bool


class Answer(NamedTuple):
    kind: Literal["none", "agreed", "objected", "delegated"]
    text: Text | None = None
    is_veto: bool = False


class Checked(NamedTuple):
    """What a twin knew when it checked a text."""

    rating: float | None
    limits: frozenset[Limit]


class Word(NamedTuple):
    """A traced word. What is `private` is for its `person` alone, and what is `said` is for those who take part."""

    kind: WordKind
    person: str = ""


@dataclass
class Person:
    """One person, and what their twin has done.

    Attributes:
        ratings: What their twin makes of each dish.
        position: The word in their twin's position. Empty if it says nothing.
        guess: The word in what it guesses instead.
        secret: The word in its note. Empty if it tells the mediator nothing, not even their limits.
        hidden: The texts that a withdrawal has taken along, and with them any agreement.
        is_possible: What they have said of a text, when they were asked about a limit.
        checks: Their twin's checks of each text, oldest first.
        has_missed_check: It failed the last time that it was asked for one.
        read: The words in all drafts that it has checked.
        noted: The limits that it knew when it last wrote its note.
    """

    ratings: dict[str, float | None] = field(default_factory=dict)
    limits: frozenset[Limit] = frozenset()
    position: str = ""
    guess: str = ""
    secret: str = ""
    answers: list[Answer] = field(default_factory=list)
    hidden: set[Text] = field(default_factory=set)
    is_possible: dict[tuple[Text, str], bool] = field(default_factory=dict)
    checks: dict[Text, list[Checked]] = field(default_factory=dict)
    has_missed_check: bool = False
    read: set[str] = field(default_factory=set)
    noted: frozenset[Limit] | None = None

    @property
    def is_outdated(self) -> bool:
        return self.has_missed_check or self.noted != self.limits

    def get_check(self, text: Text) -> Checked:
        return self.checks.get(text, [Checked(None, frozenset())])[-1]

    def has_checked(self, text: Text) -> bool:
        """Whether their twin has checked a text with the limits that they have now."""
        return text in self.checks and self.get_check(text).limits == self.limits

    def find_answer(self, text: Text | None) -> Answer:
        """An objection holds for every revision, as does leaving it to the twin. An agreement is about its own text.

        A text that comes back after somebody has agreed to another brings back their answer to it.
        """
        answers = [answer for answer in self.answers if answer.kind != "agreed" or answer.text not in self.hidden]
        if answers and answers[-1].kind != "agreed":
            return answers[-1]
        return next((answer for answer in reversed(answers) if text and answer.text == text), Answer("none"))

    def find_response(self, text: Text | None) -> str:
        return self.find_answer(text).kind

    def find_stance(self, text: Text) -> str:
        """Their answer overrides their twin's rating, and an objector counts against until they answer again."""
        if self.find_response(text) == "agreed":
            return "for"
        if self.find_response(text) == "objected":
            return "against"
        rating = self.get_check(text).rating
        if rating is None:
            return "unknown"
        return "for" if rating >= 3 else "against" if rating < 2 else "neutral"

    def is_barred(self, text: Text, limits: Collection[Limit]) -> bool:
        """Whether a text breaks one of these limits. Only the answer that it is possible after all lifts one.

        A doubt that they have last answered with no bars every text that raises it.
        """
        refused = {word: not is_possible for (_, word), is_possible in self.is_possible.items()}
        bearing = [limit for limit in limits if limit.dish == text.dish]
        firm = {limit.word: limit.is_certain or refused.get(limit.word) for limit in bearing}
        return not all(self.is_possible.get((text, word), not is_firm) for word, is_firm in firm.items())

    def has_refused(self, text: Text) -> bool:
        """Whether they have answered that a text is not possible. That outlasts the limit in question."""
        return any(asked == text and not is_possible for (asked, _), is_possible in self.is_possible.items())

    def cannot_have(self, text: Text) -> bool:
        return self.has_refused(text) or self.is_barred(text, self.get_check(text).limits)

    def says_yes(self, text: Text) -> bool:
        """Whether they have agreed, or left it to a twin that is not against it."""
        is_left = self.find_response(text) == "delegated" and text in self.checks
        return self.find_response(text) == "agreed" or (is_left and self.find_stance(text) != "against")

    def doubts(self, text: Text) -> bool:
        bearing = [limit for limit in self.get_check(text).limits if limit.dish == text.dish]
        return any(not limit.is_certain and (text, limit.word) not in self.is_possible for limit in bearing)


@dataclass
class Group:
    """The people, and the terms of their room.

    Attributes:
        seated: The participants.
        removed: Who has lost their seat, but not their vetoes.
        guests: Who is no member of the project, and has access only while seated.
        expected: How many people the link is to bring, if the organiser has said so.
        texts: All that the mediator or the planner has written, whether or not anybody has seen it.
        withdrawn: The words that nobody may read any more.
        refused: The words for which the provider rejects a prompt.
        declined: The words of the questions that people have refused to answer.
        ids: The texts that twins have checked, by the ID that the room gave them.
    """

    people: dict[str, Person] = field(default_factory=dict)
    seated: list[str] = field(default_factory=list)
    removed: list[str] = field(default_factory=list)
    guests: set[str] = field(default_factory=set)
    is_plan: bool = False
    waits: bool = True
    admits_guests: bool = False
    expected: int | None = None
    texts: list[Text] = field(default_factory=list)
    words: dict[str, Word] = field(default_factory=dict)
    withdrawn: set[str] = field(default_factory=set)
    refused: set[str] = field(default_factory=set)
    declined: set[str] = field(default_factory=set)
    ids: dict[str, Text] = field(default_factory=dict)

    def coin(self, kind: WordKind, person: str = "") -> str:
        word = f"zq{kind}{len(self.words)}"
        self.words[word] = Word(kind, person)
        return word

    def list_seated(self) -> list[Person]:
        return [self.people[uid] for uid in self.seated]

    def is_impossible(self, text: Text) -> bool:
        """Whether a limit stands in its way. That is public, and a person's own veto is not."""
        return any(self.people[uid].cannot_have(text) for uid in (*self.seated, *self.removed))

    def is_vetoed(self, text: Text) -> bool:
        answers = [self.people[uid].find_answer(text) for uid in (*self.seated, *self.removed)]
        return self.is_impossible(text) or any(answer.is_veto for answer in answers)

    def count(self, text: Text) -> Literal["undecided", "best guess", "decided"]:
        """It is adopted if nobody vetoes it and more are for it than against. The unknown may make that a guess.

        Twins never outvote a person: beside an objection, only those are for it who have agreed.
        """
        if self.is_plan:
            return "decided" if self._has_yes(text) and not self.is_vetoed(text) else "undecided"

        responses = [person.find_response(text) for person in self.list_seated()]
        stances = [person.find_stance(text) for person in self.list_seated()]
        in_favour, against, unknown = map(stances.count, ("for", "against", "unknown"))
        if "objected" in responses:
            in_favour = responses.count("agreed")
        if self.is_vetoed(text) or in_favour <= against:
            return "undecided"
        return "decided" if in_favour > against + unknown else "best guess"

    def _has_yes(self, text: Text) -> bool:
        """Whether more than half say yes to a planner, nobody objects, and the others' twins have no doubt."""
        people = self.list_seated()
        others = [person for person in people if not person.says_yes(text)]
        if any(one.find_response(text) == "objected" or one.doubts(text) or text not in one.checks for one in others):
            return False
        if any(person.find_stance(text) == "against" for person in others):
            others = [person for person in people if person.find_response(text) != "agreed"]
        return 2 * len(others) < len(people)

    def is_agreed(self, text: Text) -> bool:
        """Whether all have come and answered, somebody is for it, and nobody is against it."""
        if self.admits_guests and self.expected is None:
            return False
        if self.is_vetoed(text) or len(self.seated) < (self.expected or 0):
            return False
        people = self.list_seated()
        has_consent = all(
            person.find_response(text) != "none" and person.find_stance(text) != "against" for person in people
        )
        return has_consent and self.count(text) != "undecided"
