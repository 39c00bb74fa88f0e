"""A twin does not say again in a project what its person has withdrawn there, until they allow it."""

from collections.abc import Callable
from copy import replace

import pytest

from actors.chatting.job import LlmAnswerer
from actors.knowing.profile.visibility import list_hidden_from_guest
from actors.representing.disclosure_log import JustRestricted
from actors.twin import Twin
from negotiation.room_state.messages import build_comment_events, write_hiding, write_withdrawal
from negotiation.room_state.state import RoomHistory
from parley.rooms.debate import Message, Source, Withdrawal
from parley.testing import Scenario
from tests.unit.actors.chat.support import ScriptedModel, script_command
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import DIARY, Group
from tests.unit.privacy.posts import post

LOVE = "I love karaoke."


@pytest.fixture
async def group() -> Group:
    group = await Group.create(ana="", ben=LOVE)
    await group.allow_everything("ben")
    return group


async def debate(group: Group) -> tuple[str, list[Message]]:
    """Hold a debate on karaoke. Return its ID, and what Ben's twin has posted."""
    room = await group.decide("Karaoke", "Chess", question="Karaoke?", mode="debate", wait_for_people=True)
    messages = (await group.get_history(room)).conversation.list_messages()
    return room, [message for message in messages if message.person == "ben"]


async def take_back(group: Group, write: Callable[[RoomHistory, str], Withdrawal] | None = None) -> str:
    """Have Ben's twin speak, and by default Ben withdraw that. Return the kind of the message."""
    room, [said] = await debate(group)
    history = await group.get_history(room)
    withdrawal = write(history, said.id) if write else write_withdrawal(history, said.id, "ben")
    await group.world.journal.append(build_comment_events(history, withdrawal, group.world.clock), "test")
    return said.kind


async def list_briefed(twin: Twin, project: str = PROJECT) -> list[str]:
    return sorted(source.text for source in (await twin.informant.brief(project, "Karaoke")).list_sources())


async def test_no_later_room_brief_or_inquiry_has_the_words_but_they_still_count(group: Group) -> None:
    ben = group.twins["ben"]
    earlier, [position] = await debate(group)
    assert position.text == LOVE
    await take_back(group)

    room, said = await debate(group)
    assert said == []
    assert LOVE.lower() not in await group.read_everything(room, "ana")
    assert await list_briefed(ben) == []
    assert (await ben.informant.answer_inquiry(PROJECT, "Karaoke?", "ana")).citations == ()
    assert LOVE in [message.text for message in (await group.read(earlier, "ana")).conversation]

    scores = await group.find_scores(await group.decide("karaoke", "chess"), "ben")
    assert scores["karaoke"] > 2.5


async def test_another_project_still_hears_them(group: Group) -> None:
    ben = group.twins["ben"]
    await group.release("ben", other=True)
    await take_back(group)
    await ben.memory.refresh()
    policy = replace(ben.policies.build("other"), mode="speak_for_me")
    assert [entry.wording for entry in policy.list_sayable()] == [LOVE]


async def test_a_repetition_stays_unsaid_too_also_after_a_restart(group: Group) -> None:
    await take_back(group)
    await group.world.chat("ben", "I like karaoke.", "I like jazz.")
    assert await list_briefed(await group.world.twin("ben")) == ["I like jazz."]
    assert "I like karaoke." in [
        entry.quote for entry in (await (await group.world.twin("ben")).memory.profile()).entries
    ]


@pytest.mark.parametrize("control", ["release", "correction"])
async def test_the_person_sees_it_and_can_allow_it_again(group: Group, control: str) -> None:
    ben = group.twins["ben"]
    await take_back(group)
    overview = await ben.editor.get_disclosure(PROJECT)
    assert [source.text for source in overview.group] == []
    assert [source.id for source in overview.mediator] == [await group.find_entry("ben", "karaoke")]
    assert (await ben.editor.get_release(DIARY, {})).released_to == ()

    await group.allow("ben", mode="settle_for_me")
    await group.release("ben", other=True)
    await group.release("ben", "told")
    assert await list_briefed(ben) == []

    if control == "release":
        await group.release("ben")
    else:
        await ben.editor.correct(await group.find_entry("ben", "karaoke"), "group", "again")
    assert [message.text for message in (await debate(group))[1]] == [LOVE]


async def test_the_person_can_allow_it_again_in_their_chat(group: Group) -> None:
    await take_back(group)
    leave = "You may say that I love karaoke."
    group.world.dependencies = replace(
        group.world.dependencies, answerer=LlmAnswerer(ScriptedModel(*script_command("share", leave, "karaoke")))
    )
    await group.world.chat("ben", leave, "1")
    assert await list_briefed(await group.world.twin("ben")) == [LOVE]


async def test_hiding_by_the_organiser_changes_no_entry(group: Group) -> None:
    await take_back(group, write_hiding)
    assert await list_briefed(group.twins["ben"]) == [LOVE]


async def test_withdrawing_a_guess_changes_no_entry(group: Group) -> None:
    group.world.llm.play(Scenario(guesses={"Ben": "He would come along."}))
    assert await take_back(group) == "guess"
    assert await list_briefed(group.twins["ben"]) == [LOVE]


async def test_what_came_from_a_post_is_not_repeated_from_that_post() -> None:
    group = await Group.create(ana="", ben="")
    ben = group.twins["ben"]
    await group.allow("ben", mode="speak_for_me")
    await post(group, "ben", LOVE)
    assert await list_briefed(ben) == [LOVE]

    await take_back(group)
    assert await list_briefed(ben) == []
    assert [entry.quote for entry in list_hidden_from_guest(ben.memory.fold, {PROJECT})] == [LOVE]


@pytest.mark.parametrize("change", ["withdrawn", "private"])
async def test_an_answer_is_not_sent_if_its_entry_was_taken_back_while_it_was_written(
    group: Group, change: str
) -> None:
    ben = group.twins["ben"]
    entry = await group.find_entry("ben", "karaoke")
    if change == "private":
        await ben.editor.correct(entry, "private", "meanwhile")
    else:
        await take_back(group)
    with pytest.raises(JustRestricted):
        await ben.informant._log.record_briefing(PROJECT, [Source(id=entry, text=LOVE)], "ana")
