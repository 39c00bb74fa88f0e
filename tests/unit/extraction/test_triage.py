"""The ranking of messages. The examples are our own, so this is a regression test and not a benchmark."""

from datetime import UTC, datetime

import pytest

from ingestion.extraction.llm import LlmExtractor
from ingestion.extraction.triage import score_messages, trim_context
from parley.extraction import Author, SourceText
from tests.fakes.extraction import ScriptedExtraction

CONSTRAINTS = ["Great film! By the way, I can't do stairs.", "Ich vertrage keine Milchprodukte.", "我不吃猪肉。"]
SMALL_TALK = ["Great film!", "Das Spiel gestern war super!", "Qué foto tan bonita", " "]


@pytest.mark.parametrize("thorough", [False, True])
def test_constraints_rank_above_small_talk(thorough: bool) -> None:
    at = datetime(2026, 5, 1, tzinfo=UTC)
    constraints, small_talk, nothing = (
        score_messages([SourceText(text=text, written_at=at) for text in texts], thorough=thorough)
        for texts in (CONSTRAINTS, SMALL_TALK, [])
    )
    assert min(constraints) > max(small_talk) and nothing == []


async def test_history_states_each_date_once() -> None:
    model, times = ScriptedExtraction(), [datetime(2026, 5, day, tzinfo=UTC) for day in (1, 1, 2)]
    texts = [SourceText(text="Hello.", written_at=at, ahead_of_history=True) for at in times]
    await LlmExtractor(model).extract(texts, Author(uid="ana", name="Ana"))
    assert ["written=" in line for line in model.prompts[0].splitlines()[1:]] == [True, False, True]


@pytest.mark.parametrize(
    ("previous", "text", "is_kept"),
    [("I'm vegan", "me too", True), ("Tea?", CONSTRAINTS[0], True), ("Home now", CONSTRAINTS[0], False)],
)
def test_only_a_reply_keeps_the_previous_message(previous: str, text: str, is_kept: bool) -> None:
    message = SourceText(text=text, question=previous, written_at=datetime(2026, 5, 1, tzinfo=UTC))
    assert bool(trim_context(message).question) == is_kept
