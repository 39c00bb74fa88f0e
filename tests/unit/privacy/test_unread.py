"""Text that was not understood: the one question that it brings, and what rooms make of it."""

from hashlib import sha256
from unittest.mock import AsyncMock

import pytest

from actors.chatting.confirmation import REST_NOT_RECORDED
from actors.knowing.profile.fold import ProfileFold
from actors.knowing.profile.unread_questions import ask_about_unread
from offline.chat.generator import NOTHING_READ
from parley.errors import LlmOverBudget, LlmUnavailable
from parley.events.imports import FileUnread
from parley.events.twin import LimitsConfirmed, TwinEvent, WordsPosted
from parley.identity import new_transaction, twin_address
from parley.journal import NewEvent
from parley.profile.entries import Profile
from parley.profile.unread import UnreadSource
from parley.rooms.submissions import ProfileChanged
from serving.projection.recounts import has_changed
from tests.unit.actors.chat.support import send
from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group
from tests.unit.wording import Containing

SENTENCE = "Zqxprawns put me in hospital."


@pytest.fixture
async def group() -> Group:
    """Create a group without an LLM, whose reader leaves much unread."""
    return await Group.create_keyless(
        ana="I love pizza. I'm allergic to kiwi.", ben="I love pizza.", cy="I love pizza."
    )


async def append(group: Group, event: TwinEvent) -> str:
    transaction = new_transaction()
    new = NewEvent(stream=twin_address("ana"), key=transaction, occurred_at=group.world.clock.now(), event=event)
    await group.world.journal.append([new], transaction)
    return str(new.id)


async def import_unread(group: Group, name: str, connection: str | None = None) -> str:
    """Journal a file that was not wholly understood, and return its hash."""
    file = sha256(name.encode()).hexdigest()
    await append(group, FileUnread(sha256=file, name=name, connection=connection))
    return file


async def list_kinds(group: Group) -> list[str]:
    twin = await group.world.twin("ana")
    return [question.kind for question in await twin.editor.list_questions()]


async def confirm(group: Group, up_to: int | None = None) -> None:
    group.twins["ana"] = await group.world.twin("ana")
    await group.twins["ana"].editor.confirm_limits(up_to)


async def test_all_sources_share_one_question_that_lists_the_known_limits(group: Group) -> None:
    await import_unread(group, "notes.md")
    await send(group.world, SENTENCE)

    [question] = await (await group.world.twin("ana")).editor.list_questions()
    assert "in notes.md and other texts." in question.text
    assert "knows: Allergic to kiwi." in question.text


async def test_the_question_lists_limits_of_time_and_money_too(group: Group) -> None:
    await send(group.world, f"I can't do Mondays. I can't spend more than €40. {SENTENCE}")
    [question] = await (await group.world.twin("ana")).editor.list_questions()
    assert question.text == Containing("kiwi", "Monday", "40")


def test_the_question_waits_while_other_text_is_being_read() -> None:
    profile = Profile(person="ana", name="Ana")
    unread = UnreadSource(id="u1", file="chat.txt", since=1)
    awaited = UnreadSource(id="u2", file="notes.md", since=2, cause="awaited")
    assert ask_about_unread(profile, [unread])
    assert not ask_about_unread(profile, [unread, awaited])


async def test_of_files_only_a_new_source_asks_again(group: Group) -> None:
    await import_unread(group, "notes.md")
    await import_unread(group, "monday.html", "website/blog")
    await send(group.world, SENTENCE)
    await confirm(group)

    await import_unread(group, "tuesday.html", "website/blog")
    assert await list_kinds(group) == []

    await import_unread(group, "chat.txt")
    assert await list_kinds(group) == ["limits"]


async def test_a_confirmation_does_not_cover_a_later_message_or_post(group: Group) -> None:
    await send(group.world, "It rained all day.")
    await confirm(group)
    assert await list_kinds(group) == []

    await send(group.world, SENTENCE)
    [asked] = await group.twins["ana"].editor.list_questions()
    await send(group.world, "It snowed all night.")
    assert await group.twins["ana"].editor.list_questions() == [asked]
    await confirm(group)
    assert await list_kinds(group) == []

    post = await append(group, WordsPosted(project=PROJECT, text=SENTENCE))
    await (await group.world.twin("ana")).memory.read_messages([post])
    assert await list_kinds(group) == ["limits"]


async def test_an_answer_does_not_cover_a_source_that_came_after_its_question(group: Group) -> None:
    await import_unread(group, "notes.md")
    [asked] = await group.twins["ana"].editor.list_questions()
    await import_unread(group, "chat.txt")
    await confirm(group, int(asked.id.rpartition(":")[2]))

    [question] = await group.twins["ana"].editor.list_questions()
    assert "everything in chat.txt." in question.text


@pytest.mark.parametrize(("text", "kinds"), [(SENTENCE, ["limits"]), ("I love jazz.", [])])
async def test_a_post_counts(group: Group, text: str, kinds: list[str]) -> None:
    post = await append(group, WordsPosted(project=PROJECT, text=text))
    await group.twins["ana"].memory.read_messages([post])
    assert await list_kinds(group) == kinds


async def test_a_snapshot_keeps_the_question(group: Group) -> None:
    await import_unread(group, "notes.md")
    await send(group.world, SENTENCE)
    snapshot, ids = (await group.world.twin("ana")).memory.fold.take_snapshot()

    events = await group.world.journal.read(twin_address("ana"))
    restored = ProfileFold("ana", "Ana", "UTC")
    restored.restore(snapshot, [stored for stored in events if str(stored.id) in ids])
    assert [source.file for source in restored.profile.unread_sources] == ["notes.md", None]


async def test_a_room_closes_provisionally_and_only_the_author_learns_for_whom() -> None:
    group = await Group.create(ana="I love pizza.", ben="I love pizza.", cy="I love pizza.")
    await import_unread(group, "zqxnotes.md")
    room = await group.decide("Pizza", "Salad")

    own = await group.read(room, "ana")
    others = await group.read(room, "ben")
    assert own.status == "closed"
    assert own.result.provisional
    assert [(pending.kind, pending.person) for pending in own.result.pending] == [("unread", "ana")]
    assert [(pending.kind, pending.person) for pending in others.result.pending] == [("unread", None)]
    assert "zqxnotes" not in await group.read_everything(room, "ben")
    assert "has_unread" not in await group.read_everything(room, "ben")


async def test_a_confirmation_recounts_an_open_room() -> None:
    group = await Group.create(ana="I love pizza.", ben="I love pizza.")
    await import_unread(group, "notes.md")
    room = await group.decide("Pizza", "Salad", wait_for_people=True)
    await group.vote(room, "ben", scores={"Pizza": 5})
    history = await group.get_history(room)
    assert history.current.result.provisional

    await confirm(group)
    check = await group.twins["ana"].representative.preview_verdicts(history.build_question(history.current))
    assert has_changed(history.current.verdicts_by_person["ana"], check)
    assert not (await group.submit(room, ProfileChanged(person="ana"))).provisional


@pytest.mark.parametrize(
    ("voter", "vote", "stays"),
    [
        ("ana", {"scores": {"Pizza": 5}}, False),
        ("ana", {"scores": {"Pizza": 2}}, False),
        ("ana", {"scores": {"Salad": 3}}, True),
        ("ana", {"option": "Salad"}, True),  # Code gives its rivals a neutral mark.
        ("ben", {"scores": {"Pizza": 5}}, True),
    ],
)
async def test_only_their_own_mark_on_the_winner_clears_it(
    group: Group, voter: str, vote: dict[str, object], stays: bool
) -> None:
    await import_unread(group, "notes.md")
    room = await group.decide("Pizza", "Salad", wait_for_people=True)
    result = await group.vote(room, voter, **vote)
    assert result.winner.label == "Pizza"
    assert [pending.person for pending in result.pending if pending.kind == "unread"] == ["ana"] * stays


async def test_a_mark_must_cover_the_winner_of_each_list(group: Group) -> None:
    await import_unread(group, "notes.md")
    lists = [{"name": "dish", "options": ["Pizza", "Salad"]}, {"name": "game", "options": ["Chess", "Poker"]}]
    room = await group.decide(lists=lists, wait_for_people=True)
    await group.vote(room, "ben", scores={"Pizza": 5, "Chess": 5})
    assert (await group.vote(room, "ana", scores={"Pizza": 5})).provisional
    assert not (await group.vote(room, "ana", scores={"Pizza": 5, "Chess": 5})).provisional


async def test_a_no_to_a_motion_is_a_mark_on_its_winner(group: Group) -> None:
    await import_unread(group, "notes.md")
    room = await group.decide("Yes", "No", question="Should we show ads?", wait_for_people=True)
    assert (await group.vote(room, "ben", scores={"Yes": 0})).provisional
    result = await group.vote(room, "ana", scores={"Yes": 0})
    assert (result.winner.label, result.provisional) == ("No", False)


@pytest.mark.parametrize(
    ("message", "is_unread"),
    [
        (SENTENCE, True),
        ("我对花生过敏得很厉害", True),
        ("Tell me where to eat with my latex allergy", True),
        ("Can we skip places with steps?", True),
        ("Keep this private: I carry an EpiPen for sesame", True),
        (f"Forget what I said about pizza. {SENTENCE}", True),
        (f"{SENTENCE} What do I like?", True),
        ("Thai or pizza, given that nuts make me swell up?", True),
        ("Since nuts make me swell up, Thai or pizza?", True),
        ("Nuts make me swell up: Thai or pizza?", True),
        ("What can I eat now that nuts make me swell up?", True),
        ("Hi! Nuts make me swell up", True),
        ("Hi! I love jazz.", False),
        ("I love jazz. What do I like?", False),
        ("what am i allergic to", False),
        ("Hello!", False),
        ("Keep my allergy private.", False),
        ("Do not use my allergy.", False),
        ("Please forget my allergy.", False),
    ],
)
async def test_a_message_is_unread_unless_the_chat_handled_it(group: Group, message: str, is_unread: bool) -> None:
    await send(group.world, message)
    assert await list_kinds(group) == ["limits"] * is_unread


async def test_after_a_confirmation_the_chat_still_says_what_it_did_not_record(group: Group) -> None:
    await send(group.world, "It rained all day.")
    await confirm(group)

    assert (await send(group.world, SENTENCE)).text == NOTHING_READ
    assert (await send(group.world, f"I love jazz. {SENTENCE}")).text.endswith(REST_NOT_RECORDED)


async def test_only_its_author_is_reminded_of_it(group: Group) -> None:
    await import_unread(group, "notes.md")
    assert "a limit may be missing" in (await send(group.world, "what can't I eat?")).text
    assert "a limit may be missing" not in await group.world.ask("ana", "what can't you eat?", "m1", "ben")


async def test_a_message_that_fails_after_a_confirmation_asks_again(group: Group) -> None:
    await append(group, LimitsConfirmed(sources=["told"]))
    post = await append(group, WordsPosted(project=PROJECT, text=SENTENCE))
    await group.twins["ana"].memory.set_messages_aside([post])

    [question] = await (await group.world.twin("ana")).editor.list_questions()
    assert question.answers == ("that is all", "try again")
    await confirm(group)
    assert await list_kinds(group) == []


@pytest.mark.parametrize(("error", "status"), [(LlmUnavailable, "open"), (LlmOverBudget, "closed")])
async def test_a_room_waits_for_a_post_unless_the_budget_is_spent(
    group: Group, monkeypatch: pytest.MonkeyPatch, error: type[LlmUnavailable], status: str
) -> None:
    monkeypatch.setattr("actors.knowing.recording.Recorder.record", AsyncMock(side_effect=error("Not now.")))
    await append(group, WordsPosted(project=PROJECT, text=SENTENCE))

    room = await group.read(await group.decide("Pizza", "Salad"), "ben")
    assert room.status == status
    assert room.result.provisional
    assert await list_kinds(group) == ["limits"]
