"""A project's plan: what still holds of its decisions. It is derived from its rooms' closings, and never stored."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from typing import Literal
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, Field

from parley.identity import PersonId, RoomId, derive_id
from parley.options import Facts, Option, Task, join_facts
from parley.records import Value
from parley.rooms.question import RoomQuestion
from parley.rooms.summary import Closing
from parley.text.points import list_points

LineState = Literal["holds", "done", "past", "ended"]
"""All but the first are history: its task is `done`, its meetings are `past`, or a later decision has `ended` it."""


class PlanLine(Value):
    """One point of a decision. A later decision can end it without ending the others."""

    id: str = Field(description="What a resolution names in order to end it.")
    room_id: RoomId = Field(description="The room that decided it.")
    text: str = Field(description="Plain text.")
    facts: Facts = Field(default=Facts(), description="What code knows of it. It has at most one task.")
    state: LineState = "holds"
    decided_at: AwareDatetime | None = None
    left_at: AwareDatetime | None = Field(default=None, description="When it became history.")
    ended_by: RoomId | None = Field(default=None, description="The room that ended it: its own, if that decided anew.")

    @property
    def task(self) -> Task | None:
        """Its task, if it is one."""
        return self.facts.tasks[0] if self.facts.tasks else None

    @property
    def due(self) -> date | None:
        """The last day of its task, in its room's time zone."""
        return self.task.days.end if self.task and self.task.days else None


class Decision(Value):
    """All that one room has decided.

    Attributes:
        evidence_id: The journal ID by which it is cited.
        headline: That of a debate's resolution. It sums up all lines, so it is empty once any has been ended.
        is_firm: It is not provisional, a best guess, or drawn at random.
        is_debated: It is the resolution of a debate, and not the result of a poll.
        decided_at: When the room last closed.
        makers: Who took part.
        lines: Also those that are history.
    """

    room_id: RoomId
    evidence_id: str
    title: str
    headline: str
    is_firm: bool
    is_debated: bool = False
    decided_at: AwareDatetime
    timezone: str
    makers: tuple[PersonId, ...]
    lines: tuple[PlanLine, ...]

    @property
    def holding(self) -> list[PlanLine]:
        """Its lines that hold."""
        return [line for line in self.lines if line.state == "holds"]

    def is_overdue(self, line: PlanLine, now: datetime) -> bool:
        """Return whether one of its lines is an open task whose last day has passed."""
        today = now.astimezone(ZoneInfo(self.timezone)).date()
        return line.state == "holds" and line.due is not None and line.due < today


class ProjectPlan(Value):
    """A project's decisions, newest first, and the `names` of the people in them by ID. All members may read it."""

    decisions: tuple[Decision, ...] = ()
    names: Mapping[PersonId, str] = Field(default_factory=dict)

    @property
    def lines(self) -> dict[str, PlanLine]:
        """All lines by ID, also those that are history."""
        return {line.id: line for decision in self.decisions for line in decision.lines}

    def get_decision(self, line: PlanLine) -> Decision:
        """Return the decision that a line belongs to."""
        return next(decision for decision in self.decisions if decision.room_id == line.room_id)

    def find_gone(self, room: str) -> set[str]:
        """Return the IDs of a room's lines that have been ended or done."""
        return {id for id, line in self.lines.items() if line.room_id == room and line.state in ("ended", "done")}

    def list_tasks(self) -> list[PlanLine]:
        """Return the open tasks, the one that is due first at the top."""
        tasks = [line for line in self.lines.values() if line.task and line.state == "holds"]
        return sorted(tasks, key=lambda line: line.due or date.max)


@dataclass(frozen=True)
class DecidedRoom:
    """What a plan needs of a room. Its `closings` are oldest first."""

    title: str
    evidence_id: str
    closings: Sequence[Closing]

    @cached_property
    def lines(self) -> list[PlanLine]:
        """The lines of all its closings. Each closing ends those that it does not repeat."""
        known: dict[str, PlanLine] = {}
        for closing in self.closings:
            present = set(closing.question.list_present()) - {departure.person for departure in closing.departures}
            held = {id: line for id, line in known.items() if line.state == "holds"}
            known |= {id: _end_line(line, closing) for id, line in held.items()}

            for line in list_plan_lines(closing.question, closing.adopted):
                since = held[line.id].decided_at if line.id in held else closing.at
                known[line.id] = line.replace(facts=line.facts.release_tasks(present), decided_at=since)
        return list(known.values())

    def rewind_to(self, at: datetime) -> "DecidedRoom":
        """Return the room with only the closings up to a time."""
        closings = [closing for closing in self.closings if closing.at <= at]
        return self if len(closings) == len(self.closings) else DecidedRoom(self.title, self.evidence_id, closings)


def list_plan_lines(question: RoomQuestion, adopted: Sequence[Option]) -> list[PlanLine]:
    """Return the lines that a room adds to the plan by adopting these options.

    Each option of a poll is one line, and so is each of its tasks. A resolution has one for each point of its decision,
    with the facts that it states, and one for each other fact. IDs come from positions, because an erasure may change
    the words.
    """
    lines = []
    for option in adopted:
        parts = _split_resolution(question, option) if _is_resolution(option) else _split_option(question, option)
        for place, (text, facts) in parts.items():
            id = derive_id("line", question.room, option.id, place).hex[:12]
            lines.append(PlanLine(id=id, room_id=question.room, text=text, facts=facts))
    return lines


def drop_lines(question: RoomQuestion, adopted: Sequence[Option], gone: Collection[str]) -> list[Option]:
    """Return what is left of adopted options without the lines whose IDs are `gone`. Each option keeps its ID."""
    options = []
    for option in adopted:
        lines = list_plan_lines(question, [option])
        kept = [line for line in lines if line.id not in gone]
        if kept == lines:
            options.append(option)
        elif kept:
            text = "\n".join(line.text for line in kept)
            options.append(Option(id=option.id, text=text, facts=join_facts([line.facts for line in kept])))
    return options


def _is_resolution(option: Option) -> bool:
    """Return whether a blank line follows its headline. The remarks on a poll's option follow its label directly."""
    return option.text.startswith(f"{option.label}\n\n")


def _split_option(question: RoomQuestion, option: Option) -> dict[str, tuple[str, Facts]]:
    """Return the text and facts of each line of a poll's option, by its place. Of several lists, it names its own."""
    facts = Facts(tasks=option.facts.tasks).split()
    tasks = {f"task {n}": (question.describe_facts(fact)[0], fact) for n, fact in enumerate(facts, 1)}
    if len(tasks) == 1 and (not option.details or option.label == option.facts.tasks[0].label):  # It is only that task.
        return {"option": (tasks["task 1"][0], option.facts)}

    names = [listed.name for listed in question.lists if option in listed.options and len(question.lists) > 1]
    remarks = f" ({' '.join(option.details.split())})" if option.details else ""
    return {"option": (": ".join([*names[:1], option.label]) + remarks, option.facts.replace(tasks=()))} | tasks


def _split_resolution(question: RoomQuestion, option: Option) -> dict[str, tuple[str, Facts]]:
    """Return the text and facts of each line of a resolution, by its place, such as "point 2" or "fact 1"."""
    facts = option.facts.split()
    stated_in = dict(enumerate(option.stated_in))
    taken = [stated_in.get(index) for index, fact in enumerate(facts) if fact.tasks or _is_group_meeting(fact)]

    stated: defaultdict[int, list[Facts]] = defaultdict(list)
    others = {}
    points = list_points(option.details) or (option.label,)
    for index, fact in enumerate(facts):
        number = stated_in.get(index, 0)
        shares_point = fact.tasks and taken.count(number) > 1  # Finishing a task finishes its whole line.
        if 0 < number <= len(points) and not shares_point:
            stated[number].append(fact)
        else:
            others[f"fact {index + 1}"] = (question.describe_facts(fact)[0], fact)
    return {f"point {n}": (text, join_facts(stated[n])) for n, text in enumerate(points, 1)} | others


def _is_group_meeting(fact: Facts) -> bool:
    return any(len(meeting.people) != 1 for meeting in fact.meetings)


def derive_plan(
    rooms: Sequence[DecidedRoom], done: Mapping[str, datetime], members: Collection[str], now: datetime
) -> ProjectPlan:
    """Return the plan that follows from rooms' closings. For an earlier time, pass only what had happened by then.

    Args:
        done: When each finished task was marked, by its line's ID.
        members: The project's. The tasks of those who have gone have no owner.
    """
    rooms = sorted((room for room in rooms if room.closings), key=lambda room: room.closings[-1].at)
    ended: dict[str, Closing] = {}
    names: dict[str, str] = {}
    for room in rooms:
        closing = room.closings[-1]
        names |= closing.question.names
        ended = dict.fromkeys(closing.ends, closing) | ended  # Of two rooms that end a line, the first has done it.

    decisions = []
    for room in reversed(rooms):
        closing = room.closings[-1]
        lines = room.lines if closing.question.admits_guests else [_release_task(line, members) for line in room.lines]
        if lines:
            decisions.append(_build_decision(room, [_apply_history(line, closing, ended, done, now) for line in lines]))
    return ProjectPlan(decisions=tuple(decisions), names=names)


def _release_task(line: PlanLine, members: Collection[str]) -> PlanLine:
    """Return a line whose task has no owner if they have left the project."""
    has_left = line.task and line.task.owner not in members
    return line.replace(facts=line.facts.release_tasks(members)) if has_left else line


def _end_line(line: PlanLine, closing: Closing) -> PlanLine:
    return line.replace(state="ended", left_at=closing.at, ended_by=closing.question.room)


def _apply_history(
    line: PlanLine, closing: Closing, ended: Mapping[str, Closing], done: Mapping[str, datetime], now: datetime
) -> PlanLine:
    """Return a line as history if it has been done or ended, or if its meetings are over."""
    if line.state != "holds":
        return line
    if line.id in ended:
        return _end_line(line, ended[line.id])
    if line.id in done:
        return line.replace(state="done", left_at=done[line.id])

    ends = _list_meeting_ends(line, closing.question.zone, now)
    if line.facts.meetings and not line.task and all(end <= now for end in ends):
        return line.replace(state="past", left_at=max(ends))
    return line


def _list_meeting_ends(line: PlanLine, zone: ZoneInfo, now: datetime) -> list[datetime]:
    """Return when a line's meetings end: the first of each, and those of a series that are still to come."""
    coming = [time.end for meeting in line.facts.meetings for time in meeting.list_times(zone, now)]
    return [meeting.end for meeting in line.facts.meetings] + coming


def _build_decision(room: DecidedRoom, lines: Sequence[PlanLine]) -> Decision:
    closing = room.closings[-1]
    question = closing.question
    winner = closing.winner
    is_amended = any(line.ended_by not in (None, question.room) for line in lines)
    headline = winner.label if winner and _is_resolution(winner) and not is_amended else ""
    return Decision(
        room_id=question.room,
        evidence_id=room.evidence_id,
        title=room.title,
        headline="" if headline == room.title else headline,  # A planner gives only one text for both.
        is_firm=not (closing.provisional or closing.is_best_guess or closing.is_tied),
        is_debated=bool(winner and _is_resolution(winner)),
        decided_at=closing.at,
        timezone=question.timezone,
        makers=question.participants,
        lines=tuple(lines),
    )
