"""Polls that real twins decide, and the conflicts that they find later."""

from typing import Any

from negotiation.plan.conflicts import RoomConflict, find_conflict
from parley.options import Facts, Meeting
from parley.rooms.submissions import CloseRequested
from tests.unit.privacy.group import Group


def make_evening(label: str, day: int) -> dict[str, Any]:
    meeting = Meeting(label=label, start=f"2026-06-{day}T18:00:00Z", end=f"2026-06-{day}T20:00:00Z")
    return {"text": label, "facts": Facts(meetings=[meeting])}


WHEN = {"name": "when", "options": [make_evening("Friday", 12), make_evening("Sunday", 14)]}


def make_list(name: str, *labels: str) -> dict[str, Any]:
    return {"name": name, "options": [{"text": label} for label in labels]}


def mark_changes(listed: dict[str, Any]) -> dict[str, Any]:
    """Return a list whose organiser has marked every option as a change of the plan."""
    return listed | {"changes": [option if isinstance(option, str) else option["text"] for option in listed["options"]]}


DINNER = make_list("dinner", "peanut stew", "rice")


async def vote(group: Group, room: str, person: str, *labels: str) -> None:
    await group.vote(room, person, answers=dict.fromkeys(labels, "yes"))


async def open_room(group: Group, *lists: dict[str, Any], **terms: Any) -> str:
    return await group.decide(question="Which one?", lists=lists, wait_for_people=True, mode="poll", **terms)


async def decide(group: Group, *lists: dict[str, Any], **terms: Any) -> str:
    """Open a room, let Ana and Ben vote for each list's first option, close it, and return its ID."""
    room = await open_room(group, *lists, **terms)
    for person in ("ana", "ben"):
        await vote(group, room, person, *(listed["options"][0]["text"] for listed in lists))
    assert (await group.submit(room, CloseRequested())).winner
    return room


async def check(group: Group, room: str, person: str = "ana") -> RoomConflict | None:
    history = await group.get_history(room)
    decision = (await group.world.read_plan()).find_decision(room)
    return await find_conflict(history, decision, person, group.twins[person].conflicts.find_conflicts)


async def import_appointment(group: Group, uid: str = "audit") -> None:
    event = f"UID:{uid}\nSUMMARY:Audit\nDTSTART:20260612T180000Z\nDTEND:20260612T200000Z"
    text = f"BEGIN:VCALENDAR\nVERSION:2.0\nBEGIN:VEVENT\n{event}\nEND:VEVENT\nEND:VCALENDAR\n"
    await group.world.upload("ana", "work.ics", text, shared=False)
