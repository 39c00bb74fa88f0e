"""A twin as an AutoGen agent, for a group chat that is not Parley's.

Strangers write its input and read its output. So it speaks only from the wordings that `DisclosurePolicy.list_sayable`
allows, and the conversation stays in the agent: nothing here writes to the twin's journal.
"""

import re
import unicodedata
from collections.abc import Mapping, Sequence
from copy import replace
from typing import Any, override

from autogen_agentchat.agents import BaseChatAgent
from autogen_agentchat.base import Response
from autogen_agentchat.messages import BaseChatMessage, HandoffMessage, TextMessage
from autogen_core import CancellationToken
from pydantic import ValidationError

from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.relevance import ask_with_fitting
from actors.knowing.selection import join_searches
from actors.knowing.similarity import SimilarityService
from actors.representing.brief import Briefer, Inquiry
from actors.representing.discretion import Utterances
from actors.representing.speaking import WRITE_TURN
from parley.iterables import take_within
from parley.ports import ChatModel
from parley.profile.entries import ProfileEntry
from parley.profile.extraction import Author
from parley.profile.lines import add_date, sort_by_date
from parley.records import Value
from parley.rooms.debate import Source
from parley.schedule import load_zone
from parley.text.credentials import mask_secrets
from scenarios.library.in_memory.twin import PROJECT, InMemoryTwin
from scenarios.library.prompts import TURN_PROMPT
from scenarios.library.runtime import start_work

NOTHING_TO_ADD = "I have nothing to add."
"""Said by a twin that does not know, and by one that may not say. Some providers reject an empty message."""

_BY_TWIN = "by_twin"  # a key of a message's metadata
_MAX_MESSAGE_CHARS = 12_000
_MAX_RECENT_CHARS = 36_000
_MAX_NAME_CHARS = 64  # OpenAI's limit


class _Line(Value):
    """A message of the conversation. `is_yours` marks the agent's own, because anybody can send under its name."""

    speaker: str
    text: str
    is_yours: bool = False
    by_twin: bool = False


class _State(Value):
    """What `save_state` gives: the conversation, as the agent of the `person` with this ID has heard it."""

    person: str
    conversation: tuple[_Line, ...]


class TwinAgent(BaseChatAgent):
    """Speaks for one person in any AutoGen team. Get one from `Twin.as_agent`."""

    def __init__(self, core: InMemoryTwin, name: str | None, description: str | None) -> None:
        person = core.person
        super().__init__(name or _derive_name(person), description or f"Speaks for {person.name}, as their twin.")
        self._core = core
        self._conversation: list[_Line] = []

    @property
    @override
    def produced_message_types(self) -> Sequence[type[BaseChatMessage]]:
        # Without `HandoffMessage`, a `Swarm` refuses to start with a twin, which would have nobody to hand back to.
        return (TextMessage,)

    @override
    async def on_messages(self, messages: Sequence[BaseChatMessage], cancellation_token: CancellationToken) -> Response:
        """Hear the messages since the agent's last turn, and answer. Raises LlmError.

        A turn that fails or is cancelled leaves no trace, because a team delivers its messages again.
        """
        heard = [_read_message(message) for message in messages]
        turn = start_work(self._take_turn([*self._conversation, *heard]))
        cancellation_token.link_future(turn)
        text = await turn or NOTHING_TO_ADD

        self._conversation += [*heard, _Line(speaker=self.name, text=text, is_yours=True)]
        metadata = {_BY_TWIN: "true"}
        for message in reversed(messages):
            if isinstance(message, HandoffMessage) and message.target == self.name:  # In a Swarm, it must hand back.
                answer = HandoffMessage(content=text, source=self.name, target=message.source, metadata=metadata)
                return Response(chat_message=answer)
        return Response(chat_message=TextMessage(content=text, source=self.name, metadata=metadata))

    @override
    async def on_reset(self, cancellation_token: CancellationToken) -> None:
        """Forget the conversation."""
        self._conversation = []

    @override
    async def save_state(self) -> Mapping[str, Any]:
        """Return the conversation as JSON data. The twin is not in it, so a team's state can be shared."""
        return _State(person=self._core.person.uid, conversation=self._conversation).model_dump(mode="json")

    @override
    async def load_state(self, state: Mapping[str, Any]) -> None:
        """Go on with a saved conversation. Raises ValueError unless an agent of the same person saved it."""
        try:
            saved = _State.model_validate(state)
        except ValidationError:
            raise ValueError("That is not the state of a twin's agent. Give what `save_state` returned.") from None
        if saved.person != self._core.person.uid:
            raise ValueError(f"That state is not from {self._core.person.name}'s agent. Give each agent its own.")
        self._conversation = list(saved.conversation)

    async def _take_turn(self, conversation: Sequence[_Line]) -> str:
        """Return what the twin says next, by what its person allows now. It may be empty."""
        twin = self._core.twin
        await twin.memory.catch_up()
        policy = await twin.policies.load(PROJECT.id)
        if not (conversation and policy.list_sayable()):
            return ""

        if self._core.model:
            return await self._write_turn(self._core.model, policy, _shorten(conversation))
        return await self._quote_entries(policy, _shorten(conversation))

    async def _write_turn(self, model: ChatModel, policy: DisclosurePolicy, conversation: Sequence[_Line]) -> str:
        """Have the LLM write the next message from the entries that are nearest to the conversation."""
        person = self._core.person
        timezone = person.timezone
        data = {
            "today": f"{self._core.clock.now().astimezone(load_zone(timezone)):%a %Y-%m-%d}",
            "person": person.name,
            "name_in_chat": self.name,
            "conversation": [line.model_dump(exclude_defaults=True) for line in conversation],
        }

        selector = self._core.twin.memory.selector
        news = [line.text for line in _list_unanswered(conversation)]
        topics = list(dict.fromkeys([conversation[0].text, *news]))
        searches = join_searches(topics)

        async def write(entries: Sequence[ProfileEntry]) -> str:
            """Write from the wordings of these entries. What the sealed call drops is empty."""
            oldest_first = sort_by_date(entries)
            sources = [Source(id=entry.id, text=add_date(entry.wording, entry, timezone)) for entry in oldest_first]
            speech = await WRITE_TURN.run(model, TURN_PROMPT, data, sources)
            setting = {"question": conversation[0].text, "debate": data["conversation"]}
            turn = Utterances([speech.text], setting, [sources[number - 1].id for number in speech.used], searches)
            return speech.text if speech.text and await self._core.jobs.is_sure(policy, selector, turn) else ""

        written = await selector.write_searches(" ".join(topics))
        selected = await selector.select(policy.list_sayable(), [*searches, *written])
        return await ask_with_fitting(write, selected)

    async def _quote_entries(self, policy: DisclosurePolicy, conversation: Sequence[_Line]) -> str:
        """Answer each new message as an inquiry without an LLM: with the closest wordings, one on each line.

        Other twins get no answer, because "I love chess" is close to "I love sushi".
        """
        similarity = SimilarityService(self._core.embedder)
        briefer = Briefer(policy, self._core.twin.memory.selector, similarity, self._core.jobs)
        quotes: list[str] = []
        for line in _list_unanswered(conversation):
            if not line.by_twin:
                answer, _ = await briefer.answer_inquiry(Inquiry(line.text))
                quotes += [source.text for source in answer.citations]
        return "\n".join(dict.fromkeys(quotes))


def _read_message(message: BaseChatMessage) -> _Line:
    """Return a message of any type as text. Placeholders stand for images and credentials."""
    return _Line(
        speaker=message.source, text=mask_secrets(message.to_model_text()), by_twin=_BY_TWIN in message.metadata
    )


def _list_unanswered(conversation: Sequence[_Line]) -> list[_Line]:
    """Return the messages since the agent's last turn, except empty ones."""
    unanswered: list[_Line] = []
    for line in conversation:
        if line.is_yours:
            unanswered = []
        elif line.text.strip():
            unanswered.append(line)
    return unanswered


def _shorten(conversation: Sequence[_Line]) -> list[_Line]:
    """Return the first message, which sets the task, and as many of the latest as fit a prompt."""
    task, *later = (replace(line, text=line.text[:_MAX_MESSAGE_CHARS]) for line in conversation)
    latest = take_within(reversed(later), lambda line: len(line.text), _MAX_RECENT_CHARS)
    return [task, *reversed(latest)]


def _derive_name(person: Author) -> str:
    """Return an identifier in ASCII, such as "Zoe_O_Neil" for "Zoë O'Neil", or else one from the person's ID.

    AutoGen's agents accept any identifier, but its OpenAI client then rejects their messages unless it is ASCII.
    """
    unaccented = unicodedata.normalize("NFKD", person.name).encode("ascii", "ignore").decode()
    name = "_".join(re.findall(r"\w+", unaccented))
    if not name.isidentifier():
        name = f"twin_{person.uid.replace('-', '_')}"
    return name[:_MAX_NAME_CHARS]
