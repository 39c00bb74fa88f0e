"""Track which chat messages in a twin's journal still need an answer."""

from collections import OrderedDict
from collections.abc import Iterable

from parley.answers import Answer
from parley.events.chat import MessageAnswered, MessageSent
from parley.journal import Episode, has_event, select

_MAX_CACHED_ANSWERS = 500  # older ones are found in the journal by their key


class Mailbox:
    """Unanswered messages and recent answers. It is derived from the journal, so it survives restarts."""

    def __init__(self) -> None:
        self._waiting: dict[tuple[str, str], Episode[MessageSent]] = {}
        self._answers: OrderedDict[tuple[str, str], Answer] = OrderedDict()

    def read(self, episodes: Iterable[Episode]) -> None:
        """Record the chat turns among these events. A twin's turn marks its message as answered."""
        for turn in select(episodes, MessageSent, MessageAnswered):
            key = (turn.event.session_id, turn.event.message_id)
            if isinstance(turn.event, MessageAnswered):
                self._answers[key] = turn.event.answer
                self._waiting.pop(key, None)
            elif has_event(turn, MessageSent) and key not in self._answers:
                self._waiting[key] = turn
        while len(self._answers) > _MAX_CACHED_ANSWERS:
            self._answers.popitem(last=False)

    def has_message(self, session_id: str, message_id: str) -> bool:
        """Return whether the message is unanswered or its answer is still cached."""
        key = (session_id, message_id)
        return key in self._waiting or key in self._answers

    def get_answer(self, session_id: str, message_id: str) -> Answer | None:
        """Return the answer to a message, or None if it is unanswered or no longer cached."""
        return self._answers.get((session_id, message_id))

    @property
    def unanswered(self) -> list[Episode[MessageSent]]:
        """All unanswered messages, oldest first."""
        return sorted(self._waiting.values(), key=lambda episode: episode.version)

    def list_pending(self, session_id: str, message_id: str) -> list[Episode[MessageSent]]:
        """List its sender's unanswered messages in a session up to this one, oldest first. Empty if it is answered."""
        last = self._waiting.get((session_id, message_id))
        if last is None:
            return []
        return [
            message
            for message in self.unanswered
            if (message.event.session_id, message.event.sender) == (session_id, last.event.sender)
            and message.version <= last.version
        ]
