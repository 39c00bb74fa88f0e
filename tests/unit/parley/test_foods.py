# ruff: noqa: RUF001  people write in many scripts
"""Recognition and translation of food names."""

import pytest

from offline.text.foods import ENGLISH, FOOD, load_lexicons, translate_food, translate_foods

ALLERGENS = [
    {"wheat", "gluten"}, {"crustacean", "shellfish"}, {"egg"}, {"fish"}, {"peanut"}, {"soy"}, {"milk"}, {"nut"},
    {"sesame"}, {"mustard"},
]  # fmt: skip


@pytest.mark.parametrize("code", sorted(load_lexicons()))
def test_every_language_names_the_common_allergens(code: str) -> None:
    named = load_lexicons()[code].names
    assert [allergen for allergen in ALLERGENS if not allergen & named] == []


@pytest.mark.parametrize(
    ("option", "food"),
    [
        ("Nudeln mit Erdnüssen", " peanut "),
        ("Erdnussbutterbrot", " peanut butter  bread "),
        ("Wok de cacahuetes", " peanut "),
        ("Pierogi z mięsem", " meat "),
        ("Курица с рисом", " chicken "),
        ("花生面", " peanut "),
    ],
)
def test_food_in_option_is_translated(option: str, food: str) -> None:
    assert food in translate_foods(option)


def test_without_scope_ends_at_with() -> None:
    assert translate_foods("Nudeln ohne Käse mit Erdnüssen") == "nudeln ohne  , without cheese ,  mit  peanut "
    assert translate_foods("Glutenfreie Waffeln") == " gluten-free  waffeln"


def test_plant_milk_is_not_dairy() -> None:
    assert translate_foods("Curry au lait de coco") == "curry au  coconut milk "


@pytest.mark.parametrize("label", ["Pan-fried cod", "A walk in the park", "Not for me", "Susan's barbecue", "Latte"])
def test_false_friends_are_not_translated(label: str) -> None:
    assert translate_foods(label) == label


def test_ambiguous_name_translates_to_broadest_food() -> None:
    assert translate_food("fıstık") == "nut"
    assert translate_food("les noix") == "nut"


def test_other_names_are_unchanged() -> None:
    assert translate_food("loud music") == "loud music"
    assert translate_food("Käse und Wein") == "Käse und Wein"


def test_english_lexicon_recognises_foods() -> None:
    assert any(token.role == FOOD for token in load_lexicons()[ENGLISH].tokenise("allergic to peanuts"))
