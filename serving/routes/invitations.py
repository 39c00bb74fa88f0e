"""Routes to ask a question first, and to invite people to it with one link."""

from datetime import timedelta

from fastapi import APIRouter, Request, Response

from memory.accounts.links import InvitationLink
from memory.journal.membership import MembershipStore
from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.history import RoomHistory
from negotiation.people.ballot_form import BallotForm
from negotiation.people.participation import check_can_join
from negotiation.publication import Reader
from negotiation.understanding import describe_understanding
from parley.errors import RequestError
from parley.identity import MAX_MEMBERS
from parley.settings import Settings
from serving.api.dependencies import Replica, ReplicaDep, Uid
from serving.api.room_view import RoomView
from serving.auth.access import AccessDep
from serving.routes.participants import fill_ballot
from serving.routes.room_submissions import seat_member
from serving.routes.rooms import load_room_events, require_manager
from serving.runtime.record import find_base_url
from serving.schemas.invitations import (
    InvitationOut,
    LinkIn,
    LinkOut,
    LinkTokenIn,
    QuestionDraftIn,
    QuestionDraftOut,
    draw_qr_code,
)

router = APIRouter(tags=["invitations"], responses={404: {}, 409: {}})


@router.post("/people/{uid}/question-drafts")
async def preview_question(uid: Uid, body: QuestionDraftIn, replica: ReplicaDep) -> QuestionDraftOut:
    """Show how a question is understood, before there is a project for it."""
    person, now = await replica.adapters.registry.get_person(uid), replica.adapters.clock.now()
    request = RoomRequest(project="preview", question=body.question, participants=(uid,))
    environment = RoomEnvironment(room="preview", names={uid: person.name}, asked_at=now, timezone=person.timezone)
    config = build_room_config(
        request, environment, await replica.parser.parse(make_parse_request(request, environment))
    )
    issues = tuple(BallotForm(config.proposal, (), uid).issues)
    understanding = describe_understanding(config).model_copy(update={"issues": issues})
    return QuestionDraftOut(title=config.title, understanding=understanding)


@router.post("/projects/{id}/links", status_code=201)
async def create_link(id: Uid, body: LinkIn, request: Request, replica: ReplicaDep, access: AccessDep) -> LinkOut:
    """Create a link with which anybody can join the project. Only its opener may invite to a room."""
    await replica.adapters.registry.get_project(id)
    if body.room:
        config = RoomHistory(await load_room_events(body.room, replica)).get_config()
        require_manager(config, access)
        if config.proposal.project != id:
            raise RequestError("The room belongs to another project.", 422, "Create the link in the room's project.")
    link = await replica.links.create(id, body.room, access.caller.person, timedelta(days=body.days))
    return _present_link(link, find_link_base(replica.settings, request))


@router.get("/projects/{id}/links")
async def list_links(id: Uid, request: Request, replica: ReplicaDep, access: AccessDep) -> list[LinkOut]:
    """List the working links to the project, and your own links to its rooms."""
    base = find_link_base(replica.settings, request)
    return [
        _present_link(each, base)
        for each in await replica.links.list_working(id)
        if each.room is None or (access.may_speak_as(each.person) if each.person else access.caller.succeeds_owner)
    ]


@router.delete("/projects/{id}/links/{link}", status_code=204, response_class=Response)
async def revoke_link(id: Uid, link: Uid, replica: ReplicaDep) -> None:
    """Revoke a link. Those who have joined stay."""
    await replica.links.revoke(id, link)


@router.post("/invitations/preview", responses={429: {}})
async def preview_invitation(body: LinkTokenIn, replica: ReplicaDep, access: AccessDep) -> InvitationOut:
    """Show what a link invites to. If you are signed in, your twin fills in the ballot for you alone."""
    link, registry = await replica.links.get(body.token), replica.adapters.registry
    await replica.limiter.spend(f"link {link.id}", "requests")
    project, caller = await registry.get_project(link.project), await access.identify()
    person = caller.person if await registry.list_people([caller.person or ""]) else None
    invitation = InvitationOut(
        project=project.id,
        title=project.title,
        invited_by=(await registry.get_person(link.person or project.members[0])).name,
        has_joined=person in project.members,
    )
    if history := await load_invited_room(link, person, replica):
        proposal, verdict = history.get_config().proposal, (history.completed_rounds or history.rounds)[-1].verdict
        invitation.room, invitation.question, invitation.timezone = link.room, proposal.question, proposal.timezone
        invitation.has_joined &= person in proposal.participants
        invitation.turnout = verdict.turnout if verdict else None
        invitation.ballot = await fill_ballot(history, person, replica)
    return invitation


@router.post("/people/{uid}/invitations", status_code=204, response_class=Response)
async def accept_invitation(uid: Uid, body: LinkTokenIn, replica: ReplicaDep) -> None:
    """Join the project of a link, and take a seat in its room. Safe to repeat."""
    link = await replica.links.get(body.token)
    history = await load_invited_room(link, uid, replica)
    await MembershipStore(replica.adapters.postgres).join(link.project, uid, MAX_MEMBERS)
    if history:
        await seat_member(uid, history, replica)


async def load_invited_room(link: InvitationLink, person: str | None, replica: Replica) -> RoomHistory | None:
    """Return a link's room, if it has one. Raises RequestError (409) if the person, or a newcomer, gets no seat."""
    if link.room is None:
        return None
    history = (await RoomView.load(await load_room_events(link.room, replica), Reader(), replica.twin)).history
    config = history.get_config()
    if person not in config.proposal.participants:
        if history.is_cancelled or config.has_erased_people or person in config.names:
            raise RequestError("You can no longer join this room.", 409, "Ask whoever sent you the link.")
        check_can_join(config)
    return history


def find_link_base(settings: Settings, request: Request) -> str:
    """Return the server's address for a link that is shown to the caller. Never use it for e-mail."""
    return find_base_url(settings) if settings.share or settings.public_url else str(request.base_url).rstrip("/")


def _present_link(link: InvitationLink, base: str) -> LinkOut:
    url = f"{base}/#/join/{link.secret}"
    return LinkOut(id=link.id, room=link.room, expires_at=link.expires_at, url=url, qr_code=draw_qr_code(url))
