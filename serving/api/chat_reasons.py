"""Adds the reasons for the decisions that a chat answer cites, as it is delivered.

People can take their words back, and a chat keeps its answers. So these reasons are not stored.
"""

import logging
from textwrap import shorten

from parley.chat import Answer
from parley.decisions import ExplainedDecision
from parley.errors import RequestError, ServerError
from parley.events.room import ResultReached
from parley.identity import is_planner_id, parse_owner
from parley.text.quotation import quote_text
from serving.api.decisions import explain_decisions
from serving.auth.access import Access
from serving.auth.rules import in_room
from serving.auth.tokens import Caller
from serving.room_index import load_listed_room
from serving.services import Services

log = logging.getLogger(__name__)

_MAX_EXPLAINED = 3  # An answer that cites more is a list.
_MAX_REASONS = 5
_MAX_QUESTION_CHARS = 80


async def write_reasons(answer: Answer, sender: str, services: Services, access: Access) -> str:
    """Return text to append to an answer: for each room decision that it cites, the reasons that the caller may see.

    The text is empty if the answer cites no such decision, or more than `_MAX_EXPLAINED` decisions.

    Args:
        sender: The ID of the person or planner who asked. Without sign-in, a person gets only their own rights.
    """
    cited = [evidence.id for evidence in answer.evidence if evidence.source == "decision"]
    if len(cited) > _MAX_EXPLAINED:
        return ""
    if cited and access.caller.owner and not is_planner_id(sender):
        access = Access(Caller(sender, sender), services.adapters.postgres, services.limiter)

    text = ""
    for id in cited:
        try:
            text += "".join(map(_word_reasons, await _load_decision(id, services, access)))
        except RequestError:  # The room is gone, or the caller may no longer read it.
            continue
        except ServerError as error:
            log.warning("an answer lacks the reasons for a decision", exc_info=error)
            return f"{text}\n\nI could not look up the reasons just now."
    return text


async def _load_decision(id: str, services: Services, access: Access) -> list[ExplainedDecision]:
    """Return the decision that the event with this ID made, with its reasons, or nothing if it is no room's result.

    Raises:
        RequestError: The caller may not read the room (403), or it is gone (404).
    """
    closing = await services.adapters.journal.find_by_id(id)
    if closing is None or not isinstance(closing.event, ResultReached):
        return []

    room_id = parse_owner(closing.stream)
    await access.require(in_room("id"), id=room_id)
    room = await load_listed_room(services.adapters.journal, room_id)
    project_log = await services.adapters.decisions.open(room.asked.project)
    decisions = [decision.resolve() for decision in await project_log.find([id])]
    return await explain_decisions(project_log, decisions, services, access)


def _word_reasons(decision: ExplainedDecision) -> str:
    """Write a paragraph that lists a decision's reasons, or says why it shows none."""
    question = quote_text(shorten(decision.question, _MAX_QUESTION_CHARS, placeholder="…"))
    if decision.overturned:  # Its record would argue for what no longer holds.
        return f"\n\nParts of {question} have been replaced. Its room has the reasons of the time."

    lines = [f"Wording: {quote_text(decision.wording)}"] if decision.wording else []
    lines += decision.reasons[:_MAX_REASONS]
    if not lines:
        return f"\n\nThe record of {question} shows you no reason but the vote."
    return "\n- ".join([f"\n\nWhy, from the record of {question} (not kept in this chat):", *lines])
