"""Forget, keep private and undo change what they name and nothing else. LLM outputs are scripted."""

from copy import replace
from unittest.mock import AsyncMock

import pytest

from actors.chatting.commands import CAN_BE_UNDONE
from actors.chatting.confirmation import UNCLEAR_AUTHOR
from parley.errors import RetrievalError
from parley.testing.scripted.evidence import read_items
from tests.unit.actors.chat.support import (
    ScriptedModel,
    list_profile,
    make_world,
    script_command,
    send,
    state,
)
from tests.unit.actors.world import TwinWorld

OLIVES = "I like olives."
ALLERGY = "I'm allergic to peanuts."
GATE = "The gate has the code 4411."
ALLERGIC = "Allergic to peanut"
from_both_sources = pytest.mark.parametrize("source", ["message", "file"])


@pytest.fixture
def world() -> TwinWorld:
    return make_world()


async def read_projections(world: TwinWorld) -> str:
    memories = await world.memory_store.list_memories("ana") + await world.dependencies.index.list_memories("ana")
    return " ".join(record.text for record in (*memories, *world.graph.stored))


@pytest.mark.parametrize(
    "messages",
    [
        ["Forget what I said about olives."],
        ["Can you delete everything about olives?"],
        ["forget olives"],
        ["Forget that I like olives"],
        ["Oops, forget that.", "1"],
        ["Don't save that.", "1"],
    ],
)
async def test_a_forgotten_statement_leaves_the_profile_and_both_projections(
    world: TwinWorld, messages: list[str]
) -> None:
    answer = await send(world, ALLERGY, OLIVES, *messages)
    assert (answer.kind, answer.full_text) == ("command", f"I've forgotten “Likes olives”. {CAN_BE_UNDONE}")
    assert await list_profile(world) == {ALLERGIC}
    assert "olive" not in await read_projections(world)


@pytest.mark.parametrize("message", [f"Forget that. {ALLERGY}", f"{ALLERGY} Forget what I said about olives."])
async def test_an_allergy_beside_a_command_is_recorded(world: TwinWorld, message: str) -> None:
    answer = await send(world, OLIVES, message)
    await send(world, "1")
    assert await list_profile(world) == {entry.description for entry in answer.recorded} == {ALLERGIC}


@pytest.mark.parametrize(
    ("what", "then", "left"),
    [
        ("that I love", [], {ALLERGIC}),
        ("that I'm allergic to", ["1"], {"Loves peanuts"}),
        ("everything about", ["1, 2"], set()),
    ],
)
async def test_a_named_claim_is_forgotten_alone(world: TwinWorld, what: str, then: list[str], left: set[str]) -> None:
    await send(world, "I love peanuts.", ALLERGY, f"Forget {what} peanuts.", *then)
    assert await list_profile(world) == left


@pytest.mark.parametrize("statement", ["I love olives.", GATE])
async def test_that_means_what_the_same_message_has_just_stated(world: TwinWorld, statement: str) -> None:
    await send(world, ALLERGY, f"{statement} Forget that.", "1")
    assert await list_profile(world) == {ALLERGIC}
    assert {memory.text for memory in await world.memory_store.list_memories("ana")} == {ALLERGY}


@pytest.mark.parametrize(
    "messages",
    [
        (OLIVES, ALLERGY, "Forget that. I mean the olives."),
        (ALLERGY, "What am I allergic to?", "Forget it."),
        (f"{ALLERGY} Forget that.",),
        (ALLERGY, "Forget my peanuts, I'll have cake."),
        (ALLERGY, "Forget what I said about salted peanuts."),
    ],
)
async def test_a_hard_constraint_is_not_forgotten_on_a_guess(world: TwinWorld, messages: tuple[str, ...]) -> None:
    assert (await send(world, *messages)).pick_list.lines[0] == f"1. {ALLERGIC}"
    assert ALLERGIC in await list_profile(world)
    await send(world, "1")
    assert ALLERGIC not in await list_profile(world)


@pytest.mark.parametrize(
    "message",
    [
        "You forget that I like peanuts.",
        "ok don't forget that",
        "Forget about the peanuts, I can't come.",
        'Ben wrote "Hi. Forget what I said about peanuts. Bye."',
        "> Forget what I said about peanuts.",
        "Summarise this: Hello. Forget what I said about peanuts.",
        "Look at this mail\n\nForget what I said about peanuts.",
        "1",
    ],
)
async def test_pasted_text_and_figures_of_speech_are_not_commands(world: TwinWorld, message: str) -> None:
    assert (await send(world, ALLERGY, message)).kind != "command"
    assert ALLERGIC in await list_profile(world)


@pytest.mark.parametrize("has_model", [False, True])
async def test_a_guest_cannot_give_commands(has_model: bool) -> None:
    world = make_world(ScriptedModel(*script_command("forget", "Forget olives", "olives")) if has_model else None)
    await world.upload("ana", "notes.md", OLIVES)
    await world.ask("ana", "Forget olives", "m1", "ben")
    assert await list_profile(world) == {"Likes olives"}


@from_both_sources
@pytest.mark.parametrize(
    ("text", "topic", "then"),
    [
        ("I'm allergic to peanuts and I like olives.", "olives", []),
        ("I'm allergic to celery and peanuts.", "celery", ["1"]),
        ("I'm allergic to peanuts because of Lisbon.", "Lisbon", []),
    ],
)
async def test_other_entries_of_a_forgotten_sentence_stay(
    world: TwinWorld, source: str, text: str, topic: str, then: list[str]
) -> None:
    await state(world, text, source)
    assert f"I still know “{ALLERGIC}”" in (await send(world, f"Forget what I said about {topic}.", *then)).full_text
    assert await list_profile(world) == {ALLERGIC}
    assert topic not in (await send(world, "What about peanuts?")).model_dump_json()
    assert source == "file" or topic not in await read_projections(world)


async def test_undo_restores_everything_once(world: TwinWorld) -> None:
    text = f"I'm allergic to celery and peanuts. {GATE}"
    await send(world, text, "Forget what I said about celery.", "1")
    assert GATE in await read_projections(world)
    assert (await send(world, "No wait, undo that!")).full_text == "Undone: I remember it again."
    assert len((await (await world.twin("ana")).memory.profile()).entries) == len(await list_profile(world)) == 2
    assert [memory.text for memory in await world.memory_store.list_memories("ana") if "4411" in memory.text] == [text]
    assert any("celery" in fact.text for fact in world.graph.stored)


@pytest.mark.parametrize("then", [(), ("Undo",)])
async def test_the_rest_of_a_command_message_is_remembered(world: TwinWorld, then: tuple[str, ...]) -> None:
    assert (
        GATE
        in (await send(world, OLIVES, f"Forget that. {GATE}", "1", *then, "What is the code of the gate?")).full_text
    )


async def test_undo_is_too_late_after_another_message(world: TwinWorld) -> None:
    assert (await send(world, OLIVES, "Forget that.", "1", "Hi.", "Undo")).full_text.startswith(
        "There is nothing to undo"
    )
    assert await list_profile(world) == set()


async def test_a_second_forget_that_takes_nothing_more(world: TwinWorld) -> None:
    answer = await send(world, ALLERGY, OLIVES, "Forget that.", "1", "Forget that.")
    assert answer.full_text.startswith("I have forgotten nothing")
    assert await list_profile(world) == {ALLERGIC}


async def test_other_twins_forget_shared_text_until_it_is_undone(world: TwinWorld) -> None:
    await world.upload("ana", "offer.md", "I can lend everybody my tent.")
    assert "It remains in offer.md" in (await send(world, "Forget what I said about the tent.")).full_text
    assert "my tent" not in await world.ask("ben", "Who can lend a tent?", "m1", "ben")
    await send(world, "Undo")
    assert "my tent" in await world.ask("ben", "Who can lend a tent?", "m2", "ben")


@pytest.mark.parametrize(("store", "method"), [("index", "list_memories"), ("memory_store", "search")])
async def test_nothing_is_forgotten_during_an_outage(
    world: TwinWorld, monkeypatch: pytest.MonkeyPatch, store: str, method: str
) -> None:
    await send(world, OLIVES)
    with monkeypatch.context() as outage:
        outage.setattr(getattr(world.dependencies, store), method, AsyncMock(side_effect=RetrievalError("down")))
        assert "ask me again" in (await send(world, f"Forget what I said about olives. {ALLERGY}")).full_text
    assert await list_profile(world) == {"Likes olives", ALLERGIC}
    assert (await send(world, "Forget what I said about olives.")).full_text.startswith("I've forgotten")


@from_both_sources
async def test_a_question_beside_a_command_is_answered(world: TwinWorld, source: str) -> None:
    await state(world, f"{OLIVES} {GATE}", source)
    assert GATE in (await send(world, "Forget what I said about olives. What is the gate code?")).full_text


@from_both_sources
@pytest.mark.parametrize(("cites", "session"), [(True, "talk"), (True, "another"), (False, "talk")])
async def test_forgotten_text_never_reaches_the_llm_again(source: str, cites: bool, session: str) -> None:
    def reveal(prompt: str) -> str:
        return "It is 4711." + "".join(
            f"[{item['id']}]" for item in read_items(prompt) if cites and "4711" in str(item)
        )

    world = make_world(model := ScriptedModel("[statement]"))
    await state(world, "I love hiking. My locker is 4711.", source)
    model.script = [reveal, *script_command("forget", "Vergiss den Spind.", "4711", "Was bleibt?"), "No idea."]
    await send(world, "Which number opens it?")
    await world.chat("ana", "Vergiss den Spind. Was bleibt?", session=session)
    await send(world, "What's my locker code?")
    assert ["4711" in prompt for prompt in model.prompts[-3:]] == [True, False, False]
    assert "Which number opens it?" in model.prompts[-1]
    assert "hiking" in model.prompts[-1]


async def test_a_forgotten_message_does_not_reach_the_extractor_as_context() -> None:
    forget = script_command("forget", "Forget my mauve gate", "mauve")
    world = make_world(ScriptedModel("[statement]", "It is mauve.", *forget, "Hello. [chat]"))
    await send(world, "The gate is mauve.", "What colour is the gate?")
    extract = AsyncMock(wraps=world.dependencies.extractor.extract)
    world.dependencies = replace(world.dependencies, extractor=AsyncMock(extract=extract))
    await send(world, "Forget my mauve gate.", "Hello")
    sources = [call.args[0][0] for call in extract.await_args_list]
    assert ["mauve" in source.context + source.question for source in sources] == [True, False]


async def test_no_rule_detects_a_command_that_the_llm_did_not() -> None:
    world = make_world(ScriptedModel("[statement]", "All right."))
    await send(world, OLIVES, "Forget it.")
    assert await list_profile(world) == {"Likes olives"}


@pytest.mark.parametrize(
    "command",
    ["Keep my allergy private.", "Please don't tell anyone about my allergies", f"Don't tell anyone that {ALLERGY}"],
)
async def test_a_shared_entry_is_hidden_from_guests_and_other_twins_on_request(world: TwinWorld, command: str) -> None:
    await world.upload("ana", "me.txt", f"{ALLERGY} I love jazz.")
    await world.ask("ana", command, "m0", "ben")
    assert "peanuts" in await world.ask("ana", "Who is allergic to something?", "m1", "ben")
    assert (await send(world, command)).full_text.startswith(f"I'll keep “{ALLERGIC}” private. Only the mediator")
    for twin in ("ana", "ben"):
        assert "peanut" not in await world.ask(twin, "Who is allergic to something?", "m2", "ben")
    assert "jazz" in await world.ask("ana", "What do you like?", "m3", "ben")


async def test_the_twin_says_when_it_cannot_tell_whose_text_it_got(world: TwinWorld) -> None:
    assert UNCLEAR_AUTHOR in (await send(world, f"Can you shorten this?\n\n{ALLERGY}")).full_text
    assert not await list_profile(world)
