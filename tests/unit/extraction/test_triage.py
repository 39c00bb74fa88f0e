"""The ranking of messages. The examples are our own, so this is a regression test and not a benchmark."""

from datetime import UTC, datetime

import pytest

from ingestion.extraction.triage import score_messages
from parley.extraction import SourceText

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
