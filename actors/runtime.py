"""Named actors, on Ray or in this process (`PARLEY_RAY__ADDRESS=none`)."""

import asyncio
import threading
from concurrent.futures import Future
from functools import cache
from typing import Any, Protocol

import uvloop

from actors.ray_calls import ActorFailed, RayActor
from actors.remote import Invocation, Method
from parley.errors import RequestError, TwinError
from parley.settings import Settings


class Actor[T](Protocol):
    """A handle to a named instance of `T`, which is started on first use."""

    async def call[**P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a method and await its result. The call continues if the caller is cancelled.

        Raises:
            TwinError: The actor raised it. A `RequestError` also passes through unchanged.
            ActorFailed: The actor raised any other exception.
            ActorUnavailable: The actor is dead, unreachable or (`ActorUnresponsive`) hanging.
        """

    def send[**P](self, method: Method[T, P, object], /, *args: P.args, **kwargs: P.kwargs) -> None:
        """Call without waiting for the result. Blocks while the actor is looked up."""


_actors: dict[tuple[Settings, str], Actor[Any]] = {}
_actors_lock = threading.Lock()


def get_actor[T](
    settings: Settings, name: str, actor_class: type[T], *arguments: object, turn: int | None = None, **options: Any
) -> Actor[T]:
    """Return a handle to the server's one actor called `name`, without blocking.

    Args:
        settings: Select Ray or single-process mode.
        name: Unique name of the actor.
        actor_class: Instantiated with `arguments` if the actor does not exist yet.
        turn: Index for round-robin placement on the cluster's nodes. None lets Ray choose.
        **options: Ray actor options, such as `max_restarts`.
    """
    with _actors_lock:
        if (settings, name) not in _actors:
            actor = (
                RayActor(name, actor_class, arguments, options, turn)
                if settings.on_ray
                else LocalActor(actor_class(*arguments))
            )
            _actors[settings, name] = actor
        return _actors[settings, name]


class LocalActor[T]:
    """An in-process `Actor`. All share one event loop thread, so any thread may call them."""

    def __init__(self, instance: T) -> None:
        self._instance, self._loop = instance, _get_event_loop()
        self._pending: set[Future[Any]] = set()  # asyncio itself keeps no task alive

    async def call[**P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Run a method on the actors' event loop and await its result. The call continues if the caller is cancelled.

        Raises:
            TwinError: The actor raised it. A `RequestError` also passes through unchanged.
            ActorFailed: The actor raised any other exception.
        """
        try:
            return await asyncio.shield(asyncio.wrap_future(self._submit(Invocation.of(method, *args, **kwargs))))
        except (TwinError, RequestError):
            raise
        except Exception as error:
            raise ActorFailed(f"{method.__name__} failed: {type(error).__name__}") from error

    def send[**P](self, method: Method[T, P, object], /, *args: P.args, **kwargs: P.kwargs) -> None:
        """Schedule a method on the actors' event loop without waiting for it."""
        self._submit(Invocation.of(method, *args, **kwargs))

    def _submit(self, invocation: Invocation) -> Future[Any]:
        future = asyncio.run_coroutine_threadsafe(invocation.run(self._instance), self._loop)
        self._pending.add(future)
        future.add_done_callback(self._pending.discard)
        return future


@cache
def _get_event_loop() -> asyncio.AbstractEventLoop:
    loop = uvloop.new_event_loop()  # as in Ray's actors and in Uvicorn
    threading.Thread(target=loop.run_forever, name="actors", daemon=True).start()
    return loop
