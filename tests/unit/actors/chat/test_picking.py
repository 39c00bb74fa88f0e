"""A command acts on what it names. Otherwise the owner picks from a list, and nothing changes before that."""

import pytest

from actors.chatting.confirmation import (
    LIMITS_LINK,
    PROFILE_LINK,
    REST_NOT_RECORDED,
)
from actors.chatting.follow_ups import find_picked
from offline.chat.generator import NOTHING_READ
from parley.chat import Answer
from parley.profile.tastes import Preference
from parley.testing.scripted.evidence import read_items
from tests.unit.actors.chat.support import ScriptedModel, list_profile, make_world, script_command, send
from tests.unit.actors.world import TwinWorld
from tests.unit.wording import Containing

LACTOSE = "Allergic to lactose"
HIKING = "Likes hiking"
BUDGET = "Pays at most 40 EUR per person"
MONDAYS = "Unavailable every Monday after 17:00"
STATEMENTS = ("My budget is 40 euros.", "I'm lactose intolerant.", "I like hiking.")
VAGUE = "please keep the boiler and money stuff between us"


@pytest.fixture
def world() -> TwinWorld:
    return make_world()


async def list_private(world: TwinWorld) -> set[str]:
    return {
        entry.value.describe()
        for entry in (await (await world.twin("ana")).memory.profile()).current
        if entry.confidential
    }


def find_number(answer: Answer, description: str) -> str:
    [number] = [line.partition(".")[0] for line in answer.pick_list.lines if description in line]
    return number


async def test_a_named_secret_is_hidden_at_once_and_alone(world: TwinWorld) -> None:
    answer = await send(world, *STATEMENTS, "don't tell the others about the lactose thing")
    assert answer.full_text.startswith(f"I'll keep “{LACTOSE}” private.")
    assert answer.pick_list is None
    assert await list_private(world) == {LACTOSE}


async def test_a_secret_that_names_no_entry_is_picked_from_a_list(world: TwinWorld) -> None:
    asked = await send(world, *STATEMENTS, VAGUE)
    assert "not private yet" in asked.text
    assert asked.text.splitlines()[1:] == list(asked.pick_list.lines)
    assert await list_private(world) == set()
    assert BUDGET in (await send(world, find_number(asked, BUDGET))).full_text
    assert await list_private(world) == {BUDGET}


async def test_the_list_begins_with_the_sentence_that_is_closest_to_the_request(world: TwinWorld) -> None:
    await world.upload("ana", "diary.md", "The key is in the jug. Dr Patel wants a blood test. The bus was late.")
    asked = await send(world, *STATEMENTS, "Forget what I said about the doctor")
    assert asked.pick_list.lines[0] == '1. "Dr Patel wants a blood test."'


async def test_several_entries_can_be_picked(world: TwinWorld) -> None:
    asked = await send(world, *STATEMENTS, VAGUE)
    await send(world, f"{find_number(asked, BUDGET)} and {find_number(asked, HIKING)}")
    assert await list_private(world) == {BUDGET, HIKING}


@pytest.mark.parametrize("replies", [["yes"], ["9"], ["1 more thing"], ["Hello", "1"]])
async def test_only_a_listed_number_in_the_next_message_picks(world: TwinWorld, replies: list[str]) -> None:
    await send(world, "I like hiking.", "Forget that.", *replies)
    assert await list_profile(world) == {HIKING}


async def test_a_number_that_was_sent_before_the_list_picks_nothing(world: TwinWorld) -> None:
    await send(world, "I like hiking.", "Forget that.", "1")
    *_, asked, number, _ = await world.journal.read_turns("ana", "talk")
    assert find_picked([asked], number)
    assert find_picked([asked], number.model_copy(update={"version": asked.version - 1})) is None


async def test_a_guest_cannot_pick(world: TwinWorld) -> None:
    await send(world, "I like hiking.", "Forget that.")
    await world.chat("ana", "1", asker="ben")
    assert await list_profile(world) == {HIKING}


async def test_a_bare_request_for_secrecy_covers_the_previous_message(world: TwinWorld) -> None:
    assert (await send(world, *STATEMENTS, "Keep that private.")).full_text == f"I'll keep “{HIKING}” private."
    assert await list_private(world) == {HIKING}


@pytest.mark.parametrize(
    ("words", "hidden"), [("Don't tell Ben about my budget", BUDGET), ("This is confidential.", HIKING)]
)
async def test_other_requests_for_secrecy_say_what_they_hide(world: TwinWorld, words: str, hidden: str) -> None:
    assert (await send(world, *STATEMENTS, words)).full_text.startswith(f"I'll keep “{hidden}” private.")
    assert hidden in await list_private(world)


async def test_a_request_for_secrecy_ahead_of_its_secret_is_told_how_to_ask(world: TwinWorld) -> None:
    assert "same message" in (await send(world, "Don't tell anyone.")).full_text


async def test_a_request_that_was_not_understood_is_told_that_nothing_changed(world: TwinWorld) -> None:
    assert (await send(world, *STATEMENTS, "please be discreet about my budget")).full_text.endswith(NOTHING_READ)


async def test_a_request_for_secrecy_is_no_opinion(world: TwinWorld) -> None:
    answer = await send(world, STATEMENTS[0], "Hello", "Nobody should know about my budget")
    assert answer.full_text.startswith("I changed nothing")
    assert await list_profile(world) == {BUDGET}


async def test_a_secret_that_gave_no_entry_is_sent_to_the_form(world: TwinWorld) -> None:
    answer = await send(world, "I'm skint, max £15 this month. don't tell anyone")
    assert answer.full_text.endswith(REST_NOT_RECORDED)
    assert LIMITS_LINK in answer.links


async def test_forget_it_before_a_plain_statement_is_a_figure_of_speech(world: TwinWorld) -> None:
    answer = await send(world, "I like hiking.", "forget it, I love karaoke now")
    assert [(entry.description, entry.ended) for entry in answer.recorded] == [("Loves karaoke", False)]
    assert answer.text.splitlines() == [Containing("noted", "karaoke"), Containing("may say", "karaoke")]
    assert (await send(world, "forget it, I was joking")).pick_list


async def test_a_request_that_is_not_understood_is_told_so_too(world: TwinWorld) -> None:
    assert NOTHING_READ in (await send(world, *STATEMENTS, "I'd prefer Bea didn't hear about my allergy")).full_text


async def test_naming_a_known_limit_in_a_command_adds_no_second_one() -> None:
    world = TwinWorld({"ana": "Ana Sousa"}, keyless=True)
    assert (await send(world, "I'm allergic to sesame.", "Keep my allergy private")).recorded == ()
    assert await list_profile(world) == await list_private(world) == {"Allergic to sesame"}


async def test_a_limit_that_a_command_mentions_first_is_asked_for() -> None:
    world = TwinWorld({"ana": "Ana Sousa"}, keyless=True)
    await send(world, "I'm allergic to sesame.", "Keep my latex allergy private")
    assert (await (await world.twin("ana")).memory.profile()).has_unread


async def test_only_a_pick_lifts_a_secret_and_it_needs_no_llm() -> None:
    model = ScriptedModel(*script_command("share", "You may tell them", "hiking"))
    world = make_world(model)
    await world.add_entry(Preference(subject="hiking", score=0.6), 2026, private=True, confidential=True)
    await send(world, "You may tell them")
    assert await list_private(world) == {HIKING}
    await send(world, "1")
    assert (await list_private(world), len(model.prompts)) == (set(), 3)


async def test_a_limit_that_still_stands_is_named_with_a_link_to_the_profile(world: TwinWorld) -> None:
    answer = await send(world, "I can't do Mondays after 5pm.", "actually I can do Mondays now")
    assert MONDAYS in answer.full_text
    assert PROFILE_LINK in answer.links
    assert MONDAYS in await list_profile(world)


@pytest.mark.parametrize("message", ["I can do Tuesdays.", "I'm free on 8 June."])
async def test_another_day_or_one_exception_speaks_against_nothing(world: TwinWorld, message: str) -> None:
    assert MONDAYS not in (await send(world, "I can't do Mondays after 5pm.", message)).full_text


async def test_a_scripted_llm_is_told_which_entries_are_switched_off() -> None:
    model = ScriptedModel("[statement]", *script_command("do_not_use", "Ignore olives", "olives"), "Hi. [chat]")
    await send(make_world(model), "I like olives. I like hiking.", "Ignore olives", "Hi")
    marked = [item["entry"] for item in read_items(model.prompts[-1]) if "switched off in group decisions" in item]
    assert marked == ["2026-06-01: Likes olives"]
