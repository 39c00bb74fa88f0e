"""Conflicts between decisions and a person's limits. Nobody but that person is told of them."""

import asyncio
import logging
from collections.abc import Collection
from functools import partial
from itertools import batched

from actors.representing.conflict_checker import ConflictChecker
from memory.notifications.conflicts import ConflictStore
from negotiation.plan.conflicts import RoomConflict
from parley.errors import ServerError
from parley.rooms.outcomes import Question
from serving.api.operation import operation
from serving.api.schema import Uid
from serving.api.unnamed_rooms import ASK_A_MEMBER
from serving.auth.access import Access
from serving.auth.rules import is_self
from serving.services import Services
from serving.stores.room_index import ListedRoom, query_rooms

log = logging.getLogger(__name__)

RECONSIDER = "ask the group to reconsider"
_AWAITED_ROOMS = 50
_CONCURRENT_ROOMS = 10  # Each may take an LLM call, for which the caller waits.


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
                    questions.append(await ask_about_conflict(conflict, uid, services))

        store = ConflictStore(services.adapters.postgres)
        for conflict in caused:
            await store.put(uid, conflict.query.question, conflict.keys, is_read=True)
    except ServerError as error:
        log.warning("conflicts are left to the inbox", exc_info=error)
    return questions


async def check_room(room: ListedRoom, person: str, services: Services) -> RoomConflict | None:
    """Ask a person's twin whether a room's decision conflicts with their limits.

    Returns None if there is no conflict. Raises VoteError if the twin is unavailable.
    """
    adapters = services.adapters
    ask_twin = partial(services.twin(person).call, ConflictChecker.find_conflicts)
    return await room.find_conflict(person, ask_twin, adapters.journal, await adapters.plans.load(room.asked.project))


async def ask_about_conflict(conflict: RoomConflict, person: str, services: Services) -> Question:
    """Build the question that tells a person of a conflict, with what they may do about it."""
    question = conflict.query.question
    is_member = question.project in await services.adapters.registry.get_memberships(person)
    return Question(
        id=f"{question.room}:conflict",
        person=person,
        kind="conflict",
        text=conflict.describe() if is_member else f"{conflict.describe()} {ASK_A_MEMBER}",
        answers=(RECONSIDER,) if is_member else (),
        room=question.room,
        title=conflict.title,
        evidence=tuple({cause.evidence.id: cause.evidence for cause in conflict.causes}.values()),
    )
