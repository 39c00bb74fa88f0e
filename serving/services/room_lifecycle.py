"""Operations to close a room, and to reopen it."""

from parley.errors import RequestError
from parley.rooms.config import check_deadline
from parley.rooms.submissions import CloseRequested, Reopened
from serving.auth.access import Access
from serving.auth.rules import in_room, manages_room
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.rooms import CloseIn, ReopenIn, SubmissionOut
from serving.services.operation import operation
from serving.services.room_submissions import submit
from serving.services.rooms import load_history

_PLAIN_CLOSING, _PLAIN_REOPENING = CloseIn(), ReopenIn()


@operation(manages_room("id"), limit="rooms")
async def close_room(replica: Replica, access: Access, id: Uid, body: CloseIn = _PLAIN_CLOSING) -> SubmissionOut:
    """Stop waiting: those who have answered decide, and the time is booked.

    This is also how a plan is accepted. Closing a closed room again has no effect.
    """
    history = await load_history(id, replica)
    return await submit(CloseRequested(accept=body.accept), history, replica)


@operation(in_room("id"), limit="rooms")
async def reopen_room(replica: Replica, access: Access, id: Uid, body: ReopenIn = _PLAIN_REOPENING) -> SubmissionOut:
    """Count a closed room again, with what the twins know now. Its decision holds until it closes again.

    Its organiser may, and so may a participant who has a hard conflict with the decision. If the twins closed it
    without waiting, any member with a seat may. Reopening an open room has no effect.
    """
    history = await load_history(id, replica)
    is_organiser = await access.manages_room(id)
    if body.closes_at and not is_organiser:
        raise RequestError("Only the organiser sets a room's deadline.", 403, "Leave out `closes_at`.")
    check_deadline(body.closes_at, replica.adapters.clock.now())
    waits = history.get_config().wait_for_people or body.closes_at is not None
    reopening = Reopened(person=access.caller.person, closes_at=body.closes_at, stays_open=is_organiser and waits)
    return await submit(reopening, history, replica, reopener=access)
