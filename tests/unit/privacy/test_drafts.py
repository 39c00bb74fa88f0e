"""Positions that a twin shows only to its person. Every model answer here is scripted."""

from dataclasses import replace
from unittest.mock import Mock

import pytest
from negotiation.drafts import build_position

from parley.errors import RequestError
from parley.profile.facts import Knowledge
from parley.rooms.submissions import CloseRequested
from scenarios.worlds.rooms import build_entry
from tests.unit.negotiation.test_llm_parser import ScriptedModel
from tests.unit.privacy.group import Group

DIARY = """I love sushi.

I love tacos.

I'm allergic to peanuts.

I can't spend more than €37.

Between us, I love ramen.

I love pizza but I'm allergic to mussels.
"""
SECRETS = ("peanut", "37", "ramen", "mussel", "tacos")


async def connect(group: Group, *answers: dict[str, object]) -> Mock:
    """Restart Ana's twin with a model for its drafts."""
    model = Mock(wraps=ScriptedModel(*answers))
    group.world.dependencies = replace(group.world.dependencies, model=model)
    group.twins["ana"] = await group.world.twin("ana")
    return model


async def list_options(group: Group, room: str) -> set[str]:
    return {each.label for each in (await group.read(room, "ben")).issues[0].candidates}


@pytest.mark.parametrize("has_llm", [False, True])
async def test_sensitive_confided_and_unticked_entries_stay_out(has_llm: bool) -> None:
    group = await Group.create(ana=DIARY, ben="")
    await group.allow("ana", entries={await group.find_entry("ana", "tacos"): "counts"})
    room = await group.decide()
    model = await connect(group, {"want": "Sushi."}) if has_llm else Mock()
    seen = f"{(await group.read_draft(room, 'ana')).text} {model.mock_calls}".lower()
    assert "i love sushi" in seen
    assert [each for each in SECRETS if each in seen] == []
    assert "sushi" not in await group.read_everything(room, "ben")


async def test_a_draft_survives_a_restart_and_the_ideas_of_others() -> None:
    group = await Group.create(ana="I love sushi. I'm allergic to peanuts.", ben="I love pizza.")
    room = await group.decide()
    ideas = [{"issue": "dinner", "label": each, "details": "Made at home."} for each in ("Maki", "Peanut stew")]
    await connect(group, {"want": "I want fish.", "ideas": ideas, "attach": [1]})
    first = await group.read_draft(room, "ana")
    assert first.text == "I want fish.\n\nI propose: Maki — Made at home."
    await group.send_draft(room, "ben")
    await connect(group, {"want": "I want rice."})
    assert await group.read_draft(room, "ana") == first


async def test_a_draft_cannot_be_sent_unread_after_an_entry_became_private() -> None:
    group = await Group.create(ana="I love sushi.", ben="")
    room, twin = await group.decide(), group.twins["ana"]
    proposal = (await group.get_history(room)).get_config().proposal
    assert (await group.read_draft(room, "ana")).text == (await twin.recall_draft(proposal)).text != ""
    await twin.correct(await group.find_entry("ana", "sushi"), "private", "t")
    assert (await twin.recall_draft(proposal)).text == (await group.read_draft(room, "ana")).text == ""


async def test_only_the_ideas_in_the_sent_text_are_proposed() -> None:
    group = await Group.create(ana="I love sushi.\n\nI love tacos.\n", ben="")
    room = await group.decide(wait_for_people=True)
    await group.send_draft(room, "ana", "I love tacos.\nI propose: Sushi\nI propose: Paella")
    assert await list_options(group, room) == {"Sushi", "Paella"}
    await group.send_draft(room, "ana", "I propose: Paella")
    assert await list_options(group, room) == {"Paella"}
    with pytest.raises(RequestError, match="too many ideas"):
        await group.send_draft(room, "ana", "\n".join(f"I propose: Menu {number}" for number in range(6)))


@pytest.mark.parametrize(("edit", "is_released"), [("{}", True), ("I was wrong that {}", False)])
async def test_a_fact_is_used_only_in_this_room_and_if_its_line_is_unchanged(edit: str, is_released: bool) -> None:
    group = await Group.create(ana="", ben="I love live jazz.")
    fact = build_entry("ana", Knowledge(subject="Lume", text="has live jazz"))
    await group.world.journal.append([fact], "test")
    room = await group.decide("Lume", "Kestrel")
    await group.send_draft(room, "ana", edit.format((await group.read_draft(room, "ana")).text))
    assert any(move.claim for move in (await group.get_history(room)).current.moves) == is_released
    assert "has live jazz" not in await group.read_everything(await group.decide("Lume", "Kestrel"), "ben")


@pytest.mark.parametrize(("bens", "ideas"), [("I love pizza.", []), ("I hate pizza. I hate sushi.", ["Tacos"])])
async def test_a_list_takes_ideas_of_its_kind_and_only_in_a_deadlock(bens: str, ideas: list[str]) -> None:
    group = await Group.create(ana="I love hiking. I love tacos. I like pizza.", ben=bens)
    room = await group.decide("Pizza", "Sushi")
    draft = await group.read_draft(room, "ana")
    position = build_position(await group.get_history(room), "ana", draft.text, draft)
    assert [each.label for each in position.proposed.get("dinner", ())] == ideas
    assert "hiking" not in draft.text


async def test_opposite_ideas_stay_apart() -> None:
    group = await Group.create(ana="", ben="")
    room = await group.decide(question="What rule do we want for the office?")
    await group.send_draft(room, "ana", "I propose: Dogs")
    await group.send_draft(room, "ben", "I propose: No dogs")
    assert await list_options(group, room) == {"Dogs", "No dogs"}


async def test_only_a_first_position_reopens_and_only_what_twins_closed() -> None:
    group = await Group.create(ana="I love sushi.", ben="I love pizza.")
    room = await group.decide()
    for person in group.twins:
        await group.send_draft(room, person)
    assert await list_options(group, room) == {"Sushi", "Pizza"}
    closed = await group.decide(wait_for_people=True)
    await group.submit(closed, CloseRequested())
    for each in (room, closed):
        with pytest.raises(RequestError, match="takes no position"):
            await group.send_draft(each, "ana", "I propose: Paella")


async def test_no_draft_awaits_in_another_mode_or_for_sensitive_entries_alone() -> None:
    group = await Group.create(ana="I love sushi.", ben="I'm allergic to peanuts.", cleo="I love pizza.")
    await group.allow("cleo", mode="only_vote")
    room = await group.decide("Satay", "Pizza")
    proposal = (await group.get_history(room)).get_config().proposal
    assert [await twin.has_draft(proposal) for twin in group.twins.values()] == [True, False, False]
    assert (await group.read_draft(room, "cleo")).absent == "off"


async def test_an_empty_draft_awaits_again_once_the_twin_has_learnt_something() -> None:
    group = await Group.create(ana="", ben="I love pizza.")
    room = await group.decide("Satay", "Pizza")
    proposal = (await group.get_history(room)).get_config().proposal
    assert not (await group.read_draft(room, "ana")).text
    await group.world.upload("ana", "later.md", "I love satay.", shared=False)
    assert await group.twins["ana"].has_draft(proposal)


async def test_a_draft_keeps_its_qualifications_and_attaches_only_what_code_applies() -> None:
    group = await Group.create(ana="", ben="")
    facts = Knowledge(subject="Lume", text="is loud"), Knowledge(subject="Kestrel", text="is closed", available=False)
    await group.world.journal.append([build_entry("ana", each) for each in facts], "test")
    room = await group.decide()
    prose = {
        "want": "I am against Lume, but will not block it.",
        "why": f"{'Lume is loud. ' * 80}We could not talk last time.",
        "doubts": "Is the terrace quieter?",
        "could_accept": "I could also accept a table outside.",
    }
    ideas = [{"issue": "dinner", "label": each} for each in ("Maki", "Paella", "Tacos")]
    await connect(group, {**prose, "attach": [1, 2], "ideas": ideas})
    paragraphs = (await group.read_draft(room, "ana")).text.split("\n\n")
    assert paragraphs == [*prose.values(), "Kestrel: is closed\nI propose: Maki\nI propose: Paella"]


@pytest.mark.parametrize(("edit", "is_unedited"), [("{}\r\n", True), ("{}\nBut not today.", False)])
async def test_only_changed_words_count_as_an_edit(edit: str, is_unedited: bool) -> None:
    group = await Group.create(ana="I love sushi.", ben="")
    room = await group.decide()
    draft = await group.read_draft(room, "ana")
    position = build_position(await group.get_history(room), "ana", edit.format(draft.text), draft)
    assert position.is_unedited == is_unedited
    await group.submit(room, position)
    assert "unedited" not in await group.read_everything(room, "ben")
