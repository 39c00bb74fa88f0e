"""Rooms that take up a decision again, without telling anybody who asked for that."""

from collections.abc import Sequence
from dataclasses import replace

from negotiation.config import RoomRequest
from parley.errors import RequestError
from parley.identity import derive_id, fit_title, room_address
from parley.llm.cause import bind_cause, current_cause
from parley.plan import Decision
from parley.rooms.config import MAX_TITLE_CHARS
from parley.rooms.requests import restate_list
from serving.api.room_setup import configure_room
from serving.auth.access import Access
from serving.services import Services

ASK_A_MEMBER = "Only members of the project can change its plan, so tell one of them."


async def reconsider(room: str, person: str, services: Services, access: Access) -> str | None:
    """Put what holds of a room's decision to its people again, for a person whom it does not suit. Safe to retry.

    The new room is about all of its lines, since a choice among them could point to the person.

    Returns:
        The new room's ID, or None if the plan has nothing of that room.

    Raises:
        RequestError: The person is only a guest (409).
    """
    project = (await services.rooms.view(room)).config.question.project
    plan = await services.adapters.plans.load(project)
    decision = next((decision for decision in plan.decisions if decision.room_id == room), None)
    if decision is None or not decision.holding:
        return None
    if project not in await services.adapters.registry.get_memberships(person):
        raise RequestError("The decision stands, although it is not possible for you.", 409, ASK_A_MEMBER)
    return await open_unnamed_room(project, decision, [line.id for line in decision.holding], services, access)


async def open_unnamed_room(
    project: str, decision: Decision, line_ids: Sequence[str], services: Services, access: Access
) -> str:
    """Open a room about lines of a decision, for the remaining members who made it, and return its ID.

    Nobody is its opener, so the project's owner manages it. While it is open, every request gets the same room.
    """
    room, is_open = await _find_next_room(decision, services)
    if not is_open:
        await access.spend("new rooms")
        request = await _repeat_question(project, decision, line_ids, services)
        with bind_cause(replace(current_cause(), room=room)):
            await services.rooms.open(await configure_room(room, request, services.parser, services))
    return room


async def _find_next_room(decision: Decision, services: Services) -> tuple[str, bool]:
    """Return the ID of a decision's unnamed room that is open, or else of its next one, and whether it is open.

    The IDs only count a decision's rooms, because one that derived from a person could be traced to them.
    """
    number = 1
    while True:
        room = derive_id("unnamed room", decision.room_id, number).hex[:16]
        existing = await services.rooms.find(room)
        if existing and existing.status == "open":
            return room, True
        if existing is None and not await services.adapters.journal.is_erased(room_address(room)):
            return room, False
        number += 1


async def _repeat_question(
    project: str, decision: Decision, line_ids: Sequence[str], services: Services
) -> RoomRequest:
    """Return the request that asks a decision's question again. If its room is deleted, the title stands for that."""
    members = (await services.adapters.registry.get_project(project)).members
    earlier = await services.rooms.find(decision.room_id)
    seated = earlier.config.question.participants if earlier else ()  # Somebody may have joined after it closed.
    request = RoomRequest(
        project=project,
        question=decision.title,
        title=fit_title(f"Reconsider: {decision.title}", MAX_TITLE_CHARS),
        participants=tuple(uid for uid in members if uid in decision.makers or uid in seated),
        ends=tuple(line_ids),
    )
    if earlier is None:
        return request

    config = earlier.config
    return request.replace(
        question=config.question.text,
        lists=tuple(map(restate_list, config.question.lists)),
        topics=config.question.topics,
        optional=tuple(uid for uid in config.optional if uid in request.participants),
        mode=config.mode,
        rule=config.rule,
        secret=config.is_secret,
    )
