"""Reading a plan, and real twins' responses to it. Every model answer here is scripted."""

import json
from dataclasses import replace
from unittest.mock import AsyncMock

import pytest

from actors.matching.job import build_matcher
from graph.projection import build_project_facts
from negotiation.deadline import find_deadline
from negotiation.parsing.interface import ParseRequest
from negotiation.plans.reading import parse_plan
from parley.errors import LlmTooLarge, LlmUnusable, RequestError
from parley.identity import room_address
from parley.issues.request import PlanRequest
from parley.profile.conditions import TextLimit
from parley.profile.facts import Knowledge
from tests.fakes.judgements import make_judgement
from tests.profiles import NOW
from tests.unit.actors.world import PROJECT
from tests.unit.negotiation.plan_reviews import DRAFT, HIKING, PROSE, SATAY, TOTAL, list_causes, list_objections, submit
from tests.unit.negotiation.scripted_parsing import Json, ScriptedModel, parse
from tests.unit.privacy.group import Group, add_entry


@pytest.fixture
async def group() -> Group:
    ana = "I am allergic to peanuts. I can't spend more than €36. I am away from 12 to 14 June."
    return await Group.create(ana=ana, ben="I love hiking. I love jazz.")


async def test_a_veto_is_anonymous_even_if_the_group_may_hear_the_limit(group: Group) -> None:
    await group.allow_everything("ana")
    review = await submit(group, "15 June, chicken satay, hiking, €20 each")
    assert review.explanation == "The plan needs changes."
    assert review.report == (
        "Must change: chicken satay",
        "  It is not possible for everybody.",
        "  Change: Replace or drop it.",
    )
    assert "peanut" not in await group.read_everything(review.room_id, "ben")
    assert list_objections((await group.read(review.room_id, "ana")).review) == [("chicken satay", "violated")]


async def test_each_broken_limit_blocks_its_item(group: Group) -> None:
    review = await submit(group, "Chicken satay, 13 June, hiking, €50 each")
    assert [finding.label for finding in review.findings if not finding.blocks] == ["hiking"]
    assert len(review.findings) == 4
    assert "peanut" not in str(await group.world.journal.read(room_address(review.room_id)))
    assert (await submit(group, "15 June, rice, hiking, €36 each")).status == "accepted"


async def test_having_nothing_against_a_plan_neither_accepts_nor_blocks_it(group: Group) -> None:
    assert (await submit(group, "Hiking, €20 each")).status == "accepted"
    await add_entry(group, "ben", TextLimit(text="No pork", topic="food", excludes=("pork",)))
    assert (await submit(group, "Bowling, €20 each")).status == "awaiting_people"


async def test_a_plan_that_no_twin_can_judge_stays_open_and_asks_people(group: Group) -> None:
    room = (await submit(group, "Bowling, €20 each")).room_id
    history = await group.get_history(room)
    assert history.list_open_questions("ben")
    assert find_deadline(history) is not None
    assert "Waiting for people" in (await group.view(room, "ben")).build_record().headline

    await group.vote(room, "ben", option="yes")
    assert (await group.read(room, "ben")).review.status == "accepted"


async def test_revisions_with_close_prices_are_judged_by_the_real_limit(group: Group) -> None:
    statuses = [(await submit(group, f"Hiking, €{price} each")).status for price in (35, 36, 37)]
    assert statuses == ["accepted", "accepted", "needs_revision"]


async def test_a_twin_objects_to_a_venue_that_it_knows_to_be_closed(group: Group) -> None:
    await add_entry(group, "ben", Knowledge(subject="Lido", text="The Lido has closed", available=False))
    assert list_objections(await submit(group, "Hiking, Lido, €20 each")) == [("Lido", "unavailable")]


async def test_an_llm_judges_an_item_that_the_tables_do_not_know() -> None:
    group = await Group.create(ana="", ben="")
    world = group.world
    model = ScriptedModel({"judgements": [make_judgement(1, breaks=[1])]})
    world.dependencies = replace(world.dependencies, matcher=build_matcher(model))
    group.twins["ben"] = await world.twin("ben")
    await add_entry(group, "ben", TextLimit(text="Nothing high up"))
    assert list_objections(await submit(group, "Skywalk, €20 each")) == [("Skywalk", "violated")]


async def test_a_plan_that_overflows_the_answer_is_read_in_halves(group: Group) -> None:
    labels = ["Hiking", "Bowling"]
    model = AsyncMock()
    halves = [json.dumps({"items": [{"label": label, "sentences": [n]}]}) for n, label in enumerate(labels, 1)]
    model.complete.side_effect = [LlmTooLarge("cut"), *halves]
    review = await submit(group, "Hiking comes first. Bowling follows.", model=model)
    assert ([item.label for item in review.items], review.unread) == (labels, ())
    assert model.complete.call_args.args[0][-1].content.endswith("2 to 2.")


async def test_the_items_prices_are_added_up(group: Group) -> None:
    text = "Hiking for €25 each, Bowling for €25 each"
    assert [finding.item for finding in (await submit(group, text)).findings if finding.blocks] == ["sum"]
    assert (await submit(group, text, price={"amount": 20, "per": "person"})).status == "awaiting_people"


async def test_a_plan_with_an_invented_item_is_not_reviewed(group: Group) -> None:
    invented = DRAFT | {"items": [SATAY | {"label": "rice"}]}
    with pytest.raises(LlmUnusable):
        await submit(group, PROSE, invented, invented)


async def test_people_are_asked_about_unread_text(group: Group) -> None:
    review = await submit(group, PROSE, DRAFT | {"items": [HIKING]})
    assert "satay" in review.unread[0]
    assert review.status == "awaiting_people"
    assert (await group.get_history(review.room_id)).list_open_questions("ben")


async def test_text_without_an_llm_is_refused() -> None:
    request = ParseRequest(question="Outing", asked_at=NOW)
    with pytest.raises(RequestError, match="needs an LLM"):
        await parse_plan(PlanRequest(title="Outing", text=PROSE), request, None)


async def test_an_llm_reads_a_long_plan_and_a_revision_that_gives_only_the_change(group: Group) -> None:
    filler = " ".join(f"Remark {number} recalls how much we all enjoyed last year." for number in range(250))
    first = await submit(group, f"{PROSE} {filler}", DRAFT | {"background": [1, *range(5, 255)]})
    assert (list(list_causes(first)), first.unread) == (["chicken satay"], ())
    change: Json = {"items": [{"label": "rice", "sentences": [2]}], "kept": ["item-2", "total"], "background": [1]}
    second = await submit(group, "As before, but another dish. Rice.", change, revises=first.room_id)
    assert (second.status, second.version, len(second.items)) == ("accepted", 2, 3)
    facts = build_project_facts(PROJECT, await group.world.journal.read(room_address(second.room_id)))
    [link] = (fact for fact in facts if fact.relation == "REVISES")
    assert link.target.key == (await group.read(first.room_id, "ben")).config.proposal.id


async def test_an_llm_recognises_a_question_about_a_proposal() -> None:
    assert (await parse("What would you change about it?", {"intent": "feedback", "issues": []})).intent == "feedback"


async def test_a_closure_that_a_secret_voter_knows_reaches_the_planner(group: Group) -> None:
    await add_entry(group, "ana", Knowledge(subject="Lido", text="has asbestos", available=False))
    await group.allow("ana", mode="only_vote")
    review = await submit(group, "Hiking, Lido, €20 each")
    assert list_causes(review) == {"Lido": "unavailable"}
    assert "asbestos" not in str(review)


async def test_long_items_are_scored_in_one_call() -> None:
    group = await Group.create(ana="", ben="I hate jazz.")
    world = group.world
    model = ScriptedModel(
        {"judgements": [make_judgement(1, 2), make_judgement(3, opposing=[1], basis="stated", rating=0)]}
    )
    world.dependencies = replace(world.dependencies, matcher=build_matcher(model))
    group.twins["ben"] = await world.twin("ben")
    facts = ["in the old town, a short walk from the station and the river"]
    review = await submit(group, "", items=[{"label": x, "facts": facts} for x in ("Hotel", "Market", "Blue Note")])
    assert list_objections(review) == [("Blue Note", "dislike")]


async def test_a_revision_keeps_the_length_of_a_stay(group: Group) -> None:
    hotel = TOTAL | {"label": "Hotel", "nights": 2, "sentences": [1]}
    first = await submit(group, "Hotel for two nights, €30 a head.", {"items": [hotel]})
    second = await submit(group, "As before.", {"kept": ["item-1"], "background": [1]}, revises=first.room_id)
    assert second.items[0].attributes.prices[0].nights == 2
