"""Sentences that may state a limit but were not understood: their list, and what rooms make of them."""

import pytest

from actors.profile.fold import ProfileFold
from actors.profile.rereading import merge_readings
from parley.identity import twin_address
from parley.rooms.submissions import ProfileChanged
from serving.projection.recounts import has_changed
from tests.unit.actors.chat.support import send, state
from tests.unit.privacy.group import Group

SENTENCE = "Must get the zqxpen, my EpiPen, renewed."
DIARY = f"I love pizza.\n\nPrawns again at work. {SENTENCE}"


async def list_unread(group: Group, person: str = "ana") -> list[str]:
    return [unread.quote for unread in (await group.twins[person].memory.profile()).unread]


async def dismiss_all(group: Group) -> None:
    twin = group.twins["ana"]
    await twin.editor.dismiss_unread([unread.id for unread in (await twin.memory.profile()).unread])


async def test_a_sentence_is_listed_once_and_is_no_entry() -> None:
    group = await Group.create(ana=DIARY)
    await group.world.upload("ana", "copy.md", f"{DIARY}\n\nRain.", shared=False)
    assert await list_unread(group) == [f"Prawns again at work. {SENTENCE}"]
    assert {entry.quote for entry in (await group.twins["ana"].memory.profile()).entries} == {"I love pizza."}


async def test_a_dismissal_covers_a_later_copy_of_the_file() -> None:
    group = await Group.create(ana=DIARY)
    await dismiss_all(group)
    await group.world.upload("ana", "copy.md", f"{DIARY}\n\nRain.", shared=False)
    assert await list_unread(group) == []


async def test_a_room_about_food_is_provisional_and_only_the_author_learns_for_whom() -> None:
    group = await Group.create(ana=DIARY, ben="I love pizza.", cy="I love pizza.")
    for person in group.twins:
        await group.allow_everything(person)
    room = await group.decide("Pizza", "Salad")
    own = (await group.read(room, "ana")).result
    others = (await group.read(room, "ben")).result
    assert own
    assert others
    assert own.provisional
    assert not own.questions
    assert [(pending.kind, pending.person) for pending in own.pending] == [("unread", "ana")]
    assert [(pending.kind, pending.person) for pending in others.pending] == [("unread", None)]
    assert "Somebody has yet to check their profile" in str((await group.read(room, "ben")).record)
    for person in group.twins:
        assert "zqxpen" not in await group.read_everything(room, person)
    assert "has_unread" not in await group.read_everything(room, "ben")


async def test_a_room_about_something_else_is_firm() -> None:
    group = await Group.create(ana=f"I love Flutter.\n\n{SENTENCE}", ben="I love Flutter.")
    room = await group.decide("Flutter", "React Native", question="Which framework?", topics=())
    result = (await group.read(room, "ana")).result
    assert result
    assert result.winner
    assert not result.provisional


async def test_settling_them_recounts_an_open_room() -> None:
    group = await Group.create(ana=DIARY, ben="I love pizza.")
    room = await group.decide("Pizza", "Salad", wait_for_people=True)
    await group.vote(room, "ben", scores={"Pizza": 5})
    history = await group.get_history(room)
    assert history.status == "open"
    assert history.current.result
    assert history.current.result.provisional
    await dismiss_all(group)
    ballot = await group.twins["ana"].preview_ballot(history.build_proposal(history.current))
    assert has_changed(history.current.ballots["ana"], ballot)
    assert not (await group.submit(room, ProfileChanged(person="ana"), reopen=False)).provisional


async def test_a_chat_reply_quotes_the_sentence_and_links_to_the_list() -> None:
    group = await Group.create(ana="")
    answer = await send(group.world, SENTENCE)
    assert f"“{SENTENCE}”" in answer.text
    assert [link.fragment for link in answer.links] == ["#/profile"]
    assert await list_unread(group) == [SENTENCE]
    assert not answer.recorded


@pytest.mark.parametrize("source", ["message", "file"])
async def test_it_is_forgotten_and_brought_back_with_its_source(source: str) -> None:
    group = await Group.create(ana="")
    await state(group.world, SENTENCE, source)
    await send(group.world, "Forget what I said about the zqxpen.")
    assert await list_unread(group) == []
    await send(group.world, "undo")
    assert await list_unread(group) == [SENTENCE]


@pytest.mark.parametrize("command", ["Keep my allergy private.", "Do not use my allergy.", "Forget my allergy."])
async def test_a_command_about_a_known_limit_is_not_listed(command: str) -> None:
    group = await Group.create(ana="I'm allergic to peanuts.")
    assert "cannot read" not in (await send(group.world, command)).text
    assert await list_unread(group) == []


async def test_it_is_erased_with_its_file() -> None:
    group = await Group.create(ana=DIARY)
    [sentence] = (await group.twins["ana"].memory.profile()).unread
    kept = []
    for stored in await group.world.journal.read(twin_address("ana")):
        payload = stored.event.model_dump()  # The query `file_events` finds a file's events by these fields.
        file = payload.get("sha256") or payload.get("statement", {}).get("span", {}).get("document")
        if file != sentence.span.document:
            kept.append(stored)
    fold = ProfileFold("ana", "Ana", "UTC")
    fold.read(kept)
    assert not fold.profile.unread
    assert "zqxpen" not in str(kept)


async def test_a_request_for_secrecy_can_name_it() -> None:
    world = (await Group.create(ana="I love pizza.", ben="")).world
    text = "The zqxpen stairs are a nightmare."
    question = "Are the zqxpen stairs a nightmare?"
    await world.upload("ana", "shared.md", text)
    assert all(["zqxpen" in await world.ask(twin, question, "m1", "ben") for twin in ("ana", "ben")])
    answer = await send(world, "Keep the stairs thing private")
    [sentence] = (await (await world.twin("ana")).memory.profile()).unread
    assert sentence.confidential
    assert [evidence.id for evidence in answer.evidence] == [sentence.id]
    assert answer.text == f'I\'ll keep this private: "{text}".'
    assert not any(["zqxpen" in await world.ask(twin, question, "m2", "ben") for twin in ("ana", "ben")])


@pytest.mark.parametrize(
    ("message", "is_listed"),
    [
        ("Remind me what I'm allergic to", False),
        ("what am i allergic to", False),
        ("Tell me where to eat with my latex allergy", True),
        ("Find me a pub without stairs", True),
        ("Keep this private: I carry an EpiPen for sesame", True),
    ],
)
async def test_a_request_is_listed_only_if_it_may_tell_something_new(message: str, is_listed: bool) -> None:
    group = await Group.create(ana="I'm allergic to peanuts.")
    assert ("cannot read" in (await send(group.world, message)).text) == is_listed
    assert await list_unread(group) == [message] * is_listed


@pytest.mark.parametrize("question", ["what can't I eat?", "anything I need to answer?"])
async def test_only_its_author_is_reminded_of_it(question: str) -> None:
    group = await Group.create(ana=f"I'm vegan.\n\n{SENTENCE}", ben="")
    assert "could not read: 1." in (await send(group.world, question)).text
    assert "could not read" not in await group.world.ask("ana", question, "m1", "ben")


async def test_a_limit_beside_a_request_to_forget_stays_listed_without_it() -> None:
    group = await Group.create(ana="I like olives.")
    await send(group.world, f"Forget what I said about olives. {SENTENCE}")
    assert await list_unread(group) == [SENTENCE]


async def test_an_llm_that_reads_the_text_again_takes_it_off_the_list() -> None:
    group = await Group.create(ana=SENTENCE)
    fold = ProfileFold("ana", "Ana", "UTC")
    fold.read(await group.world.journal.read(twin_address("ana")))
    assert merge_readings(fold.statements, [], ()) == ([], [fold.profile.unread[0].id])
