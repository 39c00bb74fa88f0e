"""What a twin says for its person in a room: the abstract `Speaker`, and helpers for writing messages.

`Twin` in `actors/twin.py` builds a speaker for each turn. This file has what all speakers share, including the
statement for a poll, which code assembles from the person's profile entries. For a debate, go on to `LlmSpeaker` in
`actors/representing/speaking_llm.py`, whose prompts are `POSITION_PROMPT`, `REPLY_PROMPT` and `OBJECTION_PROMPT` in
`actors/representing/prompts.py`. Without an LLM, the speaker is `offline/twin/speaker.py`.

Other people read these messages. So a prompt that writes one holds only the entries that the group may hear and the
person's own posts: an LLM cannot leak what it never saw. A second call, in `actors/representing/discretion.py`, does
see the secrets, and returns only numbers that say whether the message may be posted.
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
"""Records the IDs of the profile entries and posts that are about to reach a room. See `Twin._log_sources`."""

MAX_LIKES = 5
"""The most options that one twin adds to a poll's list. The limit doubles if several options can win."""

_MAX_STATEMENT_CHARS = 2_000


# The LLM's answer when it writes an objection or a chat turn. The docstring is part of the prompt, hence "you".
class Speech(Value):
    """What you say for the person, and the numbers of the entries behind it."""

    text: str
    used: tuple[int, ...] = ()


def check_speech(words: str, used: Sequence[int], entries: Mapping[int, str]) -> None:
    """Validate a message that the LLM wrote from numbered profile entries.

    Args:
        words: The message. It may be empty.
        used: The numbers of the entries that the LLM says it used.
        entries: The entries that it was shown, by number.

    Raises:
        ValueError: The message is too long, cites no entry, or cites an unknown one. The error's text is sent back to
            the LLM, so that it can correct its answer.
    """
    require_numbers(used, entries, "entry")
    if words.strip() and not used:
        raise ValueError("list the entries that you `used`, or say nothing")
    if len(words) > MAX_MESSAGE_LENGTH:
        raise ValueError("the text is too long")


def number_sources(sources: Sequence[Source]) -> dict[int, str]:
    """Number profile entries and posts from 1 for a prompt, as in `{1: "2017-05-02: My son is two"}`."""
    return {number: source.dated_text for number, source in enumerate(sources, 1)}


async def _write(model: ChatModel, prompt: str, data: Mapping[str, object], sources: Sequence[Source]) -> Speech:
    """Have the LLM write a message for a person from `sources`, the profile entries and posts that it may use.

    `prompt` has the instructions, and `data` the context. The result's text is empty if there is nothing to say.
    """
    entries = number_sources(sources)

    def read(speech: Speech) -> Speech:
        """Validate the LLM's message, and strip its outer whitespace. Raises ValueError to have it corrected."""
        check_speech(speech.text, speech.used, entries)
        return speech.replace(text=speech.text.strip())

    return await ask_in_debate(model, prompt, {**data, "entries": entries}, Speech, read)


async def ask_in_debate[S: Value, R](
    model: ChatModel, prompt: str, data: Mapping[str, object], schema: type[S], read: Callable[[S], R]
) -> R:
    """Ask the LLM for an answer in `schema`, and return what `read` makes of it.

    If the provider refuses the request, it is sent again without the "debate" and "project" fields of `data`. Other
    people wrote those, and their text should not be able to silence this twin.
    """
    bare = {name: value for name, value in data.items() if name not in ("debate", "project")}
    ask = partial(ask_and_read, model, schema=schema, read=read)
    return await retry_without_passages(ask, compose_prompt(prompt, data), compose_prompt(prompt, bare))


WRITE_OBJECTION = Job("speak", llm=_write, cached=False)
WRITE_TURN = Job("speak", llm=_write, cached=False)


@dataclass(frozen=True)
class Speaker(ABC):
    """Writes one twin's messages in one room. It says nothing if the twin may only vote, or the poll is secret.

    The subclasses are `LlmSpeaker` in `actors/representing/speaking_llm.py` and `OfflineSpeaker` in
    `offline/twin/speaker.py`.

    Attributes:
        policy: Says which of the person's profile entries the group and the mediator may hear.
        question: The room's question, with the messages that the twin may read.
        log_sources: Must be called with the IDs of the entries and posts behind a text, before that is returned.
    """

    policy: DisclosurePolicy
    question: RoomQuestion
    log_sources: LogSources

    async def write_position(self, mode: Mode) -> Opening:
        """Return the twin's opening statement on the room's question, after logging its sources.

        In a debate, the result also has a confidential note for the mediator, and may have a labelled guess at the
        person's answer. It is empty if the twin may not speak. If the LLM fails, `llm_failure` is set, and nothing is
        raised.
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
        """Return a reply, if any, to one of the other participants' messages in `question`.

        The result also has the profile entries that those messages made relevant, for the mediator's confidential note.
        """

    @abstractmethod
    async def write_objection(self, proposal: Proposal, entry_ids: Sequence[str]) -> Message | None:
        """Return a public objection to a proposal, written only from these profile entries, or None to stay silent."""

    @abstractmethod
    async def _open_debate(self, opening: Opening) -> Opening:
        """Return the empty `opening` filled in for a debate, after logging the sources of its parts.

        The parts are the public statement, any guess at the person's answer, and the note for the mediator.
        """

    @abstractmethod
    async def _list_bearing(self) -> list[ProfileEntry]:
        """List the profile entries that the group may hear and that are relevant to the question, most decisive first.

        Raises:
            LlmError: The LLM that selects them failed.
        """

    @abstractmethod
    async def _pick_likes(self, listed: OptionList, likes: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Return those of the person's `likes` that would be sensible options on a poll's list, best first.

        For a list of dishes, "I love sushi" is kept and "I love hiking" is not.

        Raises:
            LlmError: The LLM that selects them failed.
        """

    @abstractmethod
    async def _keep_sure(self, entries: Sequence[ProfileEntry]) -> list[ProfileEntry]:
        """Return those profile entries that the person would likely be content to have repeated to the group.

        Raises:
            LlmError: The LLM that rates them failed.
        """

    async def _state_plainly(self) -> Message | None:
        """Assemble the twin's statement for a poll from stored sentences, and log their sources.

        The statement repeats the relevant profile entries that the group may hear. For a list that takes new options,
        it also proposes what the person likes: "I love sushi. I propose sushi." An LLM may select the entries, but
        writes nothing. Returns None if there is nothing to say.
        """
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
        """Return a profile entry's sentence for a public statement, with its date appended if it is over a year old."""
        quoted = self.policy.quote_entry(entry)
        if quoted.said_on and self.question.asked_at - entry.stated_at > MAX_UNCONFIRMED_AGE:
            return quoted.replace(text=f"{quoted.text.removesuffix('.')} ({quoted.said_on})")
        return quoted

    async def _find_new_likes(self, listed: OptionList) -> list[ProfileEntry]:
        """Return the profile entries, such as "I love sushi", whose liked things the twin adds to a poll's list.

        Each thing appears once, and none that the question already offers. `MAX_LIKES` limits their number.
        """
        taken = {collect_stems(option.label) for option in self.question.options}
        likes = {collect_stems(get_liked(entry)): entry for entry in self._entries if get_liked(entry)}
        new = [entry for stems, entry in likes.items() if stems not in taken]
        picked = await self._pick_likes(listed, new) if new else []
        return picked[: MAX_LIKES * min(listed.picks, 2)]

    @property
    def _may_speak(self) -> bool:
        """Whether the twin may post in this room: its person allows more than voting, and the poll is not secret."""
        return self.policy.mode != "only_vote" and not self.question.is_secret

    def _build_message(self, kind: MessageKind, text: str, sources: Collection[str]) -> Message | None:
        """Build a room message from the twin, or return None if `text` is empty. The room assigns its ID later.

        `sources` are the IDs of the profile entries and posts behind the text, which is cut to the maximum length.
        """
        if not text:
            return None
        person = self.policy.profile.person
        ids = tuple(dict.fromkeys(sources))
        text = text[:MAX_MESSAGE_LENGTH]
        return Message(kind=kind, id="", person=person, text=text, by_twin=True, sources=ids, used=ids)

    @cached_property
    def _entries(self) -> list[ProfileEntry]:
        """The person's profile entries that the group may hear in this room, oldest first."""
        return self.policy.list_entries("group")


def word_for_mediator(policy: DisclosurePolicy, entry: ProfileEntry) -> Source:
    """Convert a profile entry from `policy.list_entries` to an item of the twin's confidential note to the mediator.

    Two flags tell the mediator what it may repeat. `is_open` marks an entry that the group may hear anyway.
    `is_safety_rule` marks a hard limit on food or access, such as an allergy, which may be stated without a name.
    """
    is_safety_rule = entry.value.is_hard and entry.value.disclosure in ("food", "access")
    return policy.quote_entry(entry).replace(is_safety_rule=is_safety_rule, is_open=entry.audience == "group")


def end_sentence(text: str) -> str:
    """Append a full stop to a non-empty text that ends in a letter, a digit, ")" or "%", so that another can follow."""
    return f"{text}." if text[-1].isalnum() or text[-1] in ")%" else text


def get_liked(entry: ProfileEntry) -> str:
    """Return the thing that a profile entry says the person likes: "sushi" for "I love sushi". Otherwise return ""."""
    value = entry.value
    return " ".join(value.subject.split()) if isinstance(value, Preference) and value.score > 0 else ""


def _add_proposal(like: ProfileEntry) -> ProfileEntry:
    """Return an entry about something that the person likes, with "I propose <that thing>." added to its wording.

    The privacy check must rate all that the poll would show, and the wording alone need not name the thing.
    """
    return like.replace(wording=f"{like.wording} I propose {get_liked(like)}.")


def fit_sources(sources: Sequence[Source], space: int) -> list[Source]:
    """Return as many non-empty sources as fit into `space` characters of text in total, preferring earlier ones."""
    return take_fitting((source for source in sources if source.text), lambda source: len(source.text), space)
