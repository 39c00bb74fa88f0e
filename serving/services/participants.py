"""Operations to change who takes part in a room, and to show each of them their ballot."""

from negotiation.context.supersession import write_ballot_notice
from negotiation.people.ballot_form import (
    BallotForm,
    BallotProposal,
    BallotSection,
    Ratings,
    find_mediated_answer,
    list_standing_marks,
)
from negotiation.people.own_vote import OwnVote
from negotiation.people.participation import check_can_remove
from negotiation.state import RoomHistory
from parley.ballots import Ballot
from parley.errors import RequestError
from parley.proposals import format_option
from parley.rooms.submissions import AttendanceChanged, Left, Removed
from serving.auth.access import Access
from serving.auth.rules import in_room, is_self, manages_room
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.disclosure import OwnBallot
from serving.services.choices import predict_ratings
from serving.services.disclosure import list_own_ratings, list_own_vetoes
from serving.services.operation import operation
from serving.services.room_submissions import build_ballot_form, build_ballot_paper, submit
from serving.services.rooms import load_history, load_own_room
from serving.services.seats import give_seat, vacate_seat


@operation((is_self("uid") & in_room("id")) | manages_room("id"), limit="rooms")
async def add_participant(services: Services, access: Access, id: Uid, uid: Uid, optional: bool | None = None) -> None:
    """Give a seat to a member or to somebody who asked for one, or change whether they are `optional`.

    New members may add themselves if the room was opened for all members.
    Once the room is open, only a participant can make themselves optional, and only its organiser required again.
    """
    history = await load_history(id, services)
    config = history.get_config()
    becomes_required = optional is False and uid in config.optional
    if becomes_required or not (
        access.may_speak_as(uid) and (config.admits(uid) or uid in config.proposal.participants)
    ):
        await access.require(manages_room("id"), id=id)
    if uid not in config.proposal.participants:
        await give_seat(uid, config, services, access, optional=bool(optional))
    elif optional not in (None, uid in config.optional):
        if optional and history.status != "draft" and not access.may_speak_as(uid):
            raise RequestError(
                "Only they can make themselves optional, because it ends their vetoes of times.",
                403,
                "Ask them. If no time suits everybody, you can accept the best attended one.",
            )
        await submit(AttendanceChanged(kind="optional" if optional else "required", person=uid), history, services)


@operation((is_self("uid") & in_room("id")) | manages_room("id"))
async def remove_participant(
    services: Services, access: Access, id: Uid, uid: Uid, discard_vetoes: bool = False, voluntary: bool = False
) -> None:
    """Leave a room with your scores and vetoes or, if you manage it, remove somebody or decline their request.

    A removed person's vetoes still count. `discard_vetoes` drops them, which the result and the person are told.
    Without sign-in, `voluntary` says that the person leaves of their own accord.
    """
    history = await load_history(id, services)
    config = history.get_config()
    if voluntary or access.caller.person == uid:
        await access.require(is_self("uid"), uid=uid)
        departure = Left(person=uid)
    else:
        await access.spend("rooms")
        if uid in config.proposal.participants and history.status != "closed":
            check_can_remove(config, uid)
        departure = Removed(person=uid, discards_vetoes=discard_vetoes)
    await services.seats.decline_request(id, uid)
    await vacate_seat(departure, history, services)


@operation(is_self("uid") & in_room("id"))
async def get_ballot(services: Services, access: Access, id: Uid, uid: Uid, reasons: bool = False) -> OwnBallot:
    """Get your ballot, with your last answers and those that your twin suggests.

    `reasons` adds your twin's scores and vetoes, explained and with evidence. Vote with PUT /rooms/{id}/votes/{uid}.
    """
    view = await load_own_room(uid, id, services)
    config, sections = view.history.get_config(), await fill_ballot(view.history, uid, services)
    version = view.history.get_submissions().version
    ballot = OwnBallot(sections=sections, version=version, secret=config.is_secret, notice=write_ballot_notice(config))
    ballot.proposal = fill_proposal(view.history, uid)
    if reasons:
        ballot.ratings = await list_own_ratings(view, uid, services)
        ballot.vetoes = await list_own_vetoes(view, uid, services)
    return ballot


async def fill_ballot(history: RoomHistory, person: str | None, services: Services) -> list[BallotSection]:
    """Return a person's ballot, or a blank one for None."""
    form = build_ballot_form(history, person or "")
    if not person:
        return form.list_sections((), {})
    ratings = await _load_ratings(history, form, person, services)
    submissions = history.get_submissions()
    marks = list_standing_marks(person, submissions, ratings)
    return form.list_sections(marks, ratings)


def fill_proposal(history: RoomHistory, person: str | None) -> BallotProposal | None:
    """Return the mediator's proposal with a person's answer, if one is on the ballot."""
    paper, answer = build_ballot_paper(history), None
    if (option := paper.mediated) is None:
        return None
    counted = history.last_count.counted.get(person or "")
    if counted and (rating := counted.find_rating(option.id)):
        answer = find_mediated_answer(OwnVote(counted.person, history.get_submissions()), rating)
    return BallotProposal(
        id=option.id, label=format_option(option, paper.issues), wording=option.wording, answer=answer
    )


async def _load_ratings(history: RoomHistory, form: BallotForm, person: str, services: Services) -> Ratings:
    """Ask the twin, which may cost an LLM call, only if the room itself does not."""
    proposal = history.get_config().proposal
    if person not in proposal.participants:
        return await predict_ratings(services, person, proposal.with_issues(form.issues))
    ballots = (record.ballots.get(person) for record in reversed(history.rounds))
    return next(filter(None, ballots), Ballot(person=person)).index_ratings()
