"""Load what a post answers, so that "I agree" means something. A twin keeps no copy of other people's words."""

from collections.abc import Sequence
from typing import NamedTuple

from actors.hosting.dependencies import TwinDependencies, load_name
from parley.events.project import MessagePosted
from parley.events.room import MessageWritten, PositionWritten, ResultReached, RoomOpened, Submitted
from parley.events.twin import WordsPosted
from parley.identity import parse_owner, room_address
from parley.journal import StoredEvent
from parley.posts import PLANNER, make_withdrawal_key
from parley.profile.extraction import SourceText
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import GuestsAdmitted

_POST_CONTEXT_CHARS = 300
_QUESTION_CHARS = 1000
_MEDIATOR = "The mediator"


class _Line(NamedTuple):
    """A message that comes before a post. `speaker` is a person's ID, or empty for a planner or the mediator."""

    speaker: str
    name: str
    text: str


class PostContext:
    """Reads the context of a batch of posts, each line once."""

    def __init__(self, dependencies: TwinDependencies) -> None:
        self._journal = dependencies.journal
        self._people = dependencies.people
        self._lines: dict[str, _Line | None] = {}

    async def build_source(self, post: StoredEvent[WordsPosted]) -> SourceText:
        """Return a post with the words that it answers. If those were withdrawn or erased, it has no context."""
        words = post.event
        if words.room:
            room = await self._journal.read_room(room_address(words.room))
            heading, messages = _read_room(room, words)
            lines = [
                _Line(said.person, await load_name(self._people, said.person) if said.person else _MEDIATOR, said.text)
                for said in messages
            ]
        else:
            heading = []
            for id in words.context:
                if id not in self._lines:
                    self._lines[id] = await self._load_line(id)
            lines = [self._lines[id] for id in words.context]

        kind = "what they say to a whole group in its debate" if words.comment else "a post to a whole project"
        if words.about is not None:
            kind = "what they tell the mediator of a group's debate in confidence, for it to know in later debates too"
            lines = [_Line("", _MEDIATOR, words.about)]

        question = ""
        answered = lines[-1] if lines else None
        if answered is None:
            lines = []
        elif answered.speaker != parse_owner(post.stream):
            question = answered.text[-_QUESTION_CHARS:]
            lines.pop()
        earlier = [f"{line.name}: {' '.join(line.text[-_POST_CONTEXT_CHARS:].split())}" for line in lines if line]

        return SourceText(
            text=words.text,
            kind=kind,
            project=words.project,
            is_post=True,
            written_at=post.occurred_at,
            question=question,
            context="\n".join([*heading, *earlier]),
        )

    async def _load_line(self, id: str) -> _Line | None:
        """Load a project's message with its author's name, or return None if it was withdrawn or erased."""
        stored = await self._journal.find_by_id(id)
        if stored is None or not isinstance(stored.event, MessagePosted):
            return None
        if await self._journal.find(stored.stream, make_withdrawal_key(id)):
            return None
        by = stored.event.by
        name = await load_name(self._people, by) if by else PLANNER
        return _Line(by or "", name, stored.event.text)


def _read_room(events: Sequence[StoredEvent], comment: WordsPosted) -> tuple[list[str], list[Message]]:
    """Return what a comment's author had before them: lines on the room's question and result, and messages.

    A withdrawal may hide more than it names. So after one, only the question is left of what they saw.
    """
    asked: list[str] = []
    result: list[str] = []
    messages: dict[str, Message] = {}
    for stored in events:
        is_later = comment.comment in messages
        match stored.event:
            case RoomOpened(config=config):
                asked = [f"The group was asked: {config.question.text[:_QUESTION_CHARS]}"]
            case ResultReached() as reached if not is_later:
                result = _describe_result(reached)
            case Submitted(submission=Withdrawal() | GuestsAdmitted()):
                if is_later:
                    return asked, []
                result = []
            case Submitted(submission=Message() as message) | MessageWritten(message=Message() as message):
                messages[message.id] = message
            case PositionWritten(opening=opening) if opening.position:
                messages[opening.position.id] = opening.position
    return [*asked, *result], [messages[id] for id in comment.context if id in messages]


def _describe_result(reached: ResultReached) -> list[str]:
    """Return a line on what a room has decided or proposes, if it shows a winner. An open secret poll shows none."""
    winner = reached.result.winner
    if winner is None or reached.summary is None:
        return []
    shown = winner.text
    stage = "It has decided" if reached.closed_by else "The proposal is"
    return [f"{stage}: {shown[:_QUESTION_CHARS]}"]
