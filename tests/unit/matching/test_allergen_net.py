"""The one rule on words beside an LLM: a dish that names a person's allergen is not cleared unasked."""

import pytest

from actors.matching.limits import check_dish
from parley.attributes import Category, OptionAttributes
from parley.options import Candidate
from parley.profile.food import Allergy
from tests.profiles import make_entry


@pytest.mark.parametrize(
    ("allergen", "label", "category", "is_named"),
    [
        ("sesame seeds", "Sesame noodles", "food", True),
        ("cow's milk", "Milk pudding", "food", True),
        ("peanut", "Peanutbutter cake", "food", True),
        ("nuts", "Hazelnut tart", "food", True),
        ("egg", "Eggnog", "drink", True),
        ("soy", "Soybean salad", "food", True),
        ("nuts", "Nutloaf", "food", True),
        ("nuts", "Mash with nutmeg", "food", False),
        ("raw eggplant", "Eggplant salad", "food", True),
        ("peanut", "Peanut stew", "other", True),
        ("芝麻", "芝麻面", "food", True),
        ("芝麻", "麻婆豆腐", "food", False),
        ("egg", "Veggie burger", "food", False),
        ("nuts and seeds", "Fish and chips", "food", False),
        ("peanut", "Watch the Peanuts film", "activity", False),
    ],
)
def test_a_dish_names_an_allergen(allergen: str, label: str, category: Category, is_named: bool) -> None:
    dish = Candidate(id="dish", label=label, attributes=OptionAttributes(categories=(category,)))
    assert check_dish(make_entry(Allergy(allergen=allergen)), dish) == ("named" if is_named else "cannot_tell")
