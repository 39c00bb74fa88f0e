"""Lets the job that reads a person's queue reach their twin, wherever it is hosted."""

from collections.abc import Sequence

from actors.hosting.directory import TwinHandle
from actors.knowing.twin_memory import TwinMemory
from parley.profile.entries import ProfileEntry


class RemoteReadingTwin:
    """Implements `ReadingTwin` by calls to the twin's host."""

    def __init__(self, twin: TwinHandle) -> None:
        self._twin = twin

    async def read_messages(self, event_ids: Sequence[str]) -> list[str]:
        """Record what these messages state, and return the IDs of those that are set aside."""
        return await self._twin.call(TwinMemory.read_messages, event_ids)

    async def set_messages_aside(self, event_ids: Sequence[str]) -> None:
        """Put messages that cannot be read on the person's list of unread text."""
        await self._twin.call(TwinMemory.set_messages_aside, event_ids)

    async def list_adjusted_entries(self) -> list[ProfileEntry]:
        """Return the current secrets and soft limits."""
        return await self._twin.call(TwinMemory.list_adjusted_entries)

    async def count_held_entries(self) -> int:
        """Count the imported entries that have yet to be consolidated."""
        return await self._twin.call(TwinMemory.count_held_entries)

    async def consolidate_next(self, transaction: str | None = None, *, more_to_come: bool = False) -> str:
        """Take one step of consolidation if that is due."""
        return await self._twin.call(TwinMemory.consolidate_next, transaction, more_to_come=more_to_come)
