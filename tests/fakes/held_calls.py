"""Hold up calls of the scripted LLM, so that something can happen while they run."""

from collections.abc import Callable, Generator
from contextlib import contextmanager
from threading import Event

from parley.testing import Call, Scenario, ScriptedEndpoint
from parley.testing.waiting import PATIENCE_S


@contextmanager
def hold_calls(
    llm: ScriptedEndpoint, schema: str | None, words: str = "", then: Callable[[Call], object] = lambda _: None
) -> Generator[Event]:
    """Answer the calls with this schema and these words only after the block. The event says that one has begun."""
    began, go_on = Event(), Event()

    def answer(call: Call) -> object:
        if words in call.prompt:
            began.set()
            go_on.wait(PATIENCE_S)
        return then(call)

    llm.play(Scenario(answers={schema: answer}))
    try:
        yield began
    finally:
        go_on.set()
