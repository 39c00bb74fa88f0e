"""A twin's events as OpenAI's chunks. Our tokens are provisional; what that protocol has sent, it cannot take back."""

import re
from collections.abc import AsyncGenerator
from contextlib import aclosing
from dataclasses import dataclass
from typing import Any, cast

from actors.chat.prompt import checked
from serving.api.problems import Problem
from serving.api.shapes import ChatOut
from serving.api.sse import Event
from serving.doors.openai_shapes import Completion, CompletionChoice, CompletionMessage, CompletionUsage

_SENTENCES = re.compile(r"\s*\w.*[.!?](?![^\[]*\])", re.S)


class SettledText:
    """Lets out a model's whole sentences without their citations; at the end, what the committed answer has more."""

    def __init__(self) -> None:
        self._heard = self._sent = ""

    def hear(self, token: str) -> str:
        self._heard += token
        whole = _SENTENCES.match(re.sub(r"\[[^\]]*$", "", self._heard))
        settled = checked(whole[0], ()).answer if whole else ""
        return self.rest(settled) if settled.startswith(self._sent) else ""

    def rest(self, answer: str) -> str:
        """Where the model broke off and another answer was committed, that one follows as a paragraph of its own."""
        sent, self._sent = self._sent, answer
        same = re.match(r"\s*".join(map(re.escape, sent.split())), answer)
        return answer[same.end() :] if same else f"\n\n{answer}"


@dataclass(frozen=True)
class Completing:
    """One completion, whole or in chunks. `created` in seconds since 1970."""

    id: str
    created: int
    model: str

    def whole(self, answer: ChatOut) -> Completion:
        return Completion(
            **vars(self),
            choices=[CompletionChoice(message=CompletionMessage(role="assistant", content=answer.answer))],
            usage=_usage(answer),
            evidence=answer.evidence,
            missing_sources=answer.missing_sources,
        )

    async def chunks(self, events: AsyncGenerator[Event], *, usage: bool) -> AsyncGenerator[Event]:
        text = SettledText()
        yield self._delta({"role": "assistant", "content": ""})
        async with aclosing(events):
            async for event in events:
                data = cast(dict[str, Any], event.data)
                if event.kind == "error":
                    yield Event(None, {"error": Problem.model_validate(data).as_openai})
                    return
                fresh = text.rest(data["answer"]) if event.kind == "done" else text.hear(data["text"])
                for word in re.findall(r"\s*\S+|\s+", fresh):
                    yield self._delta({"content": word})
                if event.kind == "done":
                    yield self._delta({}, "stop", evidence=data["evidence"], missing_sources=data["missing_sources"])
                    if usage:
                        yield self._chunk(choices=[], usage=_usage(ChatOut.model_validate(data)).model_dump())
        yield Event(None, "[DONE]")

    def _delta(self, delta: dict[str, str], finish_reason: str | None = None, **ours: object) -> Event:
        return self._chunk(choices=[{"index": 0, "delta": delta, "finish_reason": finish_reason}], **ours)

    def _chunk(self, **fields: object) -> Event:
        return Event(None, {**vars(self), "object": "chat.completion.chunk", **fields})


def _usage(answer: ChatOut) -> CompletionUsage:
    read, written = answer.cost.tokens_read, answer.cost.tokens_written
    return CompletionUsage(prompt_tokens=read, completion_tokens=written, total_tokens=read + written)
