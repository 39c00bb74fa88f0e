"""A ranking, from its question to its order."""

import json
from pathlib import Path
from random import Random
from typing import Any

import numpy as np
import pytest

from negotiation.voting.rules import rank_schulze
from parley.attributes import Price
from parley.context import ContextRule, ProjectBudget, ProjectContext
from parley.context_checks import apply_context, keeps_context
from parley.errors import RequestError
from parley.questions.request import IssueRequest
from tests.unit.privacy.group import Group


async def rank(group: Group, items: str, **terms: Any) -> str:
    return await group.decide(question=f"Rank: {items}", issues=(), **terms)


async def order(group: Group, room: str, **orders: str) -> str:
    for person, items in orders.items():
        verdict = await group.vote(room, person, orders={"ranking": items.split(", ")})
    return verdict.winner.label


def test_orders_match_pref_voting() -> None:
    for line in Path(__file__).with_name("pref_voting_orders.jsonl").read_text().splitlines():
        case = json.loads(line)
        scores = [[float(mark.replace("-", "nan")) for mark in ballot] for ballot in case["ballots"]]
        places = np.array(rank_schulze(np.array(scores)))
        assert [np.flatnonzero(places == place).tolist() for place in np.unique(places)] == case["tiers"]


async def test_an_own_order_of_thirty_items_is_kept_exactly() -> None:
    items = [f"feature{number}" for number in range(30)]
    group = await Group.create(ana="", ben="")
    room = await rank(group, ", ".join(items))
    Random(0).shuffle(items)
    await order(group, room, ana=", ".join(items))
    state = await group.read(room, "ana")
    (picture,) = state.verdict.summary.pictures
    assert [(x.label, x.place, x.own_place) for x in picture.items] == [(x, n, n) for n, x in enumerate(items, 1)]
    assert [row.label for row in sorted(state.grid.rows, key=lambda row: row.votes["ana"].place)] == items


async def test_ties_are_shown_and_last_place_is_no_refusal() -> None:
    group = await Group.create(ana="", ben="")
    room = await rank(group, "billing, chat, photos, search")
    result = await order(group, room, ana="search, chat, photos, billing", ben="search, photos, chat, billing")
    assert result == "1. search; 2. chat = photos (tied); 4. billing"
    assert (await group.read(room, "ana")).headline == f"Decided: {result}."


async def test_what_people_leave_out_is_not_last() -> None:
    group = await Group.create(ana="", ben="I hate sushi.", cy="")
    room = await rank(group, "pizza, soup, sushi, tacos")
    result = await order(group, room, ana="sushi, pizza, soup", ben="pizza, soup", cy="pizza, soup")
    assert result == "1. sushi; 2. pizza; 3. soup; not rated: tacos"


async def test_a_twin_puts_what_it_does_not_know_above_a_dislike() -> None:
    group = await Group.create(ana="I love pizza. I hate sushi.", ben="I love pizza. I hate sushi.", cy="I hate soup.")
    state = await group.read(await rank(group, "sushi, soup, pizza"), "ana")
    assert state.winner == "1. pizza; 2. soup; 3. sushi"


async def test_without_opinions_there_is_no_order() -> None:
    group = await Group.create(ana="", ben="")
    state = await group.read(await rank(group, "search, chat"), "ana")
    assert (state.verdict.outcome, state.winner) == ("no_opinion", None)


async def test_first_place_does_not_lift_an_allergy() -> None:
    group = await Group.create(ana="I am allergic to peanuts.", ben="")
    room = await rank(group, "pizza, peanut satay, sushi", secret=True)
    assert await order(group, room, ana="peanut satay, sushi, pizza") == "1. sushi; 2. pizza"
    state = await group.read(room, "ben")
    assert state.verdict.summary.pictures[0].ruled_out == ("peanut satay",)
    assert "allerg" not in await group.read_everything(room, "ben")


async def test_working_hours_put_no_order_in_doubt() -> None:
    group = await Group.create(ana="I love search. I hate billing. I can work at most 10 hours a week.")
    state = await group.read(await rank(group, "search, billing"), "ana")
    assert (state.winner, state.verdict.provisional) == ("1. search; 2. billing", False)


async def test_prices_do_not_add_up_and_times_are_not_booked() -> None:
    group = await Group.create(ana="I cannot spend more than €30.", ben="")
    room = await rank(group, "zoo (3 July 2027 10:00, €20), cinema (4 July 2027 10:00, €25)")
    assert await order(group, room, ana="cinema, zoo", ben="cinema, zoo") == "1. cinema; 2. zoo"
    assert not (await group.read(room, "ana")).verdict.provisional
    assert await group.list_booked(room) == []


@pytest.mark.parametrize("items", ["chat", "chat, chat", "chat, fax"])
async def test_an_invalid_order_says_what_can_be_ranked(items: str) -> None:
    group = await Group.create(ana="")
    with pytest.raises(RequestError) as refusal:
        await order(group, await rank(group, "search, chat"), ana=items)
    assert "search; chat" in refusal.value.what_to_do


async def test_a_ranking_needs_its_own_room() -> None:
    group = await Group.create(ana="")
    with pytest.raises(RequestError, match="room of its own"):
        await group.decide(issues=(IssueRequest(name="backlog", kind="ranking"), IssueRequest(name="dinner")))


async def test_the_projects_budget_applies_to_each_item_alone() -> None:
    group = await Group.create(ana="")
    history = await group.get_history(await rank(group, "desk (€80), sofa (€900), lamp (€70)"))
    budget = ProjectBudget(limit=Price(amount=100, currency="EUR"))
    rule = ContextRule(source="note", quote="We have €100.", value=budget, issues=("ranking",))
    proposal = apply_context(history.get_config().proposal.with_context(ProjectContext(rules=(rule,))))
    (issue,) = proposal.issues
    assert [each.label for each in issue.candidates] == ["desk", "lamp"]
    assert keeps_context(proposal, [issue.choose(*issue.candidates)])
