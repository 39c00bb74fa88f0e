"""Call twins within a round's deadline, and record those that do not answer."""

import asyncio
import logging
from collections.abc import Coroutine
from typing import Any

from negotiation.journal import RoomJournal
from parley.ballots import Absence, TwinPhase
from parley.errors import ErrorCode, TwinError, VoteError
from parley.events.room import TwinAbsent
from parley.llm.deadline import get_llm_time

log = logging.getLogger(__name__)


_MAX_REASON_LENGTH = 300


class RoundDeadline:
    """Timeouts per answer and per round. They use the event loop's clock, as the room's may be fixed."""

    def __init__(self, answer_s: float, deadline_s: float) -> None:
        self._answer_s, self.total_s = answer_s, deadline_s
        self._until = asyncio.get_running_loop().time() + deadline_s

    @property
    def timeout_s(self) -> float:
        """Seconds allowed for the next answer. Without an LLM, it is 0 or less once the round's deadline has passed.

        A twin that has waited for the LLM until the end still has the time to answer without it.
        """
        llm_time = get_llm_time()
        return min(self._answer_s, self.left_s) if llm_time is None else llm_time + self._answer_s

    @property
    def left_s(self) -> float:
        """Seconds until the round's deadline."""
        return self._until - asyncio.get_running_loop().time()


async def call_twin[Answer](person: str, call: Coroutine[Any, Any, Answer], deadline: RoundDeadline) -> Answer:
    """Await a call to a person's twin. On timeout, cancel it without waiting for it to stop.

    Raises:
        VoteError: The call timed out or failed.
    """
    seconds = deadline.timeout_s
    if seconds <= 0:
        call.close()
        raise VoteError("the room's deadline had passed")
    task = asyncio.Task(call, loop=asyncio.get_running_loop(), eager_start=True)
    try:
        if not task.done():
            await asyncio.wait({task}, timeout=seconds)
    except asyncio.CancelledError:
        task.cancel()
        raise
    if not task.done():
        task.cancel()
        task.add_done_callback(_log_late_failure)
        raise VoteError(f"no answer within {seconds:.0f} s")
    try:
        return task.result()
    except TwinError as cause:
        raise VoteError(str(cause)) from cause
    except asyncio.CancelledError as cause:
        raise VoteError("the answer was cancelled") from cause
    except Exception as cause:  # A failing twin is absent; it must not end the room.
        log.exception("twin call failed", extra={"twin": person})
        raise VoteError(f"the twin failed: {type(cause).__name__}") from cause


def _log_late_failure[Answer](task: asyncio.Task[Answer]) -> None:
    if not task.cancelled() and task.exception() is not None:
        log.info("twin call failed after its timeout: %s", type(task.exception()).__name__)


async def record_absence(journal: RoomJournal, person: str, phase: TwinPhase, cause: VoteError) -> None:
    """Journal that a person's twin gave no valid answer in a phase."""
    absence = Absence(person=person, phase=phase, code=ErrorCode.VOTE_ERROR, reason=str(cause)[:_MAX_REASON_LENGTH])
    await journal.write(TwinAbsent(absence=absence))
