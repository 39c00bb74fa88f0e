"""The operation that submits a plan, or a revision of one."""

from functools import partial

from negotiation.config import RoomRequest
from parley.public.plans import PlanReview
from parley.questions.request import PlanRequest
from parley.rooms.config import RoomConfig
from serving.auth.access import Access
from serving.auth.rules import if_present, in_project, shares_project
from serving.replica import Services
from serving.schemas.briefs import PlanIn
from serving.services.operation import operation
from serving.services.room_setup import configure_plan, load_plan_proposal
from serving.services.rooms import create_room, load_room


@operation(in_project("body.project") & if_present(shares_project, "body.participants"), limit="rooms")
async def submit_plan(
    services: Services, access: Access, body: PlanIn, idempotency_key: str | None = None
) -> PlanReview:
    """Put a whole plan, or a revision of one, to the twins. Returns once the plan has been read.

    Each version is a room, in which people can vote and answer questions. GET /rooms/{id} has the findings in
    `review`. Repeating a request with the same `Idempotency-Key` returns the same room.
    """
    config = await create_room(body, partial(_configure, body, services), services, access, idempotency_key)
    review = (await load_room(config.proposal.room, services, access)).build_state().review
    assert review is not None
    return review


async def _configure(body: PlanIn, services: Services, room: str) -> RoomConfig:
    members = (await services.adapters.registry.get_project(body.project)).members
    previous = await load_plan_proposal(body.revises, body.project, services) if body.revises else None
    people = body.participants or [each for each in members if previous is None or each in previous.participants]
    request = RoomRequest(
        project=body.project,
        question=body.title,
        participants=tuple(people),
        **body.model_dump(include={"deadline_s", "topics"}),
    )
    plan = PlanRequest.model_validate(body.model_dump(include=set(PlanRequest.model_fields), exclude_none=True))
    return await configure_plan(room, request, plan, previous, services)
