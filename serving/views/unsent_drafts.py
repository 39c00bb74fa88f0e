"""Count a room's unsent drafts. The room's journal knows nothing of them, so the twins are asked."""

import asyncio
import logging
from collections.abc import Callable, Iterable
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
    history: RoomHistory, people: Iterable[str], find_twin: Callable[[str], TwinHandle], now: datetime
) -> int | None:
    """Return how many of the people have a draft to send. None during a count, or without a twin."""
    proposal, submissions = history.get_config().proposal, history.get_submissions()
    if history.phase != "done":
        return None
    calls = []
    for person in people:
        is_seated = person in proposal.participants and not is_pseudonym(person)
        if is_seated and takes_position(history, person, now) and not submissions.has_sent_position(person):
            calls.append(find_twin(person).call(Twin.has_draft, proposal))
    try:
        return sum(await asyncio.wait_for(asyncio.gather(*calls), _TIMEOUT_S))
    except (TwinError, RequestError, TimeoutError) as error:
        log.warning("A twin is unavailable; drafts are not counted", exc_info=error)
        return None
