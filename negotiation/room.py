"""The state machine of a room.

    config -> [confirmation] -> round -> verdict -> [closing]
                                  ^--- again after each submission, while the room is open

`negotiation.lifecycle` says which verdict closes the room. Every phase is journalled before the next begins, so a
restarted room resumes without repeating a recorded request, changing a tie-break or losing a ballot.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Coroutine, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any, override

from parley.debate import StopReason

from negotiation.deadline import (
    find_deadline,
    find_llm_time,
    find_retry,
    has_noted_deadline,
    is_closing,
)
from negotiation.debate import Debate, DebateRunner
from negotiation.journal import RoomJournal, RoomSuspended, RoundSuperseded
from negotiation.lifecycle import find_close_reason, list_lasting_questions, waits_only_for
from negotiation.mediation.interface import Mediator
from negotiation.mediation.offline import OfflineMediator
from negotiation.outcomes.bookings import book_verdict
from negotiation.outcomes.changes import can_recount_incrementally
from negotiation.outcomes.memories import build_verdict_memories
from negotiation.outcomes.questions import keep_most_urgent
from negotiation.round import VotingRound
from negotiation.round_context import ProjectRecords, RoundContext
from negotiation.state import RoomHistory
from negotiation.tally.certificate import build_blank_certificate
from negotiation.withdrawal.permissions import PermissionResolver, load_taken_back
from parley.ballots import Absence
from parley.errors import BookingConflict, ClosingConflict, Fenced, RequestError, TwinError
from parley.events.room import RecordWritten, ResultReached, RoundFailed, Submitted
from parley.identity import is_pseudonym
from parley.llm.deadline import limit_llm_time
from parley.messages import Withdrawal
from parley.ports import Participant
from parley.processes import ServerFailed
from parley.results import Result
from parley.rooms.config import RoomConfig
from parley.rooms.submissions import CountRetried, DeadlinePassed, Left, Reopened

log = logging.getLogger(__name__)

MAX_FAILURES = 3
_OUTAGE_POLL_S = 30.0


def is_transient(error: Exception) -> bool:
    """Return whether an error is an outage or a lost lease, which does not count against the room."""
    return isinstance(error, (Fenced, ServerFailed)) or (isinstance(error, TwinError) and error.retryable)


def _list_concerned(history: RoomHistory) -> set[str]:
    """Return whose permissions a new round checks: everybody who has spoken, or whose twin has answered."""
    last = history.current
    people = {move.speaker for move in last.moves} | {each.person for each in history.get_config().proposal.comments}
    return people.union(last.candidates, last.positions)


async def _run_with_autogen(debate: Debate) -> StopReason:
    from negotiation.group_chat import run_group_chat  # Only a process that holds a debate loads AutoGen.

    return await run_group_chat(debate)


class Room:
    """One group decision.

    Args:
        config: The frozen configuration.
        participants: The twins by person ID. People who have left the project are missing.
        journal: The room's event stream.
        debate: Runs each debate to its end.
        mediator: Drafts compromises. By default it works offline.
        project: Supplies the project's current context and its earlier rooms.
        load_twins: Supplies the twins again when the participants have changed.
        find_resolver: Tells what a person allows now. Without it, only withdrawals in the room take anything back.
        write_record: Sums up the conversation once the room has closed. Without it, the record has quotes.
        is_llm_available: Set if the twins use an LLM. Tells whether a count that met an outage is worth repeating.
    """

    def __init__(
        self,
        config: RoomConfig,
        participants: Mapping[str, Participant],
        journal: RoomJournal,
        debate: DebateRunner = _run_with_autogen,
        mediator: Mediator | None = None,
        *,
        project: ProjectRecords | None = None,
        load_twins: Callable[[RoomConfig], Awaitable[Mapping[str, Participant]]] | None = None,
        find_resolver: Callable[[str], PermissionResolver] | None = None,
        write_record: Callable[[], Coroutine[Any, Any, RecordWritten]] | None = None,
        is_llm_available: Callable[[], Awaitable[bool]] | None = None,
    ) -> None:
        self._config = config
        self._is_llm_available = is_llm_available
        self._write_record = write_record
        self._load_twins = load_twins
        self._find_resolver = find_resolver
        self._participants = participants
        self._journal = journal
        self._debate = debate
        self._context = RoundContext(journal, project)
        self._mediator = mediator or OfflineMediator()

    async def run(self) -> Result:
        """Resume the room from its journal, count what is new, and return its latest verdict. It may still be open.

        An unexpected exception is journalled and raised. Its third occurrence ends the round as `failed`.

        Raises:
            RoomSuspended: The room is a draft.
            SyncError: Another process took over (`Fenced`), or the journal stayed unavailable.
            RequestError: The stream holds a different configuration (409).
        """
        await self._journal.open()
        heartbeat = asyncio.create_task(self._journal.send_heartbeats())
        try:
            await self._open()
            await self._unseat_erased()
            await self._finish_record()
            await self._watch_deadline()
            while not self._journal.history.is_settled:
                if self._journal.history.has_new_submissions:
                    await self._begin_round()
                with suppress(RoundSuperseded):
                    await self._decide_or_abort()
                await self._finish_record()
                await self._watch_deadline()
            await self._journal.close()
            verdict = self._journal.history.current.verdict
            if verdict is None:
                raise RoomSuspended
            return verdict
        finally:
            heartbeat.cancel()

    async def _watch_deadline(self) -> None:
        """Record that the deadline or the retry of a count is due, or else set the alarm for what comes next."""
        journal, history = self._journal, self._journal.history
        deadline = None if has_noted_deadline(history) else find_deadline(history)
        retry_at = find_retry(history)
        if deadline and (retry_at is None or deadline <= max(retry_at, journal.clock.now())):
            if await journal.set_alarm(deadline):
                await journal.write(Submitted(submission=DeadlinePassed(closes_at=deadline)))
        elif retry_at:
            is_due = self._may_ask_llm if history.waiting_for == "llm" else journal.set_alarm
            if await is_due(retry_at):
                await journal.write(Submitted(submission=CountRetried()))
        else:
            await journal.clear_alarm()

    async def _may_ask_llm(self, retry_at: datetime) -> bool:
        """Return whether a retry is due and the LLM can be used. Otherwise the room is woken to check again."""
        if not await self._journal.set_alarm(retry_at):
            return False
        if self._is_llm_available and not await self._is_llm_available():
            await self._journal.set_alarm(retry_at, _OUTAGE_POLL_S)
            return False
        return True

    async def _begin_round(self) -> None:
        """Start the next round. If anything was taken back, it starts afresh, so that no LLM reads that again."""
        history = self._journal.history
        taken_back = await load_taken_back(history, self._find_resolver, _list_concerned(history))
        for comment in history.get_config().proposal.comments:
            if comment.id in taken_back.remarks:
                await self._journal.write(Submitted(submission=Withdrawal(person=comment.person, remark=comment.id)))
        if taken_back.needs_fresh_debate:
            await self._journal.begin_round(is_afresh=True)
        else:
            await self._journal.begin_round(incremental=can_recount_incrementally(history))

    async def _finish_record(self) -> None:
        """The decision is already committed, so nothing that goes wrong here can delay or change it."""
        history = self._journal.history
        if not history.awaits_record:
            return
        written = RecordWritten()
        try:
            if self._write_record:
                with limit_llm_time(self._config.deadline_s):
                    written = await self._journal.run_unless(self._write_record(), lambda: history.status != "closed")
        except RoundSuperseded:
            return
        except Exception as error:
            if is_transient(error):
                raise
            log.exception("the decision record could not be written, so it has quotes")
        await self._journal.write(written)

    async def _unseat_erased(self) -> None:
        """An erased person has left for good. A closed room keeps their pseudonym, unless its result waits for them."""
        history = self._journal.history
        erased, now = list(filter(is_pseudonym, history.get_config().veto_holders)), self._journal.clock.now()
        if history.status == "closed" and any(waits_only_for(history, person, now) for person in erased):
            await self._journal.write(Submitted(submission=Reopened()))
        for person in erased:
            if history.status == "open":
                await self._journal.write(Submitted(submission=Left(person=person)))

    async def _decide_or_abort(self) -> None:
        """Run a round, and abort it once the same non-transient failure has occurred `MAX_FAILURES` times."""
        try:
            await self._decide()
        except RoundSuperseded:
            raise
        except Exception as error:
            if is_transient(error):
                raise
            failure = _describe_failure(error)
            await self._journal.write(failure)
            if self._journal.history.current.failures.count(failure) < MAX_FAILURES:
                raise
            log.exception("room aborted after repeated failures")
            await self._abort(failure)

    async def _abort(self, failure: RoundFailed) -> None:
        """Record a `failed` verdict, without the twins' memories if building those is what fails."""
        voted = len(self._journal.history.current.counted)
        try:
            absences = list(self._journal.history.current.absences.values())
            await self._commit_verdict(_build_aborted_verdict(self._config, failure, absences, voted))
        except Exception as error:
            if is_transient(error) or isinstance(error, RoundSuperseded):
                raise
            log.exception("room aborted without writing memories")
            aborted = _build_aborted_verdict(self._config, failure, (), voted)
            await self._commit_verdict(aborted, with_memories=False)

    async def _decide(self) -> None:
        """Run a round and commit its verdict. Raises RoundSuperseded if a submission arrives first."""
        history = self._journal.history
        config = history.get_config(history.current)
        if self._load_twins and config.proposal.participants != self._config.proposal.participants:
            self._participants = {**self._participants, **await self._load_twins(config)}
        if history.is_cancelled:
            await self._commit_verdict(_build_cancellation(config))
            return
        with limit_llm_time(find_llm_time(history, self._journal.clock.now()) if self._is_llm_available else None):
            await (self._count_unless_stopped() if self._is_llm_available else self._count())

    async def _count_unless_stopped(self) -> None:
        """A count may wait long for the LLM. An organiser who cancels, closes or edits the room does not."""
        history = self._journal.history
        was_closing, edits = is_closing(history), history.get_submissions(history.current).version

        def is_stopped() -> bool:
            is_edited = history.get_submissions().version != edits
            return history.is_cancelled or is_edited or is_closing(history) != was_closing

        await self._journal.run_unless(self._count(), is_stopped)

    async def _count(self) -> None:
        history = self._journal.history
        await self._context.load()
        verdict = await VotingRound(
            self._participants, self._journal, self._debate, self._mediator, self._context
        ).run()
        if history.has_new_submissions and not can_recount_incrementally(history):  # steady votes must not starve it
            raise RoundSuperseded
        async with self._context.check_decisions(verdict):
            await self._commit_verdict(verdict)

    async def _open(self) -> None:
        await self._journal.write_config(self._config)
        if self._journal.history.opening != self._config:
            raise RequestError(
                f"room {self._config.proposal.room} was opened with a different configuration",
                409,
                what_to_do="use another room ID; a room's configuration cannot be changed",
            )

    async def _commit_verdict(self, verdict: Result, *, with_memories: bool = True) -> None:
        """Write the verdict. One that closes the room commits together with its bookings and the twins' memories.

        Raises:
            RoundSuperseded: A submission arrived before the room could close, or another room took the time first.
        """
        history, record = self._journal.history, self._journal.history.current
        closed_by = find_close_reason(history, verdict, self._participants)
        if closed_by is None:
            verdict = verdict.replace(questions=keep_most_urgent(verdict.interim_questions))
            await self._journal.write(ResultReached(round=record.number, verdict=verdict))
            return
        final = verdict.replace(questions=keep_most_urgent(list_lasting_questions(verdict, closed_by)))
        related = book_verdict(history, final, self._participants)
        if with_memories:
            related += build_verdict_memories(history, final, self._participants)
        has_words = history.get_config().proposal.comments or any(move.argument for move in record.moves)
        closing = ResultReached(
            round=record.number,
            verdict=final,
            closed_by=closed_by,
            checked_version=history.version,
            awaits_record=bool(self._write_record and record.tally and has_words),
        )
        try:
            await self._journal.write(closing, related=related)
        except ClosingConflict as conflict:
            await self._journal.catch_up()
            if history.has_new_submissions:
                raise RoundSuperseded from conflict
            await self._commit_verdict(verdict, with_memories=with_memories)
        except BookingConflict as conflict:
            await self._journal.write(Submitted(submission=CountRetried()))
            raise RoundSuperseded from conflict


class FailingRoom(Room):
    """A room whose set-up failed. It raises `error` when run, so that repeated failures abort it."""

    def __init__(self, config: RoomConfig, journal: RoomJournal, error: Exception) -> None:
        super().__init__(config, {}, journal)
        self._error = error

    @override
    async def _decide(self) -> None:
        raise self._error


def _describe_failure(error: Exception) -> RoundFailed:
    """Classify an exception by code and type, without its message."""
    other = "REQUEST_ERROR" if isinstance(error, RequestError) else "INTERNAL"
    return RoundFailed(code=error.code if isinstance(error, TwinError) else other, error=type(error).__name__)


def _build_aborted_verdict(
    config: RoomConfig, failure: RoundFailed, absences: Sequence[Absence], present: int
) -> Result:
    explanation = (
        f"Nothing was decided: the room failed {MAX_FAILURES} times in the same way ({failure.code}, {failure.error}) "
        "and was stopped. See the server log, or ask again with fewer issues or options."
    )
    certificate = build_blank_certificate(config, absences, present)
    return Result(outcome="failed", winner=None, explanation=explanation, certificate=certificate)


def _build_cancellation(config: RoomConfig) -> Result:
    """Build the verdict of a cancelled room. It replaces any earlier decision."""
    certificate = build_blank_certificate(config, (), 0)
    return Result(outcome="cancelled", winner=None, explanation="The room was cancelled.", certificate=certificate)
