"""Grouping by key keeps the order of the items."""

from parley.iterables import group_by, keep_first

WORDS = ("tea", "or", "jam", "at", "noon")


def test_groups_and_their_items_keep_their_order() -> None:
    assert list(group_by(iter(WORDS), len).items()) == [(3, ["tea", "jam"]), (2, ["or", "at"]), (4, ["noon"])]


def test_the_first_item_with_each_key_is_kept() -> None:
    assert keep_first(iter(WORDS), len) == ["tea", "or", "noon"]
