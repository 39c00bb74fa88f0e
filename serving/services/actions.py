"""Operations that record what was done about a room's decision."""

from collections.abc import Sequence

from negotiation.history import RoomHistory
from negotiation.outcomes.bookings import book_action
from parley.clock import next_timestamp
from parley.errors import BookingConflict, RequestError
from parley.identity import derive_id, new_transaction, room_address
from parley.journal import Draft, Episode, EpisodeKind
from serving.auth.access import Access
from serving.auth.rules import in_room
from serving.replica import Replica
from serving.schemas.base import Uid
from serving.schemas.rooms import ActionIn, ActionOut
from serving.services.operation import operation
from serving.services.rooms import load_room_events

_MAX_ACTIONS = 100


def _read_actions(episodes: Sequence[Episode]) -> list[ActionOut]:
    return [ActionOut(**each.payload, at=each.occurred_at) for each in episodes if each.kind is EpisodeKind.ACTION]


@operation(in_room("id"))
async def record_action(replica: Replica, access: Access, id: Uid, body: ActionIn) -> ActionOut:
    """Record what was done about a decision. The latest action applies; repeating it has no effect.

    An accepted decision changes only if its people agree. `cancelled` frees their time.
    """
    episodes = await load_room_events(id, replica)
    if not any(episode.kind is EpisodeKind.VERDICT for episode in episodes):
        raise RequestError("The room has no verdict yet.", 409, f"Wait for it: GET /rooms/{id}/events.")
    last, payload = episodes[-1], body.model_dump() | {"person": access.caller.person}
    if last.payload == payload:
        return _read_actions([last])[0]
    if len(_read_actions(episodes)) >= _MAX_ACTIONS:
        raise RequestError(f"A room keeps at most {_MAX_ACTIONS} actions.", 409, "Add a project note instead.")
    draft = Draft(
        stream=room_address(id),
        kind=EpisodeKind.ACTION,
        key=f"action:{derive_id('action', last.version, payload).hex}",
        occurred_at=next_timestamp(replica.adapters.clock, last.occurred_at),
        payload=payload,
    )
    history = RoomHistory(episodes)
    project = await replica.adapters.registry.get_project(history.get_config().proposal.project)
    bookings = book_action(history, body.status, project.members)
    try:
        return _read_actions(await replica.adapters.journal.append([draft, *bookings], new_transaction()))[0]
    except BookingConflict as conflict:
        advice = f"Recount, check the result and try again: POST /rooms/{id}/recount."
        raise RequestError("The decision has changed, or its time is no longer free.", 409, advice) from conflict


@operation(in_room("id"))
async def list_actions(replica: Replica, access: Access, id: Uid) -> list[ActionOut]:
    """List a room's recorded actions, oldest first."""
    return _read_actions(await load_room_events(id, replica))
