"""Why the current task calls the LLM: who pays for it, and how urgent it is.

The cause is bound where work enters the server. Tasks inherit it, and calls to twins carry it to other processes.
"""

from contextlib import AbstractContextManager
from contextvars import ContextVar
from dataclasses import dataclass
from enum import IntEnum

from parley.threads import bind_variable

PROGRAM_PREFIX = "program:"


class Priority(IntEnum):
    """The order in which waiting calls are served, lowest first."""

    INTERACTIVE = 0
    """Somebody waits for the response to a request, as in a chat."""
    ROOM = 1
    BACKGROUND = 2
    """Imports and scheduled work."""


BUDGET_SHARES = {Priority.INTERACTIVE: 1.0, Priority.ROOM: 0.9, Priority.BACKGROUND: 0.8}
"""The fraction of a daily budget at which work stops, so that a large import leaves some for rooms and chats."""


@dataclass(frozen=True)
class Cause:
    """The origin of some work.

    Attributes:
        payer: Whose budget is charged: a person's UID, or `PROGRAM_PREFIX` and a program's hash. None for the server
            and its owner without sign-in, who have only the server's budget.
        room: The room whose cost includes the work. What a member privately does about a room is not part of it.
        room_share: The fraction of the payer's daily budget that this room may use.
        max_share: The fraction of a daily budget at which the work stops, if that is below its priority's.
    """

    payer: str | None = None
    priority: Priority = Priority.BACKGROUND
    room: str | None = None
    room_share: float = 1.0
    max_share: float = 1.0


_CAUSE = ContextVar[Cause]("cause")


def current_cause() -> Cause:
    """Return the cause of the innermost `bind_cause` block. Outside one, it is the server's background work."""
    return _CAUSE.get(Cause())


def bind_cause(cause: Cause) -> AbstractContextManager[None]:
    """Attribute the LLM calls inside the block to `cause`, including those of tasks that it starts."""
    return bind_variable(_CAUSE, cause)
