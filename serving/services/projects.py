"""Operations for projects and their members and planners."""

from typing import Annotated
from urllib.parse import urljoin

from pydantic import Field

from memory.journal.listings import list_invitees
from memory.journal.membership import Planner, PlannerStore
from memory.subscriptions.webhooks import WebhookStore
from negotiation.config import distinguish_names
from parley.errors import RequestError
from parley.people import Project
from serving.auth.access import Access
from serving.auth.rules import SIGNED_IN, in_project, is_self, owns_project
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.people import ProjectDetails, ProjectSummary
from serving.services.operation import operation

PlannerId = Annotated[
    str,
    Field(pattern=r"^[!-~]{1,255}$", description="`planner_id` in the planner's own GET /me.", examples=["bot"]),
]


@operation(is_self("uid"))
async def list_projects(services: Services, access: Access, uid: Uid) -> list[ProjectSummary]:
    """List a person's projects with their members."""
    registry = services.adapters.registry
    await registry.get_person(uid)
    return [await _summarise_project(each, services, access) for each in await registry.list_person_projects(uid)]


@operation(in_project("id"))
async def get_project(services: Services, access: Access, id: Uid) -> ProjectDetails:
    """Get a project's members and guests, its admitted planners, and its webhooks with their delivery status."""
    postgres = services.adapters.postgres
    summary = await _summarise_project(await services.adapters.registry.get_project(id), services, access)
    webhooks = await WebhookStore(postgres).list_for_project(id)
    guests = await services.adapters.registry.list_people(await services.memberships.list_guests(id))
    return ProjectDetails(
        **dict(summary),
        description=await services.context.store.get_description(id),
        guests=distinguish_names({each.uid: each.name for each in guests}, taken=summary.names.values()),
        planners=await PlannerStore(postgres).list_admitted(id),
        webhooks=[each.replace(url=urljoin(each.url, "/")) for each in webhooks],
    )


async def _summarise_project(project: Project, services: Services, access: Access) -> ProjectSummary:
    people = await services.adapters.registry.list_people(list(project.members))
    names = {person.uid: person.name for person in people}
    members = [uid for uid in project.members if uid in names]
    invited = []
    if access.caller.owner or access.caller.person in members:
        invited = await list_invitees(services.adapters.postgres, project.id)
    return ProjectSummary(
        id=project.id,
        title=project.title,
        members=members,
        owner=project.owner,
        names=distinguish_names({uid: names[uid] for uid in members}),
        invited=invited,
    )


@operation(owns_project("id"))
async def admit_planner(services: Services, access: Access, id: Uid, planner: PlannerId) -> Planner:
    """Let a planner open and read the project's rooms, and ask its twins about shared data.

    The planner's token also needs the role `plan:PROJECT`. The admission ends when you leave the project, unless
    its next owner has repeated it.
    """
    await services.adapters.registry.get_project(id)
    return await PlannerStore(services.adapters.postgres).admit(id, planner, by=access.caller.person)


@operation(owns_project("id"))
async def remove_planner(services: Services, access: Access, id: Uid, planner: PlannerId) -> None:
    """Remove a planner and its webhooks, and end its streams. The rooms that it opened remain."""
    await services.adapters.registry.get_project(id)
    await PlannerStore(services.adapters.postgres).remove(id, planner)


async def require_member(services: Services, person: str, project: str) -> None:
    """Check that a person is a member of a project.

    Raises:
        RequestError: The project does not exist (404), or the person is not a member (403).
    """
    if person not in (await services.adapters.registry.get_project(project)).members:
        raise RequestError(f"{person} is not a member of {project}", 403, f"Add them: PUT /projects/{project}.")


async def require_member_or_guest(services: Services, person: str, project: str) -> None:
    """Like `require_member`, but a guest of one of the project's rooms passes too."""
    if person not in await services.memberships.list_guests(project):
        await require_member(services, person, project)


@operation(SIGNED_IN)
async def list_accessible_projects(services: Services, access: Access) -> list[Project]:
    """List the projects of which the caller is a member or planner, ordered by ID."""
    return await access.list_projects()
