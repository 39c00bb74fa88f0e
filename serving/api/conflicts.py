"""Conflicts between decisions and a person's limits. Nobody but that person is told of them."""

import asyncio
import logging
from collections.abc import Collection
from functools import partial
from itertools import batched

from actors.twin import Twin
from memory.notifications.conflicts import ConflictStore
from memory.notifications.outbox import NewNotification, NotificationOutbox
from negotiation.conflicts import RoomConflict
from negotiation.shared.reader import Reader
from parley.errors import RequestError, ServerError
from parley.rooms.outcomes import Question
from serving.api.operation import operation
from serving.api.rooms import identify_role
from serving.api.schema import Uid
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self
from serving.room_index import ListedRoom, load_listed_room, query_rooms
from serving.services import Services

log = logging.getLogger(__name__)

REOPEN = "reopen the decision"
ASK_TO_REOPEN = "ask the organiser to reopen"
_AWAITED_ROOMS = 50
_CONCURRENT_ROOMS = 10  # Each may take an LLM call, for which a chat reply waits.


@operation(is_self("uid"))
async def report_conflicts(services: Services, access: Access, uid: Uid, entries: Collection[str]) -> list[Question]:
    """Ask about the conflicts that these new entries cause. The caller shows them, so the inbox has them as read.

    A failure does not undo the entries. The inbox then tells the person, as it does beyond the latest 50 rooms.
    """
    caused: list[RoomConflict] = []
    questions: list[Question] = []
    try:
        now = services.adapters.clock.now()
        rooms = await query_rooms(services.adapters.journal, "current_rooms", person=uid, now=now, limit=_AWAITED_ROOMS)
        for batch in batched(rooms, _CONCURRENT_ROOMS):
            for conflict in await asyncio.gather(*(check_room(room, uid, services) for room in batch)):
                if conflict and any(id in entries for cause in conflict.causes for id in cause.ids):
                    caused.append(conflict)
                    questions.append(await ask_about_conflict(conflict, uid, services, access))

        store = ConflictStore(services.adapters.postgres)
        for conflict in caused:
            await store.put(uid, conflict.query.question, conflict.keys, is_read=True)
    except ServerError as error:
        log.warning("conflicts are left to the inbox", exc_info=error)
    return questions


@operation(is_self("uid") & in_room("id"), limit="rooms")
async def ask_to_reopen(services: Services, access: Access, id: Uid, uid: Uid) -> None:
    """Ask the organiser to reopen a closed room. They are told once per decision, without your name or reason."""
    room = await load_listed_room(services.adapters.journal, id)
    if uid not in room.summary.participants:
        raise RequestError(f"{uid} is not a participant of this room.", 404, f"Its participants: GET /rooms/{id}.")
    if room.summary.status != "closed" or room.result_version is None:
        raise RequestError("The room is not closed.", 409, "While it is open, you can change your vote.")

    project = await services.adapters.registry.get_project(room.asked.project)
    organiser = project.find_organiser(room.asked.opened_by)
    if organiser is None:
        raise RequestError("The room has no organiser any more.", 409, "Open a new one.")

    request = NewNotification(person=organiser, kind="reopen_request", version=room.result_version)
    await NotificationOutbox(services.adapters.postgres).put(room.stream, room.asked.project, request)


async def check_room(room: ListedRoom, person: str, services: Services) -> RoomConflict | None:
    """Ask a person's twin whether a room's decision conflicts with their limits.

    Returns None if there is no conflict. Raises VoteError if the twin is unavailable.
    """
    adapters = services.adapters
    ask_twin = partial(services.twin(person).call, Twin.find_conflicts)
    return await room.find_conflict(person, ask_twin, adapters.journal, adapters.clock.now())


async def ask_about_conflict(conflict: RoomConflict, person: str, services: Services, access: Access) -> Question:
    """Build the question that tells a person of a conflict, with what they may do about it."""
    question = conflict.query.question
    is_entitled = conflict.is_hard or await _may_reopen(question.room, person, services, access)
    return Question(
        id=f"{question.room}:conflict",
        person=person,
        kind="conflict",
        text=conflict.describe(),
        answers=(REOPEN if is_entitled else ASK_TO_REOPEN,),
        room=question.room,
        title=conflict.title,
        evidence=tuple({cause.evidence.id: cause.evidence for cause in conflict.causes}.values()),
    )


async def _may_reopen(room: str, person: str, services: Services, access: Access) -> bool:
    """Return whether the caller's role alone lets this person reopen a room."""
    view = await services.rooms.view(room, Reader(person))
    return view.own.may_reopen(await identify_role(view.config, access), services.adapters.clock.now())
