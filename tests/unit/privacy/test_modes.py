"""A person's mode in a project, and where their posts may be used."""

from dataclasses import replace
from typing import Any

import pytest

from actors.profile.disclosure import DisclosurePolicy
from actors.profile.fold import ProfileFold
from parley.events.project import MessagePosted
from parley.posts import build_message_events
from parley.rooms.debate import Message, SpeakingMode
from tests.unit.actors.world import PROJECT
from tests.unit.parsers.builders import NOW
from tests.unit.privacy.group import Group

POST = MessagePosted(message=Message(id="post", person="ana", text="I love tacos."), by="ana")


async def load_policy(group: Group, project: str = PROJECT, **arguments: Any) -> DisclosurePolicy:
    fold = ProfileFold("ana", "Ana", "UTC")
    fold.read(await group.world.journal.read("twin/ana"))
    policy = DisclosurePolicy(fold, project, **arguments)
    policy.posts = await group.twins["ana"].memory.retrieval.shared.search_posts(policy, "")
    return policy


@pytest.mark.parametrize("default", ["speak_for_me", None])
async def test_a_member_speaks_and_a_guest_only_votes_until_they_choose(default: SpeakingMode | None) -> None:
    group = await Group.create(ana="")
    group.world.dependencies = replace(group.world.dependencies, default_mode=default)
    ana = group.twins["ana"] = await group.world.twin("ana")
    before = await ana.editor.get_disclosure(PROJECT)
    await group.allow("ana", mode="speak_for_me")
    after = await ana.editor.get_disclosure(PROJECT)
    assert [(disclosure.mode, disclosure.has_chosen) for disclosure in (before, after)] == [
        ("speak_for_me", False),
        ("speak_for_me", True),
    ]
    assert (await ana.editor.get_disclosure("as-a-guest")).mode == "only_vote"
    assert (await load_policy(group, is_guest=True)).mode == "speak_for_me"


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
    await group.world.journal.append(build_message_events(PROJECT, POST, NOW), "t")
    question = (await group.get_history(await group.decide("Tacos", "Pizza"))).get_config().question

    among_members = await load_policy(group, question=question)
    [entry] = among_members.list_entries("group")
    assert [post.text for post in among_members.posts] == [POST.text]
    with_guests = await load_policy(group, question=question.replace(admits_guests=True))
    for policy in (with_guests, await load_policy(group, "another")):
        assert (policy.list_entries("group"), policy.posts) == ([], [])
        assert policy.profile.current == (entry.replace(audience="self"),)

    await group.twins["ana"].editor.correct(entry.id, "self", "restrict")
    assert (await load_policy(group)).posts == []
