"""What a twin says in a room. A poll gets a statement and likes. For a debate, see `actors.representing.speaking_llm`.

Other people read these words. So a prompt that writes them holds nothing of the person but the wordings of their
`group` entries and their own posts.
"""

from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from itertools import chain

from actors.knowing.profile.disclosure import DisclosurePolicy
from parley.description import capitalise, join_phrases
from parley.errors import LlmError
from parley.iterables import take_fitting
from parley.llm.answers import ask_and_read, compose_prompt, require_numbers, retry_without_passages
from parley.llm.job import Job
from parley.options import Option, OptionList, make_option
from parley.ports import ChatModel
from parley.profile.entries import MAX_UNCONFIRMED_AGE, ProfileEntry
from parley.profile.tastes import Preference
from parley.records import Value
from parley.rooms.config import Mode
from parley.rooms.debate import MAX_MESSAGE_LENGTH, Message, MessageKind, Opening, Rejoinder, Source
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.text.words import collect_stems

type LogSources = Callable[[Collection[str]], Awaitable[None]]

MAX_LIKES = 5
"""The most options that one twin adds to a list. It is twice as many if the list picks several."""

_MAX_STATEMENT_CHARS = 2_000


class Speech(Value):
    """What you say for the person, and the numbers of the entries behind it."""

    text: str
    used: tuple[int, ...] = ()


def check_speech(words: str, used: Sequence[int], entries: Mapping[int, str]) -> None:
    """Raise ValueError with what the LLM has to correct, unless some words fit a message and cite these entries."""
    require_numbers(used, entries, "entry")
    if words.strip() and not used:
        raise ValueError("list the entries that you `used`, or say nothing")
    if len(words) > MAX_MESSAGE_LENGTH:
        raise ValueError("the text is too long")


def number_sources(sources: Sequence[Source]) -> dict[int, str]:
    """Return the dated texts of entries and posts, by their numbers in a prompt."""
    return {number: source.dated_text for number, source in enumerate(sources, 1)}


async def _write(model: ChatModel, prompt: str, data: Mapping[str, object], sources: Sequence[Source]) -> Speech:
    """Have the LLM write a message from numbered entries. The text is empty if it has nothing to say."""
    entries = number_sources(sources)

    def read(speech: Speech) -> Speech:
        check_speech(speech.text, speech.used, entries)
        return speech.replace(text=speech.text.strip())

    return await ask_in_debate(model, prompt, {**data, "entries": entries}, Speech, read)


async def ask_in_debate[S: Value, R](
    model: ChatModel, prompt: str, data: Mapping[str, object], schema: type[S], read: Callable[[S], R]
) -> R:
    """Ask as `ask_and_read` does. If the provider refuses, the debate and the project's notes are left out."""
    bare = {name: value for name, value in data.items() if name not in ("debate", "project")}
    ask = partial(ask_and_read, model, schema=schema, read=read)
    return await retry_without_passages(ask, compose_prompt(prompt, data), compose_prompt(prompt, bare))


WRITE_OBJECTION = Job("speak", llm=_write, cached=False)
WRITE_TURN = Job("speak", llm=_write, cached=False)


@dataclass(frozen=True)
class Speaker(ABC):
    """Speaks for one person in one room. It says nothing if they only vote, or the vote is secret.

    Attributes:
        log_sources: Gets the IDs of the entries and posts that words cite, before those leave the twin.
    """

    policy: DisclosurePolicy
    question: RoomQuestion
    log_sources: LogSources

    async def write_position(self, mode: Mode) -> Opening:
        """Write the person's position and, in a debate, their note and any guess. The sources of all are logged.

        The debate is not read. A failure of the LLM is reported in the result.
        """
        opening = Opening(person=self.policy.profile.person, mode=self.policy.mode)
        if not self._may_speak:
            return opening
        try:
            if mode == "debate":
                return await self._open_debate(opening)
            return opening.replace(position=await self._state_plainly())
        except LlmError as error:
            return opening.replace(llm_failure=error.failure)

    @abstractmethod
    async def write_reply(self) -> Rejoinder:
        """Answer one of the others' messages in the question, and add to the note what they bring up."""

    @abstractmethod
    async def write_objection(self, proposal: Proposal, entry_ids: Sequence[str]) -> Message | None:
        """Object to a posted proposal from these entries."""

    @abstractmethod
    async def _open_debate(self, opening: Opening) -> Opening:
        """Fill in an empty opening with a position, a guess and a note, and log their sources."""

    @abstractmethod
    async def _list_bearing(self) -> list[ProfileEntry]:
        """List the entries for the group that bear on the question, the most decisive first. Raises LlmError."""

    @abstractmethod
    async def _pick_likes(self, listed: OptionList, likes: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Keep those of the `likes` whose liked thing is an answer to a list, best first. Raises LlmError."""

    @abstractmethod
    async def _keep_sure(self, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Keep the entries that the person would be content to have repeated. Raises LlmError."""

    async def _state_plainly(self) -> Message | None:
        """Repeat the wordings that bear on the question, propose likes for its open lists, and log the sources."""
        likes: dict[str, list[ProfileEntry]] = {}
        for listed in self.question.lists:
            if listed.kind == "choice" and listed.is_open:
                likes[listed.name] = await self._find_new_likes(listed)
        entries = [*await self._list_bearing(), *chain(*likes.values())]
        rated = {entry.id: entry for entry in entries}
        rated |= {entry.id: _add_proposal(entry) for entry in chain(*likes.values())}
        sure = {entry.id for entry in await self._keep_sure(list(rated.values()))}
        entries = [entry for entry in entries if entry.id in sure]

        proposed: dict[str, list[Option]] = {}
        liked: list[ProfileEntry] = []
        for name, found in likes.items():
            if kept := [entry for entry in found if entry in entries]:
                proposed[name] = [make_option(capitalise(get_liked(entry))) for entry in kept]
                liked += kept

        said = fit_sources([self._repeat(entry) for entry in entries], _MAX_STATEMENT_CHARS)
        sentences = [end_sentence(source.text) for source in said]
        if liked:
            sentences.append(f"I propose {join_phrases(list(dict.fromkeys(map(get_liked, liked))), 'or')}.")

        sources = [source.id for source in (*said, *liked)]
        await self.log_sources(sources)
        message = self._build_message("position", " ".join(dict.fromkeys(sentences)), sources)
        return message and message.replace(proposed=proposed)

    def _repeat(self, entry: ProfileEntry) -> Source:
        """Return an entry's wording for a statement, with its day if that is over a year ago."""
        quoted = self.policy.quote_entry(entry)
        if quoted.said_on and self.question.asked_at - entry.stated_at > MAX_UNCONFIRMED_AGE:
            return quoted.replace(text=f"{quoted.text.removesuffix('.')} ({quoted.said_on})")
        return quoted

    async def _find_new_likes(self, listed: OptionList) -> list[ProfileEntry]:
        """Return the entries whose liked things the twin adds to a list: each thing once, and none that is listed."""
        taken = {collect_stems(option.label) for option in self.question.options}
        likes = {collect_stems(get_liked(entry)): entry for entry in self._entries if get_liked(entry)}
        new = [entry for stems, entry in likes.items() if stems not in taken]
        picked = await self._pick_likes(listed, new) if new else []
        return picked[: MAX_LIKES * min(listed.picks, 2)]

    @property
    def _may_speak(self) -> bool:
        """Whether the person lets their twin speak here."""
        return self.policy.mode != "only_vote" and not self.question.is_secret

    def _build_message(self, kind: MessageKind, text: str, sources: Collection[str]) -> Message | None:
        """Build a message of the twin, or return None for an empty text. The room gives it its ID."""
        if not text:
            return None
        person = self.policy.profile.person
        ids = tuple(dict.fromkeys(sources))
        text = text[:MAX_MESSAGE_LENGTH]
        return Message(kind=kind, id="", person=person, text=text, by_twin=True, sources=ids, used=ids)

    @cached_property
    def _entries(self) -> list[ProfileEntry]:
        """The entries that the group may hear."""
        return self.policy.list_entries("group")


def word_for_mediator(policy: DisclosurePolicy, entry: ProfileEntry) -> Source:
    """Return an entry of `policy.list_entries` as a source, saying what the mediator may repeat of it."""
    is_safety_rule = entry.value.is_hard and entry.value.disclosure in ("food", "access")
    return policy.quote_entry(entry).replace(is_safety_rule=is_safety_rule, is_open=entry.audience == "group")


def end_sentence(text: str) -> str:
    """Return a sentence with a full stop, unless it ends with a mark, so that another can follow it."""
    return f"{text}." if text[-1].isalnum() or text[-1] in ")%" else text


def get_liked(entry: ProfileEntry) -> str:
    """Return the thing that an entry says the person likes, on one line. It is empty for any other entry."""
    value = entry.value
    return " ".join(value.subject.split()) if isinstance(value, Preference) and value.score > 0 else ""


def _add_proposal(like: ProfileEntry) -> ProfileEntry:
    """Return a like with all that a poll would show of it. Its wording need not name the liked thing."""
    return like.replace(wording=f"{like.wording} I propose {get_liked(like)}.")


def fit_sources(sources: Sequence[Source], space: int) -> list[Source]:
    """Return as many non-empty sources as fit into `space` characters, preferring the first."""
    return take_fitting((source for source in sources if source.text), lambda source: len(source.text), space)
