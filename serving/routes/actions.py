"""Routes that record what was done about a room's decision."""

from collections.abc import Sequence

from fastapi import APIRouter

from parley.clock import next_timestamp
from parley.errors import RequestError
from parley.identity import derive_id, new_transaction, room_address
from parley.records import Draft, Episode, EpisodeKind
from serving.api.dependencies import ReplicaDep, Uid
from serving.auth.access import AccessDep
from serving.routes.rooms import load_room_events
from serving.schemas.rooms import ActionIn, ActionOut

router = APIRouter(tags=["rooms"])

_MAX_ACTIONS = 100


def _read_actions(episodes: Sequence[Episode]) -> list[ActionOut]:
    return [ActionOut(**each.payload, at=each.occurred_at) for each in episodes if each.kind is EpisodeKind.ACTION]


@router.post("/rooms/{id}/actions", status_code=201, responses={404: {}, 409: {}})
async def record_action(id: Uid, body: ActionIn, replica: ReplicaDep, access: AccessDep) -> ActionOut:
    """Record what was done about a decision. The latest action applies; repeating it has no effect."""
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
    return _read_actions(await replica.adapters.journal.append([draft], new_transaction()))[0]


@router.get("/rooms/{id}/actions", responses={404: {}})
async def list_actions(id: Uid, replica: ReplicaDep) -> list[ActionOut]:
    """List a room's recorded actions, oldest first."""
    return _read_actions(await load_room_events(id, replica))
