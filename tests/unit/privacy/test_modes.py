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


@pytest.mark.parametrize("default", ["speak_for_me", "show_me_first"])
async def test_a_member_has_the_default_and_a_guest_only_votes_until_they_choose(default: SpeakingMode) -> None:
    group = await Group.create(ana="")
    group.world.dependencies = replace(group.world.dependencies, default_mode=default)
    ana = group.twins["ana"] = await group.world.twin("ana")
    before = await ana.editor.get_disclosure(PROJECT)
    await group.allow("ana", mode="show_me_first")
    after = await ana.editor.get_disclosure(PROJECT)
    assert [(disclosure.mode, disclosure.has_chosen) for disclosure in (before, after)] == [
        (default, False),
        ("show_me_first", True),
    ]
    assert (await ana.editor.get_disclosure("as-a-guest")).mode == "only_vote"
    assert (await load_policy(group, is_guest=True)).mode == "show_me_first"


async def test_a_post_is_said_only_to_its_projects_members_and_counts_everywhere() -> None:
    group = await Group.create(ana="", ben="")
    await group.world.journal.append(build_message_events(PROJECT, POST, NOW), "t")
    proposal = (await group.get_history(await group.decide("Tacos", "Pizza"))).get_config().proposal

    among_members = await load_policy(group, proposal=proposal)
    [entry] = among_members.list_entries("group")
    assert [post.text for post in among_members.posts] == [POST.text]
    with_guests = await load_policy(group, proposal=proposal.replace(admits_guests=True))
    for policy in (with_guests, await load_policy(group, "another")):
        assert (policy.list_entries("group"), policy.posts) == ([], [])
        assert policy.profile.current == (entry.replace(audience="self"),)

    await group.twins["ana"].editor.correct(entry.id, "self", "restrict")
    assert (await load_policy(group)).posts == []
