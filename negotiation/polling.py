"""One round of a poll.

statements, without an LLM -> ballots -> count -> if it closes, ballots on the latest limits -> commit
"""

import asyncio
from collections.abc import Collection
from functools import partial

from negotiation.closing import commit_result
from negotiation.journal import RoomJournal, RoundSuperseded
from negotiation.lifecycle import find_close_reason
from negotiation.panel import Panel
from negotiation.statements import Statements
from negotiation.tally import Count, count_room
from negotiation.turns import Chat
from parley.rooms.submissions import ProfileChanged, Vote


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

    async def decide(self) -> None:
        """Count the round, and commit its result. A vote alone asks no twin for a ballot.

        Raises:
            RoundSuperseded: Something has come in meanwhile that calls for a new round.
        """
        if self._config.has_statements:
            await Statements(self._history, self._twins, self._members, self._is_deadlocked).post(self._chat)

        count = await self._count()
        if find_close_reason(self._history, count.result, self._members):
            await self._twins.renew_outdated_ballots()
            count = await self._count()

        if self._is_superseded():
            raise RoundSuperseded

        await commit_result(self._journal, count.result, self._members, count)

    async def _count(self) -> Count:
        """Collect the ballots that are missing or out of date, and count them with people's own votes."""
        if self._history.version not in self._counts:
            await self._twins.prepare_options()
            await self._twins.collect_ballots()

        version = self._history.version
        if version not in self._counts:
            known = [count.pool for count in self._counts.values()]
            tally = partial(count_room, self._history, self._journal.clock.now(), self._members, known)
            self._counts[version] = await asyncio.to_thread(tally) if self._config.proposal.tasks else tally()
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
