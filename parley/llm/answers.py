"""Ask an LLM for a typed answer: lenient in form, strict in content, with one repair."""

import logging
from collections.abc import Callable, Sequence
from functools import partial

from parley.errors import LlmUnusable, RequestError
from parley.llm.cached import CachedModel
from parley.llm.parser import describe_problem, parse_answer
from parley.ports import ChatMessage, ChatModel
from parley.records import Value

log = logging.getLogger(__name__)


async def ask[S: Value](model: ChatModel, messages: Sequence[ChatMessage], schema: type[S]) -> S:
    """Return an answer that needs no check beyond its `schema`. Raises as `ask_and_read` does."""
    return await ask_and_read(model, messages, schema, lambda answer: answer)


async def ask_and_read[S: Value, R](
    model: ChatModel, messages: Sequence[ChatMessage], schema: type[S], read: Callable[[S], R]
) -> R:
    """Return what `read` makes of the model's answer. Only an answer that it accepts is cached.

    Args:
        read: Checks the answer's content and converts it, without side effects. It raises ValueError to reject the
            whole answer, with a message that tells the model what to correct.

    Raises:
        LlmUnusable: The answer was rejected, and so was its repair.
        LlmError: A request failed.
    """

    def interpret(text: str) -> R:
        try:
            return read(parse_answer(text, schema))
        except (OverflowError, RequestError) as error:  # from code that also checks what people enter
            raise ValueError(str(error)) from None

    request = partial(_request_usable, model, messages, schema, interpret)
    if isinstance(model, CachedModel):
        return await model.reuse_or_request(messages, schema, interpret, request)
    _, result = await request()
    return result


def get_numbered[T](items: Sequence[T], number: int, noun: str) -> T:
    """Return the item that a prompt numbered from 1. Raises ValueError, whose message calls it `noun`."""
    if not 0 < number <= len(items):
        raise ValueError(f"there is no {noun} with the number {number}")
    return items[number - 1]


async def _request_usable[R](
    model: ChatModel, messages: Sequence[ChatMessage], schema: type[Value], interpret: Callable[[str], R]
) -> tuple[str, R]:
    text = await model.complete(messages, schema=schema)
    try:
        return text, interpret(text)
    except ValueError as error:
        log.warning("the LLM's answer needs a repair", extra={"schema": schema.__name__})
        complaint = f"That does not fit: {describe_problem(error)}. Send the corrected JSON object and nothing else."
    repair = [*messages, ChatMessage(role="assistant", content=text), ChatMessage(role="user", content=complaint)]
    text = await model.complete(repair, schema=schema)
    try:
        return text, interpret(text)
    except ValueError:  # Its message may quote a person's text.
        raise LlmUnusable("The LLM's answer was unusable, also after a repair.", schema=schema.__name__) from None
