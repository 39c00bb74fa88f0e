"""What real twins tell their people about decisions."""

from copy import replace
from datetime import timedelta
from typing import Any

import pytest

from actors.representing.judging.conflicts import drop_plain_views
from negotiation.plan.conflicts import describe_closing, lies_ahead
from parley.attributes import Price
from parley.options import Expense, Facts, Task
from parley.profile.calendars import derive_event_uid
from parley.profile.food import Allergy
from parley.profile.scope import Scope
from parley.profile.work import Capacity
from parley.rooms.submissions import CloseRequested, Joined
from parley.testing import Call, Scenario, entry
from tests.fakes.judgements import judge_all
from tests.unit.privacy.group import Group, add_entry
from tests.unit.rating.decisions import (
    DINNER,
    WHEN,
    check,
    decide,
    import_appointment,
    make_list,
    open_room,
    vote,
)
from tests.unit.rating.fixtures import PEANUT, like

ALLERGY = "I am allergic to peanuts."


TICKET = Expense(label="ticket", price=Price(amount=80, currency="EUR", per="person"))
OPERA = {"name": "outing", "options": [{"text": "opera", "facts": Facts(costs=[TICKET])}, {"text": "walk"}]}
SENTENCES = {
    "I can't spend more than €30.": entry("price", amount=30, currency="EUR"),
    "I'm away on 12 June.": entry("unavailable", dates=["2026-06-12"]),
    "I'm away on 9 June.": entry("unavailable", dates=["2026-06-09"]),
}


def doubt_unknown_dish(call: Call) -> object:
    return judge_all(call.data, "unknown") if "Zorblax" in call.prompt else None


@pytest.fixture
async def group() -> Group:
    group = await Group.create(ana="", ben="", cy="")
    group.world.llm.play(Scenario(sentences=SENTENCES, answers={"Judgements": doubt_unknown_dish}))
    return group


async def tell(group: Group, person: str, message: str) -> str:
    [reply] = await group.world.chat(person, message)
    group.twins[person] = await group.world.twin(person)
    return reply


@pytest.mark.parametrize(
    ("listed", "remark", "kind"),
    [
        (DINNER, ALLERGY, "violated"),
        (DINNER, f"Keep this between us: {ALLERGY}", "violated"),
        (make_list("dinner", "Zorblax platter", "rice"), ALLERGY, "unknown"),
        (make_list("dinner", "rice", "peanut stew"), ALLERGY, None),
        (make_list("venue", "loft with stairs", "garden"), "I cannot do stairs.", "violated"),
        (OPERA, "I can't spend more than €30.", "violated"),
        (make_list("outing", "karaoke", "bowling"), "I hate karaoke.", "soft"),
        (make_list("outing", "karaoke", "bowling"), "I hate bowling.", None),
        (WHEN, "I'm away on 12 June.", "violated"),
        (WHEN, "I'm away on 9 June.", None),
    ],
)
async def test_news_is_checked_against_the_decision(group: Group, listed: Any, remark: str, kind: str | None) -> None:
    room = await decide(group, listed)
    assert await check(group, room) is None
    reply = await tell(group, "ana", remark)
    conflict = await check(group, room)
    assert "I have noted" in reply
    assert (conflict and conflict.causes[0].kind) == kind
    assert await check(group, room, "ben") is None


async def test_reopening_counts_a_constraint_against_the_earlier_vote(group: Group) -> None:
    room = await decide(group, WHEN, DINNER)
    await tell(group, "ana", ALLERGY)
    conflict = await check(group, room)
    assert conflict.describe().startswith("On “Which one?” the group chose “peanut stew”, which conflicts with “Allerg")
    await tell(group, "ana", ALLERGY)
    assert not (await check(group, room)).is_news(conflict.keys)
    await import_appointment(group)
    assert (await check(group, room)).is_news(conflict.keys)


async def test_what_was_accepted_is_no_conflict_when_it_is_repeated(group: Group) -> None:
    await tell(group, "ana", ALLERGY)
    room = await decide(group, DINNER)
    await tell(group, "ana", ALLERGY)
    assert (await group.get_history(room)).current.result.winner.label == "peanut stew"
    assert await check(group, room) is None


@pytest.mark.parametrize("optional", [(), ("ana",)])
async def test_an_appointment_conflicts_unless_it_is_the_decision_itself(group: Group, optional: Any) -> None:
    room = await decide(group, WHEN, optional=optional)
    await import_appointment(group, derive_event_uid(room, 1))
    assert await check(group, room) is None
    await import_appointment(group)
    conflict = await check(group, room)
    assert "“Audit” in your calendar" in conflict.describe()
    assert (conflict.causes[0].kind == "soft") == bool(optional)


@pytest.mark.parametrize(("lists", "is_told"), [((WHEN, DINNER), False), ((DINNER,), True)])
async def test_nobody_is_told_about_an_old_decision(group: Group, lists: Any, is_told: bool) -> None:
    room = await decide(group, *lists)
    clock = group.world.clock
    history = await group.get_history(room)
    closing = describe_closing(history, history.current)
    assert lies_ahead(closing, clock.now())
    assert not lies_ahead(closing, clock.advance(timedelta(days=31)))
    await tell(group, "ana", ALLERGY)
    assert bool(await check(group, room)) == is_told


async def test_a_latecomer_brings_their_constraints(group: Group) -> None:
    await tell(group, "cy", ALLERGY)
    room = await decide(group, DINNER, participants=("ana", "ben"))
    assert await check(group, room, "cy") is None
    await group.submit(room, Joined(person="cy", name="Cy"))
    assert (await check(group, room, "cy")).causes[0].kind == "violated"


async def test_a_latecomer_learns_that_the_meeting_is_at_a_time_that_they_lack(group: Group) -> None:
    room = await decide(group, WHEN, participants=("ana", "ben"))
    await group.submit(room, Joined(person="cy", name="Cy"))
    assert await check(group, room, "cy") is None
    await tell(group, "cy", "I'm away on 12 June.")
    assert (await check(group, room, "cy")).causes[0].kind == "violated"


async def test_a_new_limit_on_work_conflicts_with_ones_own_tasks() -> None:
    group = await Group.create(ana="I love painting.", ben="I love cooking.")
    hours = {"painting": 8, "cooking": 1}
    options = [{"text": name, "facts": Facts(tasks=[Task(label=name, hours=hours[name])])} for name in hours]
    tasks = [{"name": "tasks", "kind": "tasks", "options": options}]
    room = await group.decide(question="Who does what?", lists=tasks)
    for person in group.twins:
        await add_entry(group, person, Capacity(amount=2), disclosed=False)
    assert "painting" in (await check(group, room)).label
    assert await check(group, room, "ben") is None


@pytest.mark.parametrize(("remark", "label"), [(ALLERGY, "peanuts"), ("I am vegetarian.", None)])
async def test_a_menu_conflicts_only_by_what_cannot_be_avoided(group: Group, remark: str, label: str | None) -> None:
    dishes = ("peanuts", "steak", "rice")
    room = await open_room(group, make_list("menu", *dishes) | {"picks": 3})
    for person in ("ana", "ben"):
        await vote(group, room, person, *dishes)
    await group.submit(room, CloseRequested())
    await tell(group, "ana", remark)
    conflict = await check(group, room)
    assert (conflict and conflict.label) == label


@pytest.mark.parametrize("answer", ["Yes", "No"])
async def test_deciding_against_something_conflicts_with_nothing(group: Group, answer: str) -> None:
    room = await group.decide(
        question="Shall we?", lists=[make_list("cook peanut stew", "Yes", "No")], wait_for_people=True
    )
    for person in ("ana", "ben"):
        await vote(group, room, person, answer)
    await group.submit(room, CloseRequested())
    await tell(group, "ana", ALLERGY)
    assert bool(await check(group, room)) == (answer == "Yes")


async def test_a_check_passes_over_plain_views_but_not_over_exceptions(group: Group) -> None:
    await tell(group, "ana", f"{ALLERGY} I love chess. I hate opera.")
    profile = await group.twins["ana"].memory.profile()
    allergy, chess, opera = (next(x for x in profile.entries if word in x.key) for word in ("peanut", "chess", "opera"))
    others = [replace(chess, unused=True), replace(chess, scope=Scope(occasion="holidays"))]
    kept = drop_plain_views(replace(profile, entries=[allergy, chess, opera, *others])).entries
    assert kept == (allergy, opera, *others)


async def test_the_llm_is_asked_only_if_an_entry_is_new() -> None:
    group = await Group.create(ana=[Allergy(allergen="egg"), like("rice")], ben="")
    llm = await group.connect_llm()
    room = await decide(group, WHEN, DINNER)
    llm.calls.clear()
    await import_appointment(group)
    assert (len((await check(group, room)).causes), llm.list_prompts("Judgements")) == (1, [])

    await add_entry(group, "ana", PEANUT, disclosed=False)
    assert (len((await check(group, room)).causes), len(llm.list_prompts("Judgements"))) == (2, 1)
