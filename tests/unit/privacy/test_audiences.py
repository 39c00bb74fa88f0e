"""Who may hear an entry, and in which words. The LLM's answers are scripted."""

from copy import replace
from typing import Any

import pytest

from actors.knowing.profile.forms import Form
from actors.twin import Twin
from ingestion.extraction.job import LlmExtractor
from parley.profile.conditions import Conditional
from parley.profile.entries import Change, Statement
from parley.profile.sources import TOLD
from parley.rooms.debate import Withdrawal
from parley.testing import Scenario
from tests.fakes.extraction import ScriptedClaim, ScriptedExtraction, claim
from tests.unit.actors.world import PROJECT, TwinWorld
from tests.unit.parsers.builders import NOW
from tests.unit.privacy.group import Group, list_ruled_out
from tests.unit.wording import Containing

TACOS = "I hate tacos, because of Zanzibar."
DISLIKE = claim("dislike", "I hate tacos", "tacos", audience="group", wording="Tacos remind me of Zanzibar.")
LADDERS = "No ladders since Zanzibar."
LIMIT = claim("constraint", "No ladders", LADDERS, excludes=["ladders"], audience="mediator", wording=LADDERS)
BARE_LIMIT = "I have to rule out ladders."


async def tell(messages: list[str], *answers: list[ScriptedClaim]) -> Twin:
    """Send Ana's messages and return her twin. Without `answers`, they are read offline."""
    world = TwinWorld({"ana": "Ana"}, keyless=not answers)
    world.dependencies = replace(world.dependencies, default_mode="speak_for_me")
    if answers:
        world.dependencies = replace(world.dependencies, extractor=LlmExtractor(ScriptedExtraction(*answers)))
    await world.chat("ana", *messages)
    return await world.twin("ana")


async def list_heard(twin: Twin) -> tuple[set[str], set[str]]:
    """Return the wordings for the group, and those for the mediator."""
    disclosure = await twin.editor.get_disclosure(PROJECT)
    assert disclosure.group or disclosure.mediator or disclosure.kept
    return {entry.text for entry in disclosure.group}, {entry.text for entry in disclosure.mediator}


@pytest.mark.parametrize(
    "messages",
    [
        ["Between you and me, {}"],
        ["Keep this private: {}"],
        ["{} Please don't tell anyone."],
        ["{}", "Don't tell anyone."],
    ],
)
async def test_without_an_llm_a_request_for_secrecy_keeps_a_view_back(messages: list[str]) -> None:
    assert await list_heard(await tell([message.format("I hate tacos.") for message in messages])) == (set(), set())


@pytest.mark.parametrize("gap", [{"audience": None}, {"wording": " "}, {"audience": "self"}])
async def test_without_an_audience_and_its_wording_only_a_bare_limit_is_heard(gap: ScriptedClaim) -> None:
    assert await list_heard(await tell([f"{TACOS} {LADDERS}"], [DISLIKE | gap, LIMIT | gap])) == (set(), {BARE_LIMIT})


async def test_an_ordinary_limit_is_for_the_group_if_the_llm_says_so() -> None:
    twin = await tell([LADDERS], [LIMIT | {"audience": "group", "wording": "No ladders."}])
    assert await list_heard(twin) == ({"No ladders."}, set())


async def test_a_sensitive_keyword_does_not_overrule_the_llm() -> None:
    twin = await tell(["I hate tacos, and we can't afford them."], [DISLIKE])
    assert await list_heard(twin) == ({DISLIKE["wording"]}, set())


@pytest.mark.parametrize(
    "pair",
    [
        [{"kind": "dislike"}, {"kind": "dislike"}],
        [{"kind": "knowledge", "price": 3}, {"kind": "knowledge", "price": 5}],
        [{"kind": "like"}, {"kind": "dislike", "audience": "mediator"}],
    ],
)
async def test_two_statements_about_one_subject_in_one_sentence_are_both_kept(pair: list[ScriptedClaim]) -> None:
    claims = [DISLIKE | fields | {"wording": wording} for fields, wording in zip(pair, ("One.", "Two."), strict=True)]
    group, mediator = await list_heard(await tell([TACOS], claims))
    assert group | mediator == {"One.", "Two."}


@pytest.mark.parametrize(("kind", "kept"), [("dislike", {DISLIKE["wording"]}), ("like", set())])
async def test_a_repetition_keeps_an_earlier_reason_and_a_change_of_mind_ends_it(kind: str, kept: set[str]) -> None:
    later = claim(kind, "Oh, tacos", "tacos", audience="group", wording="Later.")
    assert await list_heard(await tell([TACOS, "Oh, tacos."], [DISLIKE], [later])) == ({"Later.", *kept}, set())


async def test_widening_an_entry_does_not_widen_the_wording_of_its_repetition() -> None:
    wish = DISLIKE | {"audience": "mediator"}
    twin = await tell([TACOS, TACOS], [wish], [wish | {"wording": "No tacos."}])
    await twin.editor.correct((await twin.memory.profile()).current[0].id, "group", "t")
    assert await list_heard(twin) == ({"No tacos."}, {wish["wording"]})


async def test_amending_a_quiet_wish_does_not_tell_the_group() -> None:
    amended = claim("dislike", "burritos", "burritos", audience="group", wording="No burritos.", more={"replaces": [1]})
    twin = await tell([TACOS, "Or rather burritos."], [DISLIKE | {"audience": "mediator"}], [amended])
    assert await list_heard(twin) == (set(), {"I do not like burritos."})


async def test_a_correction_leaves_no_stale_wording() -> None:
    twin = await tell([TACOS], [DISLIKE | {"strength": 1}])
    await twin.editor.correct((await twin.memory.profile()).current[0].id, "weaker", "t")
    assert await list_heard(twin) == ({"I do not like tacos."}, set())


async def test_offline_a_chats_plain_views_are_heard_at_once_and_a_files_after_their_release() -> None:
    sentences = ["I love jazz, because of Zanzibar.", "I hate my boss.", "I dislike Peter.", "I am allergic to soy."]
    sentences.append("I hate bars, because I am in recovery.")
    expected = {"I love jazz."}, {"I cannot have any soy."}
    assert await list_heard(await tell(sentences)) == expected

    group = await Group.create_keyless(ana="\n\n".join(sentences))
    assert await list_heard(group.twins["ana"]) == (set(), expected[0] | expected[1])
    await group.release("ana")
    assert await list_heard(group.twins["ana"]) == expected


@pytest.mark.parametrize("change", ["self", "mediator", "private"])
async def test_a_restriction_outlasts_a_repetition_and_the_entry_still_counts(change: Change) -> None:
    group = await Group.create(ana="I hate tacos.", ben="")
    await group.allow_everything("ana")
    await group.twins["ana"].editor.correct(await group.find_entry("ana", "tacos"), change, "restrict")
    await group.world.chat("ana", "Yes, I hate tacos.")
    group.twins["ana"] = await group.world.twin("ana")
    heard, confided = await list_heard(group.twins["ana"])
    assert not heard
    assert bool(confided) == (change != "self")
    room = await group.decide("Tacos", "Pizza")
    assert (await group.find_scores(room, "ana"))["Tacos"] < 1.5
    assert "dislike" not in await group.read_everything(room, "ben")


async def test_an_unused_limit_is_neither_heard_nor_counted() -> None:
    group = await Group.create(ana="I am allergic to peanuts.\n\nI like jazz.", ben="")
    assert list_ruled_out(await group.read(await group.decide("Peanut curry", "Rice"), "ben")) == ["Peanut curry"]
    await group.twins["ana"].editor.correct(await group.find_entry("ana", "peanuts"), "do_not_use", "off")
    assert await list_heard(group.twins["ana"]) == (set(), {"I like jazz."})
    assert not list_ruled_out(await group.read(await group.decide("Peanut curry", "Rice"), "ben"))


async def test_an_unused_entry_counts_neither_itself_nor_through_its_passage() -> None:
    group = await Group.create(ana="I love sushi.\n\nI like pizza.\n", ben="")
    await group.twins["ana"].editor.correct(await group.find_entry("ana", "sushi"), "do_not_use", "t")
    scores = await group.find_scores(await group.decide("Sushi", "Pizza"), "ana")
    assert scores["Sushi"] is None
    assert scores["Pizza"] > 2.5
    assert not group.world.llm.list_prompts("Judgements", "love sushi")


async def test_only_its_owner_learns_of_a_conflict_with_an_unused_allergy() -> None:
    group = await Group.create(ana="I am allergic to mussels.", ben="I love mussels.")
    await group.twins["ana"].editor.correct(await group.find_entry("ana", "mussels"), "do_not_use", "t")
    room = await group.decide("Mussels", "Pizza")
    view = await group.view(room, "ana")
    question = view._history.build_question(view._history.current)
    result = view.build_state().result
    assert (result.winner.label, result.provisional) == ("Mussels", False)
    conflicts = await group.twins["ana"].conflicts.check_unused(question, result.winner)
    assert [conflict.value.type for conflict in conflicts] == ["allergy"]
    (pizza,) = (option for option in question.options if option.label == "Pizza")
    assert await group.twins["ben"].conflicts.check_unused(question, pizza) == []


BROKE = "I am broke, so I can only stay from April if I get 500 euros a month."
PAY = claim("conditional", "only stay", "stay on the project", detail="I am paid €500 a month")
PAY |= {"more": {"since": "2027-04-01"}}
FOR_MEDIATOR = PAY | {"audience": "mediator", "wording": "From April I need €500 a month to stay.", "private": True}
FOR_GROUP = PAY | {"audience": "group", "wording": "I am broke, so from April I need €500 a month."}
NEED = "Stay on the project only if I am paid €500 a month from Thursday 1 April 2027."


async def tell_need(read: ScriptedClaim, text: str = BROKE) -> tuple[Group, str]:
    """Have Ana say that she needs pay, and return the group and her twin's reply."""
    group = await Group.create(ana="", ben="")
    group.world.llm.play(Scenario(sentences={BROKE: read}))
    await group.allow("ana", mode="speak_for_me")
    return group, await chat(group, text)


async def chat(group: Group, text: str) -> str:
    [reply] = await group.world.chat("ana", text)
    group.twins["ana"] = await group.world.twin("ana")
    return reply


async def read_note(group: Group, room: str = "") -> list[str]:
    room = room or await group.decide("Go on", "Stop", mode="debate")
    return [source.text for source in (await group.get_history(room)).conversation.get_note("ana")]


async def test_a_secret_in_the_same_message_reaches_the_mediator_as_its_receipt_says() -> None:
    group, reply = await tell_need(FOR_MEDIATOR, f"{BROKE} Don't tell the others.")
    assert await read_note(group) == [FOR_MEDIATOR["wording"]]
    assert Containing("Only the mediator", f"“{FOR_MEDIATOR['wording']}”") in reply.splitlines()


@pytest.mark.parametrize(("read", "heard"), [(FOR_MEDIATOR, FOR_MEDIATOR["wording"]), (FOR_GROUP, NEED)])
@pytest.mark.parametrize("change", [None, "private", "mediator"])
async def test_later_secrecy_leaves_the_mediator_the_need_without_its_cause(
    read: ScriptedClaim, heard: str, change: Change | None
) -> None:
    group, _ = await tell_need(read)
    if change:
        await group.twins["ana"].editor.correct(await group.find_entry("ana", "broke"), change, "t")
    else:
        reply = await chat(group, "Keep private what I need to stay on the project")
        assert Containing("Only the mediator", f"“{heard}”") in reply.splitlines()
    assert await list_heard(group.twins["ana"]) == (set(), {heard})
    assert await read_note(group) == [heard]


async def test_later_secrecy_takes_a_wording_with_its_cause_out_of_an_earlier_note() -> None:
    group, _ = await tell_need(FOR_GROUP)
    room = await group.decide("Go on", "Stop", mode="debate")
    assert await read_note(group, room) == [FOR_GROUP["wording"]]
    await group.twins["ana"].editor.correct(await group.find_entry("ana", "broke"), "private", "t")
    assert await read_note(group, room) == []


async def test_a_limit_from_an_unreleased_source_reaches_the_mediator_without_its_cause() -> None:
    group, _ = await tell_need(FOR_GROUP)
    await group.release("ana", TOLD, **{PROJECT: False})
    assert await read_note(group) == [NEED]


async def test_secrecy_leaves_the_mediator_the_text_of_a_limit_from_the_form_and_of_its_edit() -> None:
    twin = (await Group.create(ana="")).twins["ana"]

    async def save(condition: str, **form: Any) -> None:
        value = Conditional(subject="staying", condition=condition)
        statement = Statement(value=value, quote=condition, origin="form", stated_at=NOW, valid_from=NOW)
        await twin.editor.save_form(Form(statements=(statement,), transaction=condition, **form))

    await save("I am paid")
    [limit] = (await twin.memory.profile()).current
    await twin.editor.correct(limit.id, "private", "t")
    assert await list_heard(twin) == (set(), {"Staying only if I am paid."})
    await save("I am paid well", replaces=limit.id, sets_audience=True)
    assert await list_heard(twin) == (set(), {"Staying only if I am paid well."})


async def test_a_fact_that_is_made_secret_reaches_nobody() -> None:
    twin = await tell([BROKE], [claim("fact", "am broke", "Is broke", audience="group", wording="I am broke.")])
    await twin.editor.correct((await twin.memory.profile()).current[0].id, "private", "t")
    assert await list_heard(twin) == (set(), set())


@pytest.mark.parametrize("order", [1, -1])
async def test_a_repetition_of_a_secret_that_needed_no_command_is_secret(order: int) -> None:
    heard, confided = await list_heard(await tell([BROKE, BROKE], *[[FOR_MEDIATOR], [FOR_GROUP]][::order]))
    assert not heard
    assert "€500" in str(confided)
    assert "broke" not in str(confided)


async def test_each_room_loses_an_entry_once_and_only_if_it_went_too_far_there() -> None:
    group = await Group.create(ana="I hate tacos.", ben="")
    entry = await group.find_entry("ana", "tacos")
    rooms = []

    async def count_withdrawals() -> list[int]:
        return [len((await group.get_history(room)).get_submissions().select(Withdrawal)) for room in rooms]

    await group.allow("ana", mode="speak_for_me")
    await group.release("ana")
    for number, audience in enumerate(["group", "mediator", "group", "mediator"]):
        await group.twins["ana"].editor.correct(entry, audience, f"c{number}")
        rooms.append(await group.decide("Tacos", "Pizza", mode="debate"))
    assert await count_withdrawals() == [1, 0, 1, 0]
    await group.twins["ana"].editor.correct(entry, "self", "last")
    assert await count_withdrawals() == [1, 1, 1, 1]
