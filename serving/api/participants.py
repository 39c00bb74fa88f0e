"""Who takes part in a room: their seats, and the ballot that each of them is shown."""

from pydantic import Field

from negotiation.commands import AcceptBallot, LeaveToTwin
from negotiation.poll.ballot_form import BallotRow, BallotSection
from negotiation.shared.config_changes import check_can_remove
from negotiation.view import RoomView
from parley.errors import RequestError
from parley.rooms.submissions import AttendanceChanged, Left, Removed
from serving.api.operation import operation, route
from serving.api.privacy import OwnRating, OwnVeto, list_own_ratings, list_own_vetoes
from serving.api.rooms import SubmissionOut, load_own_room
from serving.api.schema import Schema, Uid
from serving.api.submissions.ballots import predict_ratings
from serving.api.submissions.seats import (
    end_consent,
    give_seat,
    has_place,
    vacate_seat,
)
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self, manages_room
from serving.services import Services


class OwnBallot(Schema):
    """One person's ballot. Nobody else can read it."""

    sections: list[BallotSection]
    version: int = Field(description="How often the options have been edited. Send it back with the vote.")
    secret: bool
    notice: str = Field(description="Who will see the vote. Always show it.")
    ratings: list[OwnRating] | None = Field(None, description="With `reasons`: the twin's score for each candidate.")
    vetoes: list[OwnVeto] | None = Field(None, description="With `reasons`: the person's vetoes in the latest result.")

    def name_rows(self) -> dict[str, tuple[str, BallotRow]]:
        """Map the label of each row to (issue name, row). With several issues, the labels are "ISSUE: LABEL"."""
        rows = {}
        for section in self.sections:
            for row in section.rows:
                is_clear = len(self.sections) == 1 or row.option.label == section.issue
                label = row.option.label if is_clear else f"{section.issue}: {row.option.label}"
                rows[label] = (section.issue, row)
        return rows


@route("PUT /rooms/{id}/participants/{uid}", status=204, errors=[404, 409])
@operation((is_self("uid") & in_room("id")) | manages_room("id"), limit="rooms")
async def add_participant(services: Services, access: Access, id: Uid, uid: Uid, optional: bool | None = None) -> None:
    """Give a seat to a member or to somebody who asked for one, or change whether they are `optional`.

    New members may add themselves if the room was opened for all members.
    Once the room is open, only a participant can make themselves optional, and only its organiser required again.
    """
    view = await services.rooms.view(id)
    config = view.config
    becomes_required = optional is False and uid in config.optional
    may_seat_self = access.may_speak_as(uid) and (config.admits(uid) or uid in config.question.participants)
    if becomes_required or not may_seat_self:
        await access.require(manages_room("id"), id=id)

    if uid not in config.question.participants:
        await give_seat(uid, config, services, access, optional=bool(optional))
    elif optional not in (None, uid in config.optional):
        if optional and view.status != "draft" and not access.may_speak_as(uid):
            raise RequestError(
                "Only they can make themselves optional, because it ends their vetoes of times.",
                403,
                "Ask them. If no time suits everybody, you can accept the best attended one.",
            )
        await services.rooms.submit(view.id, AttendanceChanged(kind="optional" if optional else "required", person=uid))


@route("DELETE /rooms/{id}/participants/{uid}", status=204, errors=[404, 409])
@operation((is_self("uid") & in_room("id")) | manages_room("id"))
async def remove_participant(
    services: Services, access: Access, id: Uid, uid: Uid, discard_vetoes: bool = False, voluntary: bool = False
) -> None:
    """Leave a room with your scores and vetoes or, if you manage it, remove somebody or decline their request.

    A removed person's vetoes still count. `discard_vetoes` drops them, which the result and the person are told.
    Without sign-in, `voluntary` says that the person leaves of their own accord.
    """
    view = await services.rooms.view(id)
    config = view.config
    if voluntary or access.caller.person == uid:
        await access.require(is_self("uid"), uid=uid)
        departure = Left(person=uid)
    else:
        await access.spend("rooms")
        if uid in config.question.participants and view.status in ("draft", "open"):
            check_can_remove(config, uid)
        departure = Removed(person=uid, discards_vetoes=discard_vetoes)

    await services.seats.decline_request(id, uid)
    await vacate_seat(departure, id, services)
    if uid in config.names and not await has_place(uid, config.question.project, services):
        await end_consent(uid, config.question.project, services)


@route("GET /rooms/{id}/ballots/{uid}", errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"))
async def get_ballot(services: Services, access: Access, id: Uid, uid: Uid, reasons: bool = False) -> OwnBallot:
    """Get your ballot, with your last answers and those that your twin suggests.

    `reasons` adds your twin's scores and vetoes, explained and with evidence. Vote with PUT /rooms/{id}/votes/{uid}.
    """
    view = await load_own_room(uid, id, services)
    ballot = present_ballot(view)
    if reasons:
        ballot.ratings = await list_own_ratings(services, access, uid, view)
        ballot.vetoes = await list_own_vetoes(view, uid, services)
    return ballot


def present_ballot(view: RoomView) -> OwnBallot:
    """Return the ballot of a room's reader. It is blank if that is no person."""
    config = view.config
    sections = view.own.fill_ballot()
    version = view.own.ballot_version
    return OwnBallot(sections=sections, version=version, secret=config.is_secret, notice=config.poll_notice)


@route("POST /rooms/{id}/ballots/{uid}/accept", status=202, errors=[404, 409])
@operation(is_self("uid") & in_room("id"))
async def accept_ballot(
    services: Services,
    access: Access,
    id: Uid,
    uid: Uid,
    version: int | None = None,
    delegate: bool = False,
) -> SubmissionOut:
    """Let your twin's ballot stand as your answer, for the options that it shows.

    The ballot stays sealed, and its vetoes and doubts hold. You can still vote afterwards. Give the ballot's `version`
    to get 409 if the options have changed since you read it. An empty ballot, or one with blank rows, gets 409 too.
    With `delegate`, you leave it to your twin, whatever it knows and whatever leads. It has no effect on a closed room.
    """
    if delegate:
        receipt = await services.rooms.submit(id, LeaveToTwin(uid))
        return SubmissionOut(id=receipt.id)

    view = await load_own_room(uid, id, services)
    predicted = None
    if view.status == "open" and not view.own.has_twin_rated:  # They saw the ballot of their invitation.
        predicted = await predict_ratings(services, uid, view.own.build_ballot_question())
    receipt = await services.rooms.submit(id, AcceptBallot(uid, version, predicted))
    return SubmissionOut(id=receipt.id)
