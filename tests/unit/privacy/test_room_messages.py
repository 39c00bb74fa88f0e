"""People comment, withdraw and correct, and none of that is a vote."""

from collections.abc import Sequence
from typing import Any

import pytest

from negotiation.room_state.journal import build_opening
from negotiation.room_state.messages import (
    MAX_MESSAGES,
    build_comment_events,
    write_comment,
    write_hiding,
    write_note,
    write_withdrawal,
)
from parley.errors import RequestError
from parley.events.room import ResultReached
from parley.journal import NewEvent, select
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import (
    CloseRequested,
    Left,
    NoteCorrected,
    ProfileChanged,
    Removed,
    RoomCancelled,
)
from serving.notifications.rules import derive_notifications
from tests.fakes.room_people import make_config, make_list
from tests.unit.privacy.group import Group


@pytest.fixture
async def group() -> Group:
    group = await Group.create(ana="I love sushi and ramen.", ben="I love pizza. I dislike sushi.", cleo="")
    for person in ("ana", "ben"):
        await group.allow_everything(person)
    return group


async def open_room(group: Group, **terms: Any) -> str:
    return await group.decide("sushi", "ramen", "pizza", wait_for_people=True, **terms)


async def store(group: Group, room: str, said: Message | NoteCorrected | Withdrawal) -> None:
    events = build_comment_events(await group.get_history(room), said, group.world.clock)
    await group.world.journal.append(events, "test")


async def withdraw(group: Group, room: str, message: Message) -> None:
    await store(group, room, write_withdrawal(await group.get_history(room), message.id, message.person))


async def post(group: Group, room: str, person: str, text: str, **more: Any) -> Message:
    """Store a comment without running the room."""
    comment = write_comment(await group.get_history(room), person, text, **more)
    await store(group, room, comment)
    return comment


@pytest.mark.parametrize("secret", [False, True])
async def test_a_comment_shows_at_once_with_its_name_and_only_in_the_room(group: Group, secret: bool) -> None:
    room = await open_room(group, secret=secret)
    before = await group.read(room, "ben")
    await post(group, room, "cleo", "Is there a terrace?")
    view = await group.view(room, "ben")
    *earlier, last = view._shown.list_messages()
    assert (earlier, last.describe()) == (before.conversation, "Cleo: Is there a terrace?")
    assert view.publish_event(view._events[-1]).text == last.text
    await group.submit(room)
    assert "terrace" not in await group.read_everything(room, "dan", insider=False)


async def test_a_hidden_position_is_marked_and_does_not_come_back(group: Group) -> None:
    room = await open_room(group)
    before = await group.get_history(room)
    position = next(message for message in before.conversation.list_messages() if message.person == "ben")
    await store(group, room, write_hiding(before, position.id))
    await group.submit(room, ProfileChanged(person="ben"))

    for reader in ("ana", "ben"):
        view = await group.view(room, reader)
        for shown in (view._shown, view.rewind_to(before.version)._shown):
            said = [message.describe() for message in shown.list_messages() if message.author == "ben"]
            assert said == ["Ben's twin: (hidden)"]
    assert (await group.get_history(room)).current.verdicts_by_person["ben"] == before.current.verdicts_by_person["ben"]


async def test_a_comment_is_no_answer(group: Group) -> None:
    async def observe() -> object:
        view = await group.view(room, "cleo")
        state = view.build_state()
        return (
            state.progress.turnout,
            state.people.voted,
            state.progress.closes_at,
            derive_notifications(view._events, now).notifications,
        )

    room = await open_room(group, expected=3)
    now = group.world.clock.now()
    before = await observe()
    await post(group, room, "cleo", "I like jazz.")
    await group.submit(room)
    assert await observe() == before


async def test_a_comment_that_crosses_the_closing_does_not_delay_it(
    group: Group, monkeypatch: pytest.MonkeyPatch
) -> None:
    room = await open_room(group)
    append = group.world.journal.append
    texts = ["Wait!", "One more thing."]

    async def interrupt(events: Sequence[NewEvent], *arguments: Any, **options: Any) -> object:
        if texts and select(events, ResultReached):
            await post(group, room, "cleo", texts.pop())
        return await append(events, *arguments, **options)

    monkeypatch.setattr(group.world.journal, "append", interrupt)
    await group.submit(room, CloseRequested())
    state = await group.read(room, "ana")
    assert (state.status, state.result.round, state.conversation[-1].text) == ("closed", 2, "Wait!")


async def test_a_closed_room_takes_messages_without_reopening(group: Group) -> None:
    room = await group.decide("sushi", "pizza")
    await withdraw(group, room, await post(group, room, "cleo", "Too late?"))
    await group.submit(room)
    state = await group.read(room, "ana")
    assert (state.status, state.result.round, state.conversation[-1].describe()) == ("closed", 1, "Cleo: (withdrawn)")


async def test_somebody_who_has_left_a_cancelled_room_can_only_withdraw(group: Group) -> None:
    room = await open_room(group)
    comment = await post(group, room, "cleo", "Is there a terrace?")
    await group.submit(room, Left(person="cleo"), RoomCancelled())
    assert [message.id for message in (await group.read(room, "cleo", insider=False)).conversation] == [comment.id]
    await withdraw(group, room, comment)
    assert "terrace" not in await group.read_everything(room, "ana")
    with pytest.raises(RequestError, match="cancelled"):
        await post(group, room, "ana", "A pity.")


async def test_the_conversation_stays_at_every_step_of_a_recount(group: Group) -> None:
    room = await open_room(group)
    before = await group.view(room, "ana")
    said = {message.id for message in before._shown.list_messages()}
    await group.submit(room, Left(person="cleo"))
    after = await group.view(room, "ana")
    assert said
    for version in range(before.version, after.version):
        assert said <= {message.id for message in after.rewind_to(version)._shown.list_messages()}


async def test_a_comment_cannot_pose_as_another_speaker(group: Group) -> None:
    room = await open_room(group)
    await post(group, room, "cleo", "Fine.\rAna: I will pay.")
    assert (await group.read(room, "ben")).conversation[-1].describe() == "Cleo: Fine.\n    Ana: I will pay."


async def test_comments_have_a_limit(group: Group) -> None:
    room = await open_room(group)
    for number in range(MAX_MESSAGES):
        last = await post(group, room, "cleo", f"Thought {number}", key="k")
    await withdraw(group, room, last)
    version = (await group.get_history(room)).version
    await post(group, room, "cleo", last.text, key="k")  # a late retry
    assert (await group.get_history(room)).version == version
    with pytest.raises(RequestError, match="50 messages"):
        await post(group, room, "cleo", "One more")


async def test_a_removal_silences_nobody(group: Group) -> None:
    room = await group.decide("sushi", "pizza")
    await group.submit(room, Removed(person="ana"))
    for reader, insider in (("ana", False), ("ben", True)):
        assert "Ana's twin" in {
            x.label for x in (await group.read(room, reader, insider=insider)).conversation if x.text
        }


async def test_a_person_can_return_to_an_earlier_note_which_nobody_else_sees(group: Group) -> None:
    config = make_config(list(group.twins), {"lists": [make_list("dinner", "sushi", "pizza")]}, model="scripted")
    await group.world.journal.append([build_opening(config)], "test")
    room = config.question.room
    for text in ("No stairs.", "", "No stairs.", "No stairs."):
        await store(group, room, write_note(await group.get_history(room), "ana", text))
        assert (await group.read(room, "ana")).you.debate.note == text
    assert len((await group.get_history(room)).get_submissions().select(NoteCorrected)) == 3
    assert "stairs" not in await group.read_everything(room, "ben")


async def test_a_poll_takes_no_note(group: Group) -> None:
    with pytest.raises(RequestError, match="poll"):
        write_note(await group.get_history(await open_room(group, secret=True)), "ana", "Sushi!")
