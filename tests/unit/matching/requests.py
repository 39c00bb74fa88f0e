"""Build match requests, and stand-ins for the embedder and the LLM."""

import json
from collections.abc import AsyncIterator, Callable, Sequence
from typing import Any

from parley.options import Candidate
from parley.ports import ChatMessage
from parley.profile.entries import Profile
from parley.profile.matching import MatchOption, MatchRequest, Passage
from parley.records import Evidence, Value
from tests.profiles import NOW


def make_option(label: str, issue: str = "Choice", kind: str = "option", **fields: object) -> MatchOption:
    candidate = Candidate.model_validate({"id": label[:128], "label": label} | fields)
    return MatchOption.model_validate({"issue": issue, "kind": kind, "candidate": candidate})


def make_request(profile: Profile, *options: str | MatchOption, **fields: object) -> MatchRequest:
    typed = [make_option(option) if isinstance(option, str) else option for option in options]
    return MatchRequest.model_validate(
        {"profile": profile, "question": "Which?", "options": typed, "asked_at": NOW} | fields
    )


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
