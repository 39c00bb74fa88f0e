"""Load what a post answers, so that "I agree" means something. A twin keeps no copy of other people's words."""

from typing import NamedTuple

from actors.dependencies import TwinDependencies
from parley.errors import RequestError
from parley.events.project import MessagePosted
from parley.events.twin import WordsPosted
from parley.identity import parse_owner
from parley.journal import StoredEvent
from parley.posts import PLANNER, make_withdrawal_key
from parley.profile.extraction import SourceText
from parley.text.quotation import name_or_default

_POST_CONTEXT_CHARS = 300
_QUESTION_CHARS = 1000


class _Line(NamedTuple):
    """A message that comes before a post. `speaker` is a person's ID, or empty for a planner."""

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
        source = SourceText(text=post.event.text, kind="a post to a whole project", written_at=post.occurred_at)
        source = source.replace(project=post.event.project, is_post=True)

        for id in post.event.context:
            if id not in self._lines:
                self._lines[id] = await self._load_line(id)
        lines = [self._lines[id] for id in post.event.context]
        answered = lines[-1] if lines else None
        if answered is None:
            return source

        if answered.speaker != parse_owner(post.stream):
            source = source.replace(question=answered.text[-_QUESTION_CHARS:])
            lines.pop()
        context = (f"{line.name}: {' '.join(line.text[-_POST_CONTEXT_CHARS:].split())}" for line in lines if line)
        return source.replace(context="\n".join(context))

    async def _load_line(self, id: str) -> _Line | None:
        """Load a project's message with its author's name, or return None if it was withdrawn or erased."""
        stored = await self._journal.find_by_id(id)
        if stored is None or not isinstance(stored.event, MessagePosted):
            return None
        if await self._journal.find(stored.stream, make_withdrawal_key(id)):
            return None
        by = stored.event.by
        name = await self._load_name(by) if by else PLANNER
        return _Line(by or "", name, stored.event.text)

    async def _load_name(self, uid: str) -> str:
        """Return a person's name, or "Somebody" if they were erased."""
        try:
            return name_or_default((await self._people.get_person(uid)).name, uid)
        except RequestError:  # erased meanwhile
            return "Somebody"
