"""CalBench: schedule five meetings across private calendars, displacing as little as possible.

Each task is one room. An agent sees only its own calendar, and the room builds the schedule from sealed costs. Only the
scorer reads the data set's optimum. The data set's `greedy` solution double-books people, so it is not used as a
baseline. Data: github.com/bosonphoton/calbench (MIT).
"""

import asyncio
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any

from evals.bench import Bench, compute_ratio
from negotiation.config import RoomEnvironment, RoomRequest, build_room_config
from negotiation.journal import RoomJournal
from negotiation.options.opinions import Opinions, overlaps, share_attendee
from negotiation.room import Room
from parley.ballots import IssueStance, SealedBallot, SealedCandidates, SealedPosition, SealedStance, Veto
from parley.clock import FixedClock
from parley.debate import Speech, Turn
from parley.options import Candidate, Choice, Option
from parley.proposals import Proposal
from parley.questions.request import IssueRequest, OptionRequest
from parley.rooms.config import RoomConfig
from scenarios.reporting import Figures, Progress
from scenarios.volatile_journal import VolatileJournal, VolatileLeases

FAMILIES = {"uniform": "uniform_dev.jsonl", "varied": "varied_dev.jsonl"}
_MONDAY = datetime(2026, 1, 5, 8, tzinfo=UTC)
_SLOT = timedelta(hours=1)

Schedule = Mapping[int, int]  # meeting -> first slot


@dataclass(frozen=True)
class Meeting:
    """A meeting to schedule. `participants` are indices into the task's calendars."""

    id: int
    duration: int  # slots
    participants: tuple[int, ...]


@dataclass(frozen=True)
class CalendarTask:
    """One scheduling problem.

    Attributes:
        calendars: `calendars[agent][slot]` is the cost of displacing the errand there, or None if the slot is free.
        optimum: The lowest possible total cost.
    """

    id: str
    calendars: tuple[tuple[float | None, ...], ...]
    meetings: tuple[Meeting, ...]
    optimum: float

    @property
    def slots(self) -> int:
        """The number of slots in each calendar."""
        return len(self.calendars[0])


def read_tasks(file: Path) -> list[CalendarTask]:
    """Read tasks from a JSON Lines file.

    Raises:
        ValueError: The file is missing, empty or not in CalBench's format.
    """
    try:
        tasks = [
            _parse_task(json.loads(line)) for line in file.read_text(encoding="utf-8").splitlines() if line.strip()
        ]
    except OSError as cause:
        raise ValueError(f"no CalBench tasks at {file}: --data names the folder that holds `tasks/`") from cause
    except (KeyError, TypeError, IndexError, json.JSONDecodeError) as cause:
        raise ValueError(f"{file} is not a CalBench task file: {cause!r}") from cause
    if not tasks:
        raise ValueError(f"{file} contains no tasks")
    return tasks


def _parse_task(row: dict[str, Any]) -> CalendarTask:
    return CalendarTask(
        id=row["task_id"],
        calendars=tuple(
            tuple(None if cell is None else float(cell["cost"]) for cell in calendar) for calendar in row["calendars"]
        ),
        meetings=tuple(Meeting(each["id"], each["duration"], tuple(each["participants"])) for each in row["meetings"]),
        optimum=float(row["optimal"]["cost"]),
    )


class CalendarAgent:
    """A participant that knows only its own calendar and which meetings it is invited to."""

    def __init__(self, person: str, calendar: Sequence[float | None]) -> None:
        self._person = person
        self._calendar = calendar

    @property
    def person(self) -> str:
        """The participant's ID."""
        return self._person

    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Propose nothing: the candidates are given."""
        return SealedCandidates(person=self.person)

    async def take_position(self, proposal: Proposal) -> SealedPosition:
        """Report the cost of every possible slot for the agent's own meetings."""
        return SealedPosition(
            person=self._person,
            stances=tuple(
                IssueStance(
                    issue=issue.name,
                    stances=tuple(self._build_stance(each.id, self._compute_cost(each)) for each in issue.candidates),
                )
                for issue in proposal.issues
                if issue.concerns(self._person)
            ),
        )

    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> SealedBallot:
        """Score each schedule by its cost to the agent, and veto double bookings."""
        own_issues = {issue.name for issue in proposal.issues if issue.concerns(self._person)}
        return SealedBallot(person=self._person, stances=tuple(self._vote_on(option, own_issues) for option in options))

    async def speak(self, turn: Turn) -> Speech:
        """Pass, since the benchmark has no debate."""
        return Speech()

    def _vote_on(self, option: Option, own_issues: set[str]) -> SealedStance:
        invited = [choice.candidates[0] for choice in option.choices if choice.issue in own_issues]
        taken = [slot for candidate in invited for slot in _parse_slots(candidate)]
        veto = None
        if len(set(taken)) < len(taken):
            veto = Veto(kind="calendar", evidence_id=f"calendar:{self._person}", reason="two meetings at once")
        return self._build_stance(option.id, sum(self._compute_cost(each) for each in invited), veto)

    def _compute_cost(self, candidate: Candidate) -> float:
        return sum(self._calendar[slot] or 0.0 for slot in _parse_slots(candidate))

    def _build_stance(self, option: str, cost: float, veto: Veto | None = None) -> SealedStance:
        worst = sum(cell or 0.0 for cell in self._calendar) or 1.0
        return SealedStance(option=option, score=5 * max(0.0, 1 - cost / worst), confidence=1, cost=cost, veto=veto)


def _parse_slots(candidate: Candidate) -> range:
    first, _, length = candidate.id.partition("+")
    return range(int(first), int(first) + int(length))


def build_task_config(task: CalendarTask, seed: int) -> RoomConfig:
    """Build a least-cost room with one issue per meeting and one candidate per start slot."""
    issues = tuple(
        IssueRequest(
            name=f"meeting {meeting.id}",
            options=tuple(_build_slot_option(at, meeting.duration) for at in range(task.slots - meeting.duration + 1)),
            attendees=tuple(_format_agent_id(each) for each in meeting.participants),
        )
        for meeting in task.meetings
    )
    names = {_format_agent_id(each): f"Agent {each}" for each in range(len(task.calendars))}
    request = RoomRequest(
        project="calbench",
        question="When does each meeting take place?",
        participants=tuple(names),
        issues=issues,
        rule="least_cost",
        seed=seed,
    )
    context = RoomEnvironment(room=task.id.lower(), names=names, asked_at=_MONDAY, speeches=0)
    return build_room_config(request, context)


def _format_agent_id(number: int) -> str:
    return f"agent-{number}"


def _build_slot_option(slot: int, duration: int) -> OptionRequest:
    start = _MONDAY + slot * _SLOT
    return OptionRequest(id=f"{slot}+{duration}", label=f"slot {slot}", start=start, end=start + duration * _SLOT)


async def schedule_in_room(task: CalendarTask, seed: int) -> Schedule | None:
    """Run a room and return each meeting's start slot, or None if there is no winner."""
    clock = FixedClock(_MONDAY)
    leases = VolatileLeases()
    config = build_task_config(task, seed)
    room = config.proposal.room
    journal = RoomJournal(room, VolatileJournal(clock, leases), leases, clock, owner="calbench")
    agents = {
        _format_agent_id(n): CalendarAgent(_format_agent_id(n), calendar) for n, calendar in enumerate(task.calendars)
    }
    verdict = await Room(config, agents, journal).run()
    return None if verdict.winner is None else _build_schedule(task, verdict.winner.choices)


def _build_schedule(task: CalendarTask, choices: Sequence[Choice]) -> Schedule:
    starts = {choice.issue: _parse_slots(choice.candidates[0]).start for choice in choices}
    return {meeting.id: starts[f"meeting {meeting.id}"] for meeting in task.meetings}


async def schedule_one_at_a_time(task: CalendarTask, seed: int) -> Schedule | None:
    """Give each meeting in turn its cheapest remaining slot (baseline). Return None if one does not fit."""
    proposal = build_task_config(task, seed).proposal
    positions = {
        _format_agent_id(n): await CalendarAgent(_format_agent_id(n), calendar).take_position(proposal)
        for n, calendar in enumerate(task.calendars)
    }
    opinions = Opinions(proposal, positions)
    chosen = list[Choice]()
    for issue in proposal.issues:
        earlier = zip(chosen, proposal.issues, strict=False)
        taken = [choice for choice, other in earlier if share_attendee(issue, other, proposal.participants)]
        free = [each for each in map(issue.choose, issue.candidates) if not any(overlaps(each, x) for x in taken)]
        if not free:
            return None
        chosen.append(min(free, key=opinions.sum_costs))
    return _build_schedule(task, chosen)


async def schedule_randomly(task: CalendarTask, seed: int) -> Schedule | None:
    """Give each meeting in turn a random feasible slot (baseline). Return None if one does not fit."""
    rng = Random(f"{seed}/{task.id}")
    chosen: dict[int, int] = {}
    for meeting in task.meetings:
        starts = range(task.slots - meeting.duration + 1)
        free = [at for at in starts if not is_double_booked(task, {**chosen, meeting.id: at})]
        if not free:
            return None
        chosen[meeting.id] = rng.choice(free)
    return chosen


def is_double_booked(task: CalendarTask, schedule: Schedule) -> bool:
    """Return whether anyone is in two meetings at once. The schedule may be partial."""
    seen: set[tuple[int, int]] = set()
    for meeting in task.meetings:
        if meeting.id in schedule:
            cells = {
                (person, schedule[meeting.id] + n) for person in meeting.participants for n in range(meeting.duration)
            }
            if seen & cells:
                return True
            seen |= cells
    return False


def compute_displaced_cost(task: CalendarTask, schedule: Schedule) -> float:
    """Sum the costs of the displaced errands from the task's data, independently of the room."""
    return sum(
        task.calendars[person][schedule[meeting.id] + n] or 0.0
        for meeting in task.meetings
        for person in meeting.participants
        for n in range(meeting.duration)
    )


def is_feasible(task: CalendarTask, schedule: Schedule | None) -> bool:
    """Return whether every meeting fits in the calendar and nobody is double-booked."""
    if schedule is None or any(meeting.id not in schedule for meeting in task.meetings):
        return False
    inside = all(0 <= schedule[each.id] <= task.slots - each.duration for each in task.meetings)
    return inside and not is_double_booked(task, schedule)


def score_schedules(tasks: Sequence[CalendarTask], schedules: Sequence[Schedule | None]) -> Figures:
    """Return the share of feasible schedules, and their total cost divided by their total optimum."""
    done = [(task, each) for task, each in zip(tasks, schedules, strict=True) if each and is_feasible(task, each)]
    cost = sum(compute_displaced_cost(task, each) for task, each in done)
    return {
        "scheduled": len(done) / len(tasks),
        "cost_over_optimum": compute_ratio(cost, sum(task.optimum for task, _ in done)),
    }


_SOLVERS = {
    "the room": schedule_in_room,
    "one_meeting_at_a_time": schedule_one_at_a_time,
    "random_feasible_slot": schedule_randomly,
}


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the room's metrics by task family, and the same for each baseline."""
    families = {name: read_tasks(bench.data / "tasks" / file)[: bench.limit] for name, file in FAMILIES.items()}
    progress.begin(len(_SOLVERS) * sum(len(tasks) for tasks in families.values()))
    scores = {
        solver: {
            family: asyncio.run(_run_solver(solver, tasks, bench.seed, progress)) for family, tasks in families.items()
        }
        for solver in _SOLVERS
    }
    room = scores.pop("the room")
    return room, scores


async def _run_solver(solver: str, tasks: Sequence[CalendarTask], seed: int, progress: Progress) -> Figures:
    schedules: list[Schedule | None] = []
    for task in tasks:
        schedules.append(await _SOLVERS[solver](task, seed))
        progress.step(f"{solver}: {task.id}")
    return score_schedules(tasks, schedules)
