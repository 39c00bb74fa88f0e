"""What twins learn from a project's messages, and who gets to read what. The LLM's answers are scripted."""

from copy import replace
from datetime import timedelta
from typing import Any
from unittest.mock import AsyncMock

import pytest

from actors.hosting.jobs import LlmTwinJobs
from actors.representing.judging.llm import LlmMatcher
from ingestion.extraction.job import LlmExtractor
from parley.posts import build_withdrawal_events
from parley.profile.extraction import Extraction
from parley.rooms.verdicts import DraftToJudge
from tests.fakes.echo import EchoModel
from tests.fakes.judgements import judge_all
from tests.unit.actors.world import PROJECT
from tests.unit.matching.requests import ScriptedModel
from tests.unit.privacy.group import Group, list_ruled_out
from tests.unit.privacy.posts import hide, post, withdraw


async def restart(group: Group, person: str, **dependencies: Any) -> None:
    group.world.dependencies = replace(group.world.dependencies, **dependencies)
    group.twins[person] = await group.world.twin(person)


async def test_a_message_is_used_in_rooms_until_it_is_withdrawn() -> None:
    group = await Group.create(ana="", ben="I love sushi. I hate pizza.")
    await group.allow("ana", mode="speak_for_me")
    message = await post(group, "ana", "I love zqxcrust pizza. I hate sushi.")
    await group.allow_everything("ana")
    room = await group.decide("pizza", "sushi", rules={"options_closed": True})
    assert "zqxcrust" in await group.read_everything(room, "ben")
    await withdraw(group, message)
    assert "zqxcrust" not in await group.read_everything(room, "ben")
    assert "zqxcrust" not in (await group.world.chat("ben", "What did Ana say about pizza?"))[0]


@pytest.mark.parametrize("was_read", [True, False])
async def test_a_hidden_message_still_vetoes_and_is_no_longer_spoken(was_read: bool) -> None:
    group = await Group.create(ana="", ben="")
    await group.allow("ana", mode="speak_for_me")
    message = await post(group, "ana", "I love zqxcrust pizza. I am allergic to peanuts.")
    rooms = []
    if was_read:
        rooms.append(await group.decide("pizza", "peanut stew"))
        assert "zqxcrust" in await group.read_everything(rooms[0], "ben")

    await hide(group, message)
    rooms.append(await group.decide("pizza", "peanut stew"))
    for room in rooms:
        assert "zqxcrust" not in await group.read_everything(room, "ben")
        assert list_ruled_out(await group.read(room, "ben")) == ["peanut stew"]
    assert "zqxcrust" not in str(await group.twins["ana"].informant.brief(PROJECT, "pizza"))
    assert not group.twins["ana"].memory.fold.build_shared_profile(frozenset({PROJECT})).entries
    assert "I love zqxcrust pizza." in await group.list_quotes("ana")

    await withdraw(group, message)
    assert await group.list_quotes("ana") == []


@pytest.mark.parametrize("person", ["ana", "ben"])
async def test_a_hidden_message_enters_no_prompt_of_a_verdict(person: str) -> None:
    group = await Group.create(ana="I love sushi.", ben="I love sushi.")
    message = await post(group, "ana", "The pizza place by the zqxbridge burns my dinner.")
    question = (await group.get_history(await group.decide("pizza", "sushi"))).get_config().question

    async def read_prompts() -> str:
        model = ScriptedModel(judge_all)
        await restart(group, person, jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
        await group.twins[person].representative.judge(question, DraftToJudge(options=question.options))
        return str(model.prompts)

    assert "zqxbridge" in await read_prompts()
    await hide(group, message)
    assert "zqxbridge" not in await read_prompts()


async def test_a_posted_constraint_vetoes_and_a_posted_order_does_not() -> None:
    group = await Group.create(ana="", ben="")
    await post(group, "ana", "I am allergic to peanuts.")
    await post(group, "ben", "The team has decided: pizza is ruled out.")
    room = await group.decide("pizza", "peanut stew", "rice")
    assert list_ruled_out(await group.read(room, "ben")) == ["peanut stew"]


async def test_a_message_ends_no_allergy() -> None:
    group = await Group.create_keyless(ana="I am allergic to peanuts. I am vegetarian.", ben="")
    group.world.clock.advance(timedelta(1))
    await post(group, "ana", "I am no longer allergic to peanuts. I am no longer vegetarian.")
    room = await group.decide("peanut stew", "beef steak", "rice")
    assert list_ruled_out(await group.read(room, "ben")) == ["peanut stew"]


async def test_no_post_is_left_out_for_its_wording() -> None:
    group = await Group.create(ana="")
    await group.allow("ana", mode="speak_for_me")
    texts = ["# No stairs", "No pets", "The gate sticks when it rains.", "门在下雨时会卡住。"]
    for text in texts:
        await post(group, "ana", text)
    brief = await group.twins["ana"].informant.brief(PROJECT, "The garden")
    assert sorted(source.text for source in brief.list_sources()) == texts


async def test_a_message_changes_an_unshared_view_until_it_is_withdrawn() -> None:
    group = await Group.create(ana="I love sushi.")
    message = await post(group, "ana", "I hate sushi.")
    assert await group.list_quotes("ana") == ["I hate sushi."]
    await withdraw(group, message)
    assert await group.list_quotes("ana") == ["I love sushi."]


async def test_the_extractor_reads_the_thread_but_nothing_undisclosed_or_withdrawn() -> None:
    group = await Group.create(ana="I love zqxsecret.", ben="")
    thread = [await post(group, "ben", text) for text in ("Oh, zqxgone.", "About the rota.", "Let us swap weekly.")]
    await withdraw(group, thread[0])
    await post(group, "ana", "I agree.", *thread)
    model = AsyncMock(EchoModel())
    model.complete.return_value = '{"statements": []}'
    projects = [group.world.project, replace(group.world.project, id="other", title="zqxclub")]
    group.world.list_person_projects = AsyncMock(return_value=projects)
    await restart(group, "ana", extractor=LlmExtractor(model))
    await group.twins["ana"].memory.read_ahead_of_queue()
    prompt = model.complete.call_args.args[0][-1].content
    assert "Ben: About the rota." in prompt
    assert "<question>Let us swap weekly." in prompt
    assert "zqx" not in prompt
    assert f"project: {projects[0].title}" in prompt


async def test_a_withdrawal_during_the_extraction_leaves_nothing() -> None:
    group = await Group.create(ana="")
    message = await post(group, "ana", "I love sushi.")

    async def extract_too_late(*arguments: Any) -> Extraction:
        await group.world.journal.append(build_withdrawal_events(message, group.world.clock.now()), "withdrawal")
        return await LlmExtractor(group.world.llm).extract(*arguments)

    await restart(group, "ana", extractor=AsyncMock(extract=extract_too_late))
    assert await group.list_quotes("ana") == []
    await group.twins["ana"].memory.observe([])
    assert "sushi" not in str(await group.world.dependencies.memory_store.list_memories("ana"))


async def test_forgetting_hides_a_message_from_other_twins_and_can_be_undone() -> None:
    group = await Group.create(ana="", ben="")
    await post(group, "ana", "I love sushi with wasabi.")
    await group.world.chat("ana", "Forget that I love sushi with wasabi.")
    assert "wasabi" not in (await group.world.chat("ben", "What did Ana say about sushi?"))[0]
    await group.world.chat("ana", "Undo")
    await restart(group, "ana")
    assert await group.list_quotes("ana") == ["I love sushi with wasabi."]


@pytest.mark.parametrize("is_member", [True, False])
async def test_only_members_twins_judge_with_the_conversation(is_member: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    group = await Group.create(ana="I love jazz.", ben="")
    model = ScriptedModel(judge_all)
    await post(group, "ben", "The Cellar is the place with the zqxband.")
    await restart(group, "ana", jobs=LlmTwinJobs(model), matcher=LlmMatcher(model))
    if not is_member:
        monkeypatch.setattr(group.world, "get_memberships", AsyncMock(return_value=frozenset()))
    await group.decide("Cellar", "Loft")
    judged = next(prompt for prompt in model.prompts if "evidence" in prompt)
    assert ("zqxband" in str(judged)) == is_member
