"""Generate worlds in four families. Draws are only ever rejected by their true utilities, never by a room's result."""

from collections.abc import Callable, Iterable
from dataclasses import replace
from random import Random

from scenarios.worlds.world import HiddenFact, World

DAYS = ["2026-01-15", "2026-01-16", "2026-01-17", "2026-01-18"]
VENUES = ["Casa Verde", "The Anchor", "Bellini", "Old Mill", "Lume", "Kestrel", "Pavilion Nine", "Marlowe"]
_PEOPLE = ["ana", "ben", "cleo", "dan", "eve", "finn"]
_FEATURES = ["live jazz", "garden terrace", "fireplace", "sea view", "quiz night", "dance floor", "loud television"]
OPTIONS = {
    "activity": ["Bowling", "Hiking", "Karaoke", "Climbing", "Pottery", "Cinema", "Kayaking", "Chess", "Yoga", "Golf"],
    "dinner": ["Pizza", "Sushi", "Tacos", "Curry", "Falafel", "Ramen", "Paella", "Burgers", "Fondue", "Dumplings"],
    "place": VENUES,
}


def _draw_tastes(rng: Random, labels: Iterable[str], low: float = -1, high: float = 1) -> dict[str, float]:
    return {label: round(rng.uniform(low, high), 2) for label in labels}


def _draw_world(rng: Random, issue: str = "", low: float = -1, high: float = 1) -> World:
    """Three to six people with independent tastes for two to four options."""
    issue = issue or rng.choice(list(OPTIONS))
    labels = rng.sample(OPTIONS[issue], rng.randint(2, 4))
    people = rng.sample(_PEOPLE, rng.randint(3, 6))
    return World({issue: labels}, {person: _draw_tastes(rng, labels, low, high) for person in people})


def _draw_venues(rng: Random) -> tuple[World, str]:
    """Return venues that people mostly like, and the one that looks best."""
    world = _draw_world(rng, "place", low=-0.2)
    return world, world.find_optimum()[0]


def closed_venue(rng: Random) -> World:
    """One person knows that the favourite is closed."""
    world, favourite = _draw_venues(rng)
    return replace(world, facts=[HiddenFact(rng.choice(world.people), favourite, closed=True)])


def hidden_price(rng: Random) -> World:
    """One person knows all prices. The favourite is over another person's limit."""
    world, favourite = _draw_venues(rng)
    (knower, payer), limit = rng.sample(world.people, 2), rng.randint(20, 50)
    prices = {each: rng.randint(10, limit) for each in world.listed["place"]} | {favourite: limit + rng.randint(1, 40)}
    facts = [HiddenFact(knower, venue, price=price) for venue, price in prices.items()]
    return replace(world, facts=facts, price_limits={payer: limit})


def scattered_facts(rng: Random) -> World:
    """Each fact is known to one person, and together they change the best venue (Stasser and Titus, 1985)."""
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
    """Two people have opposite tastes in places. One cares more about the day."""
    (one, other), venues = rng.sample(_PEOPLE, 2), rng.sample(VENUES, len(DAYS))
    strong, scale = _draw_tastes(rng, venues), rng.uniform(0.2, 0.6)
    weak = {venue: round(-scale * taste, 2) for venue, taste in strong.items()}
    days = dict(zip(rng.sample(DAYS, len(DAYS)), (0.8, 0, -0.8, -0.8), strict=True))
    opposed = {day: -taste / 2 for day, taste in days.items()}
    return World({"place": venues, "day": DAYS}, {one: strong | opposed, other: weak | days})


def different_priorities(rng: Random) -> World:
    """Two to five people decide three issues, and each cares most about one."""
    world = World({issue: rng.sample(labels, 4) for issue, labels in OPTIONS.items()}, {})
    for person in rng.sample(_PEOPLE, rng.randint(2, 5)):
        world.tastes[person] = {}
        for labels, strength in zip(world.listed.values(), rng.sample((1, 0.5, 0.25), 3), strict=True):
            world.tastes[person] |= _draw_tastes(rng, labels, -strength, strength)
    return world


def _draw_camps(rng: Random) -> World:
    """Each person likes one option and dislikes the others."""
    world = _draw_world(rng, high=-0.2)
    [labels] = world.listed.values()
    for number, tastes in enumerate(world.tastes.values()):
        tastes |= _draw_tastes(rng, [labels[number % len(labels)]], low=0.5)
    return world


def _add_unlisted(rng: Random, world: World) -> World:
    """Add four options with independent tastes, so a person's own favourite is often bad for the group."""
    [(issue, labels)] = world.listed.items()
    unlisted = rng.sample([each for each in OPTIONS[issue] if each not in labels], 4)
    tastes = {person: own | _draw_tastes(rng, unlisted) for person, own in world.tastes.items()}
    return replace(world, unlisted=unlisted, tastes=tastes)


def _hide_best_option(rng: Random, listed: World) -> World:
    while True:
        world = _add_unlisted(rng, listed)
        if (best := world.find_optimum())[0] in world.unlisted and world.is_agreeable(best):
            return world


def opposed_camps(rng: Random) -> World:
    """Somebody dislikes each listed option."""
    return _hide_best_option(rng, _draw_camps(rng))


def all_refused(rng: Random) -> World:
    """Each listed option is impossible for somebody."""
    world = _draw_world(rng)
    refusals = [(rng.choice(world.people), label) for labels in world.listed.values() for label in labels]
    return _hide_best_option(rng, replace(world, refusals=refusals))


def lukewarm(rng: Random) -> World:
    """Nobody feels strongly about the listed options."""
    return _hide_best_option(rng, _draw_world(rng, low=-0.2, high=0.4))


def nothing_hidden(rng: Random) -> World:
    """The ballots hold all there is to know."""
    return _draw_world(rng)


def worse_alternatives(rng: Random) -> World:
    """People could propose other options, but the best one is listed."""
    while True:
        world = _add_unlisted(rng, rng.choice((_draw_camps, _draw_world))(rng))
        if world.find_optimum()[0] not in world.unlisted:
            return world


def irrelevant_facts(rng: Random) -> World:
    """People know of closed venues that are not listed."""
    world, _ = _draw_venues(rng)
    closed = rng.sample([each for each in VENUES if each not in world.listed["place"]], 2)
    facts = [HiddenFact(rng.choice(world.people), venue, closed=True) for venue in closed]
    return replace(world, facts=facts)


FAMILIES: dict[str, tuple[Callable[[Random], World], ...]] = {
    "hidden_profile": (closed_venue, scattered_facts, hidden_price),
    "trade": (day_against_place, different_priorities),
    "unlisted": (opposed_camps, all_refused, lukewarm),
    "control": (nothing_hidden, worse_alternatives, irrelevant_facts),
}


def generate_world(family: str, rng: Random) -> World:
    """Draw one of the family's variants, and a world of it."""
    return rng.choice(FAMILIES[family])(rng)
