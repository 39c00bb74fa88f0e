"""One round of a poll.

statements, without an LLM -> ballots -> count -> if it closes, ballots on the latest limits
"""

import asyncio
from collections.abc import Collection
from functools import partial

from negotiation.poll.questions import keep_most_urgent
from negotiation.poll.statements import Statements
from negotiation.poll.tally import Count, count_room
from negotiation.poll.turnout import has_doubted_vote
from negotiation.shared.ending import RoundEnd, find_close_reason
from negotiation.shared.journal import RoomJournal, RoundSuperseded
from negotiation.shared.lifecycle import list_lasting_questions
from negotiation.shared.panel import Panel
from negotiation.shared.state import Round, RoomHistory
from negotiation.shared.turns import Chat
from parley.events.room import BallotCounted, PoolBuilt, RoomEvent
from parley.rooms.ballots import CountedBallot
from parley.rooms.config import CloseReason
from parley.rooms.results import Result
from parley.rooms.submissions import ProfileChanged, Reopened, Vote


class Poll:
    """Decides the journal's current round by a count of ballots on listed options.

    Args:
        twins: Asks the twins, and journals their answers.
        members: The IDs of the people who have access to the room.
        chat: Orders the turns of the twins that speak.
    """

    def __init__(self, journal: RoomJournal, twins: Panel, members: Collection[str], chat: Chat) -> None:
        self._journal = journal
        self._history = journal.history
        self._config = journal.history.get_config(journal.history.current)
        self._twins = twins
        self._members = members
        self._chat = chat
        self._counts: dict[int, Count] = {}  # by stream version

    async def decide(self) -> RoundEnd:
        """Count the round, and journal what has changed in its count. A vote alone asks no twin for a ballot.

        Raises:
            RoundSuperseded: Something has come in meanwhile that calls for a new round.
        """
        if self._config.has_statements:
            await Statements(self._history, self._twins, self._members, self._is_deadlocked).post(self._chat)

        count = await self._count()
        if self._find_close_reason(count.result):
            await self._twins.renew_outdated_ballots()
            count = await self._count()

        if self._is_superseded():
            raise RoundSuperseded

        if changes := _list_changes(self._history.current, count):
            await self._journal.write(*changes)

        result = count.result
        closed_by = self._find_close_reason(result)
        questions = list_lasting_questions(result, closed_by) if closed_by else result.interim_questions
        return RoundEnd(result.replace(questions=keep_most_urgent(questions)), closed_by)

    def _find_close_reason(self, result: Result) -> CloseReason | None:
        has_all_answers = _has_all_answers(self._history, result, self._members)
        return find_close_reason(self._history, result, has_all_answers=has_all_answers)

    async def _count(self) -> Count:
        """Collect the ballots that are missing or out of date, and count them with people's own votes."""
        if self._history.version not in self._counts:
            await self._twins.prepare_options()
            await self._twins.collect_ballots()

        version = self._history.version
        if version not in self._counts:
            known = [count.pool for count in self._counts.values()]
            tally = partial(count_room, self._history, self._journal.clock.now(), self._members, known)
            self._counts[version] = await asyncio.to_thread(tally) if self._config.question.tasks else tally()
        return self._counts[version]

    async def _is_deadlocked(self) -> bool:
        return (await self._count()).is_deadlocked

    def _is_superseded(self) -> bool:
        """Return whether a submission awaits counting, without which this count must not be published.

        Votes wait for the next round, because a stream of them must not keep a count from finishing. Where people wait
        to see what leads, so do changes to a profile, which stream in during an import. No room closes without them.
        """
        can_wait = (Vote, ProfileChanged) if self._config.wait_for_people else Vote
        return any(not isinstance(submission, can_wait) for submission in self._history.list_new_submissions())


def _has_all_answers(history: RoomHistory, result: Result, members: Collection[str]) -> bool:
    """Return whether the room has heard enough to close: the turnout is complete, and no vote is in doubt.

    A reopened room that was not told to stay open needs its earlier winner, or else a complete turnout for another.
    """
    is_complete = result.turnout is not None and result.turnout.is_complete
    reopenings = history.list_since_closing(Reopened)
    if not reopenings:
        return is_complete and not has_doubted_vote(history, result, members)
    if result.winner is None or any(reopening.stays_open for reopening in reopenings):
        return False

    decided = history.closings[-1].result
    return is_complete or bool(decided and decided.winner and decided.winner.is_same_result(result.winner))


def _list_changes(record: Round, count: Count) -> list[RoomEvent]:
    """Return the events that bring a round's stored pool and counted ballots up to date with a count."""
    changes: list[RoomEvent] = [] if count.pool == record.pool else [PoolBuilt(pool=count.pool)]
    for person in sorted({*record.counted, *count.counted}):
        ballot = count.counted.get(person)
        if ballot != record.counted.get(person):
            changes.append(BallotCounted(ballot=ballot or CountedBallot(person=person, ratings=())))
    return changes
