"""Decisions for a project's plan, without the rooms that would make them."""

from collections.abc import Sequence
from datetime import datetime

from negotiation.room_state.state import RoomHistory
from parley.events.project import LedgerEvent, PlanAmended
from parley.events.room import RoomOpened
from parley.identity import new_transaction, room_address
from parley.journal import NewEvent
from parley.plan import Decision, PlanLine
from parley.ports import Journal
from parley.rooms.config import RoomConfig


def open_history(config: RoomConfig) -> RoomHistory:
    """Return the history of a room that has only been opened."""
    at = config.question.asked_at
    new = NewEvent(
        stream=room_address(config.question.room), key="opened", occurred_at=at, event=RoomOpened(config=config)
    )
    return RoomHistory([new.to_stored(version=1, recorded_at=at, transaction_id="test")])


def make_amendment(
    room: str, title: str, *texts: str, at: datetime, ends: Sequence[str] = (), headline: str = ""
) -> PlanAmended:
    """Return a decision of Ana and Ben. The ID of each line is the room's and its number from 1, as in "menu-1"."""
    lines = [PlanLine(id=f"{room}-{number}", room_id=room, text=text) for number, text in enumerate(texts, 1)]
    decision = Decision(
        room_id=room, title=title, headline=headline, decided_at=at, timezone="UTC", makers=("ana", "ben"), lines=lines
    )
    return PlanAmended(decision=decision, ends=ends, names={"ana": "Ana", "ben": "Ben"})


async def append_entry(journal: Journal, project: str, entry: LedgerEvent, at: datetime) -> None:
    """Append an entry to a project's ledger, with the bookings that it changes."""
    transaction = new_transaction()
    ledger = await journal.read_ledger(project)
    await journal.append(ledger.build_events(entry, transaction, at), transaction)
