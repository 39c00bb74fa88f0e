"""Checks rooms for recounts and conflicts: in a job if that may ask the LLM, for which the projector never waits."""

from collections.abc import Sequence

from actors.directory import Directory
from memory.jobs import NewJob
from memory.journal.text_queue import TextQueue
from memory.notifications.conflicts import ConflictStore
from parley.identity import parse_owner
from parley.journal import StoredEvent
from serving.composition import Adapters
from serving.projection.recounts import ConflictNotifier, RecountScheduler

RECOUNT_TASK = "check_rooms"
_CONFLICT_MAIL_DELAY_S = 60.0  # A chat reply that is still being written may tell the person first.


class RoomChecks:
    """Implements the projector's `RoomFollower`. Its methods raise transient errors for the caller to retry."""

    def __init__(self, adapters: Adapters, twins: Directory) -> None:
        store = ConflictStore(adapters.postgres, _CONFLICT_MAIL_DELAY_S * adapters.settings.pause_scale)
        self.conflicts = ConflictNotifier(store, adapters.journal, adapters.clock, twins.twin, self._check_later)
        self._adapters = adapters
        self._recounts = RecountScheduler(adapters.journal, adapters.clock, twins.twin, self.conflicts)

    async def follow_events(self, events: Sequence[StoredEvent]) -> None:
        """Check rooms for recounts and conflicts after new events of one twin or room.

        Without an LLM that happens at once, and otherwise in a queued job.
        """
        await self._adapters.llm.refresh()
        if self._adapters.model is None:
            await self._recounts.handle_events(events)
            return

        stream = events[0].stream
        args = {"stream": stream, "first": events[0].version, "last": events[-1].version}
        if stream.startswith("twin/"):  # The job is erased with its person.
            args["person"] = parse_owner(stream)
        job = NewJob(task=RECOUNT_TASK, args=args, lock=f"{RECOUNT_TASK}/{stream}", priority=1)
        await self._adapters.postgres.enqueue([job])

    async def _check_later(self, person: str, streams: Sequence[str]) -> None:
        """Queue a job that checks the rooms at these addresses for a person's conflicts."""
        job = NewJob(task=RECOUNT_TASK, args={"person": person, "streams": streams}, lock=f"conflicts/{person}")
        await self._adapters.postgres.enqueue([job])

    async def run_job(self, stream: str, first: int, last: int) -> None:
        """Check rooms for recounts and conflicts after a stream's events with the versions `first` to `last`."""
        events = await self._adapters.journal.read(stream, after=first - 1, limit=last - first + 1)
        await self._recounts.handle_events(events)

    async def follow_queues(self) -> None:
        """Recount the open rooms that were counted while text was waiting which has now been read."""
        await self._recounts.follow_imports(self._has_waiting_text)

    async def _has_waiting_text(self, person: str) -> bool:
        """Return whether any of a person's files or messages has yet to be read."""
        is_importing = await self._adapters.documents.has_unfinished_import(person)
        return is_importing or await TextQueue(self._adapters.postgres, person).has_waiting()
