"""A club's plan as its members would keep it on paper. It imports nothing from Parley.

Each line has a made-up word, by which it is found in the product's plan.
"""

from collections import Counter
from collections.abc import Collection
from copy import replace
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from itertools import product
from typing import Literal

PEOPLE = ("ana", "ben", "cem", "dov", "eva")
"""Ana owns the project, and stays."""
HOURS_A_WEEK = {"ana": 8, "ben": 8}
EUROS_A_MONTH = {"ben": 20}
PROJECT_EUROS_A_MONTH = 30
BLOCK = 4
"""All hours are multiples of this, so the ways to spread them can be tried one by one."""


@dataclass(eq=False)
class Line:
    """A rule, unless it has the facts of a task, of monthly dues or of a meeting.

    Attributes:
        payer: Who pays the dues. None for everybody.
        room: The room that added it.
    """

    word: str
    owner: str | None = None
    hours: int = 0
    days: tuple[date, date] | None = None
    euros: int = 0
    payer: str | None = None
    meets_at: datetime | None = None
    room: str = ""
    state: Literal["holds", "done", "past", "ended"] = "holds"
    is_offered: bool = False

    def list_weeks(self) -> set[int]:
        first, last = self.days
        return {(first + timedelta(days=day)).isocalendar().week for day in range((last - first).days + 1)}


@dataclass(eq=False)
class Room:
    """A debate with one proposal, which adds `lines` and `ends` others. In a challenge, it restates those instead.

    Attributes:
        answers: Each member's last one.
        asked_again: Whose objections are to an earlier version.
        challengers: Who may challenge what it has adopted.
        agreed: Who agreed to that in person.
        replaced: The lines that its adoption has ended.
    """

    id: str
    lines: list[Line]
    ends: list[Line]
    challenges: Room | None = None
    answers: dict[str, Literal["agrees", "objects", "vetoes"]] = field(default_factory=dict)
    is_open: bool = True
    is_deleted: bool = False
    asked_again: set[str] = field(default_factory=set)
    challengers: set[str] = field(default_factory=set)
    agreed: set[str] = field(default_factory=set)
    replaced: list[Line] = field(default_factory=list)


@dataclass
class Club:
    members: list[str] = field(default_factory=lambda: list(PEOPLE))
    lines: list[Line] = field(default_factory=list)
    rooms: list[Room] = field(default_factory=list)

    def list_open(self) -> list[Room]:
        return [room for room in self.rooms if room.is_open and not room.is_deleted]

    def list_holding(self, room: Room | None = None) -> list[Line]:
        return [line for line in self.lines if line.state == "holds" and (room is None or line.room == room.id)]

    # What may be adopted

    def breaks_limit(self, room: Room) -> bool:
        """Whether the plan would be further over a limit with the room's lines than without them."""
        rest = [line for line in self.list_holding() if line not in room.ends]
        excess = zip(self._measure_excess(rest + room.lines), self._measure_excess(rest), strict=True)
        return any(after > before for after, before in excess)

    def _measure_excess(self, lines: list[Line]) -> list[int]:
        """Return by how much these lines exceed each limit."""
        bills = {one: sum(line.euros for line in lines if line.payer in (None, one)) for one in (None, *PEOPLE)}
        excess = [euros - PROJECT_EUROS_A_MONTH for euros in bills.values()]
        for person in self.members:
            if person in EUROS_A_MONTH:
                excess.append(bills[person] - EUROS_A_MONTH[person])
            if person in HOURS_A_WEEK:
                excess.append(_find_overtime([line for line in lines if line.owner == person], HOURS_A_WEEK[person]))
        return [max(0, amount) for amount in excess]

    def find_obstacle(self, room: Room, now: datetime) -> str:
        """Return why a room must not adopt its proposal now, or "". Every twin is for it, unless it breaks a limit."""
        answers = [room.answers.get(person) for person in self.members]
        if "vetoes" in answers:
            return "a person's veto"
        if not room.challenges and any(line.state in ("ended", "done") for line in room.ends):
            return "a line that is gone"
        if self.breaks_limit(room):
            return "a limit"
        if any(line.meets_at and line.meets_at <= now for line in room.lines):
            return "a meeting that has begun"
        keepers = room.challenges.agreed.intersection(self.members) - room.answers.keys() if room.challenges else ()
        is_outvoted = answers.count("objects") < answers.count("agrees") + len(keepers)  # by people, and never by twins
        return "objections" if "objects" in answers and not is_outvoted else ""

    def may_challenge(self, room: Room, person: str, now: datetime) -> bool:
        has_begun = any(line.meets_at and line.meets_at <= now for line in self.lines if line.room == room.id)
        return person in room.challengers and bool(self.list_holding(room)) and not has_begun

    # All the ways in which a line changes

    def adopt(self, room: Room) -> None:
        room.replaced = [line for line in room.ends if line.state == "holds"]
        room.agreed = {person for person, answer in room.answers.items() if answer == "agrees"}
        room.challengers = set(self.members) - (room.answers.keys() - room.asked_again)
        for line in room.replaced:
            line.state = "ended"
        for line in room.lines:
            owner = line.owner if line.owner in self.members else None
            is_offered = owner is not None and room.answers.get(owner) != "agrees"
            self.lines.append(replace(line, room=room.id, owner=owner, is_offered=is_offered))

    def drop_gone_ends(self, room: Room) -> None:
        """Make a new version, which ends no line that has gone. Agreements do not hold for it."""
        ends = [line for line in room.ends if line.state not in ("ended", "done")]
        assert ends != room.ends, "a proposal has changed without a cause"
        room.ends = ends
        room.answers = {person: answer for person, answer in room.answers.items() if answer != "agrees"}
        room.asked_again = set(room.answers)

    def resolve_challenge(self, room: Room, restored: Collection[str], *, is_kept: bool) -> None:
        """Unless they are kept, end the challenged lines. If that ends any, add anew what they had replaced.

        Args:
            restored: The words of the lines that are back. If not all fit, the rules leave open which do.
        """
        challenged = room.challenges
        challenged.challengers = set()
        ended = [] if is_kept else self.list_holding(challenged)
        for line in ended:
            line.state = "ended"

        copies = [replace(line, room=room.id, state="holds") for line in challenged.replaced if ended]
        back = [line for line in copies if line.word in restored]
        assert not self.breaks_limit(Room(room.id, back, [])), "a line is back in spite of a limit"
        self.lines += back
        for line in set(copies).difference(back):
            assert self.breaks_limit(Room(room.id, [line], [])), "a line that fits is not back"

    def mark(self, line: Line, mark: str, person: str, day: date) -> None:
        """Change a line, if this person may."""
        is_own = line.owner == person
        match mark, line.state:
            case "called_off", "holds" if line.meets_at and person == PEOPLE[0]:
                line.state = "ended"
            case _ if not line.days:
                pass
            case "done", "holds" if is_own or person == PEOPLE[0]:
                line.state, line.is_offered = "done", line.is_offered and not is_own  # Only its owner accepts a task.
            case "open", "done" if is_own or person == PEOPLE[0]:
                line.state = "holds"
            case "moved", "holds" if is_own:
                line.days, line.is_offered = (min(line.days[0], day), day), False
            case "handed_back", "holds" if is_own:
                line.owner, line.is_offered = None, False
            case "taken", "holds" if is_own or line.is_offered or line.owner is None:
                line.owner, line.is_offered = person, False

    def leave(self, person: str) -> None:
        self.members.remove(person)
        for line in self.lines:
            if line.owner == person and line.state != "done":
                line.owner, line.is_offered = None, False

    def let_pass(self, now: datetime) -> None:
        for line in self.list_holding():
            if line.meets_at and line.meets_at < now:
                line.state = "past"


def _find_overtime(tasks: list[Line], hours_a_week: int) -> int:
    """Return the fewest hours over a weekly limit, of all ways to spread these tasks over their weeks."""
    blocks = [task.list_weeks() for task in tasks for _ in range(task.hours // BLOCK)]
    spreads = (Counter(weeks).values() for weeks in product(*blocks))
    return min(sum(max(0, BLOCK * count - hours_a_week) for count in spread) for spread in spreads)
