"""What a club does, and which lines should hold after it. These rules use nothing of the product."""

from collections.abc import Iterable, Mapping, Sequence
from copy import replace
from dataclasses import dataclass
from datetime import date
from typing import Any

type Json = dict[str, Any]


@dataclass(frozen=True)
class Line:
    """One point of a decision.

    Attributes:
        text: It is in no other line's text, and so identifies the line in a plan.
        last_day: That of its occasion. Without one, it holds until somebody ends or finishes it.
        meets_on: The day of its meeting, or of the first of a series.
        price: In euros, `per` person or month.
        due: The last day of its task, or of a chore's first turn.
        repeats: The RRULE of its meeting or task.
        skips: The days of its series that were called off.
    """

    text: str
    last_day: date | None = None
    meets_on: date | None = None
    price: int = 0
    per: str = "person"
    dish: str = ""
    owner: str | None = None
    due: date | None = None
    repeats: str = ""
    skips: tuple[date, ...] = ()


@dataclass(frozen=True)
class Debate:
    """All but the `absent` agree to these lines, which take the place of those that it `ends`."""

    title: str
    lines: Sequence[Line]
    ends: Sequence[Line] = ()
    absent: Sequence[str] = ()


@dataclass(frozen=True)
class Poll:
    """All vote for the first option of each list or, if it `keeps` the plan, for "Keep it as it is"."""

    title: str
    lists: Mapping[str, Sequence[Line]]
    ends: Sequence[Line] = ()
    keeps: bool = False


@dataclass(frozen=True)
class AddTask:
    """A member adds a task for themselves."""

    line: Line


@dataclass(frozen=True)
class Finish:
    """A task, or the present turn of a chore, is marked as done."""

    line: Line


@dataclass(frozen=True)
class Move:
    """A task's owner moves its last day."""

    line: Line
    due: date


@dataclass(frozen=True)
class HandOver:
    """A member takes or accepts a task. Without a new `owner`, the present one hands it back."""

    line: Line
    owner: str | None


@dataclass(frozen=True)
class Skip:
    """The club's owner calls off one date of a series."""

    line: Line
    day: date


@dataclass(frozen=True)
class CallOff:
    """The club's owner calls off the meeting on a line. The `rest` of that occasion goes with it."""

    line: Line
    rest: Sequence[Line]


@dataclass(frozen=True)
class Leave:
    """A member leaves the club."""

    member: str


@dataclass(frozen=True)
class DeleteRoom:
    """The room that decided a line is deleted."""

    line: Line


type LineStep = Finish | Move | HandOver | Skip | CallOff | DeleteRoom
type Step = Debate | Poll | AddTask | Leave | LineStep


class Agreed:
    """What the club has agreed so far: its `lines` as they now are, by text."""

    def __init__(self) -> None:
        self.lines: dict[str, Line] = {}

    def record(self, step: Step) -> None:
        """Advance by a step. Deleting a room, keeping the plan and a chore's turn change nothing."""
        match step:
            case Debate():
                self._amend(step.lines, step.ends)
            case Poll(keeps=False):
                self._amend([options[0] for options in step.lists.values()], step.ends)
            case AddTask():
                self._amend([step.line], ())
            case Finish() if not step.line.repeats:
                self._amend((), [step.line])
            case CallOff():
                self._amend((), [step.line, *step.rest])
            case Move():
                self._change(step.line, due=step.due)
            case HandOver():
                self._change(step.line, owner=step.owner)
            case Skip():
                self._change(step.line, skips=(*self.lines[step.line.text].skips, step.day))
            case Leave():
                for line in [line for line in self.lines.values() if line.owner == step.member]:
                    self._change(line, owner=None)

    def compare(self, plan: Json, today: date) -> tuple[list[str], list[str]]:
        """Return the texts of the lines that hold wrongly in a plan, and of those that have gone wrongly.

        A line also holds wrongly if it is there twice, or with another owner, last day or skipped date.
        """
        missing = {text: line for text, line in self.lines.items() if today <= (line.last_day or today)}
        tasks = {task["id"]: task for task in plan["tasks"]}
        wrong = []
        for shown in list_holding(plan):
            text = next((text for text in missing if text in shown["text"]), None)
            if text is None or not _is_current(missing.pop(text), shown, tasks.get(shown["id"])):
                wrong.append(text or shown["text"])
        return wrong, list(missing)

    def _amend(self, added: Iterable[Line], ended: Iterable[Line]) -> None:
        for line in ended:
            del self.lines[line.text]
        self.lines |= {line.text: line for line in added}

    def _change(self, line: Line, **changes: Any) -> None:
        self.lines[line.text] = replace(self.lines[line.text], **changes)


def list_holding(plan: Json) -> list[Json]:
    """Return the lines that hold in a response of GET /projects/{id}/plan, with members' own open tasks."""
    added = [task for task in plan["tasks"] if task.get("added_by") and not task["is_done"]]
    return added + [line for decision in plan["decisions"] for line in decision["lines"]]


def name_day(day: date) -> str:
    """Return a day such as "2 March"."""
    return f"{day.day} {day:%B}"


def _is_current(line: Line, shown: Json, task: Json | None) -> bool:
    """Return whether a line is shown with all that has changed of it. A chore's last day moves with each turn."""
    if line.due and task is None:  # 0.6.0 can adopt a task without an owner only as plain words.
        return line.owner is None
    if task:
        return task["owner"] == line.owner and (bool(line.repeats) or task["due"] == str(line.due))
    return all(name_day(day) in shown["text"] and str(day) not in shown.get("coming_days", ()) for day in line.skips)
