"""Routes calls to the actor that hosts a person's twin."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from typing import Any

from actors.batched_calls import BatchClient
from actors.ray_calls import ActorFailed, ActorUnavailable, ActorUnresponsive
from actors.remote import Forwarded, Invocation, Method
from actors.runtime import Actor
from actors.tracing import get_traceparent
from actors.twin import Twin
from actors.twin_actor import TwinActor
from actors.twin_hosts import ListHosts, broadcast
from parley.errors import Fenced, RetrievalError, SyncError, TwinError, VoteError
from parley.resilience.backoff import Backoff

log = logging.getLogger(__name__)

PlaceTwin = Callable[[str, Sequence[str]], Awaitable[str]]
"""Takes (person, host names). Returns the host that has the person's twin, or else the least loaded one."""

_BACKOFF = Backoff(retries=6, initial_s=0.125)
_ROOM_METHODS = (Twin.ready, Twin.write_position, Twin.write_reply, Twin.propose_days, Twin.cast_ballot)
_BATCHED_METHODS = (*_ROOM_METHODS, Twin.observe, Twin.find_conflicts, Twin.brief)
"""What a room or a project asks of all its twins at once."""
_BATCHED_NAMES = {method.__name__ for method in _BATCHED_METHODS}
_VOTING_METHODS = (*_ROOM_METHODS, Twin.preview_ballot, Twin.find_conflicts, Twin.check_unused)
_WRITING_METHODS = (Twin.observe, Twin.repair_projections, Twin.change_disclosure, Twin.save_form, Twin.correct)


class Directory:
    """Finds the host of a person's twin, and retries a call if the host died or the twin moved.

    Retrying is safe: a twin's writes have natural keys, and a repeated message gets the stored answer.
    """

    def __init__(self, list_hosts: ListHosts, place: PlaceTwin) -> None:
        self._list_hosts, self._place = list_hosts, place
        self._places: dict[str, str] = {}
        self._batches: dict[tuple[str, str], BatchClient] = {}  # by host and method
        self._notices: set[asyncio.Task[None]] = set()

    def twin(self, person: str) -> "TwinHandle":
        """Return a handle to a person's twin, without waking it."""
        return TwinHandle(person, self)

    async def count_awake(self) -> int:
        """Count the twins that are in memory, skipping hosts that do not respond."""
        hosts = await self._list_hosts()
        counts = await asyncio.gather(
            *(host.call(TwinActor.count_awake) for host in hosts.values()), return_exceptions=True
        )
        return sum(count for count in counts if isinstance(count, int))

    async def sleep(self, person: str) -> None:
        """Evict a person's twin from every host.

        Raises:
            SyncError: A host hangs, and may still hold the twin.
        """
        self._places.pop(person, None)
        await broadcast(await self._list_hosts(), TwinActor.sleep, person)

    async def _call_host(self, person: str, invocation: Invocation) -> Any:
        hosts = await self._list_hosts()
        name = self._places.get(person)
        if name is None or name not in hosts:
            name = self._places[person] = await self._place(person, list(hosts))
        try:
            if invocation.method not in _BATCHED_NAMES:
                return await hosts[name].call(TwinActor.ask, person, invocation, get_traceparent())
            if (name, invocation.method) not in self._batches:
                self._batches[name, invocation.method] = BatchClient(hosts[name])
            return await self._batches[name, invocation.method].call(person, invocation, get_traceparent())
        except asyncio.CancelledError:
            if invocation.llm_time_s:  # Other work, such as recording a chat message, is wanted even so.
                self._notices.add(notice := asyncio.create_task(_abandon(hosts[name], invocation)))
                notice.add_done_callback(self._notices.discard)
            raise

    async def call[**P, R](self, person: str, method: Method[Twin, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a method of a person's twin, waking the twin if necessary. Its own errors pass through.

        Raises:
            TwinError: The twin is unreachable or crashed. This is a `VoteError` for a voting method, a `SyncError`
                for a write, and otherwise a `RetrievalError`.
        """
        error_type = _choose_error_type(method)
        last_error: Exception | None = None
        for attempt in range(_BACKOFF.retries + 1):
            try:
                return await self._call_host(person, Invocation.of(method, *args, **kwargs))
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


async def _abandon(host: Actor[TwinActor], invocation: Invocation) -> None:
    with suppress(ActorUnavailable):
        await host.call(TwinActor.abandon, invocation.id)


def _choose_error_type(method: object) -> type[TwinError]:
    if method in _VOTING_METHODS:
        return VoteError
    if method in _WRITING_METHODS:
        return SyncError
    return RetrievalError


class TwinHandle:
    """A handle to one person's `Twin`, wherever it runs: `await handle.call(Twin.profile)`."""

    def __init__(self, person: str, directory: Directory) -> None:
        self.person, self._directory = person, directory

    async def call[**P, R](self, method: Method[Twin, P, R], /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Call a method of the twin. Raises like `Directory.call`."""
        return await self._directory.call(self.person, method, *args, **kwargs)

    async def sleep(self) -> None:
        """Evict the twin from memory. The next call restores it from the journal."""
        await self._directory.sleep(self.person)

    # Rooms and the projector take a twin and its handle alike.
    write_position = Forwarded(Twin.write_position)
    write_reply = Forwarded(Twin.write_reply)
    propose_days = Forwarded(Twin.propose_days)
    cast_ballot = Forwarded(Twin.cast_ballot)
    observe = Forwarded(Twin.observe)
