"""Advice waits for the LLM twice, or three times in the chat, and skips no check for that."""

import asyncio
import json
from collections.abc import AsyncIterator, Sequence
from typing import Any

from actors.advising.text import word_for_group
from parley.chat import GroupQuestion
from parley.clock import FixedClock
from parley.context import ContextCitation
from parley.ports import ChatMessage
from parley.profile.extraction import Author
from parley.rooms.recommendations import RecommendationRequest
from scenarios.library.in_memory.twin import InMemoryTwin
from tests.encoders import remembering_embedder
from tests.fakes.judgements import judge_all
from tests.profiles import NOW

QUESTION = "I am allergic to peanuts. What should we cook?"
DISHES = {"Peanut stew": ["peanut"], "Salad": [], "Soup": []}
_DEADLOCK_S = 60


class RoundTripModel:
    """Answers the calls of each round trip, named by their schemas, only once all of them have been made.

    So calls that are made one after another never end. It finds every limit of the person kept.
    """

    def __init__(self, dishes: Sequence[str], *round_trips: set[str]) -> None:
        self._dishes = dishes
        self.expected = [(names, asyncio.Event()) for names in round_trips]

    async def complete(self, messages: Sequence[ChatMessage], *, schema: Any = None) -> str:
        name = schema.__name__ if schema else "chat"
        self.last_prompt = messages[-1].content
        missing, is_complete = self.expected[0]
        missing.remove(name)
        if not missing:
            self.expected.pop(0)
            is_complete.set()
        await asyncio.wait_for(is_complete.wait(), _DEADLOCK_S)
        return json.dumps(self._answer(name, messages[-1].content))

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        yield f"Here are some ideas. [tools] {await self.complete(messages)}"

    def _answer(self, name: str, data: str) -> object:
        match name:
            case "chat":
                return {"calls": [{"name": "recommend", "arguments": {"question": QUESTION}}]}
            case "Ideas":
                ideas = [
                    {"label": dish, "text": "Cook it.", "dishes": [{"label": dish, "contains": DISHES[dish]}]}
                    for dish in self._dishes
                ]
                return {"ideas": ideas, "group_question": "What shall we cook?"}
            case "Judgements":
                return judge_all(json.loads(data))
            case _:
                claim = {"kind": "allergy", "object": "peanut", "quote": "allergic to peanuts"}
                return {"statements": [claim | {"audience": "mediator", "wording": "No peanuts."}]}


async def make_twin(model: RoundTripModel) -> InMemoryTwin:
    return await InMemoryTwin(Author(uid="ana", name="Ana"), remembering_embedder(), FixedClock(NOW), model).activate()


async def test_the_chat_takes_three_and_keeps_a_limit_from_the_same_message() -> None:
    model = RoundTripModel(["Peanut stew", "Salad"], {"chat"}, {"Ideas", "ExtractionResponse"}, {"Judgements"})
    answer = await (await make_twin(model)).chat(QUESTION)
    assert not model.expected
    assert answer.text == "Here are some ideas."
    assert answer.full_text.index("Salad:") < answer.full_text.index("Peanut stew:")
    assert "Peanut stew: ruled out. You said: “I am allergic to peanuts.” Cook it." in answer.full_text


async def test_a_request_takes_two_and_is_judged_with_the_projects_notes() -> None:
    model = RoundTripModel(["Salad", "Soup"], {"Ideas", "ExtractionResponse"}, {"Judgements"})
    notes = (ContextCitation(source="note", quote="Nothing may need an oven."),)
    request = RecommendationRequest(id="r", context=QUESTION, options=None, project="flat", asked_at=NOW, notes=notes)
    ana = await make_twin(model)
    await ana.journal.append([await ana.build_message(QUESTION, "earlier", NOW)], "waiting")
    record = await ana.twin.recommender.recommend(request)
    assert not model.expected
    assert "need an oven" in model.last_prompt
    assert word_for_group(record) == GroupQuestion(
        project="flat", question="What shall we cook?", options=("Salad", "Soup")
    )
