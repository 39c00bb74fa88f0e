"""Who speaks in a room, what they hear, and what orders their turns."""

import asyncio
from collections.abc import Callable, Collection, Coroutine, Iterable, Mapping, Sequence
from typing import Any, Protocol

from negotiation.room_state.state import RoomHistory
from parley.identity import derive_id
from parley.rooms.debate import Message

MAX_SPEAKERS = 12
"""With more, twins post only their positions."""
MAX_HEARD = 24
"""Of so many people, drawn at random, an LLM reads the positions and notes."""
_MAX_COMMENTS = 50  # the latest

type Turn = Callable[[Sequence[Message]], Coroutine[Any, Any, Sequence[Message]]]
"""Takes the messages so far, and returns those to post."""


class ChatTeam(Protocol):
    """Delivers a room's public messages to its twins, and gives them their turns."""

    async def speak(self, posts: Sequence[Message], turns: Mapping[str, Turn]) -> None:
        """Post the mediator's messages, and then take the turns, which are by person ID, in parallel."""


type Chat = Callable[[Sequence[str]], ChatTeam]
"""Forms a team for the twins of the people with these IDs."""


class PlainTeam:
    """A `ChatTeam` without AutoGen, for simulations."""

    def __init__(self, people: Sequence[str]) -> None:
        self._people = people
        self._heard: list[Message] = []

    async def speak(self, posts: Sequence[Message], turns: Mapping[str, Turn]) -> None:
        """Post the mediator's messages, and then take the turns, which are by person ID, in parallel."""
        self._heard += posts
        heard = list(self._heard)
        for said in await run_together(turns[person](heard) for person in self._people if person in turns):
            self._heard += said


async def run_together[T](calls: Iterable[Coroutine[Any, Any, T]]) -> list[T]:
    """Await calls in parallel. The first exception cancels the rest, and is raised as it is."""
    try:
        async with asyncio.TaskGroup() as group:
            tasks = [group.create_task(call) for call in calls]
    except ExceptionGroup as errors:
        raise errors.exceptions[0] from errors
    return [task.result() for task in tasks]


def list_speakers(history: RoomHistory, members: Collection[str]) -> list[str]:
    """Return the participants among `members` whose twins may reply, sorted. Nobody if over `MAX_SPEAKERS` may."""
    seated = sorted(history.get_config(history.current).question.participants)
    speakers = [person for person in seated if person in members and history.conversation.may_reply(person)]
    return speakers if len(speakers) <= MAX_SPEAKERS else []


def draw_heard(history: RoomHistory) -> list[str]:
    """Draw up to `MAX_HEARD` of the participants who have a position, a guess or a note, for an LLM to read.

    The room's seed fixes the draw.
    """
    config = history.get_config(history.current)
    said = history.conversation
    posted = {message.person for message in said.list_messages() if message.is_opening}
    seated = config.question.participants
    people = [person for person in seated if person in posted or said.get_note(person)]
    people.sort(key=lambda person: derive_id("heard", config.seed, person))
    return sorted(people[:MAX_HEARD])


def list_heard(history: RoomHistory, unread: Collection[str] = ()) -> list[Message]:
    """Return the messages that an LLM reads: the positions of `draw_heard`, and the latest comments and replies.

    They are oldest first. A position that a person has written counts as a comment too. The messages with the IDs
    `unread` are included however many follow them.
    """
    drawn = draw_heard(history)
    said = history.conversation
    messages = [message for message in said.list_messages() if message.id not in said.refused]
    latest = [message.id for message in messages if not (message.is_opening and message.by_twin)][-_MAX_COMMENTS:]
    latest += unread
    return [message for message in messages if message.id in latest or (message.is_opening and message.person in drawn)]
