"""Choose the answer generator, and answer offline when the LLM fails."""

import logging
from collections.abc import Sequence
from dataclasses import dataclass, replace

from actors.chat.interface import (
    AnswerGenerator,
    AnswerRequest,
    Command,
    CommandTarget,
    Reply,
    Selection,
    TextSink,
    discard_text,
)
from actors.chat.llm import LlmAnswerGenerator
from actors.chat.offline.generator import OfflineAnswerGenerator
from parley.errors import LlmError
from parley.fallback import Fallback
from parley.ports import ChatModel, Embedder
from parley.settings.groups import EVIDENCE_TOKENS

log = logging.getLogger(__name__)


def build_answerer(
    model: ChatModel | None, embedder: Embedder, evidence_tokens: int = EVIDENCE_TOKENS
) -> AnswerGenerator:
    """Return a generator that uses `model` if there is one, and never raises `LlmError`."""
    offline = OfflineAnswerGenerator(embedder)
    return offline if model is None else FallbackAnswerGenerator(LlmAnswerGenerator(model, evidence_tokens), offline)


@dataclass(frozen=True)
class FallbackAnswerGenerator:
    """Uses `offline` when `llm` fails, and reports that in the result."""

    llm: AnswerGenerator
    offline: AnswerGenerator

    async def answer(self, request: AnswerRequest, sink: TextSink) -> Reply:
        """Answer with the LLM, or offline if it fails. An offline answer is not streamed to `sink`."""
        try:
            return await self.llm.answer(request, sink)
        except LlmError as error:
            reply = await self.offline.answer(request, discard_text)  # the sink may hold half of another answer
            return reply.model_copy(update={"fallback": _report_failure(error)})

    async def select_targets(
        self, request: AnswerRequest, command: Command, candidates: Sequence[CommandTarget]
    ) -> Selection:
        """Select the candidates that a command applies to with the LLM, or offline if it fails."""
        try:
            return await self.llm.select_targets(request, command, candidates)
        except LlmError as error:
            selection = await self.offline.select_targets(request, command, candidates)
            return replace(selection, fallback=_report_failure(error))


def _report_failure(error: LlmError) -> Fallback:
    log.warning("the model failed; answering offline", extra={"code": error.code, "error": error})
    return Fallback(job="answer", reason=str(error))
