"""A language job: work that an LLM does, within its caller's deadline."""

from collections.abc import Awaitable, Callable
from dataclasses import KW_ONLY, dataclass
from typing import Concatenate

from parley.llm.cached import CachedModel
from parley.llm.cause import CURRENT_JOB, wait_for_llm
from parley.ports import ChatModel
from parley.system.concurrency import bind_variable

type AbilityTest = Callable[[ChatModel], Awaitable[list[str]]]
"""Runs cases with known answers, and describes each that the model gets wrong. Raises `LlmError`."""


@dataclass(frozen=True)
class Job[**P, R]:
    """A function that asks an LLM, with parameters `P` and result `R`.

    Attributes:
        name: Its key in `JOB_MODELS`, and what the operator calls it. Jobs of one name share a model and a test.
        llm: Takes the model first. Raises `LlmError` if the model fails or its output is unusable.
        test: Run by `parley doctor`.
        cached: Store responses with the person's data and reuse them. Set it to False if a response can be about
            other people, whose erasure would not reach it.
    """

    name: str
    _: KW_ONLY
    llm: Callable[Concatenate[ChatModel, P], Awaitable[R]]
    test: AbilityTest | None = None
    cached: bool = True

    async def run(self, model: ChatModel, /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Do the job with the model.

        Raises:
            LlmUnavailable: The LLM is down or over budget, or the task's deadline has passed.
            LlmError: It refused, or its answer was unusable.
        """
        if isinstance(model, CachedModel) and not self.cached:
            model = model.uncached
        with bind_variable(CURRENT_JOB, self.name):
            return await wait_for_llm(self.llm(model, *args, **kwargs))
