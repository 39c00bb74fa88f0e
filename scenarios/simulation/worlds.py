"""Generated decisions: the truth about each, their four families, and how one is played in the product's room."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from itertools import product
from math import prod
from random import Random
from statistics import fmean
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from parley.attributes import Category
from parley.issues.request import IssueRequest, OptionRequest
from parley.journal import NewEvent
from parley.options import Option
from parley.profile.conditions import TextLimit
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.schedule import Interval, span_days
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import NOW, build_profile_event

NEUTRAL = 0.5

type Labels = tuple[str, ...]
"""What a group chooses: a label for each issue."""

DAYS = ["2026-01-15", "2026-01-16", "2026-01-17", "2026-01-18"]
VENUES = ["Casa Verde", "The Anchor", "Bellini", "Old Mill", "Lume", "Kestrel", "Pavilion Nine", "Marlowe"]
_PEOPLE = ["ana", "ben", "cleo", "dan", "eve", "finn"]
_FEATURES = ["live jazz", "garden terrace", "fireplace", "sea view", "quiz night", "dance floor", "loud television"]
OPTIONS = {
    "activity": ["Bowling", "Hiking", "Karaoke", "Climbing", "Pottery", "Cinema", "Kayaking", "Chess", "Yoga", "Golf"],
    "dinner": ["Pizza", "Sushi", "Tacos", "Curry", "Falafel", "Ramen", "Paella", "Burgers", "Fondue", "Dumplings"],
    "place": VENUES,
}

_QUESTIONS = {"activity": "What shall we do?", "dinner": "What shall we eat?", "place": "Where?", "day": "Which day?"}
_CATEGORIES: dict[str, Category] = {"activity": "activity", "dinner": "food", "place": "place"}
_CATEGORY_BY_LABEL = {label: _CATEGORIES[issue] for issue, labels in OPTIONS.items() for label in labels}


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
        listed: By issue, the options that the question names.
        tastes: By person and option or feature, from -1 to 1.
        unlisted: Further options for the first issue, which only people's profiles name.
        refusals: Pairs of a person and an option that is impossible for them.
        price_limits: In euros, by person.
    """

    listed: dict[str, list[str]]
    tastes: dict[str, dict[str, float]]
    unlisted: list[str] = field(default_factory=list)
    facts: list[HiddenFact] = field(default_factory=list)
    refusals: list[tuple[str, str]] = field(default_factory=list)
    price_limits: dict[str, int] = field(default_factory=dict)

    @property
    def people(self) -> list[str]:
        """The participants' IDs."""
        return list(self.tastes)

    def rate_option(self, person: str, label: str) -> float:
        """Return the person's taste for an option together with its features, scaled to 0.05-0.95."""
        features = [fact.feature for fact in self.facts if fact.venue == label and fact.feature]
        taste = sum(self.tastes[person][part] for part in [label, *features])
        return NEUTRAL + 0.45 * max(-1.0, min(1.0, taste))

    def compute_utility(self, person: str, result: Labels) -> float:
        """Return the person's mean rating of a result's options; 0 if it is empty, unknown or impossible for them."""
        if not result or any(label not in known for label, known in zip(result, self._options, strict=True)):
            return 0.0
        if not all(self._is_possible(person, label) for label in result):
            return 0.0
        return fmean(self.rate_option(person, label) for label in result)

    def compute_nash_welfare(self, result: Labels) -> float:
        """Return the geometric mean of everybody's utility."""
        return prod(self.compute_utility(person, result) for person in self.people) ** (1 / len(self.people))

    def is_agreeable(self, result: Labels) -> bool:
        """Return whether the result is possible for everybody and nobody dislikes it."""
        return all(self.compute_utility(person, result) >= NEUTRAL for person in self.people)

    def find_optimum(self) -> Labels:
        """Return the result with the highest Nash welfare."""
        return max(product(*self._options), key=self.compute_nash_welfare)

    @property
    def _options(self) -> list[list[str]]:
        """The labels that can be chosen for each issue, including the unlisted ones."""
        first, *others = self.listed.values()
        return [[*first, *self.unlisted], *others]

    def _is_possible(self, person: str, label: str) -> bool:
        """Return whether an option is open, within the person's price limit and not refused by them."""
        if (person, label) in self.refusals:
            return False
        limit = self.price_limits.get(person, float("inf"))
        return not any(fact.closed or (fact.price or 0) > limit for fact in self.facts if fact.venue == label)


def _draw_tastes(rng: Random, labels: Iterable[str], low: float = -1, high: float = 1) -> dict[str, float]:
    """Draw a taste for each label, uniformly between `low` and `high`."""
    return {label: round(rng.uniform(low, high), 2) for label in labels}


def _draw_world(rng: Random, issue: str = "", low: float = -1, high: float = 1) -> World:
    """Draw three to six people with independent tastes, from `low` to `high`, for two to four options of one issue.

    An empty `issue` is chosen at random.
    """
    issue = issue or rng.choice(list(OPTIONS))
    labels = rng.sample(OPTIONS[issue], rng.randint(2, 4))
    people = rng.sample(_PEOPLE, rng.randint(3, 6))
    return World({issue: labels}, {person: _draw_tastes(rng, labels, low, high) for person in people})


def _draw_venues(rng: Random) -> tuple[World, str]:
    """Draw a world of venues that people mostly like, and return it with the best venue before any hidden facts."""
    world = _draw_world(rng, "place", low=-0.2)
    return world, world.find_optimum()[0]


def closed_venue(rng: Random) -> World:
    """Draw a world in which one person knows that the favourite is closed."""
    world, favourite = _draw_venues(rng)
    return replace(world, facts=[HiddenFact(rng.choice(world.people), favourite, closed=True)])


def hidden_price(rng: Random) -> World:
    """Draw a world in which one person knows all prices, and the favourite is over another person's limit."""
    world, favourite = _draw_venues(rng)
    knower, payer = rng.sample(world.people, 2)
    limit = rng.randint(20, 50)
    prices = {venue: rng.randint(10, limit) for venue in world.listed["place"]}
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
            world.facts.append(HiddenFact(rng.choice(world.people), rng.choice(world.listed["place"]), feature=feature))
            shared = rng.uniform(-0.6, 0.6)
            for tastes in world.tastes.values():
                tastes |= _draw_tastes(rng, [feature], shared - 0.3, shared + 0.3)
        if world.find_optimum() != apparent:
            return world


def day_against_place(rng: Random) -> World:
    """Draw a world in which two people have opposite tastes. One cares more about the place, one about the day."""
    minds_place, minds_day = rng.sample(_PEOPLE, 2)
    venues = rng.sample(VENUES, len(DAYS))
    strong = _draw_tastes(rng, venues)
    scale = rng.uniform(0.2, 0.6)
    weak = {venue: round(-scale * taste, 2) for venue, taste in strong.items()}

    days = dict(zip(rng.sample(DAYS, len(DAYS)), (0.8, 0, -0.8, -0.8), strict=True))
    opposed = {day: -taste / 2 for day, taste in days.items()}
    return World({"place": venues, "day": DAYS}, {minds_place: strong | opposed, minds_day: weak | days})


def different_priorities(rng: Random) -> World:
    """Draw a world in which two to five people decide three issues, and each cares most about one."""
    world = World({issue: rng.sample(labels, 4) for issue, labels in OPTIONS.items()}, {})
    for person in rng.sample(_PEOPLE, rng.randint(2, 5)):
        world.tastes[person] = {}
        for labels, strength in zip(world.listed.values(), rng.sample((1, 0.5, 0.25), 3), strict=True):
            world.tastes[person] |= _draw_tastes(rng, labels, -strength, strength)
    return world


def _draw_camps(rng: Random) -> World:
    """Draw a world in which each person likes one option and dislikes the others."""
    world = _draw_world(rng, high=-0.2)
    [labels] = world.listed.values()
    for number, tastes in enumerate(world.tastes.values()):
        tastes |= _draw_tastes(rng, [labels[number % len(labels)]], low=0.5)
    return world


def _add_unlisted(rng: Random, world: World) -> World:
    """Return a copy of the world with four more options, which the question does not name.

    Tastes for them are independent, so a person's own favourite is often bad for the group.
    """
    [(issue, labels)] = world.listed.items()
    unlisted = rng.sample([label for label in OPTIONS[issue] if label not in labels], 4)
    tastes = {person: own | _draw_tastes(rng, unlisted) for person, own in world.tastes.items()}
    return replace(world, unlisted=unlisted, tastes=tastes)


def _hide_best_option(rng: Random, listed: World) -> World:
    """Add unlisted options, drawing them again until one of them is the best result and agreeable to all."""
    while True:
        world = _add_unlisted(rng, listed)
        best = world.find_optimum()
        if best[0] in world.unlisted and world.is_agreeable(best):
            return world


def opposed_camps(rng: Random) -> World:
    """Draw a world in which somebody dislikes each listed option, and the best one is unlisted."""
    return _hide_best_option(rng, _draw_camps(rng))


def all_refused(rng: Random) -> World:
    """Draw a world in which each listed option is impossible for somebody, and the best one is unlisted."""
    world = _draw_world(rng)
    refusals = [(rng.choice(world.people), label) for labels in world.listed.values() for label in labels]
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
        if world.find_optimum()[0] not in world.unlisted:
            return world


def irrelevant_facts(rng: Random) -> World:
    """Draw a world in which people know of closed venues that are not listed."""
    world, _ = _draw_venues(rng)
    closed = rng.sample([venue for venue in VENUES if venue not in world.listed["place"]], 2)
    facts = [HiddenFact(rng.choice(world.people), venue, closed=True) for venue in closed]
    return replace(world, facts=facts)


FAMILIES: dict[str, tuple[Callable[[Random], World], ...]] = {
    "hidden_profile": (closed_venue, scattered_facts, hidden_price),
    "trade": (day_against_place, different_priorities),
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
        if label not in DAYS:
            yield Preference(subject=label, score=taste, category=_CATEGORY_BY_LABEL.get(label))
        elif taste:  # the form has no field for how much a day matters
            yield Availability(state="preferred" if taste > 0 else "avoided", intervals=(_span_day(label),))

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


def _span_day(label: str) -> Interval:
    """Return the whole UTC day that an ISO date names."""
    day = date.fromisoformat(label)
    return span_days(day, day, ZoneInfo("UTC"))


def _build_issue(name: str, labels: Sequence[str]) -> IssueRequest:
    """Build an issue with these options: days if it is called "day", and otherwise a plain choice."""
    if name != "day":
        return IssueRequest(name=name, kind="choice", options=tuple(OptionRequest(label=label) for label in labels))
    days = (OptionRequest(label=day, start=_span_day(day).start, end=_span_day(day).end) for day in labels)
    return IssueRequest(name=name, kind="day", options=tuple(days))


def build_request_fields(world: World) -> dict[str, Any]:
    """Return the `question` and `issues` of a room about the listed options."""
    issues = [_build_issue(name, labels) for name, labels in world.listed.items()]
    return {"question": " ".join(_QUESTIONS[name] for name in world.listed), "issues": issues}


def read_result(winner: Option) -> Labels:
    """Return the winner's label for each issue, capitalised as in `OPTIONS` so that a `World` can rate it."""
    known = {label.casefold(): label for label in _CATEGORY_BY_LABEL}
    return tuple(known.get(choice.label.casefold(), choice.label) for choice in winner.choices)
