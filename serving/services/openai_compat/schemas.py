"""OpenAI's schemas, and the conversion of a twin's answer to a completion or a stream of chunks."""

from collections.abc import AsyncGenerator
from contextlib import aclosing
from dataclasses import dataclass
from typing import Any, Literal, cast

from pydantic import BaseModel, ConfigDict, Field

from serving.schemas.base import FreeText, StreamEvent
from serving.schemas.chat import AnswerDetails, ChatOut
from serving.schemas.problems import Problem


class TwinModel(BaseModel):
    """A twin as a model. `id` is its person's uid, with `:self` or `:guest` if it is the caller's own."""

    id: str
    name: str
    object: Literal["model"] = "model"
    created: int = 0
    owned_by: str = "parley"


class TwinModels(BaseModel):
    """A list of models."""

    data: list[TwinModel]
    object: Literal["list"] = "list"


class ContentPart(BaseModel):
    """One part of a message. Images, audio and files are ignored."""

    type: str
    text: FreeText = ""


class CompletionMessage(BaseModel):
    """One message of a conversation."""

    role: str
    content: FreeText | list[ContentPart] | None = None

    @property
    def text(self) -> str:
        """The text parts joined by newlines, without surrounding whitespace."""
        if isinstance(self.content, list):
            return "\n".join(part.text for part in self.content if part.text).strip()
        return (self.content or "").strip()


class StreamOptions(BaseModel):
    """Options for a streamed completion."""

    include_usage: bool | None = None


class CompletionIn(BaseModel):
    """A chat completion request."""

    model_config = ConfigDict(
        json_schema_extra={
            "examples": [{"model": "ana", "messages": [{"role": "user", "content": "What do you like?"}]}]
        }
    )
    model: FreeText = Field(description="A UID to ask that twin as a guest, or `UID:self` to speak as its person.")
    messages: list[CompletionMessage] = Field(min_length=1)
    stream: bool | None = False
    stream_options: StreamOptions | None = None
    n: Literal[1] | None = None
    user: FreeText | None = Field(None, description="Separates sessions. Only the token identifies the caller.")


class CompletionChoice(BaseModel):
    """The twin's answer. There is always exactly one."""

    message: CompletionMessage
    index: int = 0
    finish_reason: Literal["stop"] = "stop"


class CompletionUsage(BaseModel):
    """The LLM tokens spent on the answer. Zero in offline mode."""

    prompt_tokens: int = 0
    completion_tokens: int = 0
    total_tokens: int = 0


class Completion(AnswerDetails):
    """OpenAI's fields and Parley's details. In a stream, the details come with the finishing chunk."""

    id: str
    created: int
    model: str
    choices: list[CompletionChoice]
    usage: CompletionUsage
    object: Literal["chat.completion"] = "chat.completion"


@dataclass(frozen=True)
class CompletionBuilder:
    """Builds one completion, whole or in chunks.

    Attributes:
        created: Seconds since 1970.
        guest_note: Follows any reply that is not an answer from evidence. A person who tells their own twin of an
            allergy under the guest's model must not believe that it was recorded.
    """

    id: str
    created: int
    model: str
    guest_note: str = ""

    def build(self, answer: ChatOut) -> Completion:
        """Build the response to a request without streaming."""
        return Completion(
            **self._identity,
            choices=[
                CompletionChoice(message=CompletionMessage(role="assistant", content=self._build_content(answer)))
            ],
            usage=_build_usage(answer),
            **_select_details(answer),
        )

    async def stream(self, events: AsyncGenerator[StreamEvent], *, usage: bool) -> AsyncGenerator[StreamEvent]:
        """Convert `token`, `done` and `error` events to chunks. With `usage`, add a chunk of token counts.

        Parley's tokens are provisional, but sent chunks cannot be withdrawn, so a replaced answer is appended.
        """
        sent = ""
        yield self._build_delta({"role": "assistant", "content": ""})
        async with aclosing(events):
            async for event in events:
                data = cast(dict[str, Any], event.data)
                if event.kind == "error":
                    yield StreamEvent(None, {"error": Problem.model_validate(data).openai_error})
                    return
                if event.kind == "token":
                    sent += data["text"]
                    yield self._build_delta({"content": data["text"]})
                    continue
                answer = ChatOut.model_validate(data)
                if rest := find_unsent(self._build_content(answer), sent):
                    yield self._build_delta({"content": rest})
                yield self._build_delta({}, "stop", **_select_details(answer))
                if usage:
                    yield self._build_chunk(choices=[], usage=_build_usage(answer).model_dump())
        yield StreamEvent(None, "[DONE]")

    @property
    def _identity(self) -> dict[str, Any]:
        return {"id": self.id, "created": self.created, "model": self.model}

    def _build_content(self, answer: ChatOut) -> str:
        """Chat programs show nothing but the text, so it also carries the notes."""
        paragraphs = [answer.answer]
        if self.guest_note and (answer.kind in ("search", "unanswered") or not answer.evidence):
            paragraphs.append(f"({self.guest_note})")
        return "\n\n".join(paragraphs)

    def _build_delta(self, delta: dict[str, str], finish_reason: str | None = None, **details: object) -> StreamEvent:
        return self._build_chunk(choices=[{"index": 0, "delta": delta, "finish_reason": finish_reason}], **details)

    def _build_chunk(self, **fields: object) -> StreamEvent:
        return StreamEvent(None, {**self._identity, "object": "chat.completion.chunk", **fields})


def find_unsent(answer: str, sent: str) -> str:
    """Return the rest of an answer. An answer that replaces a broken-off one starts a new paragraph.

    Args:
        answer: The complete answer.
        sent: The text that has already been streamed to the client.
    """
    return answer.removeprefix(sent) if answer.startswith(sent) else f"\n\n{answer}"


def _select_details(answer: ChatOut) -> dict[str, Any]:
    return answer.model_dump(mode="json", include=set(AnswerDetails.model_fields))


def _build_usage(answer: ChatOut) -> CompletionUsage:
    read, written = answer.cost.tokens_read, answer.cost.tokens_written
    return CompletionUsage(prompt_tokens=read, completion_tokens=written, total_tokens=read + written)
