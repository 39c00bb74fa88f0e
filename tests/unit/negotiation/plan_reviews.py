"""Submit a plan to a group's twins, and read their review."""

from typing import Any
from uuid import uuid4

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.context.reader import inherit_context
from negotiation.panel import ProjectRecords
from negotiation.plans.reading import parse_plan
from negotiation.state import RoomHistory
from parley.identity import room_address
from parley.issues.request import PlanRequest
from parley.ports import ChatModel
from parley.rooms.public import PlanReview
from tests.plans import type_plan
from tests.unit.actors.world import PROJECT
from tests.unit.negotiation.scripted_parsing import Json, ScriptedModel
from tests.unit.privacy.group import Group

PROSE = "Dear all, here is my idea. We start with chicken satay. Afterwards we go hiking. It comes to €30 a head."
SATAY = {"label": "chicken satay", "sentences": [2]}
HIKING = {"label": "hiking", "sentences": [3]}
TOTAL = {"label": "€30 a head", "prices": [{"amount": 30, "currency": "EUR", "per": "person"}], "sentences": [4]}
DRAFT: Json = {"items": [SATAY, HIKING], "total": TOTAL, "background": [1]}


async def submit(
    group: Group,
    text: str,
    *answers: Json,
    title: str = "Outing",
    revises: str = "",
    secret: bool = False,
    project: ProjectRecords | None = None,
    model: ChatModel | None = None,
    **terms: Any,
) -> PlanReview:
    """Run a plan's room, and return the review as Ben sees it. Without a model, `text` lists typed items."""
    if not (answers or model):
        terms = type_plan(text) | terms
        text = ""
    world = group.world
    room = uuid4().hex[:8]
    request = RoomRequest(project=PROJECT, question=title, participants=tuple(group.twins), mode="poll", secret=secret)
    environment = RoomEnvironment(room=room, names=world.names, asked_at=world.clock.now())
    previous = RoomHistory(await world.journal.read(room_address(revises))).get_config().proposal if revises else None
    plan = PlanRequest(title=title, text=text, **terms)
    model = ScriptedModel(*answers) if answers else model
    parsed = await parse_plan(plan, make_parse_request(request, environment), model, previous)
    config = build_room_config(request, environment, parsed)
    if previous:
        config = config.replace(proposal=inherit_context(config.proposal, previous))
    await group.run(config, project=project)
    review = (await group.read(room, "ben")).review
    assert review is not None
    return review


def list_causes(review: PlanReview) -> dict[str, str]:
    return {finding.label: " ".join(finding.causes) for finding in review.findings if finding.blocks}


def list_objections(review: PlanReview) -> list[tuple[str, str]]:
    return [(finding.label, objection.kind) for finding in review.findings for objection in finding.objections]
