"""Routes calls to the actor that hosts a person's twin."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import Any

from actors.advising.recommender import Recommender
from actors.chatting.replier import Replier
from actors.hosting.batched_calls import BatchClient
from actors.hosting.host import TwinHost
from actors.hosting.host_pool import ListHosts, broadcast
from actors.hosting.remote import Forwarded, Invocation, Method
from actors.hosting.runtime import Actor, ActorFailed, ActorUnavailable, ActorUnresponsive
from actors.hosting.tracing import get_traceparent
from actors.knowing.profile_editor import ProfileEditor
from actors.knowing.twin_memory import TwinMemory
from actors.representing.conflict_checker import ConflictChecker
from actors.representing.explanations import Explanations
from actors.representing.informant import Informant
from actors.representing.representative import Representative
from actors.self_test import SelfTest
from actors.twin import Twin
from parley.errors import Fenced, RetrievalError, ServerError, SyncError, VoteError
from parley.system.concurrency import Backoff

log = logging.getLogger(__name__)

PlaceTwin = Callable[[str, Sequence[str]], Awaitable[str]]
"""Takes (person, host names). Returns the host that has the person's twin, or else the least loaded one."""

_PARTS = {
    "memory": TwinMemory,
    "editor": ProfileEditor,
    "replier": Replier,
    "recommender": Recommender,
    "informant": Informant,
    "representative": Representative,
    "explanations": Explanations,
    "conflicts": ConflictChecker,
    "self_test": SelfTest,
}
"""The attributes of a `Twin` that other processes can call, with their classes."""
_PART_BY_METHOD: dict[object, str] = {
    method: part for part, kind in _PARTS.items() for method in vars(kind).values() if callable(method)
}

type TwinPart = (
    Twin
    | TwinMemory
    | ProfileEditor
    | Replier
    | Recommender
    | Informant
    | Representative
    | Explanations
    | ConflictChecker
    | SelfTest
)

_BACKOFF = Backoff(retries=6, initial_s=0.125)
_ROOM_METHODS = (
    Twin.ready,
    Representative.write_position,
    Representative.write_reply,
    Representative.judge,
    Representative.write_objection,
    Representative.list_busy_times,
    Representative.compute_limits_version,
)
_BATCHED_METHODS = (*_ROOM_METHODS, TwinMemory.observe, ConflictChecker.find_conflicts, Informant.brief)
"""The methods that a room or a project calls on all its twins at once."""
_BATCHED_NAMES = {method.__name__ for method in _BATCHED_METHODS}
_VOTING_METHODS = (
    *_ROOM_METHODS,
    Representative.preview_verdicts,
    ConflictChecker.find_conflicts,
    ConflictChecker.check_unused,
)
_WRITING_METHODS = (
    TwinMemory.observe,
    TwinMemory.repair_projections,
    TwinMemory.restore_linked_ends,
    ProfileEditor.change_disclosure,
    ProfileEditor.change_release,
    ProfileEditor.save_form,
    ProfileEditor.correct,
)


class Directory:
    """Finds the host of a person's twin, and retries a call if the host died or the twin moved.

    Retrying is safe: a twin's writes have natural keys, and a repeated message gets the stored answer.
    """

    def __init__(self, list_hosts: ListHosts, place: PlaceTwin) -> None:
        self._list_hosts = list_hosts
        self._place = place
        self._places: dict[str, str] = {}
        self._batches: dict[tuple[str, str], BatchClient] = {}  # by host and method
        self._notices: set[asyncio.Task[None]] = set()

    def twin(self, person: str) -> TwinHandle:
        """Return a handle to a person's twin, without activating it."""
        return TwinHandle(person, self)

    async def count_active(self) -> int:
        """Count the twins that are in memory, skipping hosts that do not respond."""
        hosts = await self._list_hosts()
        counts = await asyncio.gather(
            *(host.call(TwinHost.count_active) for host in hosts.values()), return_exceptions=True
        )
        return sum(count for count in counts if isinstance(count, int))

    async def sleep(self, person: str) -> None:
        """Evict a person's twin from every host.

        Raises:
            SyncError: A host hangs, and may still hold the twin.
        """
        self._places.pop(person, None)
        await broadcast(await self._list_hosts(), TwinHost.sleep, person)

    async def _call_host(self, person: str, invocation: Invocation) -> Any:
        """Send one call to the host of a person's twin, placing the twin if necessary. It is not retried."""
        hosts = await self._list_hosts()
        name = self._places.get(person)
        if name is None or name not in hosts:
            name = await self._place(person, list(hosts))
            self._places[person] = name

        try:
            if invocation.method not in _BATCHED_NAMES:
                return await hosts[name].call(TwinHost.ask, person, invocation, get_traceparent())
            if (name, invocation.method) not in self._batches:
                self._batches[name, invocation.method] = BatchClient(hosts[name])
            return await self._batches[name, invocation.method].call(person, invocation, get_traceparent())
        except asyncio.CancelledError:
            if invocation.llm_time_s:  # Other work, such as recording a chat message, is wanted even so.
                notice = asyncio.create_task(_abandon(hosts[name], invocation))
                self._notices.add(notice)
                notice.add_done_callback(self._notices.discard)
            raise

    async def call[T: TwinPart, **P, R](
        self, person: str, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs
    ) -> R:
        """Call a method of a person's twin, activating the twin if necessary. Its own errors pass through.

        Raises:
            ServerError: The twin is unreachable or crashed. This is a `VoteError` for a voting method, a `SyncError`
                for a write, and otherwise a `RetrievalError`.
        """
        error_type = _choose_error_type(method)
        last_error: Exception | None = None

        for attempt in range(_BACKOFF.retries + 1):
            try:
                return await self._call_host(person, Invocation(method.__name__, args, kwargs, find_part(method)))
            except (ActorUnavailable, Fenced) as error:
                # A lost node is silent until Ray gives it up. A vote can wait for that: its room has a deadline.
                if isinstance(error, ActorUnresponsive) and error_type is not VoteError:
                    raise error_type(f"{person}'s twin hangs: {error}", retryable=True, person=person) from error

                last_error = error
                self._places.pop(person, None)
                if isinstance(error, Fenced) and not attempt:
                    continue  # it has moved
                log.warning("Twin unavailable; retrying", extra={"twin": person, "attempt": attempt})
                await asyncio.sleep(_BACKOFF.compute_delay(attempt))
            except ActorFailed as error:
                raise error_type(f"{person}'s twin failed: {error}", person=person) from error

        raise error_type(
            f"{person}'s twin cannot be reached: {last_error}", retryable=True, person=person
        ) from last_error


def find_part(method: object) -> str | None:
    """Return the attribute of a twin that has this method, or None for the twin's own."""
    return _PART_BY_METHOD.get(method)


async def _abandon(host: Actor[TwinHost], invocation: Invocation) -> None:
    """Tell a host, if it can be reached, that nobody waits for a call any longer."""
    with suppress(ActorUnavailable):
        await host.call(TwinHost.abandon, invocation.id)


def _choose_error_type(method: object) -> type[ServerError]:
    """Return the error to raise if a twin's method cannot be called, by whether it votes, writes or reads."""
    if method in _VOTING_METHODS:
        return VoteError
    if method in _WRITING_METHODS:
        return SyncError
    return RetrievalError


class TwinHandle:
    """A handle to one person's `Twin`, wherever it runs: `await handle.call(TwinMemory.profile)`."""

    def __init__(self, person: str, directory: Directory) -> None:
        self.person = person
        self._directory = directory

    async def call[T: TwinPart, **P, R](self, method: Method[T, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a method of the twin, or of one of its parts. Raises like `Directory.call`."""
        return await self._directory.call(self.person, method, *args, **kwargs)

    async def sleep(self) -> None:
        """Evict the twin from memory. The next call restores it from the journal."""
        await self._directory.sleep(self.person)

    # Rooms and the projector take a handle in place of a twin's representative or its memory.
    write_position = Forwarded(Representative.write_position)
    write_reply = Forwarded(Representative.write_reply)
    judge = Forwarded(Representative.judge)
    write_objection = Forwarded(Representative.write_objection)
    list_busy_times = Forwarded(Representative.list_busy_times)
    compute_limits_version = Forwarded(Representative.compute_limits_version)
    observe = Forwarded(TwinMemory.observe)
    restore_linked_ends = Forwarded(TwinMemory.restore_linked_ends)
