"""Type-checked calls to an object in another process.

The caller passes the method itself, as in `twin.call(Representative.judge, question, draft)`, so the type checker knows
the arguments and the result. Only the method's name is sent.
"""

import asyncio
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import dataclass, field
from operator import attrgetter
from typing import Any, Concatenate, Protocol
from uuid import UUID, uuid4
from weakref import WeakValueDictionary

from parley.llm.cause import Cause, bind_cause, current_cause, get_llm_time, limit_llm_time

_KEEP_ABANDONED_S = 60.0  # The notice can arrive before its call.

type Method[T, **P, R] = Callable[Concatenate[T, P], Coroutine[Any, Any, R]]
"""An unbound async method of class `T`, with parameters `P` and result `R`."""


class Remote[T](Protocol):
    """A handle to an instance of `T`, which may live in another process."""

    async def call[**P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a method of the instance and await its result."""


@dataclass(frozen=True)
class Invocation:
    """A method call in a form that can be sent to another process, with the cause and deadline of the caller's work."""

    method: str
    args: tuple[object, ...]
    kwargs: Mapping[str, object]
    part: str | None = None  # the dotted path from the target to what has the method, unless that is the target
    cause: Cause = field(default_factory=current_cause)
    llm_time_s: float | None = field(default_factory=get_llm_time)
    id: UUID = field(default_factory=uuid4, compare=False)

    @staticmethod
    def of[T, **P, R](method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> Invocation:
        """Describe a call without making it."""
        return Invocation(method.__name__, args, kwargs)

    async def run(self, target: object) -> Any:
        """Make the call on `target` or its `part`, under the caller's cause and time limit for the LLM."""
        receiver = attrgetter(self.part)(target) if self.part else target
        with bind_cause(self.cause), limit_llm_time(self.llm_time_s):
            return await getattr(receiver, self.method)(*self.args, **self.kwargs)


class AbandonedCalls:
    """The invocations, by ID, for which nobody waits any longer."""

    def __init__(self) -> None:
        self._events: WeakValueDictionary[UUID, asyncio.Event] = WeakValueDictionary()

    def watch(self, call: UUID) -> asyncio.Event:
        """Return an event that is set when the caller has left."""
        return self._events.setdefault(call, asyncio.Event())

    def add(self, call: UUID) -> None:
        """Record that the caller has left."""
        caller_left = self.watch(call)
        caller_left.set()
        asyncio.get_running_loop().call_later(_KEEP_ABANDONED_S, caller_left.set)  # The timer keeps it alive.


@dataclass(frozen=True)
class Forwarded[T, **P, R]:
    """A method of a handle that calls the remote `method`, and has its signature. It lets a handle implement a port."""

    method: Method[T, P, R]

    def __get__(self, handle: Remote[T], owner: type) -> Callable[P, Coroutine[Any, Any, R]]:
        """Return the method bound to a handle: an async function that makes the remote call through it."""

        async def call(*args: P.args, **kwargs: P.kwargs) -> R:
            """Call the remote method through the handle, and return its result."""
            return await handle.call(self.method, *args, **kwargs)

        return call
