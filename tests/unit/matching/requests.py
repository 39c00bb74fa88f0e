"""Build match requests, and stand-ins for the embedder and the LLM."""

import json
from collections.abc import AsyncIterator, Callable, Sequence
from typing import Any

from actors.knowing.passages import Passage
from actors.representing.judging.request import MatchRequest
from parley.ports import ChatMessage
from parley.profile.entries import Profile
from parley.records import Evidence, Value
from parley.rooms.verdicts import DraftToJudge
from tests.unit.rating.fixtures import make_list, make_question


def make_request(profile: Profile, *labels: str, **fields: Any) -> MatchRequest:
    """Build a request for a list of options, with all hard limits left open."""
    question = make_question(make_list("Choice", *labels))
    open_limits = {option.id: profile.limits for option in question.options}
    draft = DraftToJudge(options=question.options)
    return MatchRequest(profile=profile, question=question, draft=draft, open_limits=open_limits, **fields)


def make_passage(text: str, question: str = "") -> Passage:
    return Passage(evidence=Evidence(id="passage", source="document", quote=text, whose="own"), question=question)


class NullEmbedder:
    """No text is similar to any other. `texts` records what was embedded."""

    model = "null"
    dimension = 1

    def __init__(self) -> None:
        self.texts: list[str] = []

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        self.texts += texts
        return [[0.0] for _ in texts]


class ScriptedModel:
    """Answers with what `script` returns for the prompt's data. `prompts` records that data."""

    def __init__(self, script: Callable[[Any], object]) -> None:
        self._script = script
        self.prompts: list[Any] = []

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        self.prompts.append(json.loads(messages[1].content))
        return json.dumps(self._script(self.prompts[-1]))

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        raise NotImplementedError
