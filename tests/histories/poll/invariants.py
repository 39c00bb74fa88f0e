"""The rules of a poll, checked against the model after every step."""

from collections import Counter
from datetime import datetime

from parley.rooms.results import Result
from parley.rooms.submissions import Reopened
from tests.histories.poll.model import Item, Person
from tests.histories.poll.system import System
from tests.unit.negotiation.polls import is_firm


class Referee:
    """Compares the real room with what its `people` have done. `seen` counts what the history has reached."""

    def __init__(self, system: System, people: dict[str, Person], items: list[Item]) -> None:
        self._system = system
        self._people = people
        self._items = items
        self._closings = 0
        self._rounds = 0
        self.seen = Counter(["histories"])

    @property
    def _seated(self) -> dict[str, Person]:
        return {uid: person for uid, person in self._people.items() if person.is_seated}

    async def check(self, down: str | None) -> None:
        """Check the room after a step, during which the twin of `down` did not answer."""
        history = self._system.history
        result = history.current.result
        assert history.is_up_to_date
        assert result is not None
        assert result.outcome != "failed"

        has_closed = len(history.closings) > self._closings
        if len(history.rounds) > self._rounds and not history.is_cancelled:
            self.seen[f"count: {result.outcome}"] += 1
            self._check_winner(result, down, has_closed=has_closed)
            self._check_times(result)
            self._check_turnout(result, has_closed=has_closed)
        if has_closed:
            self.seen[f"closed by {history.current.closed_by}"] += 1
        await self._check_bookings(result, has_closed=has_closed)
        await self._check_secrets()
        self._closings = len(history.closings)
        self._rounds = len(history.rounds)

    def _list_winners(self, result: Result) -> list[Item]:
        items = {item.label: item for item in self._items}
        return [items[option.label] for option in result.adopted]

    def _check_winner(self, result: Result, down: str | None, *, has_closed: bool) -> None:
        """Check that nothing wins or leads against a veto or the clock, and that each list picks at most one."""
        winners = self._list_winners(result)
        assert len({item.is_time for item in winners}) == len(winners)
        for item in winners:
            assert not (isinstance(item.hazard, datetime) and item.hazard < self._system.clock.now())
            for uid, person in self._people.items():
                at_closing = has_closed and uid != down
                assert not person.vetoes(item, at_closing=at_closing), f"{item.label} wins against a veto of {uid}"
        if has_closed and winners and down in self._seated:
            assert result.provisional, "a result that a twin could not check is firm"

    def _check_times(self, result: Result) -> None:
        """Check that a time is picked if somebody wants one against which nobody has anything."""
        assert result.tally is not None
        for item in self._items:
            is_ahead = isinstance(item.hazard, datetime) and item.hazard > self._system.clock.now()
            is_wanted = any(person.marks.get(item.label) == "yes" for person in self._seated.values())
            is_clear = all(
                item.hazard not in person.limits.values() and item.label not in person.refused | person.kept_vetoes
                for person in self._people.values()
            )
            if is_ahead and is_wanted and is_clear and result.tally.present >= result.tally.quorum:
                assert any(winner.is_time for winner in self._list_winners(result)), f"{item.label} would do"

    def _check_turnout(self, result: Result, *, has_closed: bool) -> None:
        """Check that only answers which cover every option count, and that the last of them closes the room."""
        history = self._system.history
        if result.turnout is None:
            return

        covered = [person.has_covered(self._items) for person in self._seated.values()]
        if all(item.is_time for item in self._items):  # A No to a doubted dish outlasts a vote that leaves it out.
            assert result.turnout.answered == sum(covered), "the turnout is wrong"
        assert result.turnout.answered >= sum(covered)
        for uid, person in self._seated.items():
            is_silent = not (person.marks or person.accepted or person.has_delegated)
            assert not (has_closed and not self._closings and history.closed_by == "answered" and is_silent), uid

        if history.status == "open" and result.turnout.is_complete and not history.list_since_closing(Reopened):
            assert history.list_open_questions(), "the room waits for nobody"

    async def _check_bookings(self, result: Result, *, has_closed: bool) -> None:
        """Check that only a closing books time, and only for those who have a seat."""
        booked = await self._system.list_bookings()
        assert booked.keys() <= self._seated.keys()
        if not self._system.history.list_adopted():
            assert not booked
        if has_closed and is_firm(result) and any(item.is_time for item in self._list_winners(result)):
            assert booked.keys() == self._seated.keys()

    async def _check_secrets(self) -> None:
        """Check that nobody reads of another's limit or question, or anything of an open secret poll's count."""
        history = self._system.history
        uid = next(iter(self._seated))
        state = await self._system.read(uid)
        shown = state.model_dump_json()
        assert not [id for other, person in self._people.items() if other != uid for id in person.limits if id in shown]
        assert state.poll is not None
        if state.result:
            assert {question.person for question in state.result.questions} <= {uid}

        rows = [row for listed in state.poll.lists for row in listed.rows]
        if history.is_secret:
            assert not any(row.marks for row in rows)
        if history.is_secret and history.status == "open":
            assert state.result is None
            assert not any(row.is_picked or row.set_aside or row.mean_rating for row in rows)
            assert {question.kind for question in history.list_open_questions()} <= {"unknown"}
