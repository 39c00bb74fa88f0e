"""Generated decisions: the truth about each, their three families, and how one is played in the product's room."""

from collections.abc import Callable, Iterable, Iterator
from copy import replace
from dataclasses import dataclass, field
from decimal import Decimal
from math import prod
from random import Random
from typing import Any, NamedTuple

from parley.attributes import Category
from parley.journal import NewEvent
from parley.options import Option
from parley.profile.conditions import TextLimit
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.values import ProfileValue
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import NOW, build_list, build_profile_event

NEUTRAL = 0.5


VENUES = ["Casa Verde", "The Anchor", "Bellini", "Old Mill", "Lume", "Kestrel", "Pavilion Nine", "Marlowe"]
_PEOPLE = ["ana", "ben", "cleo", "dan", "eve", "finn"]
_FEATURES = ["live jazz", "garden terrace", "fireplace", "sea view", "quiz night", "dance floor", "loud television"]
OPTIONS = {
    "activity": ["Bowling", "Hiking", "Karaoke", "Climbing", "Pottery", "Cinema", "Kayaking", "Chess", "Yoga", "Golf"],
    "dinner": ["Pizza", "Sushi", "Tacos", "Curry", "Falafel", "Ramen", "Paella", "Burgers", "Fondue", "Dumplings"],
    "place": VENUES,
}

_QUESTIONS = {"activity": "What shall we do?", "dinner": "What shall we eat?", "place": "Where?"}
_CATEGORIES: dict[str, Category] = {"activity": "activity", "dinner": "food", "place": "place"}
_CATEGORY_BY_LABEL = {label: _CATEGORIES[topic] for topic, labels in OPTIONS.items() for label in labels}


class HiddenFact(NamedTuple):
    """What only `knower` knows about a venue: that it is closed, has a feature, or costs `price` euros."""

    knower: str
    venue: str
    closed: bool = False
    feature: str = ""
    price: int | None = None


@dataclass
class World:
    """People, what they could choose, and what is true of it.

    Attributes:
        topic: One of `OPTIONS`.
        listed: The options that the question names.
        tastes: By person and option or feature, from -1 to 1.
        unlisted: Further options, which only people's profiles name.
        refusals: Pairs of a person and an option that is impossible for them.
        price_limits: In euros, by person.
    """

    topic: str
    listed: list[str]
    tastes: dict[str, dict[str, float]]
    unlisted: list[str] = field(default_factory=list)
    facts: list[HiddenFact] = field(default_factory=list)
    refusals: list[tuple[str, str]] = field(default_factory=list)
    price_limits: dict[str, int] = field(default_factory=dict)

    @property
    def people(self) -> list[str]:
        """The participants' IDs."""
        return list(self.tastes)

    def compute_utility(self, person: str, label: str) -> float:
        """Return the person's taste for an option with its features, from 0.05 to 0.95; 0 if unknown or impossible."""
        if label not in (*self.listed, *self.unlisted) or not self._is_possible(person, label):
            return 0.0
        features = [fact.feature for fact in self.facts if fact.venue == label and fact.feature]
        taste = sum(self.tastes[person][part] for part in [label, *features])
        return NEUTRAL + 0.45 * max(-1.0, min(1.0, taste))

    def compute_nash_welfare(self, label: str) -> float:
        """Return the geometric mean of everybody's utility."""
        return prod(self.compute_utility(person, label) for person in self.people) ** (1 / len(self.people))

    def is_agreeable(self, label: str) -> bool:
        """Return whether an option is possible for everybody and nobody dislikes it."""
        return all(self.compute_utility(person, label) >= NEUTRAL for person in self.people)

    def find_optimum(self) -> str:
        """Return the option with the highest Nash welfare."""
        return max([*self.listed, *self.unlisted], key=self.compute_nash_welfare)

    def _is_possible(self, person: str, label: str) -> bool:
        """Return whether an option is open, within the person's price limit and not refused by them."""
        if (person, label) in self.refusals:
            return False
        limit = self.price_limits.get(person, float("inf"))
        return not any(fact.closed or (fact.price or 0) > limit for fact in self.facts if fact.venue == label)


def _draw_tastes(rng: Random, labels: Iterable[str], low: float = -1, high: float = 1) -> dict[str, float]:
    """Draw a taste for each label, uniformly between `low` and `high`."""
    return {label: round(rng.uniform(low, high), 2) for label in labels}


def _draw_world(rng: Random, topic: str = "", low: float = -1, high: float = 1) -> World:
    """Draw three to six people with independent tastes, from `low` to `high`, for two to four options of one topic.

    An empty `topic` is chosen at random.
    """
    topic = topic or rng.choice(list(OPTIONS))
    labels = rng.sample(OPTIONS[topic], rng.randint(2, 4))
    people = rng.sample(_PEOPLE, rng.randint(3, 6))
    return World(topic, labels, {person: _draw_tastes(rng, labels, low, high) for person in people})


def _draw_venues(rng: Random) -> tuple[World, str]:
    """Draw a world of venues that people mostly like, and return it with the best venue before any hidden facts."""
    world = _draw_world(rng, "place", low=-0.2)
    return world, world.find_optimum()


def closed_venue(rng: Random) -> World:
    """Draw a world in which one person knows that the favourite is closed."""
    world, favourite = _draw_venues(rng)
    return replace(world, facts=[HiddenFact(rng.choice(world.people), favourite, closed=True)])


def hidden_price(rng: Random) -> World:
    """Draw a world in which one person knows all prices, and the favourite is over another person's limit."""
    world, favourite = _draw_venues(rng)
    knower, payer = rng.sample(world.people, 2)
    limit = rng.randint(20, 50)
    prices = {venue: rng.randint(10, limit) for venue in world.listed}
    prices[favourite] = limit + rng.randint(1, 40)
    facts = [HiddenFact(knower, venue, price=price) for venue, price in prices.items()]
    return replace(world, facts=facts, price_limits={payer: limit})


def scattered_facts(rng: Random) -> World:
    """Draw a world in which each fact is known to one person, and together they change the best venue.

    This is the hidden profile of Stasser and Titus (1985).
    """
    while True:
        world = _draw_world(rng, "place", -0.1, 0.5)
        apparent = world.find_optimum()
        for feature in rng.sample(_FEATURES, rng.randint(2, 5)):
            world.facts.append(HiddenFact(rng.choice(world.people), rng.choice(world.listed), feature=feature))
            shared = rng.uniform(-0.6, 0.6)
            for tastes in world.tastes.values():
                tastes |= _draw_tastes(rng, [feature], shared - 0.3, shared + 0.3)
        if world.find_optimum() != apparent:
            return world


def _draw_camps(rng: Random) -> World:
    """Draw a world in which each person likes one option and dislikes the others."""
    world = _draw_world(rng, high=-0.2)
    for number, tastes in enumerate(world.tastes.values()):
        tastes |= _draw_tastes(rng, [world.listed[number % len(world.listed)]], low=0.5)
    return world


def _add_unlisted(rng: Random, world: World) -> World:
    """Return a copy of the world with four more options, which the question does not name.

    Tastes for them are independent, so a person's own favourite is often bad for the group.
    """
    unlisted = rng.sample([label for label in OPTIONS[world.topic] if label not in world.listed], 4)
    tastes = {person: own | _draw_tastes(rng, unlisted) for person, own in world.tastes.items()}
    return replace(world, unlisted=unlisted, tastes=tastes)


def _hide_best_option(rng: Random, listed: World) -> World:
    """Add unlisted options, drawing them again until one of them is the best result and agreeable to all."""
    while True:
        world = _add_unlisted(rng, listed)
        best = world.find_optimum()
        if best in world.unlisted and world.is_agreeable(best):
            return world


def opposed_camps(rng: Random) -> World:
    """Draw a world in which somebody dislikes each listed option, and the best one is unlisted."""
    return _hide_best_option(rng, _draw_camps(rng))


def all_refused(rng: Random) -> World:
    """Draw a world in which each listed option is impossible for somebody, and the best one is unlisted."""
    world = _draw_world(rng)
    refusals = [(rng.choice(world.people), label) for label in world.listed]
    return _hide_best_option(rng, replace(world, refusals=refusals))


def lukewarm(rng: Random) -> World:
    """Draw a world in which nobody feels strongly about the listed options, and the best one is unlisted."""
    return _hide_best_option(rng, _draw_world(rng, low=-0.2, high=0.4))


def nothing_hidden(rng: Random) -> World:
    """Draw a world with random tastes for the listed options, and no hidden facts, limits or unlisted options."""
    return _draw_world(rng)


def worse_alternatives(rng: Random) -> World:
    """Draw a world in which people could propose other options, but the best one is listed."""
    while True:
        draw = rng.choice((_draw_camps, _draw_world))
        world = _add_unlisted(rng, draw(rng))
        if world.find_optimum() not in world.unlisted:
            return world


def irrelevant_facts(rng: Random) -> World:
    """Draw a world in which people know of closed venues that are not listed."""
    world, _ = _draw_venues(rng)
    closed = rng.sample([venue for venue in VENUES if venue not in world.listed], 2)
    facts = [HiddenFact(rng.choice(world.people), venue, closed=True) for venue in closed]
    return replace(world, facts=facts)


FAMILIES: dict[str, tuple[Callable[[Random], World], ...]] = {
    "hidden_profile": (closed_venue, scattered_facts, hidden_price),
    "unlisted": (opposed_camps, all_refused, lukewarm),
    "control": (nothing_hidden, worse_alternatives, irrelevant_facts),
}


def generate_world(family: str, rng: Random) -> World:
    """Generate a world with a randomly chosen one of the generators in `FAMILIES[family]`."""
    return rng.choice(FAMILIES[family])(rng)


def build_entry(person: str, value: ProfileValue) -> NewEvent:
    """Build the journal event that adds `value` to a person's profile, as if they had entered it in a form."""
    statement = Statement(
        value=value, quote=value.describe("UTC"), status="confirmed", origin="form", stated_at=NOW, valid_from=NOW
    )
    return build_profile_event(person, value.key, statement)


def build_twin(world: World, person: str) -> ProfileTwin:
    """Build a person's twin from their tastes, limits and knowledge."""
    return ProfileTwin(person, [build_entry(person, value) for value in _list_values(world, person)], NOW)


def _list_values(world: World, person: str) -> Iterator[ProfileValue]:
    """Yield a person's tastes, knowledge and limits as profile values."""
    for label, taste in world.tastes[person].items():
        yield Preference(subject=label, score=taste, category=_CATEGORY_BY_LABEL.get(label))

    yield from (_convert_fact(fact) for fact in world.facts if fact.knower == person)
    for refuser, label in world.refusals:
        if refuser == person:
            yield TextLimit(text=f"No {label}", excludes=(label,))
    if limit := world.price_limits.get(person):
        yield PriceLimit(amount=Decimal(limit), currency="EUR")


def _convert_fact(fact: HiddenFact) -> Knowledge:
    """Convert a fact about a venue (its closure, its price or a feature) to a value for a profile."""
    if fact.closed:
        return Knowledge(subject=fact.venue, text="is closed", available=False)
    if fact.price is not None:
        return Knowledge(subject=fact.venue, price=Decimal(fact.price), currency="EUR")
    return Knowledge(subject=fact.venue, text=f"has {fact.feature}")


def build_request_fields(world: World) -> dict[str, Any]:
    """Return the `question` and `lists` of a room about the listed options."""
    return {"question": _QUESTIONS[world.topic], "lists": [build_list(world.topic, world.listed)]}


def read_label(winner: Option) -> str:
    """Return the winner's label, capitalised as in `OPTIONS` so that a `World` can rate it."""
    known = {label.casefold(): label for label in _CATEGORY_BY_LABEL}
    return known.get(winner.label.casefold(), winner.label)
