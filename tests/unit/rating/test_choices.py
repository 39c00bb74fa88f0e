"""A choice in the person's own words. The matcher's scores are scripted."""

from types import SimpleNamespace
from typing import Any, cast

import pytest

from parley.ballots import PrivateRating
from parley.errors import RequestError
from parley.recommendations import Advice, RecommendationRecord, RecommendationRequest
from serving.services.recommendations import _interpret_words
from tests.fakes.twin_handle import make_handle
from tests.profiles import NOW

SHOWN = RecommendationRecord(
    request=RecommendationRequest(id="r", context="Dinner?", options=None, project=None, asked_at=NOW),
    advice=tuple(
        Advice(label=each, rating=PrivateRating(option=each, score=4, confidence=1)) for each in ("Tacos", "Sushi")
    ),
)


async def interpret(text: str, scores: dict[str, float]) -> tuple[str | None, dict[str, float]]:
    async def score_reply(request: RecommendationRequest, _: str) -> dict[str, float]:
        return {label: scores[label] for label in request.options or ()}

    replica = SimpleNamespace(twin=lambda _: make_handle(SimpleNamespace(score_reply=score_reply)))
    return await _interpret_words(text, SHOWN, "ana", cast(Any, replica))


@pytest.mark.parametrize(
    ("text", "expected"),
    [("sushi, not tacos", ("Sushi", {})), ("anything but tacos", (None, {"Tacos": 0})), ("ramen", (None, {}))],
)
async def test_only_an_option_that_is_named_and_wanted_is_chosen(text: str, expected: object) -> None:
    assert await interpret(text, {"Tacos": 1, "Sushi": 4}) == expected


async def test_unclear_words_about_an_option_are_refused_instead_of_guessed() -> None:
    with pytest.raises(RequestError, match="not clear"):
        await interpret("well, tacos exist", {"Tacos": 2.5})
