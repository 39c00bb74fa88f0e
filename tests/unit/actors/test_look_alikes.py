"""What only looks like a dealbreaker rules nothing out, while the thing itself does."""

import pytest

from actors.voting.positions import take_position
from parley.ballots import Stance
from tests.unit.actors.cards import card, everything_is_near, issue, proposal, said


def stances(thing: str, polarity: int, *labels: str, name: str = "choice") -> tuple[Stance, ...]:
    asked = proposal("Which?", issue(name, *labels))
    return take_position(card(said("dealbreaker", thing, polarity)), asked, everything_is_near).stances[0].stances


@pytest.mark.parametrize(
    ("refused", "vetoed", "allowed"),
    [
        ("water", "A day on the lake", "A quiz, red team against blue team"),
        ("on the water", "Canoeing", "Walk to a waterfall"),
        ("booze", "Cider", "Alcohol-free beer"),
        ("alcohol", "Single malt", "Malt biscuits"),
        ("two-stroke", "Mower, two-stroke, €300", "Mower, four-stroke, €2,100"),
        ("unheated pool", "Villa, unheated outdoor pools", "Villa, warm pool, unheated garage"),
        ("long walks", "Coast walk, long climb", "Short walk, long lunch"),
        ("boats", "Punting on the river", "Picnic by the river"),
        ("Katzen", "Hof mit Katzen", "Pension, keine Katzen"),
        ("Katzen", "Hof mit nicht wenigen Katzen", "Pension ohne Katzen"),
    ],
)
def test_a_refusal_vetoes_its_thing_alone(refused: str, vetoed: str, allowed: str) -> None:
    assert [bool(each.veto) for each in stances(refused, -1, vetoed, allowed)] == [True, False]


@pytest.mark.parametrize(
    ("needed", "lacking", "met"),
    [("Balkon", "Wohnung ohne Balkon", "Wohnung mit Balkon"), ("klappbar", "Tisch, nicht klappbar", "Tisch, klappbar")],
)
def test_what_german_says_is_not_there_meets_no_need(needed: str, lacking: str, met: str) -> None:
    without, there = stances(needed, 1, lacking, met)
    assert without.veto is not None
    assert there.score > 2.5


def test_who_keeps_a_diet_may_choose_among_fillings() -> None:
    one, several = stances("vegetarian", 1, "Tacos, beef and lentil filling", "Tacos, beef and lentil fillings")
    assert (bool(one.veto), bool(several.veto)) == (True, False)


def test_another_sort_of_the_same_thing_is_not_near_a_dealbreaker() -> None:
    (other,) = stances("shared room", -1, "Inn, double rooms")
    assert other.score == 2.5


@pytest.mark.parametrize("dish", ["Schnitzel, cheese filling", "Bolognese, ravioli with spinach filling"])
def test_one_filling_takes_the_meat_out_of_no_dish(dish: str) -> None:
    assert stances("vegetarian", 1, dish)[0].veto is not None


@pytest.mark.parametrize("label", ["Buffet with veggie and meat dishes", "Buffet with meat and veg options"])
def test_meatless_dishes_beside_others_are_a_choice_by_their_short_name_too(label: str) -> None:
    both, one = stances("vegetarian", 1, label, "Pie of meat and veg")
    assert both.veto is None
    assert one.veto is not None


@pytest.mark.parametrize(
    ("several", "one"),
    [
        ("Burgers and veggie burgers", "Steak and mushroom pie"),
        ("Ribs, bean chilli", "Ribs with bean chilli"),
        ("Chicken curry and chickpea curry", "Chicken, leek and chickpea curry"),
        ("Sausages, halloumi skewers and salad", "Sausages, potato salad"),
    ],
)
def test_a_meatless_main_dish_beside_the_meat_is_asked_about_and_not_vetoed(several: str, one: str) -> None:
    choice, dish = stances("vegetarian", 1, several, one)
    assert choice.veto is None and choice.unknowns
    assert dish.veto is not None


def test_a_meatless_dish_lifts_no_veto_of_what_else_is_served() -> None:
    assert stances("coeliac", 1, "Ribs, bread, bean stew")[0].veto is not None
    assert stances("vegan", 1, "Sausages, halloumi skewers")[0].veto is not None
