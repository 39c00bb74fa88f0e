"""Count a room's unsent drafts. The room's journal knows nothing of them, so the twins are asked."""

import asyncio
import logging
from collections.abc import Callable
from datetime import datetime

from actors.directory import TwinHandle
from actors.twin import Twin
from negotiation.lifecycle import takes_position
from negotiation.state import RoomHistory
from parley.errors import RequestError, TwinError
from parley.identity import is_pseudonym

log = logging.getLogger(__name__)

_TIMEOUT_S = 5


async def count_unsent_drafts(
    history: RoomHistory, find_twin: Callable[[str], TwinHandle], now: datetime
) -> int | None:
    """Return how many people could still send a draft. None in a large room, during a count, or without a twin."""
    proposal, submissions = history.get_config().proposal, history.get_submissions()
    if proposal.is_large or history.phase != "done":
        return None
    unheard = [
        each for each in proposal.participants if not (submissions.has_sent_position(each) or is_pseudonym(each))
    ]
    calls = [find_twin(each).call(Twin.has_draft, proposal) for each in unheard if takes_position(history, each, now)]
    try:
        return sum(await asyncio.wait_for(asyncio.gather(*calls), _TIMEOUT_S))
    except (TwinError, RequestError, TimeoutError) as error:
        log.warning("A twin is unavailable; drafts are not counted", exc_info=error)
        return None
