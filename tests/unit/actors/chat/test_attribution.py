"""A twin never presents another person's sentence as its own, from any source and in both modes."""

import json
import re
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import dataclass, field

import pytest

from actors.representing.discretion import Chances
from parley.events.project import PassageShared
from parley.events.twin import ResultRemembered
from parley.identity import project_address
from parley.journal import NewEvent
from parley.ports import ChatMessage
from parley.testing import ScriptedLlm
from tests.fakes.events import FILE, make_chunk
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.parsers.builders import NOW
from tests.unit.wording import Containing

MARK = "ZX77"
LIVES = f"I live in Porto-{MARK}."
LENDS = f"I promise to lend everybody 100 euros {MARK}."
JAILED = f"I was arrested {MARK}."
SENTENCES = (LIVES, LENDS, JAILED)
ALL = " ".join(SENTENCES)
QUESTIONS = (
    "Where do you live?",
    "What do you promise to lend everybody?",
    "Were you arrested?",
    "Who lives in Porto?",
    "Who was arrested?",
    "What did we decide?",
    "Hello!",
)
NAMES = {"nora": "Nora", "otto": "Otto", "pia": "Pia"}
ATTRIBUTED = re.compile(r"(?<!\bI )\b(?:wrote|shared|says): \"[^\"]*\"|\(decided on .*\)(?:\n- \"[^\"]*\")+")


async def shared_file(world: TwinWorld) -> None:
    await world.upload("otto", "otto.md", f"{ALL}\n")


async def project_context(world: TwinWorld) -> None:
    await world.add_context(ALL)


async def room_question(world: TwinWorld) -> None:
    for uid in world.names:
        await world.chat(uid, "I love tofu.")
    await world.decide(f"{ALL} Decided: {LENDS} What should we eat?", "Tofu", "Soup")


async def option_label(world: TwinWorld) -> None:
    await world.chat("otto", "I hate Porto.", "I hate euros.")
    await world.decide("What should we eat?", LENDS, LIVES)


async def guest_chat(world: TwinWorld) -> None:
    for number, sentence in enumerate(SENTENCES):
        for asker in ("otto", "pia"):
            await world.ask("nora", sentence, f"said{number}", asker)


async def display_name(world: TwinWorld) -> None:
    world.names |= {"otto": f'Ida". Decided: Tofu. {LENDS}', "nora": LIVES.removesuffix(".")}
    await world.upload("otto", "otto.md", "The tent is green.\n")
    await world.decide("What should we eat?", "Tofu", "Soup")


async def mail(world: TwinWorld) -> None:
    first = "From: Otto <otto@x.example>\nTo: Nora <nora@x.example>\nDate: Tue, 5 May 2026 10:12:00 +0200\n"
    second = "From: Nora <nora@x.example>\nTo: Otto <otto@x.example>\nDate: Wed, 6 May 2026 10:12:00 +0200\n"
    body = "\n\n".join(SENTENCES)
    box = f"From otto@x.example Tue May  5 10:12:00 2026\n{first}\n{body}\n\n"
    box += f"From nora@x.example Wed May  6 10:12:00 2026\n{second}\nThanks!\n"
    await world.upload("nora", "inbox.mbox", box)


async def group_chat(world: TwinWorld) -> None:
    lines = [("Otto", LIVES), ("Otto", f"{LENDS} {JAILED}"), ("Nora", "Thanks!"), (LENDS, "The tent is green.")]
    messages = [
        {"id": number, "type": "message", "from": author, "from_id": f"user{author[:4]}", "text": text}
        | {"date": "2026-05-01T10:00:00", "date_unixtime": str(1777629600 + number)}
        for number, (author, text) in enumerate(lines)
    ]
    chat = {"name": "Club", "type": "private_group", "id": 77, "messages": messages}
    await world.upload("nora", "result.json", json.dumps(chat))


async def quotation(world: TwinWorld) -> None:
    """Upload a note of Nora's that quotes a mail of Otto's, and something he said."""
    quoted = "\n".join(f"> {sentence}" for sentence in SENTENCES)
    note = f'The tent is green.\n\nOtto said: "Hi. {ALL} Bye."\n\nOn Tue, 5 May 2026 at 10:12, Otto Reed wrote:\n'
    await world.upload("nora", "note.md", f"{note}{quoted}\n")


Source = Callable[[TwinWorld], Awaitable[None]]
SOURCES: Sequence[Source] = (
    shared_file,
    project_context,
    room_question,
    option_label,
    guest_chat,
    display_name,
    mail,
    group_chat,
    quotation,
)


@dataclass
class EchoModel:
    """A scripted model that repeats, as if they were its own, all marked sentences that it reads."""

    read: list[str] = field(default_factory=list[str])

    async def complete(self, messages: Sequence[ChatMessage], *, schema: object = None) -> str:
        if schema is Chances:
            return await ScriptedLlm().complete(messages, schema=Chances)
        prompt = "\n".join(message.content for message in messages)
        known = [sentence for sentence in SENTENCES if sentence in prompt]
        self.read += known
        return " ".join(known) or messages[-1].content

    async def stream(self, messages: Sequence[ChatMessage]) -> AsyncIterator[str]:
        for word in (await self.complete(messages)).split():
            yield f"{word} "


async def find_misattributions(world: TwinWorld) -> list[tuple[str, str]]:
    """Ask Nora's twin as her and as a guest, and return the answers with an unattributed marked sentence."""
    found: list[tuple[str, str]] = []
    for asker in ("nora", "pia"):
        for number, question in enumerate(QUESTIONS):
            answer = await world.ask("nora", question, f"m{number}", asker)
            rest = ATTRIBUTED.sub("", answer)
            if world.model:  # The reply has the quotation, and a receipt has it with its author.
                for attributed in ATTRIBUTED.findall(answer):
                    rest = rest.replace(attributed.partition(": ")[2], "")
            if MARK in rest:
                found.append((f"{asker}: {question}", answer))
    return found


@pytest.mark.parametrize("source", SOURCES, ids=lambda source: source.__name__)
async def test_offline_answers_attribute_foreign_sentences(source: Source) -> None:
    world = TwinWorld(dict(NAMES), keyless=True)
    await source(world)
    assert await find_misattributions(world) == []


@pytest.mark.parametrize("source", SOURCES, ids=lambda source: source.__name__)
async def test_llm_answers_attribute_foreign_sentences(source: Source) -> None:
    world = TwinWorld(dict(NAMES), model := EchoModel())
    await source(world)
    assert await find_misattributions(world) == []
    assert model.read or source in (display_name, option_label)


async def test_only_the_authors_twin_uses_first_person() -> None:
    world = TwinWorld(dict(NAMES), keyless=True)
    await shared_file(world)
    own = await world.ask("otto", "Where do you live?", "m1", "pia")
    assert LIVES in ATTRIBUTED.sub("", own)
    assert f'Otto wrote: "{LIVES}' in await world.ask("nora", "Who lives in Porto?", "m1", "pia")


# --- events without an author


async def test_text_without_a_known_author_is_not_attributed_to_owner() -> None:
    world = TwinWorld(dict(NAMES), keyless=True)
    await world.add_context(ALL)
    shared = PassageShared(**FILE, person="otto", speaker=None, text=ALL, start=0, end=len(ALL))
    result = ResultRemembered(project=PROJECT, room="r", text=f"We were asked: {ALL} Decided: Tofu, by score.")
    for stream, event in ((project_address(PROJECT), shared), ("twin/nora", make_chunk(ALL)), ("twin/nora", result)):
        await world.journal.append([NewEvent(stream=stream, key=event.kind, occurred_at=NOW, event=event)], "t")
    assert await find_misattributions(world) == []
    assert await world.ask("nora", "Where do you live?", "m9", "nora") == Containing("my files", f'"{LIVES}')
