"""Two twins, and a scripted LLM that derives Ana's values from her diary."""

import json
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import suppress
from copy import replace
from datetime import timedelta
from typing import Any

from actors.knowing.profile.forms import Form
from actors.knowing.profile.value_summary import build_summary
from actors.representing.judging.llm import LlmMatcher
from actors.representing.judging.request import MatchRequest, MatchResult
from actors.twin import Twin
from ingestion.extraction.job import LlmExtractor
from offline.matching.matcher import OfflineMatcher
from parley.errors import LlmError
from parley.ports import ChatMessage
from parley.profile.entries import Statement
from parley.profile.value_summary import TwinSummary
from parley.profile.values import ProfileValue
from parley.testing import ScriptedLlm
from tests.unit.actors.world import TwinWorld
from tests.unit.privacy.group import Group

DIARY = "I love pizza.\n\nI hate karaoke.\n\nI like hiking."
VALUE = "I put zqxvalue before speed."


class ScriptedModel:
    """Extracts `claims` once, writes `values`, is sure of all words, and fails other jobs. It keeps `prompts`."""

    def __init__(self) -> None:
        self.claims: list[dict[str, Any]] = []
        self.values: list[dict[str, Any]] = [{"text": VALUE, "cites": [1]}]
        self.prompts: dict[str, list[str]] = {}
        self.meanwhile: Callable[[], Awaitable[object]] | None = None

    async def complete(self, messages: Sequence[ChatMessage], *, schema: Any = None) -> str:
        self.prompts.setdefault(schema.__name__, []).append(str(messages))
        if schema.__name__ == "ExtractionResponse":
            claims = self.claims
            self.claims = []
            return json.dumps({"statements": claims})
        if schema.__name__ == "Chances":
            return await ScriptedLlm().complete(messages, schema=schema)
        if self.meanwhile:
            await self.meanwhile()
        if schema.__name__ != "WrittenValues":
            raise LlmError("not scripted")
        return json.dumps({"values": self.values})

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        self.prompts.setdefault("chat", []).append(str(messages))
        yield "[statement]"


class ShownMatcher(OfflineMatcher):
    """Scores by code, after showing the model the prompts that it would get."""

    def __init__(self, model: ScriptedModel) -> None:
        self._llm = LlmMatcher(model)

    async def match(self, request: MatchRequest) -> MatchResult:
        with suppress(LlmError):
            await self._llm.match(request)
        return await super().match(request)


class Pair(Group):
    """Ana, who has a diary, and Ben."""

    def __init__(self) -> None:
        self.model = ScriptedModel()
        self.scheduled = list[str]()
        super().__init__(TwinWorld({"ana": "Ana", "ben": "Ben"}, self.model), {})
        self.world.dependencies = replace(
            self.world.dependencies,
            extractor=LlmExtractor(self.model),
            matcher=ShownMatcher(self.model),
            schedule_values=self._schedule,
        )

    async def _schedule(self, person: str) -> None:
        self.scheduled.append(person)

    @property
    def ana(self) -> Twin:
        return self.twins["ana"]

    async def restart(self) -> None:
        self.twins = {uid: await self.world.twin(uid) for uid in self.world.names}

    async def say(self, text: str, asker: str = "", **claim: Any) -> str:
        self.model.claims = [{"quote": " ".join(text.split()[:3]), **claim}] if claim else []
        [answer] = await self.world.chat("ana", text, asker=asker, session=asker or "own")
        await self.restart()
        return answer

    async def enter(self, value: ProfileValue, **fields: Any) -> None:
        now = self.world.clock.advance(timedelta(minutes=1))
        statement = Statement(value=value, quote="", origin="form", stated_at=now, valid_from=now, **fields)
        await self.ana.editor.save_form(Form(statements=(statement.restate(),), transaction=str(now)))

    async def list_values(self) -> list[str]:
        await self.restart()
        value_summary = (await self.ana.memory.profile()).value_summary
        stored = " ".join(memory.text for memory in await self.world.memory_store.list_memories("ana"))
        assert (VALUE in stored) == any(value.text == VALUE for value in value_summary)
        return [value.text for value in value_summary]

    async def summarise(self) -> TwinSummary:
        await self.restart()
        return build_summary(await self.ana.memory.profile(), self.world.clock.now())

    async def confirm(self) -> None:
        summary = await self.summarise()
        await self.ana.editor.confirm_summary(summary.id)

    async def score_pizza(self) -> float | None:
        return (await self.find_scores(await self.decide("Pizza", "Soup"), "ana"))["Pizza"]
