"""End a round: commit its result, with the bookings if it closes the room, and set the alarm for the next."""

import logging
from collections.abc import Awaitable, Callable, Collection

from negotiation.deadline import find_deadline, find_retry, has_noted_deadline
from negotiation.journal import RoomJournal, RoundSuperseded, book_result
from negotiation.lifecycle import find_close_reason, list_lasting_questions
from negotiation.questions import keep_most_urgent
from negotiation.record import state_result
from negotiation.state import CountState, RoomHistory
from negotiation.summary import add_summary
from negotiation.tally import Count, build_blank_result
from parley.errors import BookingConflict, ClosingConflict, RequestError, ServerError
from parley.events.room import BallotCounted, PoolBuilt, ResultReached, RoomEvent, RoundFailed, Submitted
from parley.events.twin import ResultRemembered
from parley.identity import is_pseudonym, twin_address
from parley.journal import NewEvent
from parley.rooms.ballots import CountedBallot
from parley.rooms.results import Result
from parley.rooms.submissions import CountRetried, DeadlinePassed, Left
from parley.text.quotation import quote_text

log = logging.getLogger(__name__)

MAX_FAILURES = 3
_OUTAGE_POLL_S = 30.0


async def commit_result(
    journal: RoomJournal, result: Result, members: Collection[str], count: Count | None = None
) -> None:
    """Write a round's result with the room's summary, after what has changed in its `count`.

    One that closes the room commits together with the bookings and memories of `members`.

    Raises:
        RoundSuperseded: A submission arrived before the room could close, or another room took the time first.
    """
    history = journal.history
    record = history.current
    if count and (changes := _list_changes(record, count)):
        await journal.write(*changes)

    closed_by = find_close_reason(history, result, members)
    now = journal.clock.now()
    if closed_by is None:
        interim = result.replace(questions=keep_most_urgent(result.interim_questions))
        await journal.write(add_summary(ResultReached(round=record.number, result=interim), history, now))
        return

    final = result.replace(questions=keep_most_urgent(list_lasting_questions(result, closed_by)))
    closing = ResultReached(round=record.number, result=final, closed_by=closed_by, checked_version=history.version)
    related = book_result(history, final, members)
    if final.outcome != "failed":
        related += build_result_memories(history, final, members)

    try:
        await journal.write(add_summary(closing, history, now), related=related)
    except ClosingConflict as conflict:
        await journal.catch_up()
        if history.has_new_submissions:
            raise RoundSuperseded from conflict
        await commit_result(journal, result, members)
    except BookingConflict as conflict:
        await journal.write(Submitted(submission=CountRetried()))
        raise RoundSuperseded from conflict


def _list_changes(record: CountState, count: Count) -> list[RoomEvent]:
    """Return the events that bring a round's stored pool and counted ballots up to date with a count."""
    changes: list[RoomEvent] = [] if count.pool == record.pool else [PoolBuilt(pool=count.pool)]
    for person in sorted({*record.counted, *count.counted}):
        ballot = count.counted.get(person)
        if ballot != record.counted.get(person):
            changes.append(BallotCounted(ballot=ballot or CountedBallot(person=person, ratings=())))
    return changes


async def cancel_room(journal: RoomJournal, members: Collection[str]) -> None:
    """Commit the result of a cancelled room. It replaces any earlier decision."""
    await commit_result(journal, build_blank_result(journal.history, "cancelled"), members)


async def record_failure(journal: RoomJournal, error: Exception, members: Collection[str]) -> bool:
    """Journal an error without its message, and return whether the round is given up.

    That happens when the same error has occurred `MAX_FAILURES` times: a `failed` result is then committed.
    """
    generic_code = "REQUEST_ERROR" if isinstance(error, RequestError) else "INTERNAL"
    failure = RoundFailed(
        code=error.code if isinstance(error, ServerError) else generic_code, error=type(error).__name__
    )
    await journal.write(failure)

    if journal.history.current.failures.count(failure) < MAX_FAILURES:
        return False
    log.error("room aborted after repeated failures", exc_info=error)
    await commit_result(journal, build_blank_result(journal.history, "failed"), members)
    return True


async def watch_deadline(journal: RoomJournal, is_llm_available: Callable[[], Awaitable[bool]] | None) -> None:
    """Record that the deadline or the retry of a count is due, or else set the alarm for what comes next."""
    history = journal.history
    deadline = None if has_noted_deadline(history) else find_deadline(history)
    retry_at = find_retry(history)

    if deadline and (retry_at is None or deadline <= max(retry_at, journal.clock.now())):
        if await journal.set_alarm(deadline):
            await journal.write(Submitted(submission=DeadlinePassed(closes_at=deadline)))
    elif retry_at is None:
        await journal.clear_alarm()
    elif await journal.set_alarm(retry_at):
        if history.waiting_for == "llm" and is_llm_available and not await is_llm_available():
            await journal.set_alarm(retry_at, _OUTAGE_POLL_S)
        else:
            await journal.write(Submitted(submission=CountRetried()))


async def unseat_erased(journal: RoomJournal) -> None:
    """Record that erased people have left an open room. A closed room keeps their pseudonym."""
    history = journal.history
    for person in filter(is_pseudonym, history.get_config().veto_holders):
        if history.status == "open":
            await journal.write(Submitted(submission=Left(person=person)))


def build_result_memories(history: RoomHistory, result: Result, members: Collection[str]) -> list[NewEvent]:
    """Build the events to append with a result that closes the room. Only `members` with access get a memory.

    It is for their export. No search finds it, since only the decision log knows what holds.
    Reasons are left out, because their owners could not withdraw them from another twin's memory.
    """
    proposal = history.get_config(history.current).proposal
    earlier = len(history.closings)
    text = f"We were asked: {quote_text(proposal.question)} {state_result(history, result)}"
    event = ResultRemembered(project=proposal.project, room=proposal.room, text=text)
    key = f"result:{proposal.room}:{earlier + 1}" if earlier else f"result:{proposal.room}"
    streams = (twin_address(person) for person in proposal.participants if person in members)
    return [NewEvent(stream=stream, key=key, occurred_at=proposal.asked_at, event=event) for stream in streams]
