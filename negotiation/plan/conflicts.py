"""Find out whether something that a twin has learned conflicts with a decision.

A conflict follows from the room's events and the present profile. Nothing is stored, and the room learns nothing.
"""

from collections.abc import Awaitable, Callable, Collection, Sequence
from copy import replace
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from negotiation.room_state.state import RoomHistory, Round
from parley.identity import derive_id, sanitize_title
from parley.options import Option
from parley.plan import Decision
from parley.profile.agenda import Span
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import ConflictCause, ConflictQuery
from parley.rooms.summary import Closing
from parley.rooms.verdicts import TwinVerdicts
from parley.schedule import span_days

type AskTwin = Callable[[ConflictQuery], Awaitable[Sequence[ConflictCause]]]

_UNDATED_LIFETIME = timedelta(days=30)
ANY_TIME: Span = datetime(1000, 1, 1, tzinfo=UTC), datetime(9000, 1, 1, tzinfo=UTC)
_MAX_NAMED_CAUSES = 3


@dataclass(frozen=True)
class RoomConflict:
    """All that speaks against one room's decision. Only its person may see it.

    Attributes:
        title: The room's.
    """

    query: ConflictQuery
    causes: Sequence[ConflictCause]
    title: str

    @property
    def keys(self) -> set[str]:
        """Opaque IDs of its causes and options, with which to remember what the person was told about."""
        options = {option.id for option in self.query.options}
        return options.union(*map(_list_keys, self.causes))

    def is_news(self, told: Collection[str]) -> bool:
        """Return whether it has a cause that is neither among the `told` keys, nor a repetition of one that is."""
        return any(_list_keys(cause).isdisjoint(told) for cause in self.causes)

    @property
    def label(self) -> str:
        """The parts of the decision that are in conflict, as a title."""
        affected = {cause.option for cause in self.causes}
        labels = [option.label for option in self.query.options if option.id in affected]
        return sanitize_title(" · ".join(labels), "an option")

    def describe(self) -> str:
        """Tell the person what conflicts with what. Definite violations come first."""
        ranked = sorted(self.causes, key=lambda cause: cause.kind != "violated")
        named = list(dict.fromkeys(cause.description for cause in ranked))
        if len(named) > _MAX_NAMED_CAUSES:
            named[_MAX_NAMED_CAUSES:] = [f"{len(named) - _MAX_NAMED_CAUSES} more"]

        verb = "may conflict" if ranked[0].kind == "unknown" else "conflicts"
        problem = f"“{self.label}”, which {verb} with {' and '.join(named)}."
        return f"On “{self.title}” the group chose {problem} The decision stands, and only you get this notice."


async def find_conflict(
    history: RoomHistory, decision: Decision | None, person: str, ask_twin: AskTwin
) -> RoomConflict | None:
    """Return what a person's twin has against a closed room's `decision`, as the plan has it now, or None.

    What is over, and what the room has already counted, is no conflict.

    Args:
        ask_twin: The person's `ConflictChecker.find_conflicts`. Its errors are passed on.
    """
    config = history.get_config()
    if history.status != "closed" or person not in config.question.participants:
        return None

    closing = describe_closing(history, history.current)
    query = build_decision_query(closing, decision, config.question, person)
    if not query.options:
        return None

    counted = history.current.verdicts_by_person.get(person) or TwinVerdicts(person=person)
    causes = []
    for cause in await ask_twin(query):
        verdict = counted.get_verdict(cause.option)  # If it had a veto, the person has lifted that.
        if {*verdict.limits, *verdict.against}.isdisjoint(cause.ids):
            causes.append(cause)
    return RoomConflict(query, causes, config.short_title) if causes else None


def lies_ahead(closing: Closing, now: datetime) -> bool:
    """Return whether something was decided that is not over. Without a date, it lasts for 30 days."""
    if closing.winner is None:
        return False
    return now < (_find_end(closing.winner, closing.question, now) or closing.at + _UNDATED_LIFETIME)


def find_expiry(closing: Closing) -> datetime | None:
    """Return when a closing is over: after its last time, or else after 30 days. None for a series that goes on."""
    end = _find_end(closing.winner, closing.question, closing.at) if closing.winner else None
    if end is None:
        return closing.at + _UNDATED_LIFETIME
    return None if lies_ahead(closing, end) else end


def span_decision(closing: Closing) -> Span | None:
    """Return a period around all times that were decided, if any. Work and what repeats may take any time."""
    moments: list[datetime] = []
    for option in closing.adopted:
        if any(task.days for task in option.facts.tasks) or any(meeting.repeats for meeting in option.facts.meetings):
            return ANY_TIME
        for meeting in option.facts.meetings:
            moments += add_margin(meeting.start, meeting.end)
    return (min(moments), max(moments)) if moments else None


def add_margin(start: datetime, end: datetime) -> Span:
    """Widen a time by 6 hours on each side, which is half of what a matcher sees around it.

    Whole days and times without a length get 26 hours, as days shift between time zones.
    """
    margin = timedelta(hours=6 if timedelta() < end - start < timedelta(hours=23) else 26)
    first, last = sorted(min(max(moment, ANY_TIME[0]), ANY_TIME[1]) for moment in (start, end))
    return first - margin, last + margin


def describe_closing(history: RoomHistory, round: Round) -> Closing:
    """Reduce a round that closed its room to what conflict checks and calendars need."""
    stored = round.result_event
    assert stored is not None
    result = stored.event.result
    question = history.build_question(round)
    lists = []
    for listed in question.lists:
        options = [option for option in listed.options if option in result.adopted or listed.is_motion]
        lists.append(replace(listed, options=options))

    all_verdicts = [
        round.verdicts_by_person[person] for person in question.participants if person in round.verdicts_by_person
    ]
    return Closing(
        at=stored.occurred_at,
        question=replace(question, lists=lists, context=(), description="", searches=()),
        adopted=result.adopted,
        provisional=result.provisional,
        is_best_guess=result.is_best_guess,
        is_tied=result.outcome == "tied",
        absent=result.absent,
        known_limits={twin_verdicts.person: twin_verdicts.known_limits for twin_verdicts in all_verdicts},
        ends=result.ends,
    )


def build_decision_query(
    closing: Closing, decision: Decision | None, asked: RoomQuestion, person: str
) -> ConflictQuery:
    """Build the query with which a twin checks what still holds of a closing's `decision`, and concerns its person.

    The question as it was first `asked` supplies the project's notes. Somebody who was seated after the closing is
    not booked, but means to come. So the meetings concern them like those who made the decision.
    """
    options = []
    if decision:
        decision = replace(decision, makers=(*decision.makers, person))
        attended = {meeting for line in decision.holding for meeting in decision.select_facts(line, person).meetings}
        for option in decision.trim(closing.adopted):
            meetings = [meeting for meeting in option.facts.meetings if meeting in attended]
            stays_away = option.facts.meetings and not meetings and not option.details
            if not stays_away:
                options.append(replace(option, facts=replace(option.facts, meetings=meetings)))

    return ConflictQuery(
        question=replace(closing.question, context=asked.context, description=asked.description),
        options=tuple(options),
        known_limits=closing.known_limits.get(person, ()),
    )


def _list_keys(cause: ConflictCause) -> set[str]:
    """Return an opaque ID for each piece of evidence behind a cause, specific to its option."""
    return {derive_id("conflict", id, cause.option).hex for id in cause.ids}


def _find_end(option: Option, question: RoomQuestion, now: datetime) -> datetime | None:
    """Return when an option's last meeting or task ends, or None if it has no time."""
    days = [task.find_next_due(now.date()) or task.days.end for task in option.facts.tasks if task.days]
    ends = [span_days(day, day, question.zone).end for day in days]
    for meeting in option.facts.meetings:
        for after in (question.asked_at, now):  # a series is listed for a limited time ahead
            ends += [time.end for time in meeting.list_times(question.zone, after)]
    return max(ends, default=None)
