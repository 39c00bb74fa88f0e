"""What the LLM is sent of a large import."""

from copy import replace
from datetime import UTC, datetime

import pytest

from ingestion.extraction.llm import MAX_BATCH_CHARS, extract_batches, measure_source, trim_context
from parley.profile.extraction import Author, SourceText
from tests.fakes.extraction import ScriptedExtraction

CONSTRAINT = "Great film, we should go again soon! By the way, I can't do stairs."


async def test_history_states_each_date_once() -> None:
    model = ScriptedExtraction()
    times = [datetime(2026, 5, day, tzinfo=UTC) for day in (1, 1, 2)]
    texts = [SourceText(text="Hello.", written_at=at, is_imported=True) for at in times]
    await extract_batches(model, texts, Author(uid="ana", name="Ana"))
    assert ["written=" in line for line in model.prompts[0].splitlines()[1:]] == [True, False, True]


async def test_only_a_recent_message_has_its_time_of_day() -> None:
    model = ScriptedExtraction()
    times = [datetime(2026, 5, day, 9, 30, tzinfo=UTC) for day in (1, 3)]
    texts = [SourceText(text="Away for two hours.", written_at=at).mark_imported(times[-1]) for at in times]
    await extract_batches(model, texts, Author(uid="ana", name="Ana"))
    assert ["09:30" in line for line in model.prompts[0].splitlines()[1:]] == [False, True]


@pytest.mark.parametrize(("context_chars", "sizes"), [(10, [200]), (60, [100, 100])])
async def test_context_never_splits_a_leftover_off_a_full_batch(context_chars: int, sizes: list[int]) -> None:
    model = ScriptedExtraction()
    message = SourceText(text="x" * 85, written_at=datetime(2026, 5, 1, tzinfo=UTC), is_imported=True)
    batch = [replace(message, context="y" * context_chars)] * (MAX_BATCH_CHARS // measure_source(message))
    await extract_batches(model, batch, Author(uid="ana", name="Ana"))
    assert [prompt.count(message.text) for prompt in model.prompts] == sizes


@pytest.mark.parametrize(
    ("previous", "text", "is_kept"),
    [("I'm vegan", "me too", True), ("Tea?", CONSTRAINT, True), ("Home now", CONSTRAINT, False)],
)
def test_only_a_reply_keeps_the_previous_message(previous: str, text: str, is_kept: bool) -> None:
    message = SourceText(text=text, question=previous, written_at=datetime(2026, 5, 1, tzinfo=UTC))
    assert bool(trim_context(message).question) == is_kept
