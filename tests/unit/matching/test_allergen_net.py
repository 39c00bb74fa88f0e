"""The one rule on words beside an LLM: a dish that names a person's allergen is not cleared unasked."""

import pytest

from actors.representing.judging.facts import names_allergen


@pytest.mark.parametrize(
    ("allergen", "label", "is_named"),
    [
        ("sesame seeds", "Sesame noodles", True),
        ("cow's milk", "Milk pudding", True),
        ("peanut", "Peanutbutter cake", True),
        ("nuts", "Hazelnut tart", True),
        ("egg", "Eggnog", True),
        ("soy", "Soybean salad", True),
        ("nuts", "Nutloaf", True),
        ("nuts", "Mash with nutmeg", False),
        ("raw eggplant", "Eggplant salad", True),
        ("peanut", "Peanut stew", True),
        ("芝麻", "芝麻面", True),
        ("芝麻", "麻婆豆腐", False),
        ("egg", "Veggie burger", False),
        ("nuts and seeds", "Fish and chips", False),
    ],
)
def test_a_dish_names_an_allergen(allergen: str, label: str, is_named: bool) -> None:
    assert names_allergen(label, allergen) == is_named
