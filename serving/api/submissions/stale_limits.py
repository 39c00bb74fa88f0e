"""Ends or confirms a person's old limits, when a room has asked whether they still hold."""

from actors.knowing.profile_editor import ProfileEditor
from actors.knowing.twin_memory import TwinMemory
from negotiation.room_state.limits import NO, YES
from parley.identity import new_transaction
from parley.profile.entries import Change
from parley.rooms.outcomes import Question
from serving.services import Services

STALE_NOTICE = "You wrote that over a year ago. If you say yes, your twin drops it for good. If you say no, it stays."

_CHANGES: dict[str, Change] = {YES: "not_any_more", NO: "confirm"}


async def find_stale_limits(question: Question, services: Services) -> list[str]:
    """Return the IDs of the limits behind a room's question if all of them are stale, or else an empty list.

    A hard limit on time or money is stale if it is unconfirmed and over a year old.
    """
    ids = set(question.limits)
    if not ids:
        return []

    profile = await services.twin(question.person).call(TwinMemory.profile, ids)
    now = services.adapters.clock.now()
    stale = {entry.id for entry in profile.entries if entry.is_stale(now)}
    return sorted(ids) if ids <= stale else []


async def update_stale_limits(question: Question, answer: str, services: Services) -> None:
    """End the old limits behind a question on "yes" (it is possible), or confirm them on "no". Safe to retry."""
    if change := _CHANGES.get(answer.strip().capitalize()):
        for id in await find_stale_limits(question, services):
            await services.twin(question.person).call(ProfileEditor.correct, id, change, new_transaction())
