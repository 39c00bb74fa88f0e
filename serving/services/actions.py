"""Operations that record what was done about a room's decision."""

from negotiation.outcomes.bookings import book_action
from negotiation.state import RoomHistory
from parley.clock import next_timestamp
from parley.errors import BookingConflict, RequestError
from parley.events.room import ActionRecorded, VerdictReached
from parley.identity import derive_id, new_transaction, room_address
from parley.journal import Draft, select
from serving.auth.access import Access
from serving.auth.rules import in_room
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.rooms import ActionIn, ActionOut
from serving.services.operation import operation
from serving.services.rooms import load_room_events
from serving.views.room_view import list_actions

_MAX_ACTIONS = 100


@operation(in_room("id"))
async def record_action(replica: Replica, access: Access, id: Uid, body: ActionIn) -> ActionOut:
    """Record what was done about a decision. The latest action applies; repeating it has no effect.

    An accepted decision changes only if its people agree. `cancelled` frees their time.
    """
    episodes = await load_room_events(id, replica)
    if not select(episodes, VerdictReached):
        raise RequestError("The room has no verdict yet.", 409, f"Wait for it: GET /rooms/{id}/events.")
    last, action = episodes[-1], ActionRecorded(status=body.status, note=body.note, person=access.caller.person)
    if last.event == action:
        return list_actions([last])[0]
    if len(list_actions(episodes)) >= _MAX_ACTIONS:
        raise RequestError(f"A room keeps at most {_MAX_ACTIONS} actions.", 409, "Add a project note instead.")
    draft = Draft(
        stream=room_address(id),
        key=f"action:{derive_id('action', last.version, action.model_dump_json()).hex}",
        occurred_at=next_timestamp(replica.adapters.clock, last.occurred_at),
        event=action,
    )
    history = RoomHistory(episodes)
    project = await replica.adapters.registry.get_project(history.get_config().proposal.project)
    bookings = book_action(history, body.status, project.members)
    try:
        return list_actions(await replica.adapters.journal.append([draft, *bookings], new_transaction()))[0]
    except BookingConflict as conflict:
        advice = f"Recount, check the result and try again: POST /rooms/{id}/recount."
        raise RequestError("The decision has changed, or its time is no longer free.", 409, advice) from conflict
