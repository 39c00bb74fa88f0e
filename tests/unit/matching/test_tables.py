"""Hard limits against the tables."""

from collections.abc import Iterator
from pathlib import Path
from typing import get_args

import pytest
from pydantic import TypeAdapter

from offline.matching.tables import LimitChecker
from offline.text.labels import read_label
from offline.text.subjects import list_subjects
from offline.text.tables import load_tables
from offline.text.topics import find_topics_by_list
from parley.attributes import TOPICS, AccessFeature, DietName, LimitStatus, Price
from parley.options import Dish, Expense, Facts, make_option
from parley.profile.access import AccessNeed
from parley.profile.food import Allergy, Diet
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from parley.rooms.question import RoomQuestion
from tests.profiles import make_profile
from tests.unit.matching.keyless import make_question

STATUSES = {"x": "violated", "?": "unknown", "o": "met"}
VALUES = TypeAdapter[ProfileValue](ProfileValue)


def check(value: ProfileValue, question: RoomQuestion) -> LimitStatus:
    profile = make_profile(value)
    [listed] = question.lists
    [subject] = list_subjects(question, listed)
    topics = TOPICS if listed.name == "Choice" else find_topics_by_list(question)[listed.name]
    return LimitChecker(profile, question, subject, topics).check(profile.limits[0])


def read_cases() -> Iterator[tuple[str, str]]:
    for block in Path(__file__).with_name("table_cases.txt").read_text(encoding="utf-8").split("\n\n")[1:]:
        limit, *lines = block.splitlines()
        yield from ((limit, line) for line in lines)


@pytest.mark.parametrize(("limit", "line"), list(read_cases()))
def test_table_cases(limit: str, line: str) -> None:
    name, _, label = line[2:].rpartition(" > ")
    assert check(VALUES.validate_json(limit), make_question(label, name=name or "Choice")) == STATUSES[line[0]]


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
    statuses = [check(Allergy(allergen=allergen), make_question(label)) for label in (dish, "Watermelon")]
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


@pytest.mark.parametrize(
    "value", [Allergy(allergen="kiwi"), Diet(name="halal"), AccessNeed(need="step_free"), PriceLimit(amount=5)]
)
def test_a_date_meets_constraints_of_other_topics(value: ProfileValue) -> None:
    assert check(value, make_question("Sat 13 May", name="Dinner", kind="times")) == "met"


def test_the_remarks_and_dishes_of_an_option_are_read_too() -> None:
    stew = Facts(dishes=[Dish(label="Stew", contains=["groundnuts"])])
    options = [make_option("Ndole"), make_option("Ndole", stew), make_option("Ndole\nwith peanuts")]
    statuses = [check(Allergy(allergen="peanut"), make_question(option)) for option in options]
    assert statuses == ["unknown", "violated", "violated"]


@pytest.mark.parametrize(("label", "status"), [("Sushi", "violated"), ("Hotel", "met"), ("Zibbo", "unknown")])
def test_a_price_limit_applies_to_its_category(label: str, status: str) -> None:
    option = make_option(label, Facts(costs=[Expense(label=label, price=Price(amount=90))]))
    assert check(PriceLimit(amount=30, category="food"), make_question(option)) == status


@pytest.mark.parametrize(("label", "name"), [("Rice 🥜", "Menu"), ("Rice 🥮", "Menu"), ("Peanut tasting", "Theme")])
def test_a_symbol_or_a_theme_does_not_hide_an_allergen(label: str, name: str) -> None:
    assert check(Allergy(allergen="peanut"), make_question(label, name=name)) != "met"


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
    assert [limit for limit in (*allergies, *diets) if check(limit, make_question(dish, name="Dinner")) == "met"] == []


@pytest.mark.parametrize("dish", ["Fideos con cacahuetes", "Erdnusssuppe ohne Sahne", "花生面", "Арахис"])
def test_a_foreign_dish_brings_a_question_whatever_its_list_is_called(dish: str) -> None:
    assert check(Allergy(allergen="peanut"), make_question(dish, name="Zibbo")) == "unknown"
