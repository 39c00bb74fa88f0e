"""What a twin says in a room: a position, a confidential note and, in a poll, further options.

Other people read these words. So a prompt here holds nothing of the person but the wordings of their `group` entries
and their own posts, and the note is a choice among wordings.
"""

from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from itertools import chain

from actors.profile.disclosure import DisclosurePolicy
from parley.iterables import take_fitting
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers, retry_without_passages
from parley.llm.job import Job
from parley.options import Candidate
from parley.ports import ChatModel
from parley.profile.description import join_phrases
from parley.profile.entries import ProfileEntry
from parley.records import Value
from parley.rooms.debate import MAX_MESSAGE_LENGTH, Message, MessageKind, Opening, Source
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion

type LogSources = Callable[[Collection[str]], Awaitable[None]]
type Proposed = dict[str, tuple[Candidate, ...]]
"""New candidates, by the name of their issue."""


class Speech(Value):
    """What you say for the person, and the numbers of the entries behind it."""

    text: str
    used: tuple[int, ...] = ()


async def _write(model: ChatModel, prompt: str, data: Mapping[str, object], sources: Sequence[Source]) -> Speech:
    """Have the LLM write a message from numbered entries. The text is empty if it has nothing to say."""
    numbered = {number: source.text for number, source in enumerate(sources, 1)}

    def read(speech: Speech) -> Speech:
        """Return the LLM's speech. Raises ValueError if it is too long, or cites no entry or an unknown one."""
        require_numbers(speech.used, numbered, "entry")
        if speech.text.strip() and not speech.used:
            raise ValueError("list the entries that you `used`, or leave the text empty")
        if len(speech.text) > MAX_MESSAGE_LENGTH:
            raise ValueError("the text is too long")
        return speech.replace(text=speech.text.strip())

    return await ask_in_debate(model, prompt, {**data, "entries": numbered}, Speech, read)


async def ask_in_debate[S: Value, R](
    model: ChatModel, prompt: str, data: Mapping[str, object], schema: type[S], read: Callable[[S], R]
) -> R:
    """Ask as `ask_and_read` does. If the provider refuses, the debate and the project's notes are left out."""
    bare = {name: value for name, value in data.items() if name not in ("debate", "project")}
    ask = partial(ask_and_read, model, schema=schema, read=read)
    return await retry_without_passages(ask, compose_prompt(prompt, data), compose_prompt(prompt, bare))


WRITE_POSITION = Job("debate", llm=_write)
WRITE_TURN = Job("debate", llm=_write, cached=False)


@dataclass(frozen=True)
class Speaker(ABC):
    """Speaks for one person in one room. It says nothing if they only vote, or the vote is secret.

    Attributes:
        log_sources: Gets the IDs of the entries and posts that words cite, before those leave the twin.
    """

    policy: DisclosurePolicy
    proposal: RoomQuestion
    log_sources: LogSources

    async def write_position(self) -> Opening:
        """Write the person's position for the group and their note for the mediator, and log the sources of both.

        The debate is not read. A failure of the LLM is reported in the result.
        """
        opening = Opening(person=self.policy.profile.person, mode=self.policy.mode)
        return await self._fill_opening(opening) if self._may_speak else opening

    async def write_reply(self) -> Message | None:
        """Propose the person's likes for the open issues, and log the sources. Return None if there are none."""
        if not self._may_speak:
            return None

        proposed, liked = await self._propose_likes()
        await self.log_sources(liked)
        return self._build_message("reply", word_proposed(proposed, self._entries), liked, proposed)

    @abstractmethod
    async def answer_openly(self, asked: Sequence[Message]) -> list[Message]:
        """Answer the mediator's posted questions."""

    @abstractmethod
    async def answer_privately(self, asked: Sequence[str]) -> list[Source]:
        """Return the wordings that answer the mediator's private questions."""

    @abstractmethod
    async def write_objection(self, proposal: Proposal, entry_ids: Sequence[str]) -> Message | None:
        """Object to a posted proposal from these entries."""

    @abstractmethod
    async def _fill_opening(self, opening: Opening) -> Opening:
        """Add the position and the note to an empty opening."""

    @abstractmethod
    async def _propose_likes(self) -> tuple[Proposed, list[str]]:
        """Return new candidates for the open issues, and the IDs of the entries behind them."""

    @property
    def _may_speak(self) -> bool:
        """Whether the person lets their twin speak here."""
        return self.policy.mode == "speak_for_me" and not self.proposal.is_secret

    def _build_message(
        self,
        kind: MessageKind,
        text: str,
        sources: Collection[str],
        proposed: Proposed | None = None,
    ) -> Message | None:
        """Build a message of the twin, or return None for an empty text. The room gives it its ID."""
        if not text:
            return None
        person = self.policy.profile.person
        ids = tuple(dict.fromkeys(sources))
        text = text[:MAX_MESSAGE_LENGTH]
        return Message(
            kind=kind, id="", person=person, text=text, by_twin=True, sources=ids, used=ids, proposed=proposed or {}
        )

    @cached_property
    def _entries(self) -> list[ProfileEntry]:
        """The entries that the group may hear."""
        return self.policy.list_entries("group")


def word_for_mediator(entry: ProfileEntry) -> Source:
    """Return an entry of `DisclosurePolicy.list_entries` as a source, saying what the mediator may repeat of it."""
    is_safety_rule = entry.value.is_hard and entry.value.disclosure in ("food", "access")
    return Source(id=entry.id, text=entry.wording, is_safety_rule=is_safety_rule, is_open=entry.audience == "group")


def word_proposed(proposed: Proposed, entries: Sequence[ProfileEntry]) -> str:
    """Return a sentence such as "I propose sushi or Thai food.", or an empty text without candidates.

    A label keeps its capital unless the entries write it without one.
    """
    names = []
    for candidate in chain(*proposed.values()):
        plain = candidate.label[0].lower() + candidate.label[1:]
        name = plain if any(plain in entry.wording for entry in entries) else candidate.label
        if name not in names:
            names.append(name)
    return f"I propose {join_phrases(names, 'or')}." if names else ""


def fit_sources(sources: Sequence[Source], space: int) -> list[Source]:
    """Return as many non-empty sources as fit into `space` characters, preferring the first."""
    return take_fitting((source for source in sources if source.text), lambda source: len(source.text), space)
