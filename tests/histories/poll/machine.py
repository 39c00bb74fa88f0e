"""The steps of a poll. Each changes the real room and the model, and then has the invariants checked."""

from collections import Counter
from collections.abc import Sequence
from copy import replace
from datetime import datetime, timedelta
from itertools import cycle
from typing import Any, ClassVar

from hypothesis import strategies as st
from hypothesis.stateful import initialize, rule

from negotiation.commands import AcceptBallot, AnswerQuestion, CastVote, LeaveToTwin
from parley.options import Dish, Facts, Meeting
from parley.profile.food import Allergy
from parley.profile.time import Availability
from parley.rooms.requests import ListRequest, OptionRequest
from parley.rooms.submissions import CloseRequested, CountRetried, Joined, Left, ListsReviewed, Removed, Reopened
from parley.schedule import Interval
from tests.histories.harness import INDEX, RoomMachine, in_state, pick
from tests.histories.poll.invariants import Referee
from tests.histories.poll.model import Item, Person
from tests.histories.poll.system import PEOPLE, System
from tests.unit.parsers.builders import NOW

_HOUR = timedelta(hours=1)
_NOON = NOW.replace(hour=12, minute=0)
_DISHES = [Item("Curry", "peanut"), Item("Risotto", "celery"), Item("Noodles", "sesame")]
_TIMES = [Item(f"slot{days}", _NOON + timedelta(days=days)) for days in (2, 9, 16)]
TOPICS = {"dish": _DISHES, "time": _TIMES, "dish and time": [*_DISHES[:2], *_TIMES[:2]]}

_BALLOT = st.tuples(*[st.sampled_from(["yes", "yes", "if_need_be", "no", None])] * 4)
_TERMS = st.fixed_dictionaries(
    {
        "wait_for_people": st.sampled_from([True, True, True, False]),
        "admits_guests": st.booleans(),
        "secret": st.sampled_from([False, False, True]),
        "rule": st.sampled_from(["star", "schulze", "approval"]),
    }
)
_MAYBE = st.none() | INDEX


def _request_lists(items: Sequence[Item]) -> list[ListRequest]:
    dishes = []
    times = []
    for item in items:
        if isinstance(item.hazard, datetime):
            meeting = Meeting(label="Meeting", start=item.hazard, end=item.hazard + _HOUR)
            times.append(OptionRequest(text=item.label, facts=Facts(meetings=[meeting])))
        else:
            dishes.append(
                OptionRequest(text=item.label, facts=Facts(dishes=[Dish(label=item.label, contains=[item.hazard])]))
            )
    lists = [
        ListRequest(name="dish", kind="choice", options=dishes),
        ListRequest(name="when", kind="times", options=times),
    ]
    return [listed for listed in lists if listed.options]


class PollMachine(RoomMachine):
    max_steps = 20
    seen: ClassVar[Counter[str]] = Counter()

    def __init__(self) -> None:
        super().__init__()
        self.system = System()
        self.people: dict[str, Person] = {}
        self.items: list[Item] = []
        self._topic: list[Item] = []
        self.referee = Referee(self.system, self.people, self.items)

    @property
    def seated(self) -> list[str]:
        return [uid for uid, person in self.people.items() if person.is_seated]

    def _run_until_idle(self, down: str | None = None) -> None:
        self._run(self.system.run_until_idle(down))
        self._run(self.referee.check(down))

    def _submit(self, command: Any) -> bool:
        return self._run(self.system.submit(command))

    @initialize(
        topic=st.sampled_from(list(TOPICS)),
        size=st.integers(2, 4),
        terms=_TERMS,
        limits=st.lists(st.tuples(INDEX, INDEX), max_size=3),
    )
    def open(self, topic: str, size: int, terms: dict[str, Any], limits: Sequence[tuple[int, int]]) -> None:
        self._topic = TOPICS[topic]
        self.items += self._topic
        self.people |= {uid: Person() for uid in PEOPLE[:size]}
        for who, which in limits:
            self._add_limit(pick(self.seated, who), pick(self.items, which), is_announced=False)
        for person in self.people.values():
            person.unannounced.clear()
        self._run(self.system.open(participants=self.seated, lists=_request_lists(self.items), **terms))
        self._run_until_idle()

    # Limits

    def _add_limit(self, uid: str, item: Item, *, is_announced: bool) -> None:
        if item.hazard in self.people[uid].limits.values():
            return
        if isinstance(item.hazard, datetime):
            value = Availability(intervals=(Interval(start=item.hazard, end=item.hazard + _HOUR),))
        else:
            value = Allergy(allergen=item.hazard)

        id = self._run(self.system.add_entry(uid, value, is_announced=is_announced))
        self.people[uid].limits[id] = item.hazard
        if not is_announced:
            self.people[uid].unannounced.add(id)

    @rule(who=INDEX, which=INDEX, is_announced=st.booleans())
    def add_limit(self, who: int, which: int, is_announced: bool) -> None:
        """A limit that is not announced stands for a recount that is still on its way."""
        self._add_limit(pick(self.seated, who), pick(self._topic, which), is_announced=is_announced)
        self._run_until_idle()

    # Answers

    @in_state("open")
    @rule(who=INDEX, ballot=_BALLOT)
    def vote(self, who: int, ballot: Sequence[str | None]) -> None:
        self._vote(pick(self.seated, who), ballot)
        self._run_until_idle()

    @in_state("open")
    @rule(ballots=st.lists(_BALLOT, min_size=1, max_size=3))
    def vote_at_once(self, ballots: Sequence[Sequence[str | None]]) -> None:
        for uid, ballot in zip(self.seated, cycle(ballots)):
            self._vote(uid, [answer or "if_need_be" for answer in ballot])
        self._run_until_idle()

    def _vote(self, uid: str, ballot: Sequence[str | None]) -> None:
        answers = {item: answer for item, answer in zip(self.items, ballot, strict=False) if answer}
        if answers and self._submit(CastVote(uid, answers={item.label: answer for item, answer in answers.items()})):
            self.people[uid].vote(answers)

    @in_state("open")
    @rule(who=INDEX, delegates=st.booleans())
    def leave_to_twin(self, who: int, delegates: bool) -> None:
        uid = pick(self.seated, who)
        if delegates:
            self.people[uid].has_delegated |= self._submit(LeaveToTwin(uid))
        elif self._submit(AcceptBallot(uid)):
            self.people[uid].accepted.update(item.label for item in self.items)
        self._run_until_idle()

    @rule(which=INDEX, is_possible=st.booleans())
    def answer(self, which: int, is_possible: bool) -> None:
        history = self.system.history
        questions = [question for question in history.list_open_questions() if question.is_about_limit]
        if not questions:
            return

        question = pick(questions, which)
        labels = {option.id: option.label for option in history.get_config().question.options}
        person = self.people[question.person]
        if self._submit(AnswerQuestion(question.person, question.id, "yes" if is_possible else "no")):
            self.referee.seen["answers about limits"] += 1
            if is_possible:
                person.confirmed.setdefault(labels[question.option], set()).update(question.limits)
            else:
                person.refused.add(labels[question.option])
        self._run_until_idle()

    # Seats and options

    @in_state("open")
    @rule()
    def join(self) -> None:
        uid = PEOPLE[len(self.people)]
        if self._submit(Joined(person=uid, name=uid.upper())):
            self.people[uid] = Person()
        self._run_until_idle()

    @in_state("open")
    @rule(who=INDEX, how=st.sampled_from(["left", "removed", "discarded"]))
    def depart(self, who: int, how: str) -> None:
        uid = pick(self.seated, who)
        person = self.people[uid]
        departure = Left(person=uid) if how == "left" else Removed(person=uid, discards_vetoes=how == "discarded")
        if len(self.seated) > 2 and self._submit(departure):
            vetoed = {item.label for item in self.items if person.vetoes(item, at_closing=False)}
            if how == "removed":
                person.kept_vetoes = vetoed | person.refused
                person.is_seated = False
            else:
                self.people[uid] = Person(is_seated=False)
        self._run_until_idle()

    @in_state("open")
    @rule(which=INDEX)
    def remove_or_restore(self, which: int) -> None:
        """Take an option off its list, or put it back."""
        changed = pick(self._topic, which)
        items = [item for item in self._topic if (item in self.items) != (item == changed)]
        labels = {item.label for item in items}
        lists = []
        for listed in self.system.history.opening.question.lists:
            options = [option for option in listed.options if option.label in labels]
            lists.append(replace(listed, options=options))
        if all(listed.options for listed in lists) and self._submit(ListsReviewed(lists=lists)):
            self.items[:] = items
        self._run_until_idle()

    # The room's life

    @in_state("open")
    @rule(twin_down=INDEX)
    def count_again(self, twin_down: int) -> None:
        self._submit(CountRetried())
        self._run_until_idle(pick(self.seated, twin_down))

    @in_state("open")
    @rule(twin_down=_MAYBE)
    def close(self, twin_down: int | None) -> None:
        self._submit(CloseRequested())
        self._run_until_idle(None if twin_down is None else pick(self.seated, twin_down))

    @in_state("closed")
    @rule()
    def reopen(self) -> None:
        has_adopted = bool(self.system.history.list_adopted())
        assert self._submit(Reopened()) != has_adopted, "only an undecided room can be reopened"
        self._run_until_idle()

    @rule(days=st.sampled_from([1, 4]))
    def wait(self, days: int) -> None:
        self.system.clock.advance(timedelta(days=days))
        self._run_until_idle()

    @rule(writes=st.integers(0, 6))
    def crash_next(self, writes: int) -> None:
        self.system.crash_after = writes
