"""Who may reopen a closed room."""

from datetime import datetime
from functools import partial

from actors.twin import Twin
from negotiation.lifecycle import has_begun
from negotiation.outcomes.conflicts import find_conflict
from negotiation.state import RoomHistory
from parley.errors import RequestError
from serving.auth.access import Access
from serving.replica import Services


async def may_reopen(history: RoomHistory, access: Access, now: datetime) -> bool:
    """Return whether the room is closed and the caller may reopen it without having a hard conflict."""
    if history.status != "closed":
        return False
    proposal, person = history.get_config().proposal, access.caller.person
    if await access.manages_room(proposal.room):
        return True
    if person is None or person not in proposal.participants or has_begun(history, now):
        return False
    return history.closed_by == "twins" and await access.can_access("project", [proposal.project])


async def require_may_reopen(history: RoomHistory, access: Access, services: Services) -> None:
    """Raise RequestError (403) if the room is closed and the caller may not reopen it."""
    person, now = access.caller.person or "", services.adapters.clock.now()
    if history.status != "closed" or await may_reopen(history, access, now):
        return
    if any(question.is_binding for question in history.list_open_questions(person)) and not has_begun(history, now):
        return
    conflict = await find_conflict(history, person, partial(services.twin(person).call, Twin.find_conflicts), now)
    if conflict is None or not conflict.is_hard:
        advice = "Ask its organiser. If its result is not possible for you, tell your twin why: then you may reopen it."
        raise RequestError("You may not reopen this room.", 403, advice)
