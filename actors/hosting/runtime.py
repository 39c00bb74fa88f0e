"""Named actors, on Ray or in this process (`PARLEY_RAY__ADDRESS=none`). Ray's exceptions become Parley's.

Ray is imported inside the functions, so that single-process mode never loads it.
"""

import asyncio
import logging
import threading
import time
from collections.abc import Generator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager
from functools import cache
from typing import Any, Protocol

import uvloop

from actors.hosting.remote import Invocation, Method
from parley.errors import RequestError, ServerError
from parley.settings import Settings
from parley.system.concurrency import LivenessMonitor, PeerUnresponsive, SingleFlight
from parley.system.processes import tune_interpreter

_OPTIONS = {
    "namespace": "parley",
    "get_if_exists": True,
    "lifetime": "detached",
    "num_cpus": 0,
    "max_concurrency": 1000,
}
_PING_GROUP = "ping"  # a concurrency group of its own, so that a busy actor still responds
_PING_TIMEOUT_S = 20.0  # While an actor loads a model or a native library, none of its threads can respond.
_START_TIMEOUT_S = 180.0

log = logging.getLogger(__name__)


class ActorUnavailable(Exception):
    """The actor is dead or unreachable. Another call may start a new one."""


class ActorUnresponsive(ActorUnavailable):
    """The actor's process hangs. It may still execute the call if it resumes."""


class ActorUnreachable(ActorUnavailable):
    """The connection to the actor broke, but it is not known to be dead."""


class ActorFailed(Exception):
    """The actor raised an unexpected exception, which indicates a bug."""


class RayActor[T]:
    """An `actors.hosting.runtime.Actor` on Ray. By default it is detached, so it outlives the process that started it.

    See `actors.hosting.runtime.get_actor` for the arguments.
    """

    def __init__(
        self,
        name: str,
        actor_class: type[T],
        arguments: tuple[object, ...],
        options: Mapping[str, Any],
        turn: int | None = None,
    ) -> None:
        self._class = actor_class
        self._arguments = arguments
        self._turn = turn
        self._options = {"name": name, **_OPTIONS, **options}
        self._handle: Any = None  # until the actor is found dead
        self._last_handle: Any = None
        self._first_ping: Future[None] = Future()
        self._start_deadline = 0.0
        self._connect_once = SingleFlight(self._connect)
        self._monitor = LivenessMonitor(self._ping, answer_s=_PING_TIMEOUT_S)

    async def call[**P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a method and await its result. See `Actor.call` for the errors."""
        from ray.exceptions import (
            ActorUnavailableError,
            ActorUnschedulableError,
            GetTimeoutError,
            RayActorError,
            RayError,
            RayTaskError,
            TaskCancelledError,
        )

        try:
            handle = self._handle or await self._connect_once()
            return await self._monitor.run(_invoke(handle, Invocation.of(method, *args, **kwargs)))
        except PeerUnresponsive as error:
            raise ActorUnresponsive(f"{method.__name__}: {error}") from error
        except RayTaskError as error:
            if isinstance(error.cause, ServerError | RequestError):
                raise error.cause from None
            # Only the type: the message may quote personal data. The actor has logged the details.
            raise ActorFailed(f"{method.__name__} failed: {type(error.cause).__name__}") from error
        except (RayActorError, ActorUnschedulableError, TaskCancelledError, GetTimeoutError) as error:
            self._handle = None
            kind = ActorUnreachable if isinstance(error, ActorUnavailableError | GetTimeoutError) else ActorUnavailable
            raise kind(f"{method.__name__}: {type(error).__name__}") from error
        except RayError as error:
            raise ActorFailed(f"{method.__name__}: {type(error).__name__}") from error

    def send[**P](self, method: Method[T, P, object], /, *args: P.args, **kwargs: P.kwargs) -> None:
        """Call a method without waiting for the result. Blocks while the actor is looked up."""
        getattr(self._handle or self._connect(), method.__name__).remote(*args, **kwargs)

    async def kill(self) -> None:
        """End the actor, or free the name of a dead one.

        In Ray 2.60, `get_if_exists` keeps returning a dead actor that was not detached, until it is killed.
        """
        import ray

        if self._last_handle:
            await asyncio.to_thread(ray.kill, self._last_handle)

    def _connect(self) -> Any:
        """Look the actor up, creating it if necessary. Blocks."""
        import ray

        class_options: Any = {"concurrency_groups": {_PING_GROUP: 1}}  # not accepted by `options()`
        remote_class = ray.remote(**class_options)(type(self._class.__name__, (_Worker, self._class), {}))
        options = self._options | ({} if self._turn is None else _place_round_robin(self._turn))
        handle: Any = remote_class.options(**options).remote(*self._arguments)

        self._first_ping = handle.ping.options(concurrency_group=_PING_GROUP).remote().future()
        self._start_deadline = time.monotonic() + _START_TIMEOUT_S
        self._handle = handle
        self._last_handle = handle
        return handle

    async def _ping(self) -> None:
        """Ping the actor, unless it may still be starting, which takes minutes on a busy machine."""
        if self._handle and (self._first_ping.done() or time.monotonic() > self._start_deadline):
            await self._handle.ping.options(concurrency_group=_PING_GROUP).remote()


class _Worker:
    """Mixed into every actor class that runs in a Ray worker."""

    def __init__(self, *arguments: Any) -> None:
        """Initialise the actor's own class, then tune the worker's interpreter."""
        super().__init__(*arguments)
        tune_interpreter()

    async def ping(self) -> None:
        """Return at once, to show that the process responds."""


def list_nodes() -> dict[str, float]:
    """Return the CPUs of each live node by its ID. Nodes without CPUs count only if there are no others. Blocks."""
    import ray

    alive = {node["NodeID"]: node["Resources"].get("CPU", 0) for node in ray.nodes() if node["Alive"]}
    return {node: cpus for node, cpus in alive.items() if cpus} or alive


def place_on_node(node: str, *, may_move: bool) -> dict[str, Any]:
    """Return the options that start an actor on the node with this ID.

    Ray 2.60 puts an actor that needs no resources on a random node, whatever its strategy. So one byte of memory is
    requested.

    Args:
        may_move: If the node is dead, use another one. Otherwise calls raise `ActorUnavailable`.
    """
    from ray.util.scheduling_strategies import NodeAffinitySchedulingStrategy

    return {"scheduling_strategy": NodeAffinitySchedulingStrategy(node, soft=may_move), "memory": 1}


def place_on_this_node() -> dict[str, Any]:
    """Return the options that start an actor on the caller's node."""
    import ray

    return place_on_node(ray.get_runtime_context().get_node_id(), may_move=False)


def _place_round_robin(turn: int) -> dict[str, Any]:
    """Return the options that start an actor on the node whose `turn` it is, or elsewhere if that node dies."""
    nodes = sorted(list_nodes())
    return place_on_node(nodes[turn % len(nodes)], may_move=True)


async def _invoke(handle: Any, invocation: Invocation) -> Any:
    """Make a call through a Ray actor handle, and await its result."""
    return await getattr(handle, invocation.method).remote(*invocation.args, **invocation.kwargs)


@contextmanager
def log_unexpected_errors(method: str) -> Generator[None]:
    """Log and re-raise unexpected exceptions in an actor's `method`. Its caller only learns their type."""
    try:
        yield
    except ServerError, RequestError:
        raise
    except Exception:
        log.exception("Unexpected error in an actor", extra={"method": method})
        raise


class Actor[T](Protocol):
    """A handle to a named instance of `T`, which is started on first use."""

    async def call[**P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a method and await its result. The call continues if the caller is cancelled.

        Raises:
            ServerError: The actor raised it. A `RequestError` also passes through unchanged.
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
        self._instance = instance
        self._loop = _get_event_loop()
        self._pending: set[Future[Any]] = set()  # asyncio itself keeps no task alive

    async def call[**P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Run a method on the actors' event loop and await its result. The call continues if the caller is cancelled.

        Raises:
            ServerError: The actor raised it. A `RequestError` also passes through unchanged.
            ActorFailed: The actor raised any other exception.
        """
        try:
            future = self._submit(Invocation.of(method, *args, **kwargs))
            return await asyncio.shield(asyncio.wrap_future(future))
        except ServerError, RequestError:
            raise
        except Exception as error:
            raise ActorFailed(f"{method.__name__} failed: {type(error).__name__}") from error

    def send[**P](self, method: Method[T, P, object], /, *args: P.args, **kwargs: P.kwargs) -> None:
        """Schedule a method on the actors' event loop without waiting for it."""
        self._submit(Invocation.of(method, *args, **kwargs))

    def _submit(self, invocation: Invocation) -> Future[Any]:
        """Schedule a call on the actors' event loop, and return its future."""
        future = asyncio.run_coroutine_threadsafe(invocation.run(self._instance), self._loop)
        self._pending.add(future)
        future.add_done_callback(self._pending.discard)
        return future


@cache
def _get_event_loop() -> asyncio.AbstractEventLoop:
    """Return the event loop that all local actors share. The first call starts it in a thread."""
    loop = uvloop.new_event_loop()  # as in Ray's actors and in Uvicorn
    threading.Thread(target=loop.run_forever, name="actors", daemon=True).start()
    return loop
