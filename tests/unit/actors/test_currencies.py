"""Limits and prices in rupees and yen."""

import pytest

from tests.unit.actors.test_vetoes import card_of, vetoed


@pytest.mark.parametrize(
    ("said", "dear", "cheap"),
    [
        ("I can't spend more than ₹900.", "Buffet, Rs 1,200", "Thali, 450 rupees"),
        ("I can't pay more than Rs. 700.", "Buffet, ₹950", "Thali, INR 300"),
        ("My budget is ₹2 lakh.", "Banquet, ₹2,50,000", "Buffet, ₹90,000"),
        ("I can't spend more than 4000 yen.", "Kaiseki, ¥12,000", "Ramen, ¥900"),
        ("I can't spend more than €30.", "Kaiseki, €90", "Ramen, ¥900"),
    ],
)
async def test_a_limit_vetoes_what_is_dearer_in_its_own_currency(said: str, dear: str, cheap: str) -> None:
    assert vetoed(await card_of(said), dear, cheap) == {dear}
