"""What has become of the proposals that planners have made in a project."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from negotiation.plan.challenges import derive_challenge_id
from negotiation.room_state.reader import Reader
from parley.identity import RoomId
from parley.plan import Decision
from serving.api.operation import operation, route
from serving.api.schema import Offset, PageSize, Schema, Uid
from serving.auth.access import Access
from serving.auth.rules import in_project
from serving.services import Services
from serving.stores.room_index import ListedRoom, query_rooms

ProposalState = Literal["under_review", "open", "adopted", "undecided", "withdrawn", "challenged", "ended"]


class ListedProposal(Schema):
    """A planner's room, and what has become of it."""

    room_id: RoomId
    title: str
    asked_at: datetime
    state: ProposalState = Field(
        description="`under_review`: nobody was asked. `challenged`: it holds for now. `ended`: some or all of it no "
        "longer holds, after a challenge or a later decision."
    )
    closes_at: datetime | None
    ended: list[str] = Field([], description="Its lines that no longer hold.")
    challenged_in: RoomId | None = Field(None, description="The room of the challenge that is open, or has ended it.")
    objections: list[str] = Field([], description="What members have said there for the whole project to read.")


@route("GET /projects/{id}/proposals", errors=[404], core=True)
@operation(in_project("id"))
async def list_proposals(
    services: Services, access: Access, id: Uid, limit: PageSize = 20, offset: Offset = 0
) -> list[ListedProposal]:
    """List what has become of the proposals, requests for approval and other rooms of planners, newest first."""
    adapters = services.adapters
    await adapters.registry.get_project(id)
    rooms = await query_rooms(adapters.journal, "planner_rooms", project=id, limit=limit, offset=offset)
    plan = await adapters.plans.load(id)
    return [await _present(room, plan.find_decision(room.asked.room), services) for room in rooms]


async def _present(room: ListedRoom, decision: Decision | None, services: Services) -> ListedProposal:
    """Convert a room, with what the plan has of its `decision`."""
    listed = ListedProposal(
        room_id=room.asked.room,
        title=room.title,
        asked_at=room.asked.asked_at,
        state=_name_state(room, decision),
        closes_at=room.summary.closes_at,
    )
    if decision is None:
        return listed

    listed.ended = [line.text for line in decision.lines if line.ended_by]
    challenge = derive_challenge_id(decision)
    if decision.challenged_in or any(line.ended_by == challenge for line in decision.lines):
        listed.challenged_in = challenge
        listed.objections = await _quote_members(challenge, services)
    return listed


def _name_state(room: ListedRoom, decision: Decision | None) -> ProposalState:
    """Return where a room or its decision stands."""
    if decision and decision.challenged_in:
        return "challenged"
    if decision and any(line.ended_by for line in decision.lines):
        return "ended"
    match room.summary.status:
        case "cancelled":
            return "withdrawn"
        case "closed":
            return "adopted" if room.summary.winner else "undecided"
        case status:
            return "under_review" if room.summary.is_under_review or status == "draft" else "open"


async def _quote_members(room: str, services: Services) -> list[str]:
    """Return without names what people have posted in a room, if that counts as posts to the project."""
    view = await services.rooms.find(room, Reader(insider=True))
    said = view.list_messages() if view and view.config.open_to_members else []
    return [message.text for message in said if message.voice == "person" and not message.is_withdrawn]
