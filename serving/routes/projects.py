"""Routes for projects and their members and planners."""

from typing import Annotated

from fastapi import APIRouter, Path, Response

from memory.journal.membership import MembershipStore
from memory.journal.planners import Planner, PlannerStore
from memory.journal.registry import Project
from parley.identity import new_transaction
from serving.api.dependencies import ReplicaDep, Uid
from serving.auth.access import AccessDep
from serving.schemas.people import (
    ProjectIn,
    ProjectOut,
)

router = APIRouter(tags=["people and projects"], responses={404: {}})

PlannerId = Annotated[
    str,
    Path(pattern=r"^[!-~]{1,255}$", description="`planner_id` in the planner's own GET /me.", examples=["bot"]),
]


@router.get("/projects/{id}/planners")
async def list_planners(id: Uid, replica: ReplicaDep) -> list[Planner]:
    """List the planners that the project has admitted."""
    await replica.adapters.registry.get_project(id)
    return await PlannerStore(replica.adapters.postgres).list_admitted(id)


@router.put("/projects/{id}/planners/{planner:path}", responses={409: {}})
async def admit_planner(id: Uid, planner: PlannerId, replica: ReplicaDep, access: AccessDep) -> Planner:
    """Let a planner open and read the project's rooms, and ask its twins about shared data.

    The planner's token also needs the role `plan:PROJECT`. The admission ends when you leave the project, unless
    another member has repeated it.
    """
    await replica.adapters.registry.get_project(id)
    return await PlannerStore(replica.adapters.postgres).admit(id, planner, by=access.caller.person)


@router.delete("/projects/{id}/planners/{planner:path}", status_code=204, response_class=Response)
async def remove_planner(id: Uid, planner: PlannerId, replica: ReplicaDep) -> None:
    """Remove a planner and its webhooks, and end its streams. The rooms that it opened remain."""
    await replica.adapters.registry.get_project(id)
    await PlannerStore(replica.adapters.postgres).remove(id, planner)


@router.put("/projects/{id}", response_model_exclude_defaults=True, responses={404: {}})
async def put_project(id: Uid, body: ProjectIn, replica: ReplicaDep, access: AccessDep) -> ProjectOut:
    """Create a project, or update its title and members.

    A signed-in caller can only invite others, who join with PUT /projects/{id}/members/{uid}. The local owner adds
    existing people directly.
    """
    project = Project(id=id, title=body.title, members=tuple(body.members))
    if (person := access.caller.person) is not None:
        members = await MembershipStore(replica.adapters.postgres).put_project(project, by=person)
        return ProjectOut(id=id, title=body.title, members=members, invited=sorted({*body.members} - {*members}))
    await replica.adapters.registry.put_project(project, new_transaction())
    return ProjectOut(id=id, **body.model_dump())


@router.put("/projects/{id}/members/{uid}", status_code=204, response_class=Response, responses={404: {}})
async def join_project(id: Uid, uid: Uid, replica: ReplicaDep) -> None:
    """Accept an invitation. Members and planners can then ask your twin and include it in rooms."""
    await MembershipStore(replica.adapters.postgres).join(id, uid)


@router.delete("/projects/{id}/members/{uid}", status_code=204, response_class=Response)
async def leave_project(id: Uid, uid: Uid, replica: ReplicaDep) -> None:
    """Leave a project, or decline its invitation. What you shared with it stays until you erase it."""
    await MembershipStore(replica.adapters.postgres).leave(id, uid)
