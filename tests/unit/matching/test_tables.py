"""Hard limits against the tables."""

from collections.abc import Iterator
from pathlib import Path
from typing import get_args

import pytest
from pydantic import TypeAdapter

from offline.matching.tables import screen_option
from offline.text.labels import read_label
from offline.text.tables import load_tables
from offline.text.topics import find_topics_by_issue
from parley.attributes import AccessFeature, DietName, LimitCheck
from parley.issues.choice import ChoiceIssue
from parley.profile.access import AccessNeed
from parley.profile.food import Allergy, Diet
from parley.profile.matching import MatchOption
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from parley.rooms.question import RoomQuestion
from tests.profiles import NOW, make_profile
from tests.unit.matching.requests import make_option, make_request

STATUSES = {"x": "violated", "?": "unknown", "o": "met"}
VALUES = TypeAdapter[ProfileValue](ProfileValue)


def check(value: ProfileValue, option: MatchOption) -> LimitCheck:
    profile = make_profile(value)
    issue = ChoiceIssue(name=option.issue, candidates=(option.candidate,))
    question = RoomQuestion(
        id="p", room="r", project="p", question="Which?", issues=(issue,), participants=(), asked_at=NOW
    )
    topics = {} if option.issue == "Choice" else find_topics_by_issue(question)
    return screen_option(make_request(profile, topics=topics), option, profile.limits)[0]


def read_cases() -> Iterator[tuple[str, str]]:
    for block in Path(__file__).with_name("table_cases.txt").read_text(encoding="utf-8").split("\n\n")[1:]:
        limit, *lines = block.splitlines()
        yield from ((limit, line) for line in lines)


@pytest.mark.parametrize(("limit", "line"), list(read_cases()))
def test_table_cases(limit: str, line: str) -> None:
    issue, _, label = line[2:].rpartition(" > ")
    assert check(VALUES.validate_json(limit), make_option(label, issue or "Choice")).status == STATUSES[line[0]]


@pytest.mark.parametrize(
    ("allergen", "dish"),
    {
        "gluten": "Seitan", "crustaceans": "Scampi", "eggs": "Pavlova", "fish": "Puttanesca", "peanuts": "Pad thai",
        "soybeans": "Miso soup", "milk": "Korma", "tree nuts": "Marzipan", "celery": "Waldorf salad",
        "mustard": "Piccalilli", "sesame": "Hummus", "sulphites": "Prosecco", "lupin": "Lupini", "molluscs": "Calamari",
        "cacahuetes": "Satay", "leche": "Margherita pizza", "Nüsse": "Baklava",
    }.items(),
)  # fmt: skip
def test_each_major_allergen_is_found_where_it_is_not_named(allergen: str, dish: str) -> None:
    statuses = [check(Allergy(allergen=allergen), make_option(label)).status for label in (dish, "Watermelon")]
    assert statuses == ["violated", "met"]


def test_the_tables_are_consistent() -> None:
    tables = load_tables()
    assert set(tables.diets) == set(get_args(DietName))
    assert set(tables.access) == set(get_args(AccessFeature))
    used = [
        *(diet.excludes | diet.doubts for diet in tables.diets.values()),
        *(x for row in tables.access.values() for x in row),
    ]
    assert frozenset[str]().union(*used) <= tables.sections.keys()
    assert not tables.terms.keys() & tables.roles.keys()


def test_every_term_is_read_as_itself() -> None:
    assert [term for term in load_tables().sections if read_label(term).terms != {term}] == []


def test_an_unknown_asks_about_the_need_and_the_option() -> None:
    question = check(Allergy(allergen="peanut"), make_option("Ndole")).question
    assert question == 'Does "Ndole" work for you, given "Allergic to peanut"?'


@pytest.mark.parametrize(
    "value", [Allergy(allergen="kiwi"), Diet(name="halal"), AccessNeed(need="step_free"), PriceLimit(amount=5)]
)
def test_a_date_meets_constraints_of_other_topics(value: ProfileValue) -> None:
    assert check(value, make_option("Sat 13 May", "Dinner", "time")).status == "met"


def test_stated_attributes_settle_an_unknown_but_never_lift_a_hit() -> None:
    allergy = Allergy(allergen="peanut")
    stated = {"free_from": ["nuts"]}
    assert check(allergy, make_option("Ndole", attributes=stated)).status == "met"
    assert check(allergy, make_option("Ndole", attributes={"contains": ["groundnuts"]})).status == "violated"
    satay = check(allergy, make_option("Satay", attributes=stated))
    assert (satay.status, bool(satay.question)) == ("violated", True)


@pytest.mark.parametrize(("label", "status"), [("Sushi", "violated"), ("Hotel", "met"), ("Zibbo", "unknown")])
def test_a_price_limit_applies_to_its_category(label: str, status: str) -> None:
    option = make_option(label, attributes={"prices": [{"amount": 90}]})
    assert check(PriceLimit(amount=30, category="food"), option).status == status


@pytest.mark.parametrize(("label", "issue"), [("Rice 🥜", "Menu"), ("Rice 🥮", "Menu"), ("Peanut tasting", "Theme")])
def test_a_symbol_or_a_theme_does_not_hide_an_allergen(label: str, issue: str) -> None:
    assert check(Allergy(allergen="peanut"), make_option(label, issue)).status != "met"


@pytest.mark.parametrize(
    "dish",
    [
        "Butterkekse", "Honigkuchen", "Kaassoufflé", "Ostkaka", "Juustokakku", "Сырники", "Τυρόπιτα", "Sütlaç",
        "계란말이", "Rice bowl", "Cheese board", "Garlic mushrooms", "Banana boat", "Ginger nuts", "Custard creams",
        "Eggplant parmesan", "Italian saltimbocca", "French dip",
    ],
)  # fmt: skip
def test_a_foreign_or_partly_known_dish_clears_no_limit(dish: str) -> None:
    allergies = [Allergy(allergen=name) for name in ("wheat", "egg", "milk", "peanut", "sesame", "fish")]
    diets = [Diet(name=name) for name in get_args(DietName)]
    assert [limit for limit in (*allergies, *diets) if check(limit, make_option(dish, "Dinner")).status == "met"] == []


@pytest.mark.parametrize("dish", ["Fideos con cacahuetes", "Erdnusssuppe ohne Sahne", "花生面", "Арахис"])
def test_a_foreign_dish_brings_a_question_whatever_its_issue_is_called(dish: str) -> None:
    assert check(Allergy(allergen="peanut"), make_option(dish, "Zibbo")).status == "unknown"
