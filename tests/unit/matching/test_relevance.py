"""Without an LLM, a person is asked only about the limits that bear on an option."""

import pytest

from offline.matching.tables import LimitChecker
from offline.text.subjects import list_subjects
from offline.text.topics import find_topics_by_list
from parley.attributes import LimitStatus
from parley.profile.access import AccessNeed
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity
from parley.rooms.question import RoomQuestion
from tests.profiles import make_profile
from tests.unit.matching.keyless import make_question
from tests.unit.parley.questions import add_option, configure

PEANUTS = Allergy(allergen="peanut")
WHEELCHAIR = AccessNeed(need="step_free")
LIMITS: dict[str, ProfileValue] = {
    "allergy": PEANUTS,
    "diet": Diet(name="vegetarian"),
    "access": WHEELCHAIR,
    "cats": Allergy(allergen="cats"),
    "price": PriceLimit(amount=30),
    "hours": Capacity(amount=2, per="week"),
    "flying": TextLimit(text="I do not fly", topic="travel", excludes=("flying",)),
    "dawn": TextLimit(text="I milk at dawn", topic="time"),
    "back": TextLimit(text="My back cannot take any strain"),
    "lift": Conditional(subject="the lake", condition="somebody drives me"),
}


def check(question: RoomQuestion, label: str, *values: ProfileValue) -> list[LimitStatus]:
    profile = make_profile(*values)
    [listed] = question.lists
    [subject] = (subject for subject in list_subjects(question, listed) if subject.label == label)
    checker = LimitChecker(profile, question, subject, find_topics_by_list(question)[listed.name])
    return [checker.check(limit) for limit in profile.limits]


@pytest.mark.parametrize(
    ("question", "label", "asked"),
    [
        ("Film: Paddington 3 / Alien / Knives Out", "Alien", ""),
        ("Which film: Chicken Run or Alien?", "Chicken Run", ""),
        ("React Native, Flutter or just a PWA?", "React Native", ""),
        ("Name for the team: Quizzly Bears or Les Quizerables?", "Quizzly Bears", ""),
        ("Sage green or off-white?", "Sage green", ""),
        ("Ndole or pizza?", "Ndole", "allergy diet back"),
        ("Dinner: Roma or Lotus?", "Roma", "allergy diet access cats price flying back lift"),
        ("Which: Carrying slabs or Sowing?", "Carrying slabs", "hours back"),
        ("Zorbing or bowling?", "Bowling", "access price back lift"),
    ],
)
def test_only_limits_that_bear_on_an_option_raise_a_doubt(question: str, label: str, asked: str) -> None:
    parsed = configure(question).question
    (label,) = (listed for listed in parsed.list_labels() if listed.casefold() == label.casefold())
    checks = zip(LIMITS, check(parsed, label, *LIMITS.values()), strict=True)
    assert [name for name, status in checks if status != "met"] == asked.split()


@pytest.mark.parametrize(("topics", "status"), [((), "met"), (("place",), "met"), (("food",), "unknown")])
def test_the_organiser_can_say_that_it_is_about_food(topics: tuple[str, ...], status: str) -> None:
    (found,) = check(configure("Which: Zibbo or Kwarkoo?", topics=topics).question, "Kwarkoo", PEANUTS)
    assert found == status


@pytest.mark.parametrize(
    ("value", "label"),
    [
        (PEANUTS, "Peanuts Forever"),
        (Diet(name="gluten_free"), "Wheat Kings"),
        (Diet(name="vegan"), "Steak"),
        (WHEELCHAIR, "Caving"),
    ],
)
def test_what_the_tables_find_vetoes_whatever_the_topics(value: ProfileValue, label: str) -> None:
    (found,) = check(configure(f"Which: {label} or Zibbo?", topics=()).question, label, value)
    assert found == "violated"


def test_an_unknown_dish_that_is_added_to_a_dinner_brings_a_question() -> None:
    (found,) = check(add_option(configure("Pizza or sushi?").question, "Ndole"), "Ndole", PEANUTS)
    assert found == "unknown"


def test_a_long_description_hides_no_likely_allergen() -> None:
    label = "A fragrant curry simmered patiently overnight according to Priya's treasured notebook"
    assert check(make_question(label, text="Dinner?"), label, PEANUTS) == ["unknown"]


@pytest.mark.parametrize(
    ("question", "label"),
    [
        ("Which?", "Teachers are paid peanuts"),
        ("What about school lunch?", "Kitchen staff are paid peanuts although society depends on them"),
        ("Which?", "peanut satay"),
        ("Dinner?", "Priya's peanut stew"),
    ],
)
def test_a_named_allergen_is_never_cleared_although_it_may_be_an_idiom(question: str, label: str) -> None:
    assert check(make_question(label, text=question), label, PEANUTS) == ["violated"]


def test_two_partly_known_dishes_make_a_room_about_food() -> None:
    parsed = configure("Chicken Kiev or Lobster Thermidor?").question
    [peanuts] = check(parsed, "Chicken Kiev", PEANUTS)
    assert peanuts == "unknown"
