"""Who pays for the LLM calls of a request or a room."""

from parley.llm.cause import PROGRAM_PREFIX, Cause, Priority
from parley.rooms.config import RoomConfig
from serving.auth.tokens import OWNER, Caller, identify_caller


def build_request_cause(caller: Caller, acts_as: str | None = None) -> Cause:
    """Return the `Cause` that charges a request's LLM calls to its caller, at interactive priority.

    Args:
        acts_as: The person whom the request names. Without sign-in, they are taken to be the caller.
    """
    if caller.owner:
        return Cause(acts_as, Priority.INTERACTIVE)
    return Cause(caller.person or PROGRAM_PREFIX + identify_caller(caller), Priority.INTERACTIVE)


def build_room_cause(config: RoomConfig) -> Cause:
    """Return the `Cause` that charges a room's LLM calls to the person or program that opened it.

    The room passes on, with `charge_to`, those that somebody else has caused.
    """
    payer = config.opened_by
    if config.opener and config.opener != identify_caller(OWNER):
        payer = PROGRAM_PREFIX + config.opener
    return Cause(payer, Priority.ROOM, config.question.room)
