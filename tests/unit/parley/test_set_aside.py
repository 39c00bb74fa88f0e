"""Finding the sentence for which a request fails, and leaving it out."""

import asyncio
import json
from collections.abc import AsyncGenerator, Sequence
from dataclasses import dataclass, field

import pytest

from parley.errors import LlmError, LlmRefusal, LlmSetAside, LlmUnavailable
from parley.llm.answers import compose_prompt
from parley.llm.passages import leave_out
from parley.llm.prompts import SET_ASIDE
from parley.llm.queued import RETRIES_TIMEOUTS
from parley.llm.set_aside import SiftingModel, require_texts
from parley.ports import ChatMessage
from parley.system.concurrency import bind_variable
from scenarios.library.runtime import VolatileSetAside

BAD = "I gave evidence about the assault."
REFUSAL = LlmRefusal("Refused.")
TIMEOUT = LlmUnavailable("Late.", is_timeout=True)


@dataclass
class Provider:
    """Echoes the last message, unless that has the `trigger`."""

    error: LlmError = REFUSAL
    trigger: str = "assault"
    requests: list[str] = field(default_factory=list)

    async def complete(self, messages: Sequence[ChatMessage], *, schema: object = None) -> str:
        self.requests.append(messages[-1].content)
        await asyncio.sleep(0)
        if self.trigger in messages[-1].content:
            raise self.error
        return messages[-1].content

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncGenerator[str]:
        yield await self.complete(messages)


@pytest.mark.parametrize("error", [REFUSAL, TIMEOUT])
async def test_one_sentence_among_a_thousand_is_found_once(error: LlmError) -> None:
    provider = Provider(error)
    model = SiftingModel(provider, VolatileSetAside())
    notes = [f"Note {number} is harmless." for number in range(1000)]
    answer = await model.complete(compose_prompt("Read.", [f'She said "hi".\nBen: {BAD} It rained.', *notes]))
    assert json.loads(answer) == [f'She said "hi".\nBen: {SET_ASIDE} It rained.', *notes]
    assert len(provider.requests) < 50

    provider.requests.clear()
    streamed = [piece async for piece in model.stream(compose_prompt("Chat.", f"<text>3. {BAD}</text>"))]
    assert streamed == provider.requests == [f"<text>3. {SET_ASIDE}</text>"]


async def test_sentences_that_fail_only_together_go_together() -> None:
    model = SiftingModel(Provider(trigger="He fell. I laughed."), VolatileSetAside())
    assert await model.complete(compose_prompt("Read.", "Monday\nHe fell. I laughed.")) == f"Monday\n{SET_ASIDE}"


@pytest.mark.parametrize("error", [REFUSAL, TIMEOUT])
async def test_nothing_is_blamed_while_every_request_fails(error: LlmError) -> None:
    store = VolatileSetAside()
    with pytest.raises(type(error)):
        await SiftingModel(Provider(error, trigger=""), store).complete(compose_prompt("Read.", BAD))
    assert not await store.list_sentences()


async def test_a_request_is_not_answered_without_its_subject() -> None:
    model = SiftingModel(Provider(), VolatileSetAside())
    with require_texts([BAD]), pytest.raises(LlmSetAside):
        await model.complete(compose_prompt("Read.", f"1|{BAD}"))


async def test_the_search_outlasts_its_caller() -> None:
    provider = Provider(TIMEOUT)
    store = VolatileSetAside()
    before = asyncio.all_tasks()
    caller = asyncio.create_task(SiftingModel(provider, store).complete(compose_prompt("Read.", BAD)))
    while len(provider.requests) < 2:
        await asyncio.sleep(0)

    caller.cancel()
    await asyncio.wait(asyncio.all_tasks() - before)
    assert await store.list_sentences() == [BAD]


async def test_the_search_does_not_cut_a_password_from_its_label() -> None:
    provider = Provider()
    model = SiftingModel(provider, VolatileSetAside())
    answer = await model.complete(compose_prompt("Read.", "Since the assault my password: Tern-4471"))
    assert SET_ASIDE in answer
    assert "Tern-4471" not in str(provider.requests[1:])


def test_a_refused_word_is_left_in_other_sentences() -> None:
    assert leave_out('["kill","Skills kill time."]', ["kill"]) == f'["{SET_ASIDE}","Skills kill time."]'


async def test_a_limit_is_not_left_out_with_the_longer_line_of_another_prompt() -> None:
    limit = "No venue near the site of the assault"
    line = f"{limit}. Why: it scares me"
    model = SiftingModel(Provider(), VolatileSetAside())
    await model.complete(compose_prompt("Chat.", line))
    with require_texts([limit]), pytest.raises(LlmSetAside):
        await model.complete(compose_prompt("Judge.", {"constraint": line}))


async def test_a_refused_comment_does_not_block_the_option_that_it_names() -> None:
    model = SiftingModel(Provider(), VolatileSetAside())
    with require_texts(["rice"]):
        answer = await model.complete(compose_prompt("Judge.", ["rice", "We had rice after the assault."]))
    assert json.loads(answer) == ["rice", SET_ASIDE]


async def test_a_failure_that_the_words_alone_do_not_repeat_is_not_searched() -> None:
    provider = Provider(TIMEOUT, trigger="<text>")
    batch = "\n".join(f"<text>Note {number}.</text>" for number in range(100))
    with pytest.raises(LlmUnavailable), bind_variable(RETRIES_TIMEOUTS, False):
        await SiftingModel(provider, VolatileSetAside()).complete(compose_prompt("Read.", batch))
    assert len(provider.requests) == 3
