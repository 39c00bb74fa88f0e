"""Operations that tell a person, and nobody else, of conflicts with decisions and with their own votes."""

import asyncio
import logging
from collections.abc import AsyncIterator, Collection
from itertools import batched

from memory.notifications.conflicts import ConflictStore
from memory.notifications.outbox import NotificationDraft, NotificationOutbox
from negotiation.outcomes.conflicts import RoomConflict, is_current
from negotiation.state import RoomHistory
from parley.errors import RequestError, TwinError
from serving.auth.access import Access
from serving.auth.rules import if_present, in_room, is_self
from serving.projection.recounts import MAX_RECENT_ROOMS, read_rooms
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.conflicts import Conflict
from serving.services.operation import operation
from serving.services.reopening import load_conflict, may_reopen
from serving.services.rooms import load_history, load_own_room

log = logging.getLogger(__name__)

_CONCURRENT_ROOMS = 10


@operation(is_self("uid") & if_present(in_room, "room"))
async def list_conflicts(replica: Replica, access: Access, uid: Uid, room: Uid | None = None) -> list[Conflict]:
    """List the decisions and own votes that conflict with what your twin has learned, one for each room.

    Without `room`, your latest 50 rooms are checked, and a decision without a date only for 30 days.
    """
    await replica.adapters.registry.get_person(uid)
    if room is None:
        return [await _present(*found, access, replica) async for found in _find_all(uid, replica)]
    history = await load_history(room, replica)
    conflict = await load_conflict(history, uid, replica)
    return [await _present(conflict, history, access, replica)] if conflict else []


@operation(is_self("uid"))
async def report_conflicts(replica: Replica, access: Access, uid: Uid, entries: Collection[str]) -> list[Conflict]:
    """List the conflicts that these new entries cause. The caller shows them, so the inbox has them as read.

    A failure does not undo the entries. The inbox then tells the person.
    """
    caused, shown = list[RoomConflict](), list[Conflict]()
    try:
        async for conflict, history in _find_all(uid, replica):
            if any(id in entries for cause in conflict.causes for id in cause.ids):
                caused.append(conflict)
                shown.append(await _present(conflict, history, access, replica))
        for each in caused:
            await ConflictStore(replica.adapters.postgres).put(uid, each.query.proposal, each.keys, is_read=True)
    except TwinError as error:
        log.warning("conflicts are left to the inbox", exc_info=error)
    return shown


@operation(is_self("uid") & in_room("id"), limit="rooms")
async def ask_to_reopen(replica: Replica, access: Access, id: Uid, uid: Uid) -> None:
    """Ask the organiser to reopen a closed room. They are told once per decision, without your name or reason."""
    history = (await load_own_room(uid, id, replica)).history
    config, closing = history.get_config(), history.current.verdict_episode
    if history.status != "closed" or closing is None:
        raise RequestError("The room is not closed.", 409, "While it is open, you can change your vote.")
    organiser = await _find_organiser(history, replica)
    if organiser is None:
        raise RequestError("The room has no organiser any more.", 409, "Open a new one.")
    request = NotificationDraft(person=organiser, kind="reopen_request", version=closing.version)
    await NotificationOutbox(replica.adapters.postgres).put(closing.stream, config.proposal.project, request)


async def _find_organiser(history: RoomHistory, replica: Replica) -> str | None:
    """The project's owner stands in for a program, and for an opener who has left."""
    config = history.get_config()
    project = await replica.adapters.registry.get_project(config.proposal.project)
    return project.find_organiser(config.opened_by)


async def _find_all(person: str, replica: Replica) -> AsyncIterator[tuple[RoomConflict, RoomHistory]]:
    """Each room may take an LLM call, for which a chat reply waits."""
    journal, now = replica.adapters.journal, replica.adapters.clock.now()
    streams = await journal.list_person_rooms(person, MAX_RECENT_ROOMS)
    for batch in batched(streams, _CONCURRENT_ROOMS):
        histories = [RoomHistory(episodes) async for episodes in read_rooms(journal, batch)]
        current = [each for each in histories if is_current(each, now)]
        conflicts = await asyncio.gather(*(load_conflict(each, person, replica) for each in current))
        for conflict, history in zip(conflicts, current, strict=True):
            if conflict:
                yield conflict, history


async def _present(conflict: RoomConflict, history: RoomHistory, access: Access, replica: Replica) -> Conflict:
    is_closed = history.status == "closed"
    is_entitled = is_closed and (conflict.is_hard or await may_reopen(history, access, replica.adapters.clock.now()))
    return Conflict(
        room=conflict.query.proposal.room,
        question=conflict.query.proposal.question,
        label=conflict.label,
        text=conflict.describe(),
        is_hard=conflict.is_hard,
        against=conflict.query.against,
        may_reopen=is_entitled,
        may_ask=is_closed and not is_entitled,
        evidence=list({each.evidence.id: each.evidence for each in conflict.causes}.values()),
    )
