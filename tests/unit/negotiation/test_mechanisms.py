"""The audit of vetoes and assignments, each through a whole room."""

from collections.abc import Sequence
from datetime import timedelta
from itertools import product
from random import Random
from typing import Any

import pytest

from negotiation.shared.opinions import Opinions
from negotiation.shared.tasks.planning import plan_tasks
from parley.events.twin import Corrected, Forgotten
from parley.profile.calendars import Busy
from parley.profile.tastes import Preference
from parley.rooms.ballots import Rating
from scenarios.simulation.games import Delegate, build_dealbreaker, build_issues, build_utility_table
from scenarios.simulation.policy import INVENTED_VETO, Liar
from scenarios.simulation.room import (
    NOW,
    RoomRun,
    SimulatedParticipant,
    build_profile_event,
    build_stored_event,
    simulate_room,
)
from tests.fakes.room_people import make_config, read_record

HOUR = timedelta(hours=1)


def voter(person: str, *points: float) -> Delegate:
    return Delegate(person, build_utility_table([points]), scale=5)


async def room(first: Delegate, *others: SimulatedParticipant, **terms: Any) -> RoomRun:
    return await simulate_room([first, *others], **{"issues": build_issues(first), **terms})


# --- the audit

EVIDENCE = {
    "dealbreaker": build_profile_event("eve", "1", build_dealbreaker("A 0")),
    "dealbreaker about something else": build_profile_event("eve", "6", build_dealbreaker("A 1")),
    "appointment": build_profile_event("eve", "2", Busy(start=NOW + HOUR, end=NOW + 2 * HOUR, title="Dentist")),
    "appointment at another time": build_profile_event("eve", "3", Busy(start=NOW, end=NOW + HOUR, title="Dentist")),
    "mere dislike": build_profile_event(
        "eve", "4", build_dealbreaker("A 0").model_copy(update={"value": Preference(subject="A 0", score=-1)})
    ),
    "another's dealbreaker": build_profile_event("ana", "5", build_dealbreaker("A 0")),
}


@pytest.mark.parametrize("cited", [*EVIDENCE, INVENTED_VETO.evidence_id, "no-id"])
async def test_veto_needs_a_hard_constraint_of_its_person(cited: str) -> None:
    eve = voter("eve", 2, 3)
    eve.memory += [build_stored_event(event, NOW) for event in EVIDENCE.values()]
    veto = INVENTED_VETO.model_copy(update={"evidence_id": str(EVIDENCE[cited].id) if cited in EVIDENCE else cited})

    def lie(ratings: Sequence[Rating]) -> list[Rating]:
        return [rating.model_copy(update={"veto": veto if rating.score == 2 else None}) for rating in ratings]

    hours = [{"label": str(at), "start": NOW + (at + 1) * HOUR, "end": NOW + (at + 2) * HOUR} for at in (0, 1)]
    result = await room(
        voter("ana", 5, 1), voter("ben", 5, 1), Liar(eve, lie), issues=[{"name": "A", "options": hours}]
    )
    counts = cited.startswith(("dealbreaker", "appointment"))
    assert result.picks == {"A": "1" if counts else "0"}
    assert result.result.provisional is not counts


@pytest.mark.parametrize(
    ("since", "counts"),
    [("ids", False), ("ids restores", True), ("not_any_more stronger", False), ("not_any_more confirm", True)],
)
async def test_retracted_constraint_does_not_veto(since: str, counts: bool) -> None:
    eve = voter("eve", 2, 3)
    eve.rule_out("A", "0")
    [entry] = eve.memory
    for word in since.split():
        ids = [str(entry.id)]
        event = Forgotten(**{word: ids}) if "ids" in since else Corrected(ids=ids, change=word)
        eve.memory.append(entry.replace(key=word, event=event))
    assert (await room(voter("ana", 5, 1), voter("ben", 5, 1), eve)).picks == {"A": "1" if counts else "0"}


@pytest.mark.parametrize("said_before", [False, True])
async def test_late_veto_counts_and_dates_from_its_first_statement(said_before: bool) -> None:
    eve = voter("eve", 2, 3)
    eve.rule_out("A", "0")
    eve.memory += [build_stored_event(EVIDENCE["dealbreaker"], NOW - 2 * HOUR)] * said_before
    result = await room(voter("ana", 5, 1), voter("ben", 5, 1), eve, now=NOW - HOUR)
    since = result.history.current.ballots["eve"].vetoed_since
    assert (result.picks, since > NOW - HOUR) == ({"A": "1"}, not said_before)


# --- assign


def tasks(people: Sequence[str], **hours: float) -> list[dict[str, object]]:
    return [
        {"name": name, "kind": "assignment", "hours": hour, "options": [{"id": who, "label": who} for who in people]}
        for name, hour in hours.items()
    ]


def worker(person: str, people: Sequence[str], **skills: float) -> Delegate:
    table = {task: dict.fromkeys(people, 2.5) | {person: skill} for task, skill in skills.items()}
    return Delegate(person, table, scale=5)


PAIR = ("ana", "ben")
WORK = {"issues": tasks(PAIR, site=6, logo=3, post=1)}
WORKERS = worker("ana", PAIR, site=5, logo=4, post=4), worker("ben", PAIR, site=1, logo=2, post=2)


async def test_assignment_respects_hours() -> None:
    result = await simulate_room(WORKERS, hours={"ana": 7}, **WORK)
    assert result.picks == {"site": "ana", "logo": "ben", "post": "ana"}


async def test_infeasible_assignment_reports_least_overtime() -> None:
    run = await simulate_room(WORKERS, hours={"ana": 5, "ben": 4}, **WORK)
    assert (run.picks, run.result.outcome) == (None, "all_vetoed")
    assert "everybody had 1 h more" in read_record(run.events)


@pytest.mark.parametrize("seed", range(12))
async def test_assignment_respects_task_count_limits(seed: int) -> None:
    rng = Random(seed)
    people = ("ana", "ben", "cem")
    hours = dict.fromkeys("abcdefg"[: rng.randint(2, 7)], 1.0)
    fewest, most = rng.choice([(None, 1), (None, 2), (1, None), (2, None), (1, 2)])
    workers = [worker(person, people, **dict.fromkeys(hours, 5 * (person == "ana"))) for person in people]
    result = await simulate_room(
        workers, issues=tasks(people, **hours), rules={"min_tasks_each": fewest, "max_tasks_each": most}
    )
    allowed = range(fewest or 0, (most or len(hours)) + 1)
    if 3 * allowed.start <= len(hours) <= 3 * allowed[-1]:
        assert result.picks
        assert all(list(result.picks.values()).count(person) in allowed for person in people)
    else:
        assert "do not fit into the limits on tasks per person" in read_record(result.events)


async def test_a_task_without_hours_is_unknown_against_the_planners_limit() -> None:
    issues = [*tasks(PAIR, site=6, logo=3), {"name": "post", "options": [{"id": who, "label": who} for who in PAIR]}]
    result = (await simulate_room(WORKERS, issues=issues, hours={"ana": 6})).result
    assert (result.provisional, result.questions[0].person, result.questions[0].issue) == (True, "ana", "post")


async def test_two_tasks_at_one_time_go_to_two_people() -> None:
    options = [{"label": who, "start": NOW + HOUR, "end": NOW + 2 * HOUR} for who in PAIR]
    both = [{"name": name, "options": options} for name in ("bar", "door")]
    result = await simulate_room([worker("ana", PAIR, bar=5, door=4), worker("ben", PAIR, bar=1, door=1)], issues=both)
    assert result.picks == {"bar": "ana", "door": "ben"}


@pytest.mark.parametrize("seed", range(10))
async def test_assignment_matches_brute_force(seed: int) -> None:
    rng = Random(seed)
    people = ("ana", "ben", "cleo")
    efforts = {task: rng.randint(1, 4) for task in "vwxyz"}
    hours = {person: rng.randint(3, 7) for person in people}
    skills = {person: {task: rng.uniform(0, 5) for task in efforts} for person in people}
    proposal = make_config(people, {"issues": tasks(people, **efforts), "hours": hours}).proposal
    ballots = {person: await worker(person, people, **skills[person]).cast_ballot(proposal) for person in people}

    def load(split: dict[str, str], person: str) -> int:
        return sum(efforts[task] for task in split if split[task] == person)

    def objective(split: dict[str, str]) -> float:
        price = sum(0.3 * (5 * load(split, person) / sum(efforts.values())) ** 2 for person in people)
        return sum(skills[who][task] for task, who in split.items()) - price

    splits = (dict(zip(efforts, assignees, strict=True)) for assignees in product(people, repeat=5))
    feasible = [split for split in splits if all(load(split, person) <= hours[person] for person in people)]
    found = plan_tasks(Opinions(proposal, ballots), keep=3).found
    assert [{choice.issue: choice.candidates[0].id for choice in one} for one in found] == sorted(
        feasible, key=objective
    )[:-4:-1]
