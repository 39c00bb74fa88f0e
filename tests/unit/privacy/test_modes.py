"""A person's mode in a project, and where their posts may be used."""

from copy import replace
from dataclasses import FrozenInstanceError
from typing import Any

import pytest

from actors.knowing.profile.disclosure import DisclosurePolicy
from actors.knowing.profile.fold import ProfileFold
from negotiation.debate.schedule import find_next_pass
from negotiation.debate.state import Debate
from parley.events.project import MessagePosted
from parley.posts import build_message_events
from parley.profile.sources import TOLD
from parley.rooms.debate import Message, SpeakingMode
from parley.rooms.submissions import Joined, PauseEnded, ProfileChanged
from parley.testing import Move, Scenario
from tests.unit.actors.world import PROJECT
from tests.unit.parsers.builders import NOW
from tests.unit.privacy.group import Group

POST = MessagePosted(message=Message(id="post", person="ana", text="I love tacos."), by="ana")


async def load_policy(group: Group, project: str = PROJECT, **arguments: Any) -> DisclosurePolicy:
    fold = ProfileFold("ana", "Ana", "UTC")
    fold.read(await group.world.journal.read("twin/ana"))
    return DisclosurePolicy.build(fold, project, **arguments)


async def find_posts(group: Group, policy: DisclosurePolicy) -> list[str]:
    return [post.text for post in await group.twins["ana"].memory.retrieval.shared.search_posts(policy, "")]


@pytest.mark.parametrize("default", ["speak_for_me", None])
async def test_a_twin_only_votes_until_its_person_chooses_unless_the_server_has_a_default(
    default: SpeakingMode | None,
) -> None:
    group = await Group.create(ana="")
    group.world.dependencies = replace(group.world.dependencies, default_mode=default)
    ana = group.twins["ana"] = await group.world.twin("ana")
    before = await ana.editor.get_disclosure(PROJECT)
    await group.allow("ana", mode="speak_for_me")
    after = await ana.editor.get_disclosure(PROJECT)
    assert [(disclosure.mode, disclosure.has_chosen) for disclosure in (before, after)] == [
        (default or "only_vote", False),
        ("speak_for_me", True),
    ]
    assert (await ana.editor.get_disclosure("as-a-guest")).mode == "only_vote"
    assert (await load_policy(group, is_guest=True)).mode == "speak_for_me"


async def test_a_newcomers_twin_votes_at_once_and_is_heard_once_they_choose() -> None:
    group = await Group.create(ana="", ben="", cem="I love sushi. I am allergic to peanuts.")
    llm = await group.connect_llm(group.world.llm)
    llm.play(Scenario(moves=[Move("Pizza")]))
    room = await group.decide(mode="debate", wait_for_people=True, participants=("ana", "ben"))
    await group.submit(room, Joined(person="cem", name="Cem"))
    assert "cem" in Debate(await group.get_history(room)).verdicts
    await group.submit(room, PauseEnded())
    assert not llm.list_prompts("MediatorText", "peanut")

    await group.allow("cem", mode="speak_for_me")
    await group.submit(room, ProfileChanged(person="cem"))
    assert find_next_pass(Debate(await group.get_history(room)))
    await group.submit(room, PauseEnded())
    assert llm.list_prompts("MediatorText", "peanut")


async def test_to_release_a_source_is_to_let_the_twin_speak_in_that_project() -> None:
    group = await Group.create(ana="")
    await group.world.chat("ana", "I love sushi.")
    group.twins["ana"] = await group.world.twin("ana")
    await group.release("ana", TOLD)
    assert [entry.wording for entry in (await load_policy(group)).list_sayable()] == ["I love sushi."]
    assert (await load_policy(group, "another")).mode == "only_vote"


async def test_with_sign_in_a_twin_says_nothing_that_it_was_told_before_its_person_chooses() -> None:
    group = await Group.create(ana="")
    await group.world.chat("ana", "I love sushi.")
    group.twins["ana"] = await group.world.twin("ana")
    assert not (await load_policy(group)).list_sayable()
    await group.allow("ana", mode="speak_for_me")
    assert [entry.wording for entry in (await load_policy(group)).list_sayable()] == ["I love sushi."]


async def test_releases_and_the_mode_end_with_the_consent() -> None:
    group = await Group.create(ana="I love sushi.")
    await group.allow_everything("ana")
    assert (await load_policy(group)).list_sayable()
    await group.allow("ana", mode=None)
    policy = await load_policy(group)
    assert not policy.list_sayable()
    assert not policy.build_overview().has_chosen


async def test_a_post_is_said_only_to_its_projects_members_and_counts_everywhere() -> None:
    group = await Group.create(ana="", ben="")
    await group.allow("ana", mode="speak_for_me")
    await group.world.journal.append(build_message_events(PROJECT, POST, NOW), "t")
    question = (await group.get_history(await group.decide("Tacos", "Pizza"))).get_config().question

    among_members = await load_policy(group, question=question)
    [entry] = among_members.list_entries("group")
    assert await find_posts(group, among_members) == [POST.text]
    with_guests = await load_policy(group, question=replace(question, admits_guests=True))
    for policy in (with_guests, await load_policy(group, "another")):
        assert (policy.list_entries("group"), await find_posts(group, policy)) == ([], [])
        assert policy.profile.current == (replace(entry, audience="self"),)

    await group.twins["ana"].editor.correct(entry.id, "self", "restrict")
    assert await find_posts(group, await load_policy(group)) == []


async def test_a_policy_cannot_be_changed() -> None:
    policy = await load_policy(await Group.create(ana=""))
    with pytest.raises(FrozenInstanceError):
        policy.mode = "speak_for_me"
