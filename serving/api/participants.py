"""Who takes part in a room: their seats, and the ballot that each of them is shown."""

from pydantic import ConfigDict, Field

from negotiation.commands import AcceptBallot, LeaveToTwin
from negotiation.room_state.config_changes import check_can_remove
from negotiation.view import RoomView
from parley.errors import RequestError
from parley.identity import derive_id
from parley.rooms.public_poll import BallotRow, BallotSection
from parley.rooms.submissions import AttendanceChanged, Left, Removed
from serving.api.operation import operation, route
from serving.api.privacy import OwnVerdict, list_own_verdicts
from serving.api.rooms import SubmissionOut, load_own_room, require_in_person
from serving.api.schema import Schema, Uid
from serving.api.submissions.ballots import predict_verdicts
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
    secret: bool
    notice: str = Field(description="Who will see the vote. Always show it.")
    verdicts: list[OwnVerdict] | None = Field(None, description="With `reasons`: the twin's, also in a debate.")

    @property
    def rows(self) -> list[BallotRow]:
        """The rows of all its sections."""
        return [row for section in self.sections for row in section.rows]

    @property
    def option_ids(self) -> list[str]:
        """The IDs of its options, in order."""
        return [row.option.id for row in self.rows]

    @property
    def fingerprint(self) -> str:
        """A short hash of its options."""
        return derive_id("ballot", *self.option_ids).hex[:8]


class AcceptIn(Schema):
    """What looks right to a person."""

    model_config = ConfigDict(json_schema_extra={"examples": [{"options": ["5d41402abc4b2a76b9719d911017c592"]}]})
    options: list[str] | None = Field(
        default=None, max_length=512, description="The IDs of those that you were shown. Default: all there are now."
    )


_WHOLE_BALLOT = AcceptIn()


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
        if config.has_planner and view.status == "open" and not config.question.admits_guests:
            raise RequestError("All members decide a planner's question.", 409, "Leave it to your twin instead.")
        departure = Left(person=uid)
    else:
        await access.spend("rooms")
        if uid in config.question.participants and view.status in ("draft", "open"):
            check_can_remove(config, uid)
        if uid in config.question.participants and (view.status in ("draft", "open") or view.can_reopen):
            await _require_no_maker(uid, view, services)
        departure = Removed(person=uid, discards_vetoes=discard_vetoes)

    await services.seats.decline_request(id, uid)
    await vacate_seat(departure, id, services)
    if uid in config.names and not await has_place(uid, config.question.project, services):
        await end_consent(uid, config.question.project, services)


async def _require_no_maker(person: str, view: RoomView, services: Services) -> None:
    """Raise RequestError (409) if a member has decided a line of the plan that the room may end."""
    project = await services.adapters.registry.get_project(view.config.question.project)
    plan = await services.adapters.plans.load(project.id)
    named = set(view.list_named_lines())
    decided = (line.id for decision in plan.decisions if person in decision.makers for line in decision.lines)
    if person in project.members and not named.isdisjoint(decided):
        problem = "This question may change a decision that they made, so they must take part."
        raise RequestError(problem, 409, "They can leave it themselves, or you can cancel it.")


@route("GET /rooms/{id}/ballots/{uid}", errors=[404, 409], core=True)
@operation(is_self("uid") & in_room("id"))
async def get_ballot(services: Services, access: Access, id: Uid, uid: Uid, reasons: bool = False) -> OwnBallot:
    """Get your ballot, with your last answers and those that your twin suggests.

    `reasons` adds your twin's verdicts, explained and with evidence. Vote with PUT /rooms/{id}/votes/{uid}.
    """
    view = await load_own_room(uid, id, services)
    ballot = present_ballot(view, (await services.adapters.registry.get_person(uid)).timezone)
    if reasons:
        ballot.verdicts = await list_own_verdicts(services, access, uid, view)
    return ballot


def present_ballot(view: RoomView, timezone: str | None = None) -> OwnBallot:
    """Return the ballot of a room's reader, with times in their IANA zone. It is blank if that is no person."""
    config = view.config
    sections = view.own.fill_ballot(timezone=timezone)
    return OwnBallot(sections=sections, secret=config.is_secret, notice=config.poll_notice)


@route("POST /rooms/{id}/ballots/{uid}/accept", status=202, errors=[404, 409])
@operation(is_self("uid") & in_room("id"))
async def accept_ballot(
    services: Services,
    access: Access,
    id: Uid,
    uid: Uid,
    body: AcceptIn = _WHOLE_BALLOT,
    delegate: bool = False,
) -> SubmissionOut:
    """Let your twin's verdicts stand as your answer, for the options that you were shown.

    They stay sealed, and their vetoes and doubts hold. You can still vote afterwards. If the ballot has other options
    by now, is empty, or has blank rows: 409.
    With `delegate`, you leave it to your twin, whatever it knows and whatever leads. It has no effect on a closed room.
    """
    if delegate:
        await require_in_person(id, services, access)
        receipt = await services.rooms.submit(id, LeaveToTwin(uid))
        return SubmissionOut(id=receipt.id)

    view = await load_own_room(uid, id, services)
    predicted = None
    if view.status == "open" and not view.own.has_twin_rated:  # They saw the ballot of their invitation.
        predicted = await predict_verdicts(services, uid, view.own.build_ballot_question())
    receipt = await services.rooms.submit(id, AcceptBallot(uid, body.options, predicted))
    return SubmissionOut(id=receipt.id)
