"""The rules of a plan, checked against the model after every step."""

import re

from negotiation.plan.challenges import find_obstacle
from parley.plan import PlanLine
from tests.histories.plan.model import Club, Line, Room
from tests.histories.plan.system import System


class Referee:
    """Remembers the plan as it was after the step before.

    Attributes:
        ids: The product's ID of each of the model's lines.
        opened: The task that somebody has asked to open in this step.
        seen: What this history has reached, for the report.
    """

    def __init__(self, system: System, club: Club) -> None:
        self._system = system
        self._club = club
        self._before: dict[str, PlanLine] = {}
        self.ids: dict[Line, str] = {}
        self.opened: Line | None = None
        self.seen = {"histories"}

    async def check_plan(self) -> None:
        now = self._system.clock.now()
        self._club.let_pass(now)
        plan = await self._system.read_plan()
        self._check_history(plan.lines)
        self._check_lines(plan.lines)
        self._before = plan.lines
        self.opened = None

        for room in self._club.rooms:
            decision = plan.find_decision(room.id)
            for person in self._club.members:
                may_challenge = decision is not None and find_obstacle(decision, person, None, now) is None
                assert may_challenge == self._club.may_challenge(room, person, now), "the wrong people can challenge"

    def _check_history(self, lines: dict[str, PlanLine]) -> None:
        """Check what needs no model: that no line goes, and that what is history stays so."""
        for id, before in self._before.items():
            assert id in lines, "a line has vanished"
            if before.state in ("ended", "past"):
                assert lines[id].state == before.state, "a line was revived"
                assert lines[id].ended_by == before.ended_by, "a line was ended twice"
            if before.state == "done" and id != self.ids.get(self.opened):
                assert lines[id].state == "done", "a task that was done is not, although nobody opened it"

    def _check_lines(self, lines: dict[str, PlanLine]) -> None:
        """Check that the plan has the model's lines and no others, each as the model has it."""
        found = {(line.room_id, re.findall(r"zq\d+", line.text)[0]): line for line in lines.values()}
        assert len(lines) == len(self._club.lines), "the plan has other lines than were adopted"
        for line in self._club.lines:
            real = found[line.room, line.word]
            days = real.task and (real.task.days.start, real.due)
            owner = real.owner if real.owner in self._club.members else None
            assert real.owner == owner or real.state == "done", "somebody who has gone keeps a task"
            wanted = (line.state, line.owner if line.owner in self._club.members else None, line.days, line.is_offered)
            assert (real.state, owner, days, real.is_offered) == wanted, f"{line} has changed in another way: {real}"
            assert self.ids.setdefault(line, real.id) == real.id, "a line has changed its ID"
            self.seen.add(f"line: {line.state}")

    def check_closing(self, room: Room, *, is_adopted: bool, was_adoptable: bool) -> None:
        """Check a closing against the plan just before it.

        Args:
            was_adoptable: People could read the proposal, and nothing spoke against it, before any rival acted.
        """
        obstacle = self._club.find_obstacle(room, self._system.clock.now())
        assert not (is_adopted and obstacle), f"adopted in spite of {obstacle}"
        assert is_adopted or obstacle or not was_adoptable, "a veto was invented"
        what = "challenge" if room.challenges else "room"
        self.seen.add(f"{what} adopted" if is_adopted else f"{what} undecided: {obstacle or 'no proposal'}")

    async def list_added(self, room: Room) -> list[str]:
        """Return the words of the lines that a room has added."""
        lines = (await self._system.read_plan()).lines
        self._check_history(lines)
        return [re.findall(r"zq\d+", line.text)[0] for line in lines.values() if line.room_id == room.id]

    async def check_told(self, room: Room) -> None:
        assert room.challengers <= await self._system.list_told(room.id), "a member who did not answer is not told"
