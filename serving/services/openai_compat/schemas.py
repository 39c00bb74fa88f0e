"""The subset of OpenAI's chat completion schemas that twins use. Other fields are ignored."""

from typing import Literal

from pydantic import BaseModel, ConfigDict, Field

from serving.schemas.base import FreeText
from serving.schemas.chat import AnswerDetails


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
