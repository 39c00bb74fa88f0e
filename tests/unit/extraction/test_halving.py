"""A passage on which the LLM fails harms only itself."""

import asyncio
import math
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

import pytest

from ingestion.events.claims import ClaimHistory
from ingestion.events.stored_texts import rebuild_texts
from ingestion.extraction.job import LlmExtractor
from parley.errors import LlmError, LlmRefusal, LlmTooLarge, LlmUnavailable
from parley.llm.limiter import Permit
from parley.llm.queued import RequestQueue
from parley.ports import ChatMessage
from parley.profile.extraction import Author, SourceText
from parley.settings import ModelSettings
from parley.testing import ScriptedLlm
from tests.fakes.extraction import CarefulExtraction, claim
from tests.unit.actors.world import TwinWorld

NOW = datetime(2026, 5, 1, tzinfo=UTC)
BAD = "I gave evidence about the assault."
SESAME = "Sesame closes my throat."
REFUSAL = LlmRefusal("No.")
TIMEOUT = LlmUnavailable("It is late.", is_timeout=True)


class Filter(CarefulExtraction):
    """Fails if `BAD` is anywhere in a request, and on all requests after the first `lasts`."""

    def __init__(self, error: LlmError, lasts: int = 1_000) -> None:
        super().__init__(claim("allergy", SESAME, "sesame"))
        self.error = error
        self.lasts = lasts
        self.calls = 0

    async def complete(self, messages: Sequence[ChatMessage], *, schema: Any = None) -> str:
        self.calls += 1
        if BAD in messages[-1].content or self.calls > self.lasts:
            raise self.error
        return await super().complete(messages, schema=schema)


def write(text: str, **fields: Any) -> SourceText:
    return SourceText(text=text, written_at=NOW, **fields).mark_imported(NOW)


def write_diary(special: dict[int, str]) -> SourceText:
    return write("".join(f"## Day {day}\n\nCafé at nine. {special.get(day, 'It rained.')}\n\n" for day in range(40)))


async def read(model: Filter, *texts: SourceText) -> tuple[list[str], set[int]]:
    """Return the words at each statement's place, and the indices of the texts that are set aside."""
    extraction = await LlmExtractor(model).extract(texts, Author(uid="ana", name="Ana"))
    quotes = [texts[found.source].text.encode()[found.start : found.end].decode() for found in extraction.statements]
    return quotes, set(extraction.failed)


@pytest.mark.parametrize("error", [REFUSAL, TIMEOUT, LlmTooLarge("It never stops."), LlmUnavailable("", status=504)])
@pytest.mark.parametrize("day", [0, 17, 39])
async def test_an_allergy_beside_a_bad_sentence_is_learned(error: LlmError, day: int) -> None:
    assert await read(Filter(error), write_diary({day: f"{BAD} {SESAME}"})) == ([SESAME], {0})


async def test_many_bad_sentences_are_each_passed_over() -> None:
    diary = write_diary(dict.fromkeys(range(0, 40, 2), BAD) | {39: SESAME})
    assert await read(Filter(REFUSAL), diary) == ([SESAME], {0})


@pytest.mark.parametrize("field", ["context", "question"])
async def test_somebody_elses_bad_message_does_not_cost_the_reply(field: str) -> None:
    assert await read(Filter(REFUSAL), write("Hi."), write(SESAME, **{field: BAD})) == ([SESAME], set())


async def test_a_refused_file_name_does_not_cost_the_file() -> None:
    world = TwinWorld({"ana": "Ana"}, ScriptedLlm())
    await world.upload("ana", f"{BAD}md", SESAME, shared=False)
    events = await world.journal.read("twin/ana")
    claims = ClaimHistory(Author(uid="ana", name="Ana"), events)
    [text] = rebuild_texts(events, {str(stored.id) for stored in events}, claims)

    model = Filter(REFUSAL)
    assert await read(model, text.source.mark_imported(NOW)) == ([SESAME], set())
    assert "a document" in model.prompts[-1]


@pytest.mark.parametrize("field", ["context", "place"])
async def test_a_reply_keeps_its_question_if_something_else_is_at_fault(field: str) -> None:
    model = Filter(REFUSAL)
    await read(model, write("Yes.", question="Are you vegan?", **{field: BAD}))
    assert "Are you vegan?" in model.prompts[-1]


@pytest.mark.parametrize("lasts", range(12))
async def test_an_outage_that_begins_at_any_request_sets_nothing_aside(lasts: int) -> None:
    with pytest.raises(LlmUnavailable):
        await read(Filter(TIMEOUT, lasts), write_diary({17: BAD}))


@pytest.mark.parametrize(("error", "calls"), [(REFUSAL, 2), (LlmUnavailable("It is down.", status=503), 1)])
async def test_nothing_is_halved_if_every_request_fails(error: LlmError, calls: int) -> None:
    model = Filter(error, lasts=0)
    with pytest.raises(type(error)):
        await read(model, write_diary({}))
    assert model.calls == calls


async def test_batches_that_hang_one_after_another_are_no_outage() -> None:
    settings = ModelSettings(concurrency=1, timeout_s=0.001)
    queue = RequestQueue(["local"], settings, None, lambda _: asyncio.sleep(0), pause_scale=0)

    class Hanging(Filter):
        async def complete(self, messages: Sequence[ChatMessage], *, schema: Any = None) -> str:
            async def send(permit: Permit) -> str:
                if BAD in messages[-1].content:
                    self.calls += 1
                    async with queue.limiter.limit_time(permit):
                        await asyncio.Event().wait()
                return '{"statements": []}'

            return await queue.call(send, 1, math.inf)

    model = Hanging(TIMEOUT)
    results = await asyncio.gather(*(read(model, write(BAD)) for _ in range(8)))
    await queue.limiter.close()
    assert results == [([], {0})] * 8
    assert model.calls == 16
