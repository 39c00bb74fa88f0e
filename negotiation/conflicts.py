"""Find out whether something that a twin has learned conflicts with a decision, or with its person's own vote.

A conflict follows from the room's events and the present profile. Nothing is stored, and the room learns nothing.
"""

from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from negotiation.poll.own_vote import OwnVote
from negotiation.shared.state import Round, RoomHistory
from parley.identity import derive_id, sanitize_title
from parley.options import NO_OPINION, Choice, make_option
from parley.profile.agenda import Span
from parley.rooms.question import RoomQuestion, format_option
from parley.rooms.recommendations import ConflictCause, ConflictQuery
from parley.rooms.submissions import Left, Removed, Vote
from parley.rooms.summary import Closing, Departure
from parley.schedule import span_days

type AskTwin = Callable[[ConflictQuery], Awaitable[Sequence[ConflictCause]]]

_UNDATED_LIFETIME = timedelta(days=30)
ANY_TIME: Span = datetime(1000, 1, 1, tzinfo=UTC), datetime(9000, 1, 1, tzinfo=UTC)
_MAX_NAMED_CAUSES = 3


@dataclass(frozen=True)
class RoomConflict:
    """All that speaks against one room's decision, or against a vote in it. Only its person may see it.

    Attributes:
        title: The room's.
        sequel: Says that the decision is provisional, or was superseded. Even then it may have been acted on.
    """

    query: ConflictQuery
    causes: Sequence[ConflictCause]
    title: str
    sequel: str = ""

    @property
    def is_hard(self) -> bool:
        """Whether a hard limit is or may be violated."""
        return any(cause.kind != "soft" for cause in self.causes)

    @property
    def keys(self) -> set[str]:
        """Opaque IDs of its causes and options, with which to remember what the person was told about."""
        options = {subject.fingerprint for issue in self.query.question.issues for subject in issue.list_subjects()}
        return options.union(*map(_list_keys, self.causes))

    def is_news(self, told: Collection[str]) -> bool:
        """Return whether it has a cause that is neither among the `told` keys, nor a repetition of one that is."""
        return any(_list_keys(cause).isdisjoint(told) for cause in self.causes)

    @property
    def label(self) -> str:
        """The parts of the decision or vote that are in conflict, as a title."""
        affected = {(cause.issue, cause.candidate) for cause in self.causes}
        choices = []
        for choice in self.query.choices:
            candidates = tuple(part for part in choice.candidates if (choice.issue, part.id) in affected)
            if candidates:
                choices.append(Choice(issue=choice.issue, candidates=candidates))
        return sanitize_title(format_option(make_option(choices), self.query.question.issues), "an option")

    def describe(self) -> str:
        """Tell the person what conflicts with what. Definite violations come first."""
        ranked = sorted(self.causes, key=lambda cause: cause.kind != "violated")
        named = list(dict.fromkeys(cause.description for cause in ranked))
        if len(named) > _MAX_NAMED_CAUSES:
            named[_MAX_NAMED_CAUSES:] = [f"{len(named) - _MAX_NAMED_CAUSES} more"]

        verb = "may conflict" if ranked[0].kind == "unknown" else "conflicts"
        problem = f"“{self.label}”, which {verb} with {' and '.join(named)}."
        if self.query.against == "decision":
            standing = self.sequel or "The decision stands, and only you get this notice."
            return f"On “{self.title}” the group chose {problem} {standing}"
        advice = "Please confirm or change your vote." if self.is_hard else "Your vote stands unless you change it."
        return f"On “{self.title}” you voted for {problem} {advice}"


async def find_conflict(history: RoomHistory, person: str, ask_twin: AskTwin, now: datetime) -> RoomConflict | None:
    """Return what a person's twin has against a closed room's decision, or their vote in an open room, or None.

    What is over, what the person has accepted and what the decision has already counted are no conflict.

    Args:
        ask_twin: The person's `Twin.find_conflicts`. Its errors are passed on.
    """
    if history.status not in ("open", "closed") or person not in history.get_config().question.participants:
        return None

    own = OwnVote(person, history.get_submissions())
    query = _build_query(history, person, own, now)
    if not query.choices:
        return None

    causes = [cause for cause in await ask_twin(query) if not _is_accepted(cause, own)]
    if query.against == "decision":
        causes = [cause for cause in causes if not _was_counted(cause, person, history.current)]
    return RoomConflict(query, causes, history.get_config().short_title) if causes else None


def is_current(history: RoomHistory, now: datetime) -> bool:
    """Return whether a room is open, or its decision lies ahead."""
    if history.status == "closed":
        return lies_ahead(describe_closing(history, history.current), now)
    return history.status == "open"


def lies_ahead(closing: Closing, now: datetime) -> bool:
    """Return whether something was decided that is not over. Without a date, it lasts for 30 days."""
    if closing.winner is None:
        return False
    return now < (_find_end(closing.winner.choices, closing.question, now) or closing.at + _UNDATED_LIFETIME)


def find_expiry(closing: Closing) -> datetime | None:
    """Return when a closing is over: after its last time, or else after 30 days. None for a series that goes on."""
    end = _find_end(closing.winner.choices, closing.question, closing.at) if closing.winner else None
    if end is None:
        return closing.at + _UNDATED_LIFETIME
    return None if lies_ahead(closing, end) else end


def span_decisions(closings: Sequence[Closing]) -> Span | None:
    """Return a period around all times that were decided, if any. Work and what repeats may take any time."""
    moments: list[datetime] = []
    for closing in closings:
        question = closing.question
        subjects = [subject for issue in question.issues for subject in issue.list_subjects()]
        if question.period or any(subject.attributes.recurrence for subject in subjects):
            return ANY_TIME
        for subject in subjects:
            if subject.start:
                moments += add_margin(subject.start, subject.end or subject.start)
    return (min(moments), max(moments)) if moments else None


def add_margin(start: datetime, end: datetime) -> Span:
    """Widen a time by 6 hours on each side, which is half of what a matcher sees around it.

    Whole days and times without a length get 26 hours, as days shift between time zones.
    """
    margin = timedelta(hours=6 if timedelta() < end - start < timedelta(hours=23) else 26)
    first, last = sorted(min(max(moment, ANY_TIME[0]), ANY_TIME[1]) for moment in (start, end))
    return first - margin, last + margin


def describe_closing(history: RoomHistory, record: Round) -> Closing:
    """Reduce a round that closed its room to what conflict checks and calendars need."""
    stored = record.result_event
    assert stored is not None
    result = stored.event.result
    asked = result.frame(history.get_config(record).question)

    chosen = {choice.issue: choice.candidates for choice in result.winner.choices} if result.winner else {}
    counted = history.build_proposal(record).issues if chosen and not result.resolution else ()
    decided = [issue for issue in (*asked.issues, *counted) if issue.name in chosen]
    issues = {issue.name: issue.with_candidates(chosen[issue.name]) for issue in decided}

    end = next((later.input_version for later in history.closings if later.number > record.number), history.version)
    departures = []
    for submitted in history.submissions:
        submission = submitted.event.submission
        if isinstance(submission, Left | Removed) and stored.version < submitted.version <= end:
            departures.append(Departure(person=submission.person, at=submitted.occurred_at))

    ballots = {} if result.resolution else record.ballots  # A debate's ballots are about other options.
    return Closing(
        at=stored.occurred_at,
        question=asked.replace(issues=tuple(issues.values()), context=(), description="", searches=()),
        winner=result.winner,
        resolution=result.resolution,
        provisional=result.provisional,
        is_best_guess=result.is_best_guess,
        not_attending=result.not_attending,
        missed=result.missed,
        limits_digests={person: ballot.limits_digest for person, ballot in ballots.items()},
        known_limits={person: verdict.known_limits for person, verdict in record.verdicts.items()},
        departures=tuple(departures),
    )


def build_decision_query(closing: Closing, asked: RoomQuestion, person: str, now: datetime) -> ConflictQuery:
    """Build the query with which a twin checks the parts of a decision that its person has yet to attend.

    The question as it was first `asked` supplies the project's notes.
    """
    return ConflictQuery(
        question=closing.question.replace(context=asked.context, description=asked.description),
        choices=_drop_past(closing.list_attended(person), closing.question, now),
        against="decision",
        since=asked.asked_at,
        counted_digest=closing.limits_digests.get(person),
        known_limits=closing.known_limits.get(person, ()) if closing.resolution else None,
    )


def _list_keys(cause: ConflictCause) -> set[str]:
    """Return an opaque ID for each piece of evidence behind a cause, specific to its candidate."""
    return {derive_id("conflict", id, cause.issue, cause.candidate).hex for id in cause.ids}


def _build_query(history: RoomHistory, person: str, own: OwnVote, now: datetime) -> ConflictQuery:
    """Build what a twin is to check: a closed room's decision, or what the person voted for in an open one."""
    if history.status == "closed":
        closing = describe_closing(history, history.current)
        return build_decision_query(closing, history.get_config().question, person, now)

    question = history.build_proposal(history.last_count)
    choices = _drop_past(_list_favoured(own, question), question, now)
    return ConflictQuery(question=question, choices=choices, against="vote", since=_find_vote_time(history, person))


def _find_vote_time(history: RoomHistory, person: str) -> datetime:
    """Return when a person last voted, or else when the question was asked."""
    for stored in reversed(history.submissions):
        vote = stored.event.submission
        if vote.person == person and isinstance(vote, Vote):
            return stored.occurred_at
    return history.get_config().question.asked_at


def _list_favoured(own: OwnVote, question: RoomQuestion) -> list[Choice]:
    """Return for each issue the candidates that a person voted for."""
    favoured = set(filter(own.favours, own.marks))
    choices = []
    for issue in question.issues:
        candidates = tuple(candidate for candidate in issue.candidates if (issue.name, candidate.id) in favoured)
        choices.append(Choice(issue=issue.name, candidates=candidates))
    return choices


def _drop_past(choices: Sequence[Choice], question: RoomQuestion, now: datetime) -> tuple[Choice, ...]:
    """Return the choices without the candidates that are over.

    A part without a time, such as the place of a dinner, is over when all times are.
    """
    end = _find_end(choices, question, now)
    remaining = []
    for choice in choices:
        ahead = []
        for candidate in choice.candidates:
            own_end = _find_end([choice.replace(candidates=[candidate])], question, now) or end
            if own_end is None or own_end > now:
                ahead.append(candidate)
        if ahead:
            remaining.append(choice.replace(candidates=ahead))
    return tuple(remaining)


def _find_end(choices: Sequence[Choice], question: RoomQuestion, now: datetime) -> datetime | None:
    """Return when the last time or task among the choices ends, or None if they have no time."""
    issues = {issue.name: issue for issue in question.issues}
    ends: list[datetime] = []
    for choice in choices:
        if choice.dates:
            ends.append(span_days(choice.dates.start, choice.dates.end, ZoneInfo(question.timezone)).end)
        for subject in map(issues[choice.issue].find_subject, choice.candidates):
            for after in (question.asked_at, now):  # a series is listed for a limited time ahead
                ends += [time.end for time in subject.list_times(ZoneInfo(question.timezone), after)]
    return max(ends, default=None)


def _is_accepted(cause: ConflictCause, own: OwnVote) -> bool:
    """Return whether the person has said yes to the candidate despite this cause of conflict.

    A soft cause also counts as accepted if they voted against the candidate: they need no reminder that they dislike
    it.
    """
    target = cause.issue, cause.candidate
    if cause.kind == "soft" and target in own.marks and own.marks[target].mark.score < NO_OPINION:
        return True

    consent = own.get_consent(target)
    covered = consent.violations if cause.kind == "violated" else consent.doubts
    return not covered.isdisjoint(cause.ids)


def _was_counted(cause: ConflictCause, person: str, record: Round) -> bool:
    """Return whether the round that decided already knew of a cause of conflict.

    A doubt that was counted made the decision provisional, and the room itself asks about it.
    """
    if record.result and record.result.resolution:  # If it was a veto, the person has lifted it.
        verdict = record.verdicts.get(person)
        return verdict is not None and not verdict.cited.isdisjoint(cause.ids)

    ballot = record.ballots.get(person)
    rating = ballot.index_ratings().get((cause.issue, cause.candidate)) if ballot else None
    if rating is None:
        return False

    if cause.kind == "soft":
        return not set(rating.evidence).isdisjoint(cause.ids)
    counted = set(rating.violations)
    if cause.kind == "unknown":
        counted.update(rating.unknown_limits)
        for question in record.questions.values():
            if question.is_binding:
                counted.update(id for part in question.parts for id in part.evidence)
    return not counted.isdisjoint(cause.ids)
