"""The steps of a poll. Each changes the real room and the model, and then has the invariants checked."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import cycle
from typing import Any, ClassVar

import pytest
from hypothesis import strategies as st
from hypothesis.stateful import initialize, precondition, rule

from negotiation.corrections import read_correction
from negotiation.poll.ballots import build_ballot_form, build_ballot_paper
from negotiation.shared.goals import apply_goal
from offline.questions.parser import OfflineQuestionParser
from parley.errors import RequestError
from parley.identity import derive_id
from parley.issues.request import IssueRequest, OptionRequest
from parley.profile.food import Allergy
from parley.profile.time import Availability
from parley.rooms.debate import Message, Withdrawal
from parley.rooms.submissions import (
    BallotAccepted,
    CloseRequested,
    CountRetried,
    IssuesReviewed,
    Joined,
    Left,
    Removed,
    Reopened,
    RoomCancelled,
    Submission,
    Vote,
)
from parley.schedule import Interval
from tests.histories.harness import INDEX, RoomMachine, in_state, pick
from tests.histories.poll.invariants import Referee
from tests.histories.poll.model import UNKNOWN, Group, Hazard, Item, Person
from tests.histories.poll.system import PEOPLE, System
from tests.unit.parsers.builders import NOW

MAX_PEOPLE = 40
_ALLERGENS = ("peanut", "sesame")
_HOUR = timedelta(hours=1)
_NOON = NOW.replace(hour=12, minute=0)
_DISHES = [Item("Curry", "peanut"), Item("Risotto", None), Item("Noodles", "sesame")]
_TIMES = [Item(f"slot{days}", _NOON + timedelta(days=days)) for days in (2, 9)]
TOPICS = {
    "dish": _DISHES,
    "unknown dish": [Item("Zorblax", UNKNOWN), *_DISHES[:2]],
    "time": _TIMES,
    "time, one past": [*_TIMES, Item("past", _NOON - timedelta(days=3))],
    "dish and time": [*_DISHES[:2], *_TIMES],
}

_BALLOT = st.tuples(*[st.sampled_from(["yes", "if_need_be", "no"])] * 4)
_TERMS = st.fixed_dictionaries(
    {
        "wait_for_people": st.sampled_from([True, True, False]),
        "confirm": st.sampled_from([False] * 7 + [True]),
        "admits_guests": st.booleans(),
        "secret": st.sampled_from([False, False, True]),
    }
)


class PollMachine(RoomMachine):
    max_steps = 12
    seen: ClassVar = Counter[str]()

    def __init__(self) -> None:
        super().__init__()
        self.system = System()
        self.group = Group([], [])
        self.referee = Referee(self.system, self.group)
        self._strangers = iter(PEOPLE)

    @initialize(
        topic=st.sampled_from(list(TOPICS)),
        size=st.sampled_from([2, 3, 4] * 12 + [5, 6, 7, 12, 13, MAX_PEOPLE]),
        missing=st.sampled_from([None, None, 0, 0, 1, 12]),
        terms=_TERMS,
        limits=st.lists(st.tuples(INDEX, INDEX, st.booleans()), min_size=1, max_size=2),
    )
    def open(self, topic: str, size: int, missing: int | None, terms: dict[str, Any], limits: list[Any]) -> None:
        self.group.items += TOPICS[topic]
        self.group.seated += [next(self._strangers) for _ in range(size)]
        for limit in limits:
            self._add_limit(*limit)
        expected = size + missing if terms["wait_for_people"] and missing is not None else None
        issues = self._build_issues(self.group.items)
        self._run(self.system.open(participants=self.group.seated, issues=issues, expected=expected, **terms))
        self.referee.expected = expected
        self._settle()

    @in_state("draft")
    @rule()
    def confirm(self) -> None:
        assert self._submit(IssuesReviewed())
        self._settle(may_open=True)

    @rule(who=INDEX, ballot=_BALLOT, twin_down=st.none() | INDEX)
    def vote(self, who: int, ballot: Sequence[str], twin_down: int | None) -> None:
        uid = pick(self.group.seated, who)
        self._vote(uid, ballot)
        is_counted = self.referee.status == "open"  # so the room already knows every twin's vetoes
        down = pick(self.group.seated, twin_down) if is_counted and twin_down is not None else None
        self._settle(down=down)

    @in_state("open")
    @rule(ballots=st.lists(_BALLOT, min_size=1, max_size=3), skipped=st.integers(0, 1))
    def vote_at_once(self, ballots: list[Sequence[str]], skipped: int) -> None:
        for uid, ballot in zip(self.group.seated[skipped:], cycle(ballots)):
            self._vote(uid, ballot)
        self._settle()

    @in_state("closed")
    @rule(who=INDEX, ballot=_BALLOT)
    def reopen_and_vote(self, who: int, ballot: Sequence[str]) -> None:
        uid = pick(self.group.seated, who)
        person = self.group.people[uid]
        known = person.waived | self.referee.counted_vetoes.get(uid, set())
        self._vote(uid, ballot, reopen=True)
        person.unwarned = person.waived - known
        self._settle(may_open=True)

    @in_state("open")
    @rule(who=INDEX, is_delegated=st.booleans())
    def accept_ballot(self, who: int, is_delegated: bool) -> None:
        uid = pick(self.group.seated, who)
        assert self._submit(BallotAccepted(person=uid, is_delegated=is_delegated))
        if is_delegated:
            self.group.people[uid].has_delegated = True
        else:
            self.group.people[uid].see(self.group.items)
        self._settle()

    @precondition(lambda self: self._list_questions())
    @rule(which=INDEX, answer=st.sampled_from(["yes", "no"]))
    def answer(self, which: int, answer: str) -> None:
        question = pick(self._list_questions(), which)
        submission = build_ballot_paper(self.system.history).parse_answer(question, answer)
        if self._submit(submission):
            person = self.group.people[question.person]
            for mark in submission.marks:
                item = self.referee.find_item(mark.candidate)
                if item.is_time and person.shown:  # A voter is asked about a later time by this question.
                    person.see([item])
                if answer == "no":
                    person.ruled_out.add(item)
                else:
                    person.confirm(item)
                if (person.vote.get(item) == "no") != (answer == "no"):
                    person.vote.pop(item, None)
        self._settle(may_open=True)

    @precondition(lambda self: self._list_questions("ballot"))
    @rule(which=INDEX)
    def decline_to_mark(self, which: int) -> None:
        request = pick(self._list_questions("ballot"), which)
        assert self._submit(BallotAccepted(person=request.person, question=request.id)), "a request cannot be declined"
        self.group.people[request.person].has_delegated = True
        self._settle()
        assert request.person not in {question.person for question in self._list_questions("ballot")}, (
            "a declined request is back"
        )

    @in_state("draft", "open", "closed")
    @precondition(lambda self: self.referee.steps % 3 == 0)  # rarely, since what is dropped has no vetoes to check
    @rule()
    def reverse(self) -> None:
        """The organiser turns "which to take" into "which to drop", or back. A dish goes rather than a time."""
        items = self.group.items
        first = self.group.items[0]
        issues = apply_goal(self.system.history.get_config().question.issues, "take" if first.dropped else "give_up")
        assert self._submit(IssuesReviewed(issues=issues, is_reversal=True), reopen=True)
        items[:] = [item.reverse() if item.issue == first.issue else item for item in items]
        self.referee.seen.add("reversed back" if first.dropped else "reversed")
        self._settle(may_open=True)

    @in_state("draft", "open", "closed")
    @rule(waves=st.sampled_from([[1]] * 30 + [[2]] * 8 + [[1] * 11]), ballot=st.none() | _BALLOT)
    def join(self, waves: list[int], ballot: Sequence[str] | None) -> None:
        """Let friends join by a link and vote. The room counts after each wave."""
        for size in waves:
            free = MAX_PEOPLE - len(self.group.seated)
            for _, uid in zip(range(min(size, free)), self._strangers, strict=False):
                assert self._submit(Joined(person=uid, name=uid.upper()))
                self.group.seated.append(uid)
                if ballot and self.referee.status == "open":
                    self._vote(uid, ballot)
            self._settle()

    @precondition(lambda self: len(self.group.seated) > 2)
    @rule(who=INDEX, how=st.sampled_from(["removed", "leaves", "discarded"]))
    def depart(self, who: int, how: str) -> None:
        uid = pick(self.group.seated, who)
        departure = Left(person=uid) if how == "leaves" else Removed(person=uid, discards_vetoes=how == "discarded")
        if self._submit(departure):
            self.group.seated.remove(uid)
            if how == "removed":
                self.group.left_behind[uid] = self.referee.counted_vetoes.get(uid, set())
            self.group.people[uid] = Person()
            self.referee.departures += how != "discarded"
        self._settle()

    @in_state("draft", "open", "closed")
    @precondition(lambda self: not self.group.items[0].dropped)
    @rule(which=INDEX, change=st.sampled_from([*_ALLERGENS, None, "nothing", "nothing"]))
    def replace(self, which: int, change: str | None) -> None:
        """The organiser removes an option and adds another: the same again, a later time, or another recipe."""
        old = pick(self.group.items, which)
        edited = old
        if change != "nothing":
            edited = old._replace(hazard=old.hazard + timedelta(days=10) if old.is_time else change)
        if edited != old and self.system.history.get_submissions().select(Vote):
            with pytest.raises(RequestError, match="cannot be edited"):
                self._correct([edited if item == old else item for item in self.group.items])
        self.group.replace_item(old, edited._replace(number=old.number + 1))
        self._correct(self.group.items)
        self.referee.seen.add("added again" if edited == old else "replaced")
        self._settle(may_open=True)

    @rule(who=INDEX, which=INDEX, confidential=st.booleans())
    def add_limit(self, who: int, which: int, confidential: bool) -> None:
        self._add_limit(who, which, confidential)
        self._settle()

    @precondition(lambda self: self._list_limits())
    @rule(which=INDEX)
    def correct_limit(self, which: int) -> None:
        uid, hazard = pick(self._list_limits(), which)
        self._run(self.system.end_entry(uid, self.group.people[uid].drop_limit(hazard)))
        self._settle()

    @in_state("draft", "open", "closed")
    @rule(who=INDEX, withdraws=st.booleans())
    def comment(self, who: int, withdraws: bool) -> None:
        """Post a comment, and optionally withdraw it.

        The model does not change: words are neither a vote, an answer nor consent, and they reopen nothing.
        """
        id = str(derive_id("comment", self.system.history.version))
        uid = pick(self.group.seated, who)
        hobby = "zqx" + id[:8].translate(str.maketrans("0123456789", "ghijklmnop"))  # It bears on no option.
        assert self._submit(Message(id=id, person=uid, text=f"I like {hobby}."))
        self._settle()
        if withdraws:
            assert self._submit(Withdrawal(person=uid, message=id))
            assert hobby not in self._run(self.system.read(uid)).model_dump_json(), "withdrawn words are shown"
            self._settle()

    @in_state("open")
    @rule(twin_down=st.none() | INDEX)
    def count_again(self, twin_down: int | None) -> None:
        self._submit(CountRetried())
        self._settle(down=None if twin_down is None else pick(self.group.seated, twin_down))

    @rule(hours=st.sampled_from([1, 25, 47, 73, 240]))
    def wait(self, hours: int) -> None:
        self.system.clock.advance(hours * _HOUR)
        self._settle()

    @precondition(lambda self: self.system.crash_after is None)
    @rule(commits=st.integers(0, 12))
    def crash_in_next_count(self, commits: int) -> None:
        self.system.crash_after = commits

    @in_state("open")
    @rule()
    def close(self) -> None:
        assert self._submit(CloseRequested())
        self._settle(must_close=True)

    @precondition(lambda self: self.referee.status == "closed" and self.system.history.current.result.best_attended)
    @rule()
    def accept_best_attended(self) -> None:
        offered = self.system.history.current.result.best_attended[0]
        assert self._submit(CloseRequested(accept=offered.option))
        self.referee.accepted_absences |= set(offered.cannot_come)
        self._settle(may_open=True, must_close=True)

    @in_state("closed")
    @rule(stays_open=st.booleans())
    def reopen(self, stays_open: bool) -> None:
        self._settle(may_open=self._submit(Reopened(stays_open=stays_open)))

    @precondition(lambda self: self.referee.status != "cancelled" and self.referee.steps > 7)
    @rule()
    def cancel(self) -> None:
        assert self._submit(RoomCancelled())
        self._settle(is_cancelled=True)

    def _submit(self, submission: Submission, *, reopen: bool = False) -> bool:
        return self._run(self.system.submit(submission, reopen=reopen))

    def _correct(self, items: Sequence[Item]) -> None:
        parsed = self._run(read_correction(self.system.history, self._build_issues(items), OfflineQuestionParser()))
        assert self._submit(IssuesReviewed(issues=parsed.issues), reopen=True)

    def _settle(self, down: str | None = None, **step: bool) -> None:
        self._run(self.system.settle(down))
        self._run(self.referee.check(**step))

    def _vote(self, uid: str, ballot: Sequence[str], *, reopen: bool = False) -> None:
        vote = dict(zip(self.group.items, ballot, strict=False))
        answers = dict[str, Any]()
        ids = {item: id for id, item in self.referee.index_items().items()}
        for item, answer in vote.items():
            answers.setdefault(item.issue, {})[ids[item]] = answer
        if self._submit(build_ballot_form(self.system.history, uid).parse(answers, {}), reopen=reopen):
            self.group.people[uid].see(self.group.items)
            self.group.record_vote(uid, vote)

    def _add_limit(self, who: int, which: int, confidential: bool) -> None:
        uid = pick(self.group.seated, who)
        hazard = pick(self.group.items, which).hazard
        if hazard in (None, UNKNOWN):
            hazard = pick(_ALLERGENS, which)
        limits = self.group.people[uid].limits
        if hazard in limits:
            return
        if isinstance(hazard, datetime):
            value = Availability(intervals=(Interval(start=hazard, end=hazard + _HOUR),))
        else:
            value = Allergy(allergen=hazard)
        limits[hazard] = self._run(self.system.add_entry(uid, value, confidential=confidential))

    def _list_limits(self) -> list[tuple[str, Hazard]]:
        return [(uid, hazard) for uid in self.group.seated for hazard in self.group.people[uid].limits]

    def _list_questions(self, kind: str = "unknown") -> list[Any]:
        asked = self.system.history.list_open_questions()
        return [question for question in asked if question.kind == kind and question.person in self.group.seated]

    def _build_issues(self, items: Sequence[Item]) -> list[IssueRequest]:
        options = dict[str, list[OptionRequest]]()
        for item in items:
            options.setdefault(item.issue, []).append(self._build_option(item))
        return [IssueRequest(name=name, options=option) for name, option in options.items()]

    def _build_option(self, item: Item) -> OptionRequest:
        id = f"{item.name.lower()}-{item.number}"
        if item.is_time:
            label = f"{item.hazard:%d %B %Y}, 12:00"
            return OptionRequest(id=id, label=label, start=item.hazard, end=item.hazard + _HOUR)
        attributes = {
            "categories": ["food"],
            "contains": [allergen for allergen in _ALLERGENS if allergen == item.hazard],
            "free_from": [allergen for allergen in _ALLERGENS if item.hazard not in (allergen, UNKNOWN)],
        }
        return OptionRequest(id=id, label=item.name, attributes=attributes)
