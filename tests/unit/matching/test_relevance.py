"""Without an LLM, a person is asked only about the limits that bear on an option."""

import pytest

from actors.rating.checks import list_match_options
from offline.matching.tables import screen_option
from offline.text.topics import find_topics_by_issue
from parley.attributes import LimitCheck
from parley.profile.access import AccessNeed
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity
from parley.rooms.question import RoomQuestion
from tests.profiles import make_profile
from tests.unit.matching.requests import make_option, make_request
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


def check(question: RoomQuestion, label: str, *values: ProfileValue) -> list[LimitCheck]:
    (option,) = (
        candidate for candidate in list_match_options(question.issues[0]).values() if candidate.candidate.label == label
    )
    request = make_request(make_profile(*values), question=question.question, topics=find_topics_by_issue(question))
    return screen_option(request, option, request.profile.limits)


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
    proposal = configure(question).proposal
    (label,) = (listed for listed in proposal.list_labels() if listed.casefold() == label.casefold())
    checks = zip(LIMITS, check(proposal, label, *LIMITS.values()), strict=True)
    assert [name for name, check in checks if check.status != "met"] == asked.split()


@pytest.mark.parametrize(("topics", "status"), [((), "met"), (("place",), "met"), (("food",), "unknown")])
def test_the_organiser_decides_whether_it_is_about_food(topics: tuple[str, ...], status: str) -> None:
    (found,) = check(configure("Which: Mafe or Yassa?", topics=topics).proposal, "Yassa", PEANUTS)
    assert found.status == status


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
    (found,) = check(configure(f"Which: {label} or Zibbo?", topics=()).proposal, label, value)
    assert found.status == "violated"


def test_an_unknown_dish_that_is_added_to_a_dinner_brings_a_question() -> None:
    (found,) = check(add_option(configure("Pizza or sushi?").proposal, "Ndole"), "Ndole", PEANUTS)
    assert (found.status, bool(found.question)) == ("unknown", True)


def test_a_long_description_hides_no_likely_allergen() -> None:
    option = make_option("A fragrant curry simmered patiently overnight according to Priya's treasured notebook")
    request = make_request(make_profile(PEANUTS), option)
    [found] = screen_option(request, option, request.profile.limits)
    assert found.status == "unknown"


@pytest.mark.parametrize(
    ("value", "question", "label", "is_asked"),
    [
        (WHEELCHAIR, "Which?", "Police should step in", True),
        (PEANUTS, "Which?", "Teachers are paid peanuts", True),
        (PEANUTS, "What about school lunch?", "Kitchen staff are paid peanuts although society depends on them", True),
        (PEANUTS, "Which?", "peanut satay", False),
        (PEANUTS, "Dinner?", "Priya's peanut stew", False),
    ],
)
def test_veto_of_a_possible_idiom_has_a_question(
    value: ProfileValue, question: str, label: str, is_asked: bool
) -> None:
    option = make_option(label)
    request = make_request(make_profile(value), option, question=question)
    [found] = screen_option(request, option, request.profile.limits)
    assert (found.status, bool(found.question)) == ("violated", is_asked)


def test_two_partly_known_dishes_make_a_room_about_food() -> None:
    proposal = configure("Chicken Kiev or Lobster Thermidor?").proposal
    [peanuts] = check(proposal, "Chicken Kiev", PEANUTS)
    assert peanuts.status == "unknown"
