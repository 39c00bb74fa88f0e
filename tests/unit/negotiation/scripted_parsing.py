"""Parse a question with an LLM whose answers are scripted."""

import json
from collections.abc import AsyncIterator, Sequence

from negotiation.questions.interface import ParsedQuestion, ParseRequest
from negotiation.questions.job import LlmParser
from parley.errors import LlmError
from parley.ports import ChatMessage
from parley.records import Value

type Json = dict[str, object]


class ScriptedModel:
    def __init__(self, *answers: Json | LlmError) -> None:
        self._answers = iter(answers)

    async def complete(self, messages: Sequence[ChatMessage], *, schema: type[Value] | None = None) -> str:
        assert schema is not None
        if isinstance(answer := next(self._answers), LlmError):
            raise answer
        return json.dumps(answer)

    def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        raise AssertionError("parsing never streams")


def choice(*options: object, **fields: object) -> Json:
    return {"lists": [{"name": "place", "options": options, **fields}]}


async def parse(question: str, *answers: Json | LlmError, given: Sequence[object] = ()) -> ParsedQuestion:
    request = {"question": question, "participants": {"ana": "Ana", "ben": "Ben"}, "asked_at": "2026-06-01T09:00Z"}
    lists = [{"name": "place", "options": given}] if given else []
    return await LlmParser(ScriptedModel(*answers)).parse(ParseRequest.model_validate({**request, "lists": lists}))
