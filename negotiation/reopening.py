"""Who may reopen a closed room."""

from collections.abc import Awaitable, Callable, Sequence
from datetime import datetime
from functools import partial
from typing import Literal

from negotiation.conflicts import find_conflict
from negotiation.shared.lifecycle import has_begun
from negotiation.shared.state import RoomHistory
from parley.errors import RequestError
from parley.rooms.recommendations import ConflictCause, ConflictQuery

type Role = Literal["organiser", "member", "guest"]

type FindConflicts = Callable[[str, ConflictQuery], Awaitable[Sequence[ConflictCause]]]
"""Asks the twin of the person with this ID what speaks against a decision."""


def may_reopen(history: RoomHistory, person: str | None, role: Role, now: datetime) -> bool:
    """Return whether the room is closed, and a person's role alone lets them reopen it.

    Its organiser always may. A member with a seat may if the twins closed it without waiting for people, and the
    decided time has not begun.
    """
    if history.status != "closed":
        return False
    if role == "organiser":
        return True

    has_seat = person in history.get_config().question.participants
    return role == "member" and has_seat and history.closed_by == "twins" and not has_begun(history, now)


async def require_may_reopen(
    history: RoomHistory, person: str | None, role: Role, find_conflicts: FindConflicts | None, now: datetime
) -> None:
    """Raise RequestError (403) if the room is closed and a person may not reopen it.

    They may if `may_reopen` says so, if their twin finds that the decision breaks a hard limit or, until the decided
    time begins, if they have yet to answer whether an option is possible for them.
    """
    if history.status != "closed" or may_reopen(history, person, role, now):
        return

    questions = history.list_open_questions(person) if person else []
    if any(question.is_about_limit for question in questions) and not has_begun(history, now):
        return

    if person and find_conflicts:
        conflict = await find_conflict(history, person, partial(find_conflicts, person), now)
        if conflict and conflict.is_hard:
            return

    advice = "Ask its organiser. If its result is not possible for you, tell your twin why: then you may reopen it."
    raise RequestError("You may not reopen this room.", 403, advice)
