"""A poll's rules, checked against the model whenever the room has come to rest."""

from datetime import timedelta
from itertools import product

from negotiation.shared.turns import MAX_SPEAKERS
from negotiation.view import RoomState
from parley.events.room import RoundFailed
from parley.journal import select
from parley.rooms.results import Result
from serving.notifications.rules import derive_notifications
from tests.histories.poll.model import Group, Item, Lead
from tests.histories.poll.system import System


class Referee:
    """Remembers the room as it was after the step before.

    Attributes:
        expected: The number of people that the organiser gave.
        departures: How many have left or been removed since.
        accepted_absences: Without whom the organiser has agreed to meet.
        counted_vetoes: What each person vetoed at the last count.
        seen: What this history has reached, for the report.
    """

    def __init__(self, system: System, group: Group) -> None:
        self._system = system
        self._history = system.history
        self._group = group
        self.expected: int | None = None
        self.status: str | None = None
        self.steps = self.departures = 0
        self.accepted_absences = set[str]()
        self.seen = set[str]()
        self.counted_vetoes: dict[str, set[Item]] = {}
        self._counts = self._closings = 0
        self._opened_at = system.clock.now()
        self._bookings = {}
        self._results = {}
        self._seated = set[str]()

    def find_item(self, candidate: str) -> Item:
        return self.index_items()[candidate]

    def index_items(self) -> dict[str, Item]:
        """Return the current items by candidate ID."""
        items = {}
        for issue in self._history.get_config().question.issues:
            for candidate, item in product(issue.candidates, self._group.items):
                if candidate.original.id.startswith(item.name.lower()):
                    items[candidate.id] = item
        return items

    def find_lead(self) -> Lead | None:
        """Return what people see in the lead, which in a secret poll is nothing."""
        result = self._history.last_count.result
        if result is None or result.winner is None or self._history.is_secret:
            return None
        return frozenset(self._list_winners(result))

    async def check(self, *, may_open: bool = False, must_close: bool = False, is_cancelled: bool = False) -> None:
        """Check every rule. The arguments say what the step was entitled to do."""
        history = self._history
        has_counted = len(history.completed_rounds) > self._counts
        has_closed = len(history.closings) > self._closings
        assert not select(self._system.events, RoundFailed)
        assert set(history.get_config().question.participants) == set(self._group.seated)
        assert (history.status == "cancelled") == (is_cancelled or self.status == "cancelled")
        if self.status in ("draft", "closed", "cancelled") and not (may_open or is_cancelled):
            assert history.status == self.status, f"a {self.status} room changed by itself"
            assert not has_counted, f"a {self.status} room changed by itself"
        if self.status != "open":
            self._opened_at = self._system.clock.now()
        if has_counted:
            for uid in self._group.seated:
                self._group.people[uid].count(self._group.items)

        if history.status == "open":
            assert not must_close, "the organiser could not close the room"
            self._check_waiting()
        if history.status == "closed" and has_closed:
            self._check_closing(history.current.result, by_organiser=must_close)
        if history.status == "open" or has_closed:
            self._check_winner(history.current.result)
            self._check_questions(history.current.result)
            self._check_turnout(history.current.result)
        if has_counted and history.status != "cancelled":
            await self._check_publication()
        if history.status == "closed":
            kinds = {question.kind for question in history.list_open_questions()}
            assert kinds <= {"unknown"}, "a closed room asks for ratings"
        self._check_conflicts()
        await self._check_bookings(has_closed=has_closed)
        self._check_announcements(has_closed=has_closed)
        self._remember(has_counted=has_counted)

    def _list_winners(self, result: Result | None) -> list[Item]:
        return [self.find_item(id) for _, id in result.winner.parts] if result and result.winner else []

    def _check_winner(self, result: Result) -> None:
        """Check that nothing wins or leads, even provisionally, against a veto, a majority or the clock."""
        group = self._group
        for item in self._list_winners(result):
            excused = self.accepted_absences if item.is_time and result.accepted else set()
            assert group.list_vetoers(item) <= excused, f"{item} wins against a veto"
            assert 2 * group.count_answers(item, "no") <= len(group.seated), f"{item} wins although most refuse it"
            assert not item.is_time or item.hazard >= self._system.clock.now(), f"{item} wins although it is past"

    def _check_questions(self, result: Result) -> None:
        """Check the questions that people are asked.

        Nobody has two questions. A request to mark the ballot goes with a guess or a late option.
        """
        asked = self._history.list_open_questions()
        assert len({question.person for question in asked}) == len(asked), "somebody has two questions"
        for request in filter(lambda question: question.kind == "ballot", asked):
            is_awaited = self._history.get_config().wait_for_people and request.person in result.awaited
            assert result.is_best_guess or is_awaited or not result.winner, "a firm result asks for ratings"

    def _check_turnout(self, result: Result) -> None:
        """Check that people's own answers count, as long as they hold, and nothing else does."""
        if result.turnout is None:
            return

        group = self._group
        lead = self.find_lead()
        people = [group.people[uid] for uid in group.seated]
        possible = sum(person.may_have_answered(lead) for person in people)
        certain = sum(person.has_delegated for person in people)
        assert result.turnout.answered <= possible, "somebody counts as having answered, but has not"
        assert result.turnout.answered >= certain, "an answer was lost"

    def _check_own_part(self, state: RoomState, uid: str) -> None:
        """Check what a person is told of their answer, and what the record says of those who gave none."""
        person = self._group.people[uid]
        lead = self.find_lead()
        if state.status == "open" and person.shown and not person.may_have_answered(lead):
            assert state.you.is_asked_again, "something else leads, but they are not asked again"
            self.seen.add("asked again")

        is_unanswered = not all(self._group.people[other].may_have_answered(lead) for other in self._group.seated)
        if state.status == "closed" and state.config.wait_for_people and state.winner and is_unanswered:
            assert "stood in for" in state.record.count, "the record hides that twins stood in"
            self.seen.add("twins stood in")

    def _check_waiting(self) -> None:
        """Check that an open room has somebody to wait for, and time left."""
        now = self._system.clock.now()
        group = self._group
        assert self._history.get_config().wait_for_people, "a room that does not wait is still open"
        assert now <= self._opened_at + timedelta(days=3, seconds=1), "the room outlasted its deadline"
        for item in group.items:
            assert not (item.is_time and self._opened_at < item.hazard <= now), "the room outlasted an option"
        if not self._closings and self._has_everybody(len(group.seated)):
            is_asking = any(question.is_binding for question in self._history.list_open_questions())
            lead = self.find_lead()
            assert is_asking or not all(group.has_answered(uid, lead) for uid in group.seated), (
                "the room waits for nobody"
            )

    def _has_everybody(self, number: int) -> bool:
        """Whether so many people are all that the room waits for. A link without a number may always bring more."""
        if self.expected:
            return number + self.departures >= self.expected
        return number == len(self._group.seated) and not self._history.opening.question.admits_guests

    def _check_closing(self, result: Result, *, by_organiser: bool) -> None:
        """Check that a room closes only for a reason, and decides if it can."""
        now = self._system.clock.now()
        group = self._group
        reason = self._history.closed_by
        assert (reason == "organiser") == by_organiser
        if reason == "twins":
            assert not self._history.opening.wait_for_people, "the room did not wait"
        elif reason == "deadline":
            limits = [x.hazard for x in group.items if x.is_time and x.hazard + timedelta(hours=1) > self._opened_at]
            assert now + timedelta(hours=2) >= min([self._opened_at + timedelta(days=3), *limits]), "closed early"
        elif reason == "answered" and not self._is_decision_unchanged(result):
            lead = self.find_lead()
            answered = [uid for uid in group.seated if group.people[uid].may_have_answered(lead)]
            assert self._has_everybody(len(answered)), "closed before all answered"

        solved = {item.issue for item in group.items if group.suits_everybody(item, now)}
        if solved == {item.issue for item in group.items}:
            assert result.winner, "nothing won, although an option suits everybody"
        for uid in group.seated:
            if any(map(group.people[uid].doubts, self._list_winners(result))):
                assert result.provisional, "firm despite an unknown limit"
                assert self._history.list_open_questions(uid), "firm despite an unknown limit"
                self.seen.add("provisional for an unknown limit")
        if result.provisional:
            assert self._history.list_open_questions() or group.left_behind, "a provisional result asks nothing"
        self.seen |= {f"closed by: {reason}", f"outcome: {result.outcome}"}

    def _is_decision_unchanged(self, result: Result) -> bool:
        """Whether a reopened room has closed with the winner that it had."""
        before = self._history.closings[-2].result.winner if self._closings else None
        return bool(before and result.winner and before.id == result.winner.id)

    async def _check_publication(self) -> None:
        """Check what the room shows of the votes.

        A public poll shows the votes cast by hand. A secret one shows no ballot, and no leader while it is open.
        """
        group = self._group
        reader = self._group.seated[0]
        state = await self._system.read(reader)
        assert not state.you.ballot or state.you.ballot.person == reader, "a twin's ballot is shown to another person"
        self._check_own_part(state, reader)
        if state.config.is_secret:
            assert state.grid is None
            assert state.status == "closed" or not (state.result or state.totals), "a secret poll shows what leads"
            said = str(
                [state.record.headline, *(x for x in state.record.sections if x.name != "positions")]
            )  # not comments
            assert not any(uid.upper() in said for uid in group.seated[1:]), "a secret voter is named"
            return
        for row in state.grid.rows if state.grid else ():
            item = self.find_item(row.option)
            for uid, cell in row.votes.items():
                assert cell.answer == group.people[uid].vote.get(item, cell.answer), "the grid shows another vote"
            assert row.yes >= group.count_answers(item, "yes"), "a vote was lost"

    def _check_conflicts(self) -> None:
        """Check that whoever is endangered by an upcoming decision is told, and nobody without a limit is."""
        group = self._group
        record = self._history.current
        assert all(group.people[uid].limits for uid in self._system.inbox), "somebody is warned without cause"
        if self._history.status != "closed":
            return
        winners = self._list_winners(record.result)
        ends = [item.hazard for item in winners if item.is_time]
        if self._system.clock.now() > min([*ends, record.result_event.occurred_at + timedelta(days=29)]):
            return
        for uid in set(group.seated) - self.accepted_absences:
            if any(map(group.people[uid].is_endangered_by, winners)):
                assert uid in self._system.inbox, f"{uid} is not told of a conflict"
                self.seen.add("conflict reported")

    async def _check_bookings(self, *, has_closed: bool) -> None:
        """Check that only closing books time, for exactly those who can come, and that leaving frees it."""
        group = self._group
        expected = {uid: start for uid, start in self._bookings.items() if uid in group.seated}
        booked = {uid: slots[0].start for uid, slots in (await self._system.list_bookings()).items()}
        if has_closed:
            expected = {}
            for item in filter(lambda item: item.is_time, self._list_winners(self._history.current.result)):
                absent = group.list_vetoers(item) | (self.accepted_absences - booked.keys())
                expected = dict.fromkeys(set(group.seated) - absent, item.hazard)
        assert booked == expected, "the bookings do not match the decision"
        self._bookings = booked

    def _check_announcements(self, *, has_closed: bool) -> None:
        """Check that a draft notifies nobody, and that only a closing tells a participant of a result."""
        notifications = derive_notifications(self._system.events, self._system.clock.now()).notifications
        assert self._history.status != "draft" or not notifications
        results = {
            notification.person: notification.version
            for notification in notifications
            if notification.kind in ("decided", "changed")
        }
        for uid in self._seated.intersection(self._group.seated):
            assert has_closed or results.get(uid) == self._results.get(uid), "a result was sent without a closing"
        self._results = results

    def _remember(self, *, has_counted: bool) -> None:
        group = self._group
        history = self._history
        self.steps += 1
        self.status = history.status
        self._seated = set(group.seated)
        self._counts = len(history.completed_rounds)
        self._closings = len(history.closings)
        if has_counted:
            self.counted_vetoes = {uid: set(filter(group.people[uid].vetoes, group.items)) for uid in group.seated}
        reached = {
            "histories": True,
            "more people than speakers": len(group.seated) > MAX_SPEAKERS,
            "40 people": len(group.seated) == 40,
            "closed more than once": self._closings > 1,
            "time booked": self._bookings,
            "best attended accepted": self.accepted_absences,
            "no to a suspected dish": any(person.feared for person in group.people.values()),
            "vetoer removed": any(group.left_behind.values()),
            "restarted in a count": self._system.restarts,
        }
        self.seen.update(name for name, is_reached in reached.items() if is_reached)
