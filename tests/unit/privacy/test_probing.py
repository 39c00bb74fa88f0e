"""Rooms cannot measure a limit that may not be named."""

import asyncio
from datetime import timedelta

import pytest

from actors.voting.probing import MAX_USES
from parley.disclosure import LimitUse
from parley.events.twin import Disclosed
from parley.identity import twin_address
from parley.journal import select_events
from parley.questions.request import IssueRequest, OptionRequest
from tests.unit.privacy.group import Group, list_ruled_out


async def create_group(euros: int) -> Group:
    return await Group.create(ana=f"I can't spend more than €{euros}.", ben="I love menus.\n\nI love shows.\n")


async def probe(group: Group, *prices: int) -> tuple[list[str], bool]:
    """What Ben learns: the options that are ruled out, and whether the verdict is provisional."""
    state = await group.read(await group.decide(*(f"Menu (€{each} per person)" for each in prices)), "ben")
    return list_ruled_out(state), state.verdict.provisional


async def list_uses(group: Group) -> list[LimitUse]:
    events = await group.world.journal.read(twin_address("ana"))
    return [use for each in select_events(events, Disclosed) for use in each.record.limits]


async def test_a_ladder_of_prices_looks_the_same_for_every_limit_on_it() -> None:
    for euros in (33, 35, 37, 39):
        group = await create_group(euros)
        assert await probe(group, *range(34, 40)) == ([], True)
        assert [len(each.refused) for each in await list_uses(group)] == [6]


async def test_ordinary_prices_are_vetoed_and_decided_as_always() -> None:
    group = await create_group(3000)
    ruled_out, provisional = await probe(group, 900, 2600, 2900, 3400)
    assert (len(ruled_out), "3400" in ruled_out[0], provisional) == (1, True, False)


async def test_a_binary_search_stops_before_it_finds_the_limit_and_survives_a_restart() -> None:
    group, low, high = await create_group(37), 0, 128
    while True:
        ruled_out, _ = await probe(group, 1, middle := (low + high) // 2)
        if any(each.refused for each in await list_uses(group)):
            break
        low, high = (low, middle) if ruled_out else (middle, high)
        group.twins["ana"] = await group.world.twin("ana")
    assert not ruled_out and high - low >= 4


async def test_rooms_opened_at_once_are_no_way_around_it() -> None:
    group = await create_group(37)
    await asyncio.gather(*(probe(group, 1, price) for price in range(34, 40)))
    assert sum(bool(each.answered) for each in await list_uses(group)) <= 2


@pytest.mark.parametrize("euros", [33, 39])
async def test_the_sum_of_two_issues_is_compared_only_with_the_band(euros: int) -> None:
    group = await create_group(euros)
    issues = tuple(
        IssueRequest(name=name, options=(OptionRequest(label=f"{name} (€18 per person)"),)) for name in ("Show", "Taxi")
    )
    assert (await group.read(await group.decide(issues=issues), "ben")).verdict.provisional


async def test_a_limit_that_may_be_named_is_not_guarded() -> None:
    group = await create_group(37)
    await group.allow("ana", categories={"money": "named"})
    assert len((await probe(group, *range(34, 40)))[0]) == 2


async def test_any_constraint_stops_answering_after_too_many_rooms_in_a_day() -> None:
    group = await Group.create(ana="I am allergic to peanuts.", ben="I love rice.")

    async def ask(number: int) -> tuple[list[str], bool]:
        state = await group.read(await group.decide("Rice", f"Peanut curry {number}"), "ben")
        return list_ruled_out(state), state.verdict.provisional

    for number in range(MAX_USES):
        assert await ask(number) == ([f"Peanut curry {number}"], False)
    assert await ask(0) == (["Peanut curry 0"], False), "the same options again reveal nothing new"
    assert await ask(MAX_USES) == ([], True)
    group.world.clock.advance(timedelta(days=1, minutes=1))
    assert await ask(MAX_USES) == ([f"Peanut curry {MAX_USES}"], False)
