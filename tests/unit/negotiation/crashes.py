"""A journal that simulates the death of a room's process."""

from collections.abc import Sequence

from parley.journal import NewEvent
from tests.fakes.room_people import RoomHarness


class SimulatedCrash(Exception):
    """The process dies here."""


class CrashingJournal:
    """Passes on `lives` appends, then dies before it writes, or right after."""

    def __init__(self, harness: RoomHarness, lives: int, after: bool) -> None:
        self._harness = harness
        self._lives = lives
        self._after = after

    def __getattr__(self, name: str) -> object:
        return getattr(self._harness.journal, name)

    async def append(self, events: Sequence[NewEvent], transaction_id: str, **more: object) -> object:
        self._lives -= 1
        if self._lives < 0 and not self._after:
            raise SimulatedCrash
        written = await self._harness.journal.append(events, transaction_id, **more)
        if self._lives < 0:
            self._after = False  # no writes after the crash
            raise SimulatedCrash
        return written
