"""Who can use which tool. Every model output here is scripted."""

from copy import replace
from unittest.mock import AsyncMock, patch

import pytest

from actors.chatting.workspace import ParticipantReport, ToolResult, ToolTarget, Workspace
from parley.chat import GroupQuestion, PageLink
from parley.records import Evidence
from parley.testing.scripted.evidence import read_items
from tests.unit.actors.chat.support import Script, ScriptedModel, call, make_world, script_command, send
from tests.unit.actors.world import TwinWorld


def set_up(*script: Script) -> tuple[TwinWorld, ScriptedModel, AsyncMock]:
    world = make_world(model := ScriptedModel(*script))
    workspace = AsyncMock(Workspace)
    workspace.list_targets.return_value = []
    world.dependencies = replace(world.dependencies, open_workspace=AsyncMock(return_value=workspace))
    return world, model, workspace


async def test_small_talk_takes_one_call_and_reports_no_recording() -> None:
    world, model, workspace = set_up("Get some rest. [chat]")
    assert (await send(world, "Long week.")).full_text == "Get some rest."
    assert len(model.prompts) == 1
    assert [name for name, *_ in workspace.mock_calls] == ["list_targets"]


async def test_the_answer_after_a_tool_is_streamed_with_the_tools_evidence() -> None:
    world, model, workspace = set_up(*call("list_waiting"), "One vote [1]. By Friday.")
    room = Evidence(id="r", source="result", quote="Dog?", whose="record")
    link = PageLink(label="Dog?", fragment="#/r")
    workspace.list_waiting.return_value = [ToolResult("Vote by Friday.", (room,), link)]
    answer = await send(world, "Anything for me?")
    assert [item["result"] for item in read_items(model.prompts[-1])] == ["Vote by Friday."]
    assert (world.streamed, answer.evidence, answer.links) == (
        ["One", " vote", ".", " By", " Friday."],
        (room,),
        (link,),
    )


@pytest.mark.parametrize(("asker", "is_shown"), [("ana", True), ("ben", False)])
async def test_the_second_choice_of_tools_sees_what_the_asker_may_find(asker: str, is_shown: bool) -> None:
    world, model, _ = set_up(*call("search_memory", query="Yusuf graduates") * 2, "I don't know. [unknown]")
    await world.upload("ana", "notes.md", "Yusuf graduates on 9 July.", shared=False)
    await world.chat("ana", "Is the day free when Yusuf graduates?", asker=asker)
    assert ("9 July" in model.prompts[1]) == is_shown


async def test_a_guest_who_asks_for_an_action_is_told_who_can() -> None:
    world, model, _ = set_up("Only Ana can. [chat]")
    await world.chat("ana", "Vote for the dog", asker="ben")
    assert "If they ask you to act" in model.prompts[0]
    assert (await world.journal.read_turns("ana", "talk"))[-1].event.answer.full_text == "Only Ana can."


async def test_a_model_that_never_stops_calling_tools_gives_no_answer() -> None:
    world, model, _ = set_up(*call("search_memory", query="tent") * 2, "[tools]")
    assert (await send(world, "Where is it?")).kind == "unanswered"
    assert len(model.prompts) == 4


@pytest.mark.parametrize(
    "script", [call("list_waiting"), call("explain_decision"), call("search_memory", query="locker")]
)
async def test_a_guest_reaches_no_room_and_nothing_private(script: list[Script]) -> None:
    world, model, workspace = set_up(*script, "[unknown]")
    await world.upload("ana", "notes.md", "My locker is 4711.", shared=False)
    await world.chat("ana", "Do it", asker="ben")
    assert (await world.journal.read_turns("ana", "talk"))[-1].event.answer.kind == (
        "unknown" if "search_memory" in str(script) else "unanswered"
    )
    assert (workspace.mock_calls, len(model.prompts)) == ([], 2 if "search_memory" in str(script) else 3)
    assert "4711" not in str(model.prompts)


async def test_offline_what_is_waiting_is_listed_at_once_and_only_for_the_owner() -> None:
    world = make_world()
    workspace = AsyncMock(Workspace)
    workspace.list_waiting.return_value = [ToolResult("Vote by Friday.", quoted_rooms={"dog": 7})]
    world.dependencies = replace(world.dependencies, open_workspace=AsyncMock(return_value=workspace))
    assert await world.chat("ana", "What is waiting?") == ["Vote by Friday."]
    assert (await send(world, "What is waiting for me?")).quoted_rooms == {"dog": 7}
    assert await world.chat("ana", "What is waiting?", asker="ben") == ["Ana Sousa has not shared that."]


async def test_the_llm_reads_a_rooms_words_and_its_answer_always_cites_that_room() -> None:
    world, model, workspace = set_up(*call("explain_decision"), "Ben fears dogs.")
    room = Evidence(id="r", source="result", quote="Dog?", whose="record")
    words = [ToolResult("Ben: They bite.", (room,))]
    workspace.report_room.return_value = ParticipantReport(ToolResult("No dog."), words=words)
    answer = await send(world, "What did Ben say?")
    assert "Ben: They bite." in model.prompts[-1]
    assert answer.evidence == (room,)


async def test_a_follow_up_is_tied_to_the_room_that_an_earlier_answer_read() -> None:
    world, _, workspace = set_up(*call("explain_decision", room="dog"), "Ben fears dogs.", "As I said, he does.")
    record = ToolResult("No dog.", quoted_rooms={"dog": 7})
    workspace.report_room.return_value = ParticipantReport(record)
    answer = await send(world, "Why no dog?", "Really?")
    assert answer.full_text == "As I said, he does."
    assert answer.quoted_rooms == {"dog": 7}


async def test_a_listed_room_counts_as_read_but_not_as_quoted() -> None:
    world, model, workspace = set_up("Hello. [chat]")
    room = Evidence(id="r", source="result", quote="Dog?", whose="record")
    workspace.list_targets.return_value = [ToolTarget({"room": "dog"}, ToolResult("", (room,)))]
    answer = await send(world, "Hi")
    assert [item["room"] for item in read_items(model.prompts[0])] == ["dog"]
    assert answer.read == ("r",)
    assert not answer.quoted_rooms


async def test_the_owner_is_told_each_step() -> None:
    world, _, workspace = set_up(*call("list_waiting"), "Nothing. [statement]")
    workspace.list_waiting.return_value = []
    await send(world, "I am back. What is waiting?")
    assert world.steps == [
        "Looking through what I know",
        "Thinking",
        "Checking your inbox",
        "Learning from your message",
    ]


async def test_a_wish_to_propose_something_gets_the_offer_even_if_it_is_not_cited() -> None:
    world, _, workspace = set_up(*call("offer_group_question", question="A dog? [9]"), "Tap the button. [chat]")
    offered = GroupQuestion(question="A dog?")
    workspace.offer_question.return_value = ToolResult("Nothing is sent yet.", group_question=offered)
    answer = await send(world, "Can you propose that to Ben?")
    assert answer.group_question == offered
    assert "".join(world.streamed) == "Tap the button."


@pytest.mark.parametrize("broken", ["[tools]", '**[Tools]** {"calls": [{"name": "list_wai'])
async def test_missing_or_broken_calls_are_repaired(broken: str) -> None:
    world, _, workspace = set_up(broken, '{"calls": [{"name": "list_waiting", "arguments": {}}]}', "One vote [1].")
    workspace.list_waiting.return_value = [ToolResult("Vote by Friday.")]
    assert (await send(world, "Anything for me?")).text == "One vote."


INQUIRY = GroupQuestion(project="club", question="Who would pay?", readers=("Ben", "Cleo"), approval="Send 4711")


def offer_inquiry(*then: Script) -> tuple[TwinWorld, ScriptedModel, AsyncMock]:
    world, model, workspace = set_up(*call("ask_team", project="club", question=INQUIRY.question), *then)
    workspace.offer_inquiry.return_value = ToolResult("Nothing is sent yet.", group_question=INQUIRY)
    workspace.send_inquiry.return_value = [ToolResult("Ben: zqxsaid"), ToolResult("Cleo: zqxguess", is_guess=True)]
    return world, model, workspace


async def test_the_team_gets_only_the_question_that_the_owner_has_read_and_sent() -> None:
    world, model, workspace = offer_inquiry("Send what? [chat]")
    assert (await send(world, "My locker is broken. Who would pay?")).group_question == INQUIRY
    workspace.send_inquiry.assert_not_called()

    assert "zqxsaid" in (await send(world, "send 4711.")).full_text
    assert len(model.prompts) == 1
    await send(world, "Send 4711")
    workspace.send_inquiry.assert_called_once_with("ana", INQUIRY)


@pytest.mark.parametrize("messages", [["Do not send 4711"], ["Send 4711?"], ["Send"], ["Hello", "Send 4711"]])
async def test_no_llm_can_send_a_question_to_the_team(messages: list[str]) -> None:
    world, _, workspace = offer_inquiry("Send 4711 [chat]")
    await send(world, "Who would pay?", *messages)
    workspace.send_inquiry.assert_not_called()


async def test_another_twins_guess_is_shown_but_enters_no_later_prompt() -> None:
    world, model, _ = offer_inquiry("I see. [statement]")
    answer = await send(world, "Who would pay?", "Send 4711")
    assert [(receipt.kind, receipt.text) for receipt in answer.receipts] == [
        ("result", "Ben: zqxsaid"),
        ("guess", "Cleo: zqxguess"),
    ]

    extractor = world.dependencies.extractor
    with patch.object(type(extractor), "extract", autospec=True, side_effect=type(extractor).extract) as extract:
        await send(world, "I love that idea.")
    for read in model.prompts[-1], str(extract.mock_calls):
        assert ("zqxsaid" in read, "zqxguess" in read) == (True, False)


@pytest.mark.parametrize(
    ("opening", "text"), [("How much time do you have?", "How much time do you have?"), ("Done.", "")]
)
async def test_an_interview_goes_on_after_a_command(opening: str, text: str) -> None:
    tag, *command = script_command("keep_private", "Keep that private", "sushi")
    world, _, _ = set_up("What can you do? [chat] [statement]", f"{opening} {tag}", *command)
    answer = await send(world, "I love sushi.", "Keep that private")
    assert (answer.text, answer.receipts[0].kind) == (text, "command")
