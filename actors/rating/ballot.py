"""Seal an evaluation as a ballot for a room. A ballot has no words, so it can rest on all that the twin knows."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from actors.profile.disclosure import DisclosurePolicy
from actors.rating.checks import build_bare_request, find_clashes
from actors.rating.conflicts import digest_limits
from actors.rating.evaluation import Evaluation, Evaluator
from actors.rating.scores import RatingBuilder
from actors.rating.workload import add_limits
from parley.issues.time import TimeIssue
from parley.options import Candidate
from parley.profile.agenda import Diary, FreeTime
from parley.profile.entries import Profile
from parley.profile.matching import MatchOption, assess_typed
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.work import Capacity
from parley.rooms.ballots import Ballot, IssueRatings, PrivateRating, Rating, Veto
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval, span_days
from parley.system.concurrency import run_scoring

_MAX_WINDOW_DAYS = 400
_DEFAULT_WINDOW = timedelta(weeks=4)


class Cast(NamedTuple):
    """A ballot, and what stays with its twin.

    Attributes:
        explanations: By issue name and candidate ID.
        checked: The IDs of the limits that stand against a listed option, or may.
    """

    ballot: Ballot
    explanations: dict[str, dict[str, str]]
    checked: tuple[str, ...]


async def cast_ballot(evaluator: Evaluator, policy: DisclosurePolicy, question: RoomQuestion) -> Cast:
    """Rate every candidate.

    The person's votes in the room are left out. So a later call repeats the earlier one, and the cache answers it.
    """
    evaluator = replace(evaluator, policy=policy)
    profile = _exclude_room_votes(policy.profile, question.room)
    evaluation = await evaluator.evaluate(profile, question)

    explanations: dict[str, dict[str, str]] = {}
    unmet: set[str] = set()
    for name, scores in evaluation.scores.items():
        explained = {id: rating.explanation for id, rating in scores.items() if rating.explanation}
        if explained:
            explanations[name] = explained
        for assessment in evaluation.checks[name].values():
            unmet.update(check.evidence_id for check in assessment.checks if check.status != "met")

    ballot = await run_scoring(_seal, evaluation, policy)
    ballot = ballot.replace(has_unread=policy.whole.has_unread and evaluator.may_have_topic(question))
    return Cast(ballot, explanations, tuple(sorted(limit.id for limit in profile.limits if limit.id in unmet)))


def _exclude_room_votes(profile: Profile, room: str) -> Profile:
    """Return the profile without the person's votes in a room. Their answers about limits stay."""
    prefix = f"room/{room}#"
    kept = {id: vote for id, vote in profile.decisions.items() if vote.answer or not vote.subject.startswith(prefix)}
    return profile.replace(decisions=kept)


def _seal(evaluation: Evaluation, policy: DisclosurePolicy) -> Ballot:
    """Build the ballot that leaves the twin: ratings, vetoes and the limits that a room must add up, but no words."""
    ratings: list[IssueRatings] = []
    for name, issue in evaluation.issues.items():
        sealed = []
        for candidate in issue.candidates:
            rating = evaluation.get_rating(issue, candidate)
            sealed.append(_seal_rating(rating, evaluation.find_avoidable_veto(issue, candidate)))
        ratings.append(IssueRatings(issue=name, ratings=tuple(sealed)))

    ballot = Ballot(
        person=evaluation.profile.person,
        ratings=tuple(ratings),
        clashes=tuple(find_clashes(evaluation.profile, evaluation.proposal)),
        sum_limits=_find_sum_limits(evaluation),
        importance=evaluation.weights,
        llm_failure=evaluation.llm_failure,
        booking_version=policy.booking_version,
        limits_digest=digest_limits(evaluation.profile),
    )
    return add_limits(ballot, evaluation.profile, evaluation.proposal)


def _seal_veto(veto: Veto | None) -> Veto | None:
    """Copy the fields of a veto that may leave the twin."""
    if veto is None:
        return None
    return Veto(
        kind=veto.kind, evidence_id=veto.evidence_id, is_own=veto.is_own, booked=veto.booked, skippable=veto.skippable
    )


def _seal_rating(rating: PrivateRating, avoidable_veto: Veto | None = None) -> Rating:
    """Copy a private rating for the room, without its reasons and its explanation.

    A field that is not listed here never leaves the twin.
    """
    return Rating(
        option=rating.option,
        score=rating.score,
        confidence=rating.confidence,
        basis=rating.basis,
        evidence=rating.evidence,
        unknowns=rating.unknowns,
        veto=_seal_veto(rating.veto),
        predicted=rating.predicted,
        unknown_limits=rating.unknown_limits,
        refuses=rating.refuses,
        avoidable_veto=_seal_veto(avoidable_veto),
    )


def _find_sum_limits(evaluation: Evaluation) -> dict[str, PriceLimit | Capacity]:
    """Return by entry ID the limits on prices and daily work that the room must check against a sum.

    A room gets a limit only if it has something to add up.
    """
    limits: dict[str, PriceLimit | Capacity] = {}
    for entry in evaluation.profile.limits:
        prices = 0
        for issue in evaluation.issues.values():
            covered = [subject for subject in issue.list_subjects() if subject.id not in entry.exempt]
            priced = sum(bool(subject.attributes.prices) for subject in covered)
            prices += priced if issue.picks_several else min(priced, 1)
        if isinstance(entry.value, PriceLimit) and prices > 1:
            limits[entry.id] = entry.value
        if isinstance(entry.value, Capacity) and entry.value.per == "day" and evaluation.proposal.tasks:
            limits[entry.id] = entry.value
    return limits


def list_busy_times(profile: Profile, question: RoomQuestion, days: Sequence[date]) -> list[Interval]:
    """Return the times that appointments and hard limits certainly take on these days of the room's zone."""
    diary = Diary.from_profile(profile)
    busy = []
    for day in days:
        whole = span_days(day, day, ZoneInfo(question.timezone))
        agenda = FreeTime(diary, (whole.start, whole.end))
        blocks = list(agenda.list_appointments())
        for entry, value in agenda.entries:
            blocks += agenda.list_blocks(entry, value)
        for block in blocks:
            busy += [Interval(start=start, end=end) for start, end in block.spans if block.certain and start < end]
    return busy


def propose_days(profile: Profile, question: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
    """Return the person's best days by the name of each open time issue, or none if their time is unknown."""
    has_availability = any(isinstance(entry.value, Availability) for entry in profile.current)
    if not (profile.busy or profile.calendars or has_availability):
        return {}

    builder = RatingBuilder(profile)
    request = build_bare_request(profile, question)
    proposed = {}
    for issue in question.open_issues:
        if not isinstance(issue, TimeIssue):
            continue

        candidates = _list_days(question, issue)
        days = {day.id: MatchOption(issue=issue.name, kind="time", candidate=day) for day in candidates}
        ratings = [builder.build(id, assess_typed(request, day)) for id, day in days.items()]
        ratings.sort(key=lambda rating: (-rating.score, -rating.confidence, rating.option))
        if free := [days[rating.option].candidate for rating in ratings if rating.veto is None]:
            proposed[issue.name] = tuple(free[: issue.max_suggestions])
    return proposed


def _list_days(question: RoomQuestion, issue: TimeIssue) -> list[Candidate]:
    """List the days in an open time issue's window, by default the four weeks from tomorrow."""
    opening = issue.not_before or question.asked_at + timedelta(days=1)
    closing = issue.not_after or opening + _DEFAULT_WINDOW
    days = issue.list_days(question.asked_at, question.timezone, min(_MAX_WINDOW_DAYS, (closing - opening).days + 2))
    return [day for day in days if day.end and day.end <= closing]
