"""Carry an erasure into projects' plans, and into what those have booked in people's twins."""

from collections.abc import Sequence
from datetime import datetime

from memory.erasure.dependents import erase_answers
from memory.erasure.payloads import map_texts
from memory.erasure.rewrite import JournalRewrite
from parley.events.project import LedgerEvent, MemberLeft, PlanAmended
from parley.identity import new_pseudonym, parse_owner, room_address
from parley.journal import StoredEvent, select, select_events
from parley.ledger import LEDGER_EVENTS, Ledger
from parley.options import Option
from parley.plan import Decision
from serving.erasure.redaction import ERASED, Pseudonym, is_date


async def erase_member(rewrite: JournalRewrite, stream: str, person: str, now: datetime) -> None:
    """Replace a person's identity in the ledger of the project `stream`, and leave their open tasks behind."""
    names = {uid: name for stored in await _load_entries(rewrite, stream) for uid, name in stored.event.names.items()}
    former = new_pseudonym()
    naming = await rewrite.fetch_ids("entries_naming", stream=stream, person=person)
    for stored in select(await rewrite.load_events(naming), *LEDGER_EVENTS):
        decision = stored.event.decision if isinstance(stored.event, PlanAmended) else None
        pseudonym = Pseudonym(person, former, names | stored.event.names, _list_dates(decision))
        for copy in (stored, *await _load_bookings(rewrite, [stored])):
            event = map_texts(copy.event, _erase_words) if _is_added_by(decision, person) else copy.event
            await rewrite.replace(copy, pseudonym.apply(event))

    await erase_answers(rewrite, naming)
    ledger = Ledger(parse_owner(stream), await _load_entries(rewrite, stream))
    for new in ledger.build_events(MemberLeft(member=former), f"left:{former}", now):
        await rewrite.append(new)


async def erase_ledger(rewrite: JournalRewrite, stream: str) -> None:
    """Erase the whole plan of the project `stream`, with its bookings."""
    entries = await _load_entries(rewrite, stream)
    await rewrite.blank([str(stored.id) for stored in (*entries, *await _load_bookings(rewrite, entries))])


async def _load_entries(rewrite: JournalRewrite, stream: str) -> list[StoredEvent[LedgerEvent]]:
    """Lock a project's stream for the rest of the transaction, and return the entries of its ledger."""
    await rewrite.lock([stream])
    kinds = [kind.get_kind() for kind in LEDGER_EVENTS]
    return select(await rewrite.fetch_events("events_of_kinds", stream=stream, kinds=kinds), *LEDGER_EVENTS)


async def _load_bookings(rewrite: JournalRewrite, entries: Sequence[StoredEvent]) -> list[StoredEvent]:
    """Return all that the decisions among these entries have ever booked, also if their rooms are gone."""
    rooms = [room_address(entry.decision.room_id) for entry in select_events(entries, PlanAmended)]
    return await rewrite.fetch_events("bookings_of_rooms", rooms=rooms)


def _is_added_by(decision: Decision | None, person: str) -> bool:
    """Return whether a decision is a task that a person has added for themselves, and so in their own words."""
    return decision is not None and decision.makers == (person,) and any(not line.option for line in decision.lines)


def _erase_words(field: str, text: str) -> str:
    return ERASED if field in ("label", "text") else text


def _list_dates(decision: Decision | None) -> list[str]:
    """Return the texts of a decision's lines that are only a date."""
    if decision is None:
        return []
    options = [Option(id=line.id, text=line.text, facts=line.facts) for line in decision.lines]
    return [option.label for option in options if is_date(option, decision.zone)]
