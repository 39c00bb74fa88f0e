"""What twins say in a poll without an LLM: their people's plain statements, and further options in a deadlock."""

from collections.abc import Awaitable, Callable, Collection, Sequence
from functools import partial

from negotiation.deadline import may_add_options
from negotiation.panel import Panel
from negotiation.state import RoomHistory
from negotiation.turns import MAX_SPEAKERS, Chat, list_heard, list_speakers
from parley.rooms.debate import Message


class Statements:
    """The twins' words in the current round of a poll.

    Args:
        members: The IDs of the people who have access to the room.
        is_deadlocked: Counts the poll, and tells whether none of its options will do.
    """

    def __init__(
        self, history: RoomHistory, twins: Panel, members: Collection[str], is_deadlocked: Callable[[], Awaitable[bool]]
    ) -> None:
        self._history = history
        self._conversation = history.conversation
        self._round = history.current
        self._asked = history.get_config(history.current).proposal
        self._twins = twins
        self._members = members
        self._is_deadlocked = is_deadlocked

    async def post(self, chat: Chat) -> None:
        """Give a turn to each twin that may have something new to say, and then break any deadlock."""
        due = list(filter(self._is_due, self._asked.participants))
        was_interrupted = any(version > self._round.first_event for version in self._conversation.opened_at.values())
        if not (due or was_interrupted):
            return

        if len(due) > MAX_SPEAKERS:
            await self._twins.write_positions(due)
            due = []
        turns = {person: partial(self._take_turn, person) for person in due}
        await chat(list_heard(self._history), turns, self._break_deadlock)

    def _is_due(self, person: str) -> bool:
        """Return whether a twin has not spoken yet, or its words were hidden or its profile has changed since."""
        if person not in self._conversation.opened_at:
            return True

        own = [words for words in self._conversation.contributions if words.person == person and words.is_generated]
        changes = [words.hidden_at for words in own if words.hidden_at]
        changes += [stored.version for stored in self._history.list_submitted(person, "memory")]

        spoke_in = self._history.find_record(self._conversation.opened_at[person])
        return any(spoke_in.input_version < version <= self._round.input_version for version in changes)

    async def _take_turn(self, person: str, heard: Sequence[Message]) -> Message | None:
        """Have a twin write its statements, and return them if they are posted and new."""
        await self._twins.write_positions([person])
        position = self._conversation.openings[person].position
        return position if position in self._conversation.list_messages() and position not in heard else None

    async def _break_deadlock(self, heard: Sequence[Message]) -> None:
        """Let the twins propose what their people like, if options may be added and none of the listed ones will do."""
        if may_add_options(self._history) and not self._asked.rules.options_closed and await self._is_deadlocked():
            await self._twins.propose_likes(list_speakers(self._history, self._members))
