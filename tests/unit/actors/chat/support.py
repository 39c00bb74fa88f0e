"""A scripted LLM, and twins to chat with."""

import json
from collections.abc import AsyncIterator, Callable, Sequence
from typing import Any

from actors.chatting.interface import AnswerRequest, ChatPassage
from actors.chatting.prompts import OUTCOME_PROMPT
from actors.representing.discretion import Chances
from parley.chat import Answer
from parley.ports import ChatMessage, ChatModel
from parley.profile.entries import Profile
from parley.records import Evidence
from parley.testing import ScriptedLlm
from parley.testing.scripted.evidence import read_items
from tests.profiles import NOW, make_profile
from tests.unit.actors.world import TwinWorld

type Script = str | Exception | Callable[[str], str]


class ScriptedModel:
    """Gives scripted outputs in order and repeats the last one. A function receives the prompt.

    Requests to tell an `outcome` stay outside the script, and are kept in `outcome_prompts`.
    So does the sealed call, which allows everything.
    """

    def __init__(self, *script: Script) -> None:
        self.script = list(script)
        self.prompts = list[str]()
        self.outcome = json.dumps({"reply": ""})
        self.outcome_prompts = list[str]()

    async def complete(self, messages: Sequence[ChatMessage], *, schema: object = None) -> str:
        if schema is Chances:
            return await ScriptedLlm().complete(messages, schema=Chances)
        if messages[0].content.startswith(OUTCOME_PROMPT):
            self.outcome_prompts.append("\n".join(message.content for message in messages))
            return self.outcome

        self.prompts.append("\n".join(message.content for message in messages))
        step = self.script.pop(0) if len(self.script) > 1 else self.script[0]
        if isinstance(step, Exception):
            raise step
        return step if isinstance(step, str) else step(self.prompts[-1])

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        for character in await self.complete(messages):
            yield character


def call(name: str, /, **arguments: object) -> list[Script]:
    return ["[tools] " + json.dumps({"calls": [{"name": name, "arguments": arguments}]})]


def script_citation(answer: str, words: str) -> Script:
    """Script an answer that cites the first item with these words."""

    def cite(prompt: str) -> str:
        item = next(item for item in read_items(prompt) if words in str(item))
        return f"{answer} [{item['id']}] [no statement]"

    return cite


def script_command(action: str, quote: str, word: str, question: str = "") -> list[Script]:
    """Script the three calls of a command that selects the candidates containing `word`."""

    def select(prompt: str) -> str:
        return json.dumps({"ids": [item["id"] for item in read_items(prompt) if word in str(item)], "certain": True})

    command = {"action": action, "quote": quote, "topic": word, "question": question}
    return ["[command]", json.dumps({"command": command}), select]


def make_passage(text: str, speaker: str | None = None, **fields: Any) -> ChatPassage:
    defaults = {"id": text, "source": "document", "quote": text, "whose": "other" if speaker else "own"}
    return ChatPassage(Evidence.model_validate(defaults | {"speaker": speaker} | fields), written_at=NOW)


def make_request(
    message: str, *passages: ChatPassage, profile: Profile | None = None, asker: str = "ana"
) -> AnswerRequest:
    command_text = message if asker == "ana" else ""
    return AnswerRequest(message, asker, profile or make_profile(), NOW, passages, command_text=command_text)


def make_world(model: ChatModel | None = None) -> TwinWorld:
    """Create twins that chat with this model, while the scripted LLM extracts. Without one, `offline/` does both."""
    return TwinWorld({"ana": "Ana Sousa", "ben": "Ben Okafor"}, model, keyless=model is None)


async def send(world: TwinWorld, *messages: str) -> Answer:
    """Send Ana's messages and return the last answer as it was journaled."""
    await world.chat("ana", *messages)
    return (await world.journal.read_turns("ana", "talk"))[-1].event.answer


async def state(world: TwinWorld, text: str, source: str) -> None:
    await (world.upload("ana", "notes.md", text) if source == "file" else world.chat("ana", text, session="first"))


async def list_profile(world: TwinWorld) -> set[str]:
    return {entry.value.describe() for entry in (await (await world.twin("ana")).memory.profile()).current}
