"""Operations to close a room, to reopen it, and to record what was done about its decision."""

from negotiation.state import RoomHistory
from parley.clock import next_timestamp
from parley.errors import RequestError
from parley.events.room import ActionRecorded
from parley.identity import derive_id, new_transaction, room_address
from parley.journal import NewEvent
from parley.rooms.config import check_deadline
from parley.rooms.submissions import CloseRequested, Reopened
from serving.auth.access import Access
from serving.auth.rules import in_room, manages_room
from serving.replica import Services
from serving.schemas.base import Uid
from serving.schemas.rooms import ActionIn, ActionOut, CloseIn, ReopenIn, SubmissionOut
from serving.services.operation import operation
from serving.services.room_submissions import submit
from serving.services.rooms import load_history, load_room_events
from serving.views.room_view import list_actions

_PLAIN_CLOSING, _PLAIN_REOPENING = CloseIn(), ReopenIn()
_MAX_ACTIONS = 100


@operation(manages_room("id"), limit="rooms")
async def close_room(services: Services, access: Access, id: Uid, body: CloseIn = _PLAIN_CLOSING) -> SubmissionOut:
    """Stop waiting: those who have answered decide, and the time is booked.

    This is also how a plan is accepted. Closing a closed room again has no effect.
    """
    history = await load_history(id, services)
    return await submit(CloseRequested(accept=body.accept), history, services)


@operation(in_room("id"), limit="rooms")
async def reopen_room(services: Services, access: Access, id: Uid, body: ReopenIn = _PLAIN_REOPENING) -> SubmissionOut:
    """Count a closed room again, with what the twins know now. Its decision holds until it closes again.

    Its organiser may, and so may a participant who has a hard conflict with the decision. If the twins closed it
    without waiting, any member with a seat may. Reopening an open room has no effect.
    """
    history = await load_history(id, services)
    is_organiser = await access.manages_room(id)
    if body.closes_at and not is_organiser:
        raise RequestError("Only the organiser sets a room's deadline.", 403, "Leave out `closes_at`.")
    check_deadline(body.closes_at, services.adapters.clock.now())
    waits = history.get_config().wait_for_people or body.closes_at is not None
    reopening = Reopened(person=access.caller.person, closes_at=body.closes_at, stays_open=is_organiser and waits)
    return await submit(reopening, history, services, reopener=access)


@operation(manages_room("id"))
async def record_action(services: Services, access: Access, id: Uid, body: ActionIn) -> ActionOut:
    """Record what was done about a decision. It changes nothing else, and repeating it has no effect."""
    events = await load_room_events(id, services)
    if RoomHistory(events).status != "closed":
        raise RequestError("The room is not closed.", 409, "Record an action once it has a decision.")
    last, action = events[-1], ActionRecorded(status=body.status, note=body.note, person=access.caller.person)
    if last.event == action:
        return list_actions([last])[0]
    if len(list_actions(events)) >= _MAX_ACTIONS:
        raise RequestError(f"A room keeps at most {_MAX_ACTIONS} actions.", 409, "Add a project note instead.")
    new = NewEvent(
        stream=room_address(id),
        key=f"action:{derive_id('action', last.version, action.model_dump_json()).hex}",
        occurred_at=next_timestamp(services.adapters.clock, last.occurred_at),
        event=action,
    )
    return list_actions(await services.adapters.journal.append([new], new_transaction()))[0]
