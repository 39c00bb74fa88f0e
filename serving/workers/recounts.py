"""Checks rooms for recounts and conflicts: in a job if that may ask the LLM, for which the projector never waits."""

from collections.abc import Mapping, Sequence
from copy import replace
from typing import Any

from actors.hosting.directory import Directory
from memory.jobs import NewJob
from memory.journal.text_queue import TextQueue
from memory.notifications.conflicts import ConflictStore
from parley.identity import parse_owner, twin_address
from parley.journal import StoredEvent
from parley.profile.unread import ReadingStatus
from serving.composition import Adapters
from serving.projection.recounts import ConflictNotifier, RecountScheduler
from serving.workers.project_context import ProjectContextService

RECOUNT_TASK = "check_rooms"
_CONFLICT_MAIL_DELAY_S = 60.0  # A chat reply that is still being written may tell the person first.


class RoomChecks:
    """Implements the projector's `RoomFollower`. Its methods raise transient errors for the caller to retry."""

    def __init__(self, adapters: Adapters, twins: Directory) -> None:
        store = ConflictStore(adapters.postgres, _CONFLICT_MAIL_DELAY_S * adapters.settings.pause_scale)
        self.conflicts = ConflictNotifier(
            store, adapters.journal, adapters.plans, adapters.clock, twins.twin, self._check_later
        )
        self._adapters = adapters
        self._recounts = RecountScheduler(
            adapters.journal, adapters.clock, twins.twin, self.conflicts, ProjectContextService(adapters)
        )

    async def follow_events(self, events: Sequence[StoredEvent]) -> None:
        """Queue a job that checks rooms for recounts and conflicts, after new events of one twin or room."""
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

    async def run_job(self, args: Mapping[str, Any]) -> None:
        """Run a job that `follow_events`, `_check_later` or `follow_reading` has queued with these arguments."""
        match args:
            case {"stream": stream, "first": first, "last": last}:
                events = await self._adapters.journal.read(stream, after=first - 1, limit=last - first + 1)
                await self._recounts.handle_events(events)
            case {"person": person, "streams": streams}:
                await self.conflicts.check(streams, [person])
            case _:
                await self._recounts.follow_reading(args["person"])

    async def follow_queues(self) -> None:
        """Recount the open rooms that were counted while text was waiting which has now been read."""
        await self._recounts.follow_imports(self._check_reading)

    async def _check_reading(self, person: str) -> ReadingStatus:
        """Return what a person's twin is reading, of their files and their queued messages."""
        imports = await self._adapters.documents.check_imports(person)
        messages = await TextQueue(self._adapters.postgres, person).list_messages()
        return replace(imports, is_awaited=imports.is_awaited or bool(messages))

    async def follow_reading(self, person: str) -> None:
        """Queue a job that tells a person's rooms how far their text has been read."""
        lock = f"{RECOUNT_TASK}/{twin_address(person)}"
        job = NewJob(task=RECOUNT_TASK, args={"person": person}, lock=lock, dedupe_key=lock, priority=1)
        await self._adapters.postgres.enqueue([job])
