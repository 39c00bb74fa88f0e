"""What real twins tell their people about decisions and votes, and which open rooms they have recounted."""

import asyncio
from datetime import timedelta
from typing import Any

import pytest

from actors.rating.conflicts import drop_plain_views
from actors.rating.evaluation import Evaluator
from negotiation.conflicts import RoomConflict, find_conflict, is_current
from parley.profile.calendars import derive_event_uid
from parley.profile.scope import Scope
from parley.rooms.submissions import CloseRequested, Joined, ProfileChanged, Reopened
from serving.projection.recounts import has_changed
from tests.unit.privacy.group import Group

FRIDAY = {"label": "Friday", "start": "2026-06-12T18:00:00Z", "end": "2026-06-12T20:00:00Z"}
SUNDAY = {"label": "Sunday", "start": "2026-06-14T18:00:00Z", "end": "2026-06-14T20:00:00Z"}
WHEN = {"name": "when", "options": [FRIDAY, SUNDAY]}
ALLERGY = "I'm allergic to peanuts."


def make_issue(name: str, *labels: str) -> dict[str, Any]:
    return {"name": name, "options": [{"label": label} for label in labels]}


DINNER = make_issue("dinner", "peanut stew", "rice")


@pytest.fixture
async def group() -> Group:
    return await Group.create(ana="", ben="", cy="")


async def tell(group: Group, person: str, message: str) -> str:
    [reply] = await group.world.chat(person, message)
    group.twins[person] = await group.world.twin(person)
    return reply


async def vote(group: Group, room: str, person: str, *labels: str, score: int = 5) -> None:
    paper = await group.get_paper(room)
    await group.submit(room, paper.parse_vote(person, None, dict.fromkeys(labels, score)), reopen=False)


async def open_room(group: Group, *issues: dict[str, Any], **terms: Any) -> str:
    return await group.decide(question="Which one?", issues=issues, wait_for_people=True, mode="poll", **terms)


async def decide(group: Group, *issues: dict[str, Any], **terms: Any) -> str:
    """Open a room, let Ana and Ben vote for each issue's first option, close it, and return its ID."""
    room = await open_room(group, *issues, **terms)
    for person in ("ana", "ben"):
        await vote(group, room, person, *(issue["options"][0]["label"] for issue in issues))
    assert (await group.submit(room, CloseRequested())).winner
    return room


async def check(group: Group, room: str, person: str = "ana") -> RoomConflict | None:
    history = await group.get_history(room)
    return await find_conflict(history, person, group.twins[person].find_conflicts, group.world.clock.now())


async def import_appointment(group: Group, uid: str = "audit") -> None:
    event = f"UID:{uid}\nSUMMARY:Audit\nDTSTART:20260612T180000Z\nDTEND:20260612T200000Z"
    text = f"BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\n{event}\nEND:VEVENT\nEND:VCALENDAR\n"
    await group.world.upload("ana", "work.ics", text, shared=False)


@pytest.mark.parametrize(
    ("issue", "remark", "kind"),
    [
        (DINNER, ALLERGY, "violated"),
        (DINNER, f"Keep this between us: {ALLERGY}", "violated"),
        (make_issue("dinner", "Zorblax platter", "rice"), ALLERGY, "unknown"),
        (make_issue("dinner", "rice", "peanut stew"), ALLERGY, None),
        (make_issue("venue", "loft with stairs", "garden"), "I use a wheelchair.", "violated"),
        (make_issue("outing", "opera, €80 each", "walk"), "I can't spend more than €30.", "violated"),
        (make_issue("outing", "karaoke", "bowling"), "I hate karaoke.", "soft"),
        (make_issue("outing", "karaoke", "bowling"), "I hate bowling.", None),
        (WHEN, "I'm away on 12 June.", "violated"),
        (WHEN, "I'm away on 9 June.", None),
    ],
)
async def test_news_is_checked_against_the_decision(group: Group, issue: Any, remark: str, kind: str | None) -> None:
    room = await decide(group, issue)
    assert await check(group, room) is None
    reply = await tell(group, "ana", remark)
    conflict = await check(group, room)
    assert "Recorded" in reply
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
    assert "rice" in (await group.submit(room, Reopened(person="ana"))).winner.label
    for person in ("ana", "ben"):
        if (await group.get_history(room)).status == "open":
            await vote(group, room, person, SUNDAY["label"], "rice")
    assert "rice" in (await group.read(room, "ana")).winner
    assert await check(group, room) is None


async def test_a_vote_conflicts_until_its_person_confirms_it(group: Group) -> None:
    room = await open_room(group, DINNER)
    await vote(group, room, "ana", "peanut stew")
    for person in ("ana", "ben"):
        await tell(group, person, ALLERGY)
    assert await check(group, room, "ben") is None
    await group.submit(room, ProfileChanged(person="ana"))
    assert "you voted for “peanut stew”" in (await check(group, room)).describe()
    await vote(group, room, "ana", "peanut stew")
    assert await check(group, room) is None


async def test_what_was_accepted_is_no_conflict_when_it_is_repeated(group: Group) -> None:
    await tell(group, "ana", ALLERGY)
    room = await decide(group, DINNER)
    await tell(group, "ana", ALLERGY)
    assert (await group.get_history(room)).current.result.winner.label == "peanut stew"
    assert await check(group, room) is None


@pytest.mark.parametrize("optional", [(), ("ana",)])
async def test_an_appointment_conflicts_unless_it_is_the_decision_itself(group: Group, optional: Any) -> None:
    room = await decide(group, WHEN, optional=optional)
    await import_appointment(group, derive_event_uid(room, "when", 1))
    assert await check(group, room) is None
    await import_appointment(group)
    conflict = await check(group, room)
    assert "“Audit” in your calendar" in conflict.describe()
    assert conflict.is_hard == (not optional)


@pytest.mark.parametrize(("issues", "entitles"), [((WHEN, DINNER), False), ((DINNER,), True)])
async def test_nobody_is_told_about_an_old_decision(group: Group, issues: Any, entitles: bool) -> None:
    room = await decide(group, *issues)
    clock = group.world.clock
    assert is_current(await group.get_history(room), clock.now())
    assert not is_current(await group.get_history(room), clock.advance(timedelta(days=31)))
    await tell(group, "ana", ALLERGY)
    assert bool(await check(group, room)) == entitles


async def test_a_latecomer_brings_their_constraints(group: Group) -> None:
    await tell(group, "cy", ALLERGY)
    room = await decide(group, DINNER, participants=("ana", "ben"))
    assert await check(group, room, "cy") is None
    await group.submit(room, Joined(person="cy", name="Cy"), reopen=False)
    assert (await check(group, room, "cy")).is_hard


async def test_a_new_limit_on_work_conflicts_with_ones_own_tasks() -> None:
    group = await Group.create(ana="I love painting.", ben="I love cooking.")
    tasks = [{"name": name, "kind": "assignment", "hours": hours} for name, hours in (("painting", 8), ("cooking", 1))]
    room = await group.decide(question="Who does what?", issues=tasks)
    for person in group.twins:
        await tell(group, person, "I can only work 2 hours a week.")
    assert "painting" in (await check(group, room)).label
    assert await check(group, room, "ben") is None


DAY_AND_HOUR = (make_issue("day", "12 June"), make_issue("hour", "10:00", "19:00"))


async def test_a_day_and_an_hour_are_checked_together(group: Group) -> None:
    room = await decide(group, DAY_AND_HOUR[0], make_issue("hour", "19:00", "10:00"))
    await import_appointment(group)
    assert (await check(group, room)).is_hard


@pytest.mark.parametrize(
    ("issues", "remark", "recounts"),
    [
        ((DINNER,), ALLERGY, True),
        ((DINNER,), "I love rice.", True),
        ((DINNER,), "I love jazz. I'm away on 12 June.", False),
        ((make_issue("dinner", "Zorblax platter", "rice"),), ALLERGY, True),
        (DAY_AND_HOUR, "I'm busy on 12 June from 10:00 to 11:00.", True),
    ],
)
async def test_only_relevant_news_recounts_an_open_room(group: Group, issues: Any, remark: str, recounts: bool) -> None:
    history = await group.get_history(await open_room(group, *issues))
    await tell(group, "ana", remark)
    ballot = await group.twins["ana"].preview_ballot(history.build_proposal(history.current))
    assert has_changed(history.current.ballots["ana"], ballot) is recounts


@pytest.mark.parametrize(("remark", "label"), [(ALLERGY, "peanuts"), ("I'm vegetarian.", None)])
async def test_a_menu_conflicts_only_by_what_cannot_be_avoided(group: Group, remark: str, label: str | None) -> None:
    dishes = ("peanuts", "steak", "rice")
    room = await open_room(group, make_issue("menu", *dishes) | {"kind": "subset"})
    for person in ("ana", "ben"):
        await vote(group, room, person, *dishes)
    await group.submit(room, CloseRequested())
    await tell(group, "ana", remark)
    conflict = await check(group, room)
    assert (conflict and conflict.label) == label


@pytest.mark.parametrize("answer", ["yes", "no"])
async def test_deciding_against_something_conflicts_with_nothing(group: Group, answer: str) -> None:
    room = await group.decide(question="Shall we cook peanut stew?", issues=(), wait_for_people=True)
    for person in ("ana", "ben"):
        await vote(group, room, person, answer)
    await group.submit(room, CloseRequested())
    await tell(group, "ana", ALLERGY)
    assert bool(await check(group, room)) == (answer == "yes")


async def test_simultaneous_checks_of_a_room_share_one_judgement(group: Group, monkeypatch: pytest.MonkeyPatch) -> None:
    room = await decide(group, DINNER)
    await tell(group, "ana", ALLERGY)
    evaluate = Evaluator.evaluate
    requests = []

    async def record(*request: Any) -> Any:
        requests.append(request)
        await asyncio.sleep(0)
        return await evaluate(*request)

    monkeypatch.setattr(Evaluator, "evaluate", record)
    assert all(await asyncio.gather(check(group, room), check(group, room)))
    assert len(requests) == 1


async def test_a_check_passes_over_plain_views_but_not_over_exceptions(group: Group) -> None:
    await tell(group, "ana", f"{ALLERGY} I love chess. I hate opera.")
    profile = await group.twins["ana"].memory.profile()
    allergy, chess, opera = (next(x for x in profile.entries if word in x.key) for word in ("peanut", "chess", "opera"))
    others = [chess.replace(unused=True), chess.replace(scope=Scope(occasion="holidays"))]
    kept = drop_plain_views(profile.replace(entries=[allergy, chess, opera, *others])).entries
    assert kept == (allergy, opera, *others)
