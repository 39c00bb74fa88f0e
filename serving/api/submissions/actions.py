"""Records what was done about a room's decision."""

from negotiation.state import RoomHistory
from parley.clock import next_timestamp
from parley.errors import RequestError
from parley.events.room import ActionRecorded
from parley.identity import derive_id, new_transaction, room_address
from parley.journal import NewEvent
from serving.api.operation import operation, route
from serving.api.room_view import ActionIn, ActionOut, list_actions
from serving.api.rooms import load_room_events
from serving.api.schema import Uid
from serving.auth.access import Access
from serving.auth.rules import manages_room
from serving.services import Services

_MAX_ACTIONS = 100


@route("POST /rooms/{id}/actions", status=201, errors=[404, 409])
@operation(manages_room("id"))
async def record_action(services: Services, access: Access, id: Uid, body: ActionIn) -> ActionOut:
    """Record what was done about a decision. It changes nothing else, and repeating it has no effect."""
    events = await load_room_events(id, services)
    if RoomHistory(events).status != "closed":
        raise RequestError("The room is not closed.", 409, "Record an action once it has a decision.")

    last = events[-1]
    action = ActionRecorded(status=body.status, note=body.note, person=access.caller.person)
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
    stored = await services.adapters.journal.append([new], new_transaction())
    return list_actions(stored)[0]
