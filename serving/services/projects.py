"""Operations for projects and their members and planners."""

from typing import Annotated

from pydantic import Field

from memory.journal.membership import MembershipStore
from memory.journal.planners import Planner, PlannerStore
from memory.journal.registry import Project
from parley.errors import RequestError
from parley.identity import new_transaction
from serving.auth.access import Access
from serving.auth.rules import ANY_PERSON, SIGNED_IN, in_project, is_invited, is_member, is_self
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.people import (
    ProjectIn,
    ProjectOut,
)
from serving.services.operation import operation

PlannerId = Annotated[
    str,
    Field(pattern=r"^[!-~]{1,255}$", description="`planner_id` in the planner's own GET /me.", examples=["bot"]),
]


@operation(in_project("id"))
async def list_planners(replica: Replica, access: Access, id: Uid) -> list[Planner]:
    """List the planners that the project has admitted."""
    await replica.adapters.registry.get_project(id)
    return await PlannerStore(replica.adapters.postgres).list_admitted(id)


@operation(is_member("id"))
async def admit_planner(replica: Replica, access: Access, id: Uid, planner: PlannerId) -> Planner:
    """Let a planner open and read the project's rooms, and ask its twins about shared data.

    The planner's token also needs the role `plan:PROJECT`. The admission ends when you leave the project, unless
    another member has repeated it.
    """
    await replica.adapters.registry.get_project(id)
    return await PlannerStore(replica.adapters.postgres).admit(id, planner, by=access.caller.person)


@operation(is_member("id"))
async def remove_planner(replica: Replica, access: Access, id: Uid, planner: PlannerId) -> None:
    """Remove a planner and its webhooks, and end its streams. The rooms that it opened remain."""
    await replica.adapters.registry.get_project(id)
    await PlannerStore(replica.adapters.postgres).remove(id, planner)


@operation(ANY_PERSON)
async def put_project(replica: Replica, access: Access, id: Uid, body: ProjectIn) -> ProjectOut:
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


@operation(is_self("uid") & (is_invited("id") | is_member("id")))
async def join_project(replica: Replica, access: Access, id: Uid, uid: Uid) -> None:
    """Accept an invitation. Members and planners can then ask your twin and include it in rooms."""
    await MembershipStore(replica.adapters.postgres).join(id, uid)


@operation(is_self("uid"))
async def leave_project(replica: Replica, access: Access, id: Uid, uid: Uid) -> None:
    """Leave a project, or decline its invitation. What you shared with it stays until you erase it."""
    await MembershipStore(replica.adapters.postgres).leave(id, uid)


async def require_member(replica: Replica, person: str, project: str) -> None:
    """Check that a person is a member of a project.

    Raises:
        RequestError: The project does not exist (404), or the person is not a member (403).
    """
    if person not in (await replica.adapters.registry.get_project(project)).members:
        raise RequestError(f"{person} is not a member of {project}", 403, f"Add them: PUT /projects/{project}.")


@operation(SIGNED_IN)
async def list_accessible_projects(replica: Replica, access: Access) -> list[Project]:
    """List the projects of which the caller is a member or planner, ordered by ID."""
    return await access.list_projects()
