"""Operations to ask a question first, and to invite people to it with one link."""

from datetime import datetime, timedelta
from typing import Annotated

import segno
from pydantic import ConfigDict, Field

from memory.accounts.links import LINK_DAYS, InvitationLink
from negotiation.context.supersession import write_ballot_notice
from negotiation.people.ballot_form import BallotProposal, BallotSection
from negotiation.people.config_changes import check_can_join, has_expected_size
from negotiation.state import RoomHistory
from parley.errors import RequestError
from parley.identity import ProjectId, RoomId
from parley.rooms.config import RoomStatus
from parley.rooms.outcomes import Turnout
from parley.rooms.submissions import GuestsAdmitted, Removed
from parley.settings import Settings
from serving.api.operation import operation, route
from serving.api.participants import JoinOut, fill_ballot, fill_proposal, take_seat, vacate_seat
from serving.api.people import remove_from_project
from serving.api.rooms import load_history
from serving.api.schema import Schema, Uid
from serving.api.submissions.ballots import VoteIn
from serving.api.submissions.recording import submit
from serving.auth.access import Access
from serving.auth.rules import PUBLIC, is_invited, is_member, is_self, manages_room, owns_project
from serving.runtime.record import find_base_url
from serving.services import Services

_LinkToken = Annotated[str, Field(pattern=r"^[!-~]{1,300}$")]

_RemovePeople = Annotated[bool, Field(description="Also remove everybody who came through it.")]
_Discard = Annotated[bool, Field(description="With `remove_people`: as `discard` when removing a person.")]


def draw_qr_code(url: str) -> str:
    """Return a QR code as the data URI of an SVG image."""
    return segno.make_qr(url, error="m").svg_data_uri(light="white", omitsize=True)


class LinkIn(Schema):
    """A new invitation link."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"days": 14}]})
    room: RoomId | None = Field(None, description="Whoever joins becomes a guest of this room, and not a member.")
    days: float = Field(LINK_DAYS, gt=0, le=90, description="How long the link works.")


class ScannableLink(Schema):
    """A link, and its QR code as a data URI."""

    url: str
    qr_code: str


class LinkOut(ScannableLink):
    """An invitation link."""

    id: str
    room: RoomId | None
    expires_at: datetime
    needs_approval: bool = Field(description="Somebody was removed since it was made, so each new seat needs approval.")


class LinkTokenIn(Schema):
    """The last segment of a link. It is sent in the body, so that it stays out of access logs."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"token": "5d41402abc4b2a76b9719d911017c592"}]})
    token: _LinkToken


class JoinIn(Schema):
    """How somebody was invited."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"token": "5d41402abc4b2a76b9719d911017c592"}]})
    token: _LinkToken | None = Field(None, description="The last segment of a link. Omit it if invited by UID.")
    vote: VoteIn | None = Field(None, description="With a room's link: cast in the same step as taking the seat.")


class InvitationOut(Schema):
    """All that the holder of a link sees before joining."""

    project: ProjectId
    title: str | None = Field(None, description="The project's. A link to a room does not show it.")
    invited_by: str
    has_joined: bool
    needs_approval: bool = Field(False, description="The organiser would have to approve your seat.")
    is_waiting: bool = Field(False, description="You have asked for a seat, and the organiser has yet to answer.")
    room: RoomId | None = None
    status: RoomStatus | None = None
    version: int | None = Field(None, description="The ballot's. Send it with the vote.")
    question: str | None = None
    timezone: str | None = None
    turnout: Turnout | None = None
    secret: bool = False
    notice: str = Field(default="", description="Who will see the vote. Show it with the ballot.")
    ballot: list[BallotSection] = Field(default=[])
    proposal: BallotProposal | None = Field(None, description="The mediator's. Null while a seat needs approval.")


_WITHOUT_LINK = JoinIn(token=None, vote=None)


@route("POST /projects/{id}/links", status=201, errors=[404, 409])
@operation(owns_project("id") | (is_member("id") & manages_room("body.room")), limit="rooms")
async def create_link(services: Services, access: Access, id: Uid, body: LinkIn, base_url: str) -> LinkOut:
    """Create a link that makes a guest of a room or, without one, a member of the project.

    Unless a room was opened with `admits_guests`, its first link hides what its twins and mediator have written,
    because that may repeat what only members know. An open room then debates again.
    """
    if not (await access.load_rights()).may_invite:
        raise RequestError("You may not make invitation links on this server.", 403, "Ask its operator to allow it.")
    await services.adapters.registry.get_project(id)
    if body.room:
        history = await load_history(body.room, services)
        proposal = history.get_config().proposal
        if proposal.project != id:
            raise RequestError("The room belongs to another project.", 422, "Create the link in the room's project.")
        if not proposal.admits_guests:
            await submit(GuestsAdmitted(), history, services)

    link = await services.links.create(id, body.room, access.caller.person, timedelta(days=body.days))
    return _present_link(link, find_link_base(services.settings, base_url))


@route("GET /projects/{id}/links", errors=[404, 409])
@operation(is_member("id"))
async def list_links(services: Services, access: Access, id: Uid, base_url: str) -> list[LinkOut]:
    """List the working links to the rooms that you manage. The owner also gets those to the project."""
    base = find_link_base(services.settings, base_url)
    return [_present_link(link, base) for link in await _list_managed_links(id, services, access)]


@route("DELETE /projects/{id}/links/{link}", status=204, errors=[404, 409])
@operation(is_member("id"))
async def revoke_link(
    services: Services,
    access: Access,
    id: Uid,
    link: Uid,
    remove_people: _RemovePeople = False,
    discard: _Discard = False,
) -> None:
    """Revoke a link to a room that you manage or, as the owner, any link. Safe to repeat."""
    target = await services.links.find_target(id, link)
    if target is None:
        return
    await access.require(owns_project("id") | manages_room("room"), id=id, room=target.room)
    await services.links.revoke(id, link)
    if not remove_people:
        return

    for person, room in await services.links.list_arrivals(id, link):
        if person == access.caller.person:
            continue
        removal = Removed(person=person, discards_vetoes=discard)
        if room is None:
            await remove_from_project(id, removal, services)
        else:
            await vacate_seat(removal, await load_history(room, services), services)

    await services.links.drop_seats(id, link)
    await services.sessions.end_invited(id, link=link)


async def _list_managed_links(project: str, services: Services, access: Access) -> list[InvitationLink]:
    """List the project's working links that the caller manages: all for its owner, else those to their rooms."""
    links = await services.links.list_working(project)
    if access.caller.owner or await access.can_access("ownership", [project]):
        return links
    return [link for link in links if link.room and await access.manages_room(link.room)]


@route("POST /invitations/preview", errors=[404, 409, 429])
@operation(PUBLIC)
async def preview_invitation(services: Services, access: Access, body: LinkTokenIn) -> InvitationOut:
    """Show what a link invites to. If you are signed in, your twin fills in the ballot for you alone."""
    link = await services.links.get(body.token)
    registry = services.adapters.registry
    await services.limiter.spend(f"link {link.id}", "requests")
    project = await registry.get_project(link.project)
    caller = await access.identify()
    person = caller.person if await registry.list_people([caller.person or ""]) else None

    invitation = InvitationOut(
        project=project.id,
        title=None if link.room else project.title,
        invited_by=(await registry.get_person(link.person or project.members[0])).name,
        has_joined=person in project.members,
    )

    if history := await load_invited_room(link, person, services):
        proposal = history.get_config().proposal
        result = history.last_count.result
        invitation.room = link.room
        invitation.question = proposal.question
        invitation.timezone = proposal.timezone
        invitation.status = history.status
        invitation.version = history.get_submissions().version
        invitation.has_joined = person in proposal.participants
        invitation.needs_approval = link.needs_approval or has_expected_size(history.get_config())
        invitation.is_waiting = await services.seats.find_request(proposal.room, person or "") is not None
        invitation.turnout = result.turnout if result else None
        invitation.secret = history.is_secret
        invitation.notice = write_ballot_notice(history.get_config())
        invitation.ballot = await fill_ballot(history, person, services)
        if history.status == "open" and (invitation.has_joined or not invitation.needs_approval):
            invitation.proposal = fill_proposal(history, person)
    return invitation


@route("PUT /projects/{id}/members/{uid}", errors=[404, 409], core=True)
@operation(is_self("uid"))
async def join_project(services: Services, access: Access, id: Uid, uid: Uid, body: JoinIn = _WITHOUT_LINK) -> JoinOut:
    """Accept an invitation. Safe to repeat.

    One to the project makes you a member: members and planners can then ask your twin and include it in rooms.
    A link to a room only gives you a seat there, as a guest.
    """
    link = await services.links.get(body.token) if body.token else None
    if link is None:
        await access.require(is_invited("id") | is_member("id"), id=id)
    elif link.project != id:
        raise RequestError("The link is for another project.", 404, "POST /invitations/preview names its project.")
    elif history := await load_invited_room(link, uid, services):
        return await take_seat(uid, history, services, link, body.vote)

    if body.vote:
        raise RequestError("This invitation is not for a room.", 422, "Leave `vote` out.")
    await services.memberships.join(id, uid, link.id if link else None)
    return JoinOut(role="member", vote_counts=False)


async def load_invited_room(link: InvitationLink, person: str | None, services: Services) -> RoomHistory | None:
    """Return the room to which a link invites, or None for a link to a project. A `person` of None is a newcomer.

    Raises RequestError (409) if they have no seat and can get none, because the room is cancelled or full, or they were
    removed or declined.
    """
    if link.room is None:
        return None

    history = await load_history(link.room, services)
    config = history.get_config()
    if person not in config.proposal.participants:
        if history.is_cancelled or person in (*config.removed, *config.discarded):
            raise RequestError("You can no longer join this room.", 409, "Ask whoever sent you the link.")
        request = await services.seats.find_request(link.room, person or "")
        if request and request.is_declined:
            raise RequestError("The organiser has not let you in.", 409, "Ask whoever sent you the link.")
        check_can_join(config)
    return history


def find_link_base(settings: Settings, base_url: str) -> str:
    """Return the server's shared or public address if it has one, or else the request's `base_url`.

    This is for links that are shown to the caller. Never use it for e-mail, since the caller controls `base_url`.
    """
    return find_base_url(settings) if settings.share or settings.public_url else base_url


def _present_link(link: InvitationLink, base: str) -> LinkOut:
    """Convert a link to its API form, with its URL under `base` and a QR code."""
    url = f"{base}/#/join/{link.secret}"
    return LinkOut(
        id=link.id,
        room=link.room,
        expires_at=link.expires_at,
        needs_approval=link.needs_approval,
        url=url,
        qr_code=draw_qr_code(url),
    )
