"""Decisions for a project's plan, without the rooms that would make them."""

from collections.abc import Sequence
from datetime import datetime

from parley.events.project import LedgerEvent, PlanAmended
from parley.identity import new_transaction
from parley.plan import Decision, PlanLine
from parley.ports import Journal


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
