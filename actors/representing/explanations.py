"""Keep the private reasons for a twin's verdicts, which only its person may read."""

from collections.abc import Collection, Sequence
from copy import replace

from actors.hosting.dependencies import TwinDependencies
from actors.knowing.twin_memory import TwinMemory
from parley.events.twin import Explained
from parley.identity import project_address, twin_address
from parley.journal import NewEvent
from parley.posts import make_withdrawal_key
from parley.records import Evidence
from parley.rooms.question import RoomQuestion


class Explanations:
    """Stores and loads the one-sentence reason for each of a twin's verdicts in a room."""

    def __init__(self, memory: TwinMemory, dependencies: TwinDependencies) -> None:
        self._memory = memory
        self._dependencies = dependencies
        self._stream = twin_address(memory.principal.uid)

    async def load_explanations(self, room: str, hidden: Collection[str] = ()) -> dict[str, str]:
        """Return the one-sentence reason for each of the twin's verdicts in a room, by option ID, for its person only.

        A reason may quote any room message or project post that the twin saw while judging. So the whole result is
        empty if such a post has been withdrawn, or such a message is in `hidden`, the IDs of the room's hidden
        messages.
        """
        explained = await self._load_latest(room)
        if explained is None or not set(hidden).isdisjoint(explained.messages):
            return {}

        for post in explained.posts:
            if await self._dependencies.journal.find(project_address(explained.project), make_withdrawal_key(post)):
                return {}
        return explained.explanations

    async def save(
        self, question: RoomQuestion, explanations: dict[str, str], seen: Sequence[Evidence], position: int
    ) -> None:
        """Store the reasons for the twin's verdicts in a room.

        The IDs of the messages and posts that the twin saw are stored too, since a reason may quote them. Nothing is
        stored if all this is unchanged, or if the person has told the twin to forget anything while it judged.

        Args:
            explanations: The reasons, by option ID.
            seen: The project's posts that the twin read for its verdicts.
            position: The position in the twin's journal up to which its verdicts know the events.
        """
        event = Explained(project=question.project, room=question.room, explanations=explanations)
        if explanations:
            event = replace(
                event,
                messages=[message.id for message in question.messages],
                posts=[post.id for post in seen],
            )

        previous = await self._load_latest(question.room)
        is_new = event != previous if previous else bool(explanations)
        may_quote_forgotten = self._memory.fold.state.forgotten_version > position
        if not is_new or may_quote_forgotten:
            return

        key = f"explained:{question.room}:{self._memory.fold.position}"
        new = NewEvent(stream=self._stream, key=key, occurred_at=self._dependencies.clock.now(), event=event)
        await self._dependencies.journal.append_batched(new, self._memory.fence)

    async def _load_latest(self, room: str) -> Explained | None:
        """Return the latest stored reasons for the twin's verdicts in a room, or None if there are none.

        The result is also None if the person has told the twin to forget anything since the reasons were stored,
        because a reason may quote what was forgotten.
        """
        await self._memory.catch_up()
        stored = await self._dependencies.journal.read_about(self._stream, Explained, room)
        if stored and stored[-1].version > self._memory.fold.state.forgotten_version:
            return stored[-1].event
        return None
