"""Each entry may be named, counts without being named, or is not used."""

from datetime import timedelta

from tests.unit.actors.world import PROJECT
from tests.unit.privacy.group import Group, find_scores

DIARY = "I love sushi.\n\nI can't stand Ben.\n\nI love gay bars.\n\nI am allergic to peanuts.\n"


async def list_levels(group: Group, person: str = "ana", project: str = PROJECT) -> dict[str, str]:
    twin = group.twins[person]
    quotes = {each.id: each.quote for each in (await twin.profile()).entries}
    return {quotes[each.id]: each.level for each in (await twin.get_disclosure(project)).entries}


async def test_unticked_and_sensitive_entries_count_but_are_not_named() -> None:
    group = await Group.create(ana=DIARY, ben="")
    await group.allow("ana", mode="speak_for_me", entries={await group.find_entry("ana", "sushi"): "counts"})
    room = await group.decide("Sushi", "Pizza", "Peanut curry")
    state = await group.read(room, "ben")
    assert state.winner == "Sushi" and find_scores(state, "ana")["Peanut curry"] == 0
    assert [each.veto.reason for each in state.verdict.certificate.vetoes] == ["a dealbreaker"]
    text = await group.read_everything(room, "ben")
    assert "likes sushi" not in text and "about food" not in text and "my notes" not in text
    assert await group.find_entry("ana", "sushi") not in text


async def test_a_file_shared_with_the_project_may_be_named_there() -> None:
    group = await Group.create(ana="")
    await group.world.upload("ana", "shared.md", "I love pizza.\n\nI can't stand Ben.\n")
    assert await list_levels(group) == {"I love pizza.": "named", "I can't stand Ben.": "counts"}


async def test_an_unused_entry_counts_neither_itself_nor_through_its_passage() -> None:
    group = await Group.create(ana="I love sushi.\n\nI like pizza.\n", ben="")
    await group.twins["ana"].correct(await group.find_entry("ana", "sushi"), "do_not_use", "t")
    scores = find_scores(await group.read(await group.decide("Sushi", "Pizza"), "ana"), "ana")
    assert scores["Sushi"] == 2.5 < scores["Pizza"]


async def test_a_restriction_outlasts_a_later_statement_about_the_same_thing() -> None:
    group = await Group.create(ana="I love sushi.")
    await group.allow("ana", mode="speak_for_me", entries={await group.find_entry("ana", "sushi"): "counts"})
    group.world.clock.advance(timedelta(days=1))
    await group.world.chat("ana", "I hate sushi.")
    group.twins["ana"] = await group.world.twin("ana")
    assert await list_levels(group) == {"I hate sushi.": "counts"}


async def test_making_an_entry_private_overrides_an_earlier_permission() -> None:
    group = await Group.create(ana="I love sushi.")
    await group.allow_everything("ana")
    await group.twins["ana"].correct(await group.find_entry("ana", "sushi"), "private", "t")
    assert await list_levels(group) == {"I love sushi.": "unused"}


async def test_a_twin_proposes_only_what_it_may_name_and_keeps_the_rest_for_its_person() -> None:
    group = await Group.create(ana="I love sushi.\n\nI love pizza.\n", ben="")
    await group.allow("ana", entries={await group.find_entry("ana", "pizza"): "quoted"})
    room = await group.decide()
    assert (await group.read(room, "ben")).winner == "Pizza"
    assert "sushi" not in await group.read_everything(room, "ben")
    assert "I propose: Sushi" in (await group.read_draft(room, "ana")).text


async def test_only_its_owner_learns_of_a_conflict_with_an_unused_allergy() -> None:
    group = await Group.create(ana="Between us, I'm allergic to mussels.", ben="I love mussels.")
    await group.twins["ana"].correct(await group.find_entry("ana", "mussels"), "do_not_use", "t")
    room = await group.decide("Mussels", "Pizza")
    view = await group.view(room, "ana")
    proposal, verdict = view.history.build_proposal(view.history.current), view.build_state().verdict
    assert (verdict.winner.label, verdict.provisional) == ("Mussels", False)
    conflicts = await group.twins["ana"].check_unused(proposal, verdict.winner)
    assert [each.value.type for each in conflicts] == ["allergy"]
    (pizza,) = (each for each in view.history.current.options if each.label == "Pizza")
    assert await group.twins["ben"].check_unused(proposal, pizza) == []
