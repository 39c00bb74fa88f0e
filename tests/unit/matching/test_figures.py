"""What code accepts of an LLM's figures. Its answers are scripted."""

import json
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.figures.job import READ_FIGURES, seal_figures
from parley.arguments import Source
from parley.figures import Figure
from parley.matching import MatchRequest, Passage
from parley.profile.entries import Profile, ProfileEntry
from parley.profile.money import PriceLimit
from parley.questions.number import NumberIssue
from parley.records import Evidence
from tests.unit.matching.requests import NOW

WORDS = "Charge €12.50 a month, or £140 a year. I like two-week sprints. Ship by 9 May."


async def read(asked: str, paid_by: str = "others", **draft: Any) -> list[Figure]:
    limit = PriceLimit(amount=7, currency="EUR", per="month")
    entry = ProfileEntry(id="limit", value=limit, quote="€7 tops", origin="llm", stated_at=NOW, valid_from=NOW)
    passage = Passage(evidence=Evidence(id="note", source="chat", quote=WORDS, whose="own"))
    profile = Profile(person="ana", name="Ana", entries=(entry,))
    request = MatchRequest(profile=profile, question="How much?", passages=(passage,), asked_at=NOW)
    model = AsyncMock()
    figure = {"issue": 1, "evidence": 2, "role": "value", "unit": asked} | draft
    model.complete.return_value = json.dumps({"figures": [figure]})
    result = await READ_FIGURES.run(model, request, [NumberIssue(name="x", unit=asked, paid_by=paid_by)])
    model.complete.assert_awaited_once()
    return result.value


@pytest.mark.parametrize(
    ("asked", "draft", "public", "secret"),
    [
        ("EUR per month", {"quote": "€12.50", "amount": "12.5"}, "12.50 EUR per month", "10 EUR per month"),
        ("days", {"quote": "two-week", "amount": "2", "unit": "weeks"}, "14 days", "14 days"),
        ("date", {"quote": "9 May", "amount": "2030-05-09"}, "Thu 9 May 2030", "Mon 6 May 2030"),
    ],
)
async def test_a_figure_is_exact_only_if_its_words_may_be_said(
    asked: str, draft: dict, public: str, secret: str
) -> None:
    figures = await read(asked, **draft)
    for words, expected in ((WORDS, public), ("Has a view on it", secret)):
        (sealed,) = seal_figures(figures, [Source(id="note", text=words)])
        assert sealed.convert(asked).describe() == expected


@pytest.mark.parametrize(
    "draft",
    [
        {"quote": "€12.50", "amount": "13"},
        {"quote": "€13", "amount": "13"},
        {"quote": "40", "amount": "40"},
        {"quote": "140", "amount": "140"},
        {"quote": "£140", "amount": "140", "unit": "GBP per year"},
    ],
)
async def test_an_unverified_value_is_dropped_and_such_a_limit_is_asked_about(draft: dict) -> None:
    assert await read("EUR per month", **draft) == []
    assert [each.amount for each in await read("EUR per month", role="at_most", **draft)] == [None]


@pytest.mark.parametrize(("paid_by", "amounts"), [("each", [7]), ("others", [])])
async def test_the_llm_neither_lifts_a_spending_limit_nor_applies_it_to_customers(paid_by: str, amounts: list) -> None:
    figures = await read("EUR per month", paid_by, evidence=1, role="at_most", quote="€7", amount="700")
    assert [each.amount for each in figures] == amounts
