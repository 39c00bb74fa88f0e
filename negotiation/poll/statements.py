"""What twins say in a poll without an LLM: their people's plain statements, and further options in a deadlock."""

from collections.abc import Awaitable, Callable, Collection
from functools import partial

from negotiation.shared.deadline import may_add_options
from negotiation.shared.panel import Panel
from negotiation.shared.state import RoomHistory
from negotiation.shared.turns import Chat, list_heard, list_speakers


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
        self._asked = history.get_config(history.current).question
        self._twins = twins
        self._members = members
        self._is_deadlocked = is_deadlocked

    async def post(self, chat: Chat) -> None:
        """Give a turn to each twin that may have something new to say, and then break any deadlock."""
        due = list(filter(self._is_due, self._twins.list_present(self._asked.participants)))
        was_interrupted = any(version > self._round.first_event for version in self._conversation.opened_at.values())
        if not (due or was_interrupted):
            return

        team = chat(self._twins.list_present(self._asked.participants))
        turns = {person: partial(self._twins.write_position, person) for person in due}
        await team.speak(list_heard(self._history), turns)

        if may_add_options(self._history) and not self._asked.rules.options_closed and await self._is_deadlocked():
            speakers = list_speakers(self._history, self._members)
            await team.speak((), {person: partial(self._twins.propose_likes, person) for person in speakers})

    def _is_due(self, person: str) -> bool:
        """Return whether a twin has not spoken yet, or its words were hidden or its profile has changed since."""
        if person not in self._conversation.opened_at:
            return True

        own = [words for words in self._conversation.contributions if words.person == person and words.is_generated]
        changes = [words.hidden_at for words in own if words.hidden_at]
        changes += [stored.version for stored in self._history.list_submitted(person, "memory")]

        spoke_in = self._history.find_record(self._conversation.opened_at[person])
        return any(spoke_in.input_version < version <= self._round.input_version for version in changes)
