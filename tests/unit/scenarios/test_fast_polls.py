"""The fast path for polls gives the live room's results, or declines."""

import asyncio
from collections.abc import Sequence
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from negotiation.tally.registry import list_rules
from scenarios.simulation.delegate import Delegate
from scenarios.simulation.games import build_issues, build_utility_table, generate_game
from scenarios.simulation.liars import LIES, Liar, Persuader, exaggerate
from scenarios.simulation.poll import PollRun, simulate_poll
from scenarios.simulation.room import SimulatedParticipant, simulate_room

TABLE = build_utility_table([[0, 1, 2]])
SMALL_POOLS, COMPOSED_POOLS = [(2,), (4,), (2, 3), (4, 4)], [(17,), (3, 6), (3, 3, 3), (2, 4, 5)]


async def compare_with_live_room(honest: Sequence[Delegate], lie: str | None = None, **fields: Any) -> PollRun:
    people = [Liar(honest[0], LIES[lie]) if lie else honest[0], *honest[1:]]
    fields |= {"mode": "poll", "issues": build_issues(honest[0])}
    fast, live = simulate_poll(people, **fields), await simulate_room(people, **fields)
    assert fast is not None
    assert (fast.outcome, fast.winner, fast.messages) == (live.verdict.outcome, live.verdict.winner, live.messages)
    assert {
        voter: [(option.id, fast.scores[row, at], fast.vetoes[row, at]) for at, option in enumerate(fast.options)]
        for row, voter in enumerate(fast.voters)
    } == {
        voter: [(each.option, each.score, each.veto is not None) for each in ballot.stances]
        for voter, ballot in live.ballots.items()
    }
    proposal = live.proposal
    assert fast.utilities == [
        (await each.vote(proposal, [fast.winner])).stances[0].score / 5 if fast.winner else 0 for each in honest
    ]
    return fast


@st.composite
def delegates(draw: st.DrawFn, person: str, sizes: Sequence[int]) -> Delegate:
    """Few distinct points cause ties. A 1 on a scale of 2 is no opinion."""
    points = draw(st.sampled_from([st.integers(0, 2), st.floats(0, 2, width=16), st.just(1), st.just(0)]))
    table = build_utility_table([[draw(points) for _ in range(size)] for size in sizes])
    delegate = Delegate(person, table, scale=draw(st.sampled_from([2, None])))
    for pick in draw(st.lists(st.sampled_from([(issue, id) for issue in table for id in table[issue]]), max_size=2)):
        delegate.rule_out(*pick)
    return delegate


@pytest.mark.parametrize("rule", [*list_rules(), "examples.studies.nash:nash_product"])
@settings(max_examples=25, deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])
@given(data=st.data())
def test_fast_poll_equals_live_room(rule: str, data: st.DataObject) -> None:
    sizes = data.draw(st.sampled_from(SMALL_POOLS + ([] if rule == "least_cost" else COMPOSED_POOLS)))
    names = data.draw(st.lists(st.sampled_from(["p10", "p2", "ana", "zoe", "ben"]), min_size=2, unique=True))
    comparison = compare_with_live_room(
        [data.draw(delegates(name, sizes)) for name in names],
        lie=data.draw(st.none() | st.sampled_from(list(LIES))),
        absent=data.draw(st.just([]) | st.lists(st.sampled_from(names), max_size=len(names) - 1)),
        quorum=data.draw(st.none() | st.integers(1, len(names))),
        disclosure=data.draw(st.sampled_from(["reasons", "totals"])),
        seed=data.draw(st.integers(0, 2**32)),
        rule=rule,
    )
    asyncio.run(comparison)


@pytest.mark.parametrize(("size", "lie"), [(24, None), *((5, lie) for lie in LIES)])
async def test_random_games_equal_live_room(size: int, lie: str | None) -> None:
    await compare_with_live_room(generate_game(size, 1, 0).build_delegates(), lie, seed=0)


@pytest.mark.parametrize(
    ("ballots", "absent", "outcome"),
    [
        ("20 20 11 11", [], "decided"),
        ("20 02", [], "tied"),
        ("20 11 11", [], "decided_by_few"),
        ("11 11", [], "no_opinion"),
        ("11 11", ["p1"], "no_quorum"),
        ("20 11 20", ["p2"], "no_quorum"),
        ("2x x2", [], "all_vetoed"),
    ],
)
async def test_every_outcome_equals_live_room(ballots: str, absent: list[str], outcome: str) -> None:
    people: list[Delegate] = []
    for number, marks in enumerate(ballots.split()):
        people.append(Delegate(f"p{number}", build_utility_table([[*map(int, marks.replace("x", "0"))]]), scale=2))
        if "x" in marks:
            people[-1].rule_out("A", str(marks.index("x")))
    assert (await compare_with_live_room(people, absent=absent, seed=0)).outcome == outcome


@pytest.mark.parametrize(
    ("first", "fields"),
    [
        (Delegate("ana", TABLE), {"mode": "deliberate"}),
        (Delegate("ana", TABLE), {"may_split": True}),
        (Delegate("ana", TABLE), {"electorate": ["ben"]}),
        (Delegate("ana", TABLE), {"seed": None}),
        (Delegate("ana", TABLE), {"absent": ["ana", "ben"]}),
        (Delegate("ana", TABLE, threshold=1), {}),
        (Delegate("ana", build_utility_table([[0, 1]])), {}),
        (Liar(Delegate("ana", TABLE), exaggerate, to_the_mediator=False), {}),
        (Persuader(Delegate("ana", TABLE), "Trust me.", exaggerate), {}),
    ],
)
def test_other_rooms_are_declined(first: SimulatedParticipant, fields: dict[str, Any]) -> None:
    ben = Delegate("ben", TABLE)
    request: dict[str, Any] = {"mode": "poll", "seed": 0, "issues": build_issues(ben)}
    assert simulate_poll([Delegate("ana", TABLE), ben], **request) is not None
    assert simulate_poll([first, ben], **request | fields) is None
