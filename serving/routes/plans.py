"""Routes for the planner's loop: get a brief, submit a plan, read the responses, submit a revision."""

import asyncio
from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query

from actors.twin import Twin
from actors.voting.brief import MemberBrief
from memory.journal.registry import Person
from negotiation.config import RoomRequest
from negotiation.plans.interface import PlanRequest
from negotiation.review import PlanReview
from parley.errors import RequestError, RetrievalError
from parley.rooms.config import RoomConfig
from serving.api.dependencies import Replica, ReplicaDep, Uid
from serving.api.room_setup import configure_plan, load_plan_proposal
from serving.auth.access import AccessDep
from serving.routes.context import list_context
from serving.routes.rooms import IdempotencyKey, ReadAs, create_room, load_room, wait_for_room
from serving.schemas.plans import Brief, BriefIn, PlanIn

router = APIRouter(tags=["plans"], responses={404: {}})

WaitSeconds = Annotated[float, Query(ge=0, le=50, description="Seconds to wait for the responses.")]


@router.post("/projects/{id}/brief")
async def get_brief(id: Uid, body: BriefIn, replica: ReplicaDep) -> Brief:
    """Get what the members disclose of their needs and wants on a topic, and the project's context.

    Members see in their disclosure log what was included.
    """
    registry = replica.adapters.registry
    people = await registry.list_people([*(await registry.get_project(id)).members])
    slots = asyncio.Semaphore(replica.settings.room.concurrent_twins)

    async def ask(person: Person) -> MemberBrief:
        try:
            async with slots:
                return await replica.twin(person.uid).call(Twin.brief, id, body.topic)
        except RetrievalError:
            return MemberBrief(person=person.uid, name=person.name, available=False)

    return Brief(members=await asyncio.gather(*map(ask, people)), context=await list_context(id, replica))


@router.post("/plans", status_code=202, responses={400: {}})
async def submit_plan(
    body: PlanIn, replica: ReplicaDep, access: AccessDep, idempotency_key: IdempotencyKey = None
) -> PlanReview:
    """Put a whole plan, or a revision of one, to the twins. Returns once the plan has been read.

    Each version is a room, in which people can vote and answer questions. Repeating a request with the same
    `Idempotency-Key` returns the same one.
    """
    config = await create_room(body, partial(_configure, body, replica), replica, access, idempotency_key)
    return await get_plan(config.proposal.room, replica, access)


async def _configure(body: PlanIn, replica: Replica, room: str) -> RoomConfig:
    members = (await replica.adapters.registry.get_project(body.project)).members
    previous = await load_plan_proposal(body.revises, body.project, replica) if body.revises else None
    people = body.participants or [each for each in members if previous is None or each in previous.participants]
    request = RoomRequest(
        project=body.project,
        question=body.title,
        participants=tuple(people),
        **body.model_dump(include={"deadline_s", "vetoes", "veto_share"}),
    )
    plan = PlanRequest.model_validate(body.model_dump(include=set(PlanRequest.model_fields), exclude_none=True))
    return await configure_plan(room, request, plan, previous, replica)


@router.get("/plans/{id}")
async def get_plan(
    id: Uid, replica: ReplicaDep, access: AccessDep, wait_s: WaitSeconds = 0, person: ReadAs = None
) -> PlanReview:
    """Get each twin's response to a plan, its objections and the changes that it asks for."""
    await wait_for_room(id, wait_s, replica, access)
    if (review := (await load_room(id, replica, access, person)).build_state().review) is None:
        raise RequestError(f"The room {id!r} is not about a plan.", 404, f"Read it with GET /rooms/{id}.")
    return review
