"""Split a list of tasks among people whose checks the test gives."""

from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime
from random import Random
from typing import Any

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.poll.tasks.split import Split, split_tasks
from negotiation.questions.lists import take_as_given
from parley.options import Facts, Meeting, Task
from parley.profile.hours import WorkingHours
from parley.rooms.question import RoomQuestion
from parley.rooms.requests import ListRequest, OptionRequest
from parley.rooms.verdicts import Breach, TwinVerdicts, Verdict, WorkLimits
from parley.schedule import Period

NOW = datetime(2026, 6, 1, 9, tzinfo=UTC)
TEN_DAYS = Period(start=date(2026, 6, 11), end=date(2026, 6, 20))


def task(label: str, hours: float | None = None, shift: Meeting | None = None, **fields: Any) -> OptionRequest:
    facts = Facts(tasks=[Task(label=label, hours=hours, **fields)], meetings=[shift] if shift else [])
    return OptionRequest(text=label, facts=facts)


def ask(*tasks: OptionRequest, people: Sequence[str] = ("ana", "ben"), **terms: Any) -> RoomQuestion:
    listed = ListRequest(name="tasks", kind="tasks", options=tasks)
    request = RoomRequest(project="club", question="Who does what?", participants=people, lists=[listed], **terms)
    environment = RoomEnvironment(room="r", names={person: person.title() for person in people}, asked_at=NOW)
    return build_room_config(request, environment, take_as_given(make_parse_request(request, environment))).question


def work_daily(*hours: float) -> WorkLimits:
    """Return these hours on each of `TEN_DAYS`, or one number on all of them."""
    return WorkLimits(working_hours=WorkingHours(period=TEN_DAYS, daily=hours * (10 // len(hours))))


def split(
    question: RoomQuestion,
    ratings: Mapping[str, Mapping[str, float | None]] | None = None,
    seed: int = 0,
    **workloads: WorkLimits,
) -> Split:
    """Split by each person's rating of each label, where None is a veto."""
    ids = {option.label: option.id for option in question.options}
    checks = {}
    for person in question.participants:
        verdicts = [
            Verdict(option=ids[label], rating=rating, vetoes=[Breach(evidence_id="limit")] if rating is None else [])
            for label, rating in (ratings or {}).get(person, {}).items()
        ]
        checks[person] = TwinVerdicts(person=person, verdicts=verdicts, workload=workloads.get(person))
    return split_tasks(question, question.lists[0], checks, Random(seed))


def list_owners(found: Split) -> list[str | None]:
    return [option.facts.tasks[0].owner for option in found.options]
