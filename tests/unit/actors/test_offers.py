"""Wording wins no votes: what a label only mentions is not on offer."""

import pytest

from actors.matching.offers import offered
from actors.voting.stance import take_stance
from parley.ballots import Stance
from tests.unit.actors.cards import candidate, card, issue, proposal, said

SOUPS = [
    "Soup instead of pizza",
    "Soup (pizza is too expensive)",
    "Anything but pizza",
    "Tofu rather than pizza",
    "Rather soup than pizza",
    "no-pizza soup",
    "Soup, no pizza",
    "Soup, the pizza place is closed",
    "Soup because everybody knows pizza",
    "Soup (we had pizza yesterday)",
    "Instead of pizza, soup",
    "Soup instead of pasta, pizza or steak",
    "Suppe statt Pizza",
    "Lieber Suppe als Pizza",
    "Alles außer Pizza",
    "Suppe, weil Pizza zu teuer ist",
    "Suppe (die Pizzeria ist geschlossen)",
    "Soup over pizza",
    "Soup replaces pizza",
    "Forget pizza, soup it is",
    "Skip pizza, have soup",
    "Soup as good as pizza",
    "Soup from the pizza place",
    "Suppe ersetzt Pizza",
    "Vergiss Pizza, Suppe",
    "Suppe so gut wie Pizza",
]


def shares_a_word(a: str, b: str, /) -> float:
    """What an embedder does with a label that names a thing: it is near, whatever is said of it."""
    return 0.8 if set(a.lower().split()) & set(b.lower().replace("(", "").replace(")", "").split()) else 0.0


def stance_on(label: str, kind: str, thing: str, polarity: int) -> Stance:
    offered = issue("menu", label, "Salad")
    known = card(said(kind, thing, polarity, 1.0))
    return take_stance(known, candidate(label), proposal("What should we eat?", offered), shares_a_word)


@pytest.mark.parametrize("label", SOUPS)
def test_a_thing_that_is_mentioned_and_not_on_offer_neither_wins_nor_costs_votes(label: str) -> None:
    assert stance_on(label, "like", "pizza", 1).score == 2.5
    assert stance_on(label, "dislike", "pizza", -1).score == 2.5


@pytest.mark.parametrize("label", ["Pizza with soup", "Pizza (no onions)", "Soup, pizza", "Pizza instead of soup"])
def test_a_thing_that_is_on_offer_counts(label: str) -> None:
    assert stance_on(label, "like", "pizza", 1).score > 3.5


def test_what_somebody_cannot_have_is_found_in_an_explanation_and_not_in_what_was_replaced() -> None:
    assert stance_on("Cake (peanuts are in it)", "dealbreaker", "peanuts", -1).veto is not None
    assert stance_on("Cake instead of peanuts", "dealbreaker", "peanuts", -1).veto is None


@pytest.mark.parametrize(
    "label",
    ["Hotel (breakfast is included)", "Lake house, 1,200 euros", "Life is Beautiful", "Hotels cheaper than 100 euros"],
)
def test_what_only_describes_the_offer_stays(label: str) -> None:
    assert offered(label) == label


def test_where_one_eats_is_on_offer() -> None:
    assert offered("Dinner at the sushi place") == "Dinner at the sushi place"


@pytest.mark.parametrize("need", ["step-free", "step-free access", "wheelchair access"])
@pytest.mark.parametrize(
    ("label", "barred"),
    [
        ("Crypt bar, 14 steps, no elevator", True),
        ("Wine cellar, down a few steps", True),
        ("Old mill, three steps to the door, free entry", True),
        ("Attic, many steps and no lift", True),
        ("Old mill, three steps, ramp at the side", False),
        ("Gallery, 30 steps or a lift", False),
        ("Kiosk, ten steps from the tram", False),
        ("Garden room, no steps", False),
        ("Hall, one step-free entrance", False),
    ],
)
def test_steps_that_have_to_be_climbed_are_stairs(need: str, label: str, barred: bool) -> None:
    asked = proposal("Which venue?", issue("venue", label, "Library"))
    stance = take_stance(card(said("dealbreaker", need, 1, 1.0)), candidate(label), asked, lambda a, b: 0.0)
    assert (stance.veto is not None) == barred
