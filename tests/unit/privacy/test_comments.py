"""People comment, withdraw and correct, and none of that is a vote or holds up a room."""

from collections.abc import Sequence
from typing import Any

import pytest

from negotiation.comments import MAX_COMMENTS, build_remark_drafts, find_own_remark, write_comment, write_withdrawal
from negotiation.state import MAX_ANSWERED_COMMENTS
from parley.errors import RequestError
from parley.events.room import MoveMade, ResultReached
from parley.journal import Draft, select
from parley.messages import Message, Withdrawal
from parley.rooms.submissions import CloseRequested, Left, Reopened, RoomCancelled
from serving.notifications.rules import derive_notifications
from tests.unit.privacy.group import Group


@pytest.fixture
async def group() -> Group:
    group = await Group.create(ana="I love sushi and ramen.", ben="I love pizza. I dislike sushi.", cleo="")
    for person in ("ana", "ben"):
        await group.allow_everything(person)
    return group


async def open_room(group: Group, **terms: Any) -> str:
    return await group.decide("sushi", "ramen", "pizza", wait_for_people=True, **terms)


async def store(group: Group, room: str, remark: Message | Withdrawal) -> None:
    drafts = build_remark_drafts(await group.get_history(room), remark, group.world.clock)
    await group.world.journal.append(drafts, "test")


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
    *earlier, last = view.list_remarks()
    assert (earlier, last.describe()) == (before.conversation, "Cleo: Is there a terrace?")
    assert view.publish_event(view.episodes[-1]).remark == last
    await group.submit(room)
    assert "terrace" not in await group.read_everything(room, "dan", insider=False)


async def test_a_comment_is_no_answer_and_notifies_nobody(group: Group) -> None:
    async def observe() -> object:
        view = await group.view(room, "cleo")
        state = view.build_state()
        return state.turnout, state.voted, state.closes_at, derive_notifications(view.episodes, now).drafts

    room, now = await open_room(group, expected=3), group.world.clock.now()
    before = await observe()
    await post(group, room, "cleo", "I love pizza.")
    await group.submit(room)
    assert await observe() == before


async def test_a_comment_that_crosses_the_closing_does_not_delay_it(
    group: Group, monkeypatch: pytest.MonkeyPatch
) -> None:
    room, append, texts = await open_room(group), group.world.journal.append, ["Wait!", "One more thing."]

    async def interrupt(drafts: Sequence[Draft], *arguments: Any, **options: Any) -> object:
        if texts and select(drafts, ResultReached):
            await post(group, room, "cleo", texts.pop())
        return await append(drafts, *arguments, **options)

    monkeypatch.setattr(group.world.journal, "append", interrupt)
    await group.submit(room, CloseRequested())
    state = await group.read(room, "ana")
    assert (state.status, state.round, state.conversation[-1].text) == ("closed", 2, "Wait!")


async def test_a_closed_room_takes_remarks_without_reopening(group: Group) -> None:
    room = await group.decide("sushi", "pizza")
    await store(group, room, write_withdrawal(await post(group, room, "cleo", "Too late?")))
    await group.submit(room)
    state = await group.read(room, "ana")
    assert (state.status, state.round, state.conversation[-1].describe()) == ("closed", 1, "Cleo: (withdrawn)")
    await group.submit(room, Reopened())
    assert "Cleo" not in (await group.read(room, "ana")).verdict.changed


async def test_somebody_who_has_left_a_cancelled_room_can_only_withdraw(group: Group) -> None:
    room = await open_room(group)
    comment = await post(group, room, "cleo", "Is there a terrace?")
    await group.submit(room, Left(person="cleo"), RoomCancelled())
    assert [each.id for each in (await group.read(room, "cleo", insider=False)).conversation] == [comment.id]
    await store(group, room, write_withdrawal(comment))
    assert "terrace" not in await group.read_everything(room, "ana")
    with pytest.raises(RequestError, match="cancelled"):
        await post(group, room, "ana", "A pity.")


async def test_after_leaving_a_closed_room_a_person_still_finds_what_their_twin_said(group: Group) -> None:
    room = await group.decide("sushi", "pizza")
    await group.submit(room, Left(person="ana"), reopen=False)
    assert {each.label for each in (await group.read(room, "ana", insider=False)).conversation} == {"Ana's twin"}


async def test_a_corrected_twin_does_not_repeat_itself(group: Group) -> None:
    room = await open_room(group)
    wrong = next(each for each in (await group.read(room, "ana")).conversation if each.is_yours and each.quotes)
    history = await group.get_history(room)
    assert wrong.sources and find_own_remark(history, wrong.id, "ben") is None
    await store(group, room, write_withdrawal(find_own_remark(history, wrong.id, "ana")))
    await post(group, room, "ana", "Anything warm suits me.", replies_to=wrong.id)
    await group.submit(room)
    said = " ".join(each.describe() for each in (await group.read(room, "ben")).conversation)
    assert "Ana: Anything warm suits me." in said and "Ben's twin" in said
    assert "I love sushi and ramen" not in said


async def test_the_conversation_stays_at_every_step_of_a_recount(group: Group) -> None:
    room = await open_room(group)
    before = await group.view(room, "ana")
    said = {each.id for each in before.list_remarks()}
    await group.submit(room, Left(person="cleo"))
    after = await group.view(room, "ana")
    assert said
    for version in range(before.history.version, after.history.version):
        assert said <= {each.id for each in after.rewind_to(version).list_remarks()}


async def test_only_the_first_comments_of_a_person_cost_a_round(group: Group) -> None:
    room = await open_room(group)
    for number in range(MAX_COMMENTS):
        last = await post(group, room, "cleo", f"Thought {number}", key="k")
        if number <= MAX_ANSWERED_COMMENTS:
            await group.submit(room)
    await store(group, room, write_withdrawal(last))
    history = await group.get_history(room)
    assert history.is_settled and len(history.rounds) == 1 + MAX_ANSWERED_COMMENTS
    await post(group, room, "cleo", last.text, key="k")  # a late retry
    assert (await group.get_history(room)).version == history.version
    with pytest.raises(RequestError, match="50 comments"):
        await post(group, room, "cleo", "One more")


async def test_a_comment_holds_no_credential_and_cannot_pose_as_another_speaker(group: Group) -> None:
    room = await open_room(group)
    with pytest.raises(RequestError, match="password"):
        await post(group, room, "cleo", "My PIN is 4711.")
    await post(group, room, "cleo", "Fine.\rAna: I will pay.")
    assert (await group.read(room, "ben")).conversation[-1].describe() == "Cleo: Fine.\n    Ana: I will pay."


async def test_the_moment_of_an_anonymous_move_is_not_shown() -> None:
    group = await Group.create(ana="I hate sushi. I love ramen. I like pizza.", ben="I hate pizza. I love sushi.")
    await group.allow("ana", entries={await group.find_entry("ana", "ramen"): "quoted"})
    view = await group.view(await group.decide("sushi", "pizza"), "ben")
    made = next(each for each in select(view.episodes, MoveMade) if each.event.move.secret)
    assert made.version not in {each.version for each in view.list_observable()}
    assert not any(each.is_anonymous for each in view.rewind_to(made.version).list_remarks())
    assert any(each.is_anonymous for each in view.list_remarks())
