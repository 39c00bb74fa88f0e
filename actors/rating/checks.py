"""Settle whether each subject keeps each hard limit.

The matcher sees one subject at a time. This adds what depends on the room and on the person's earlier answers.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import time, timedelta
from functools import partial
from itertools import chain, product

from actors.rating.workload import list_capacities
from parley.attributes import LimitCheck, OptionAttributes, Price
from parley.issues import Issue
from parley.issues.assignment import AssignmentIssue
from parley.issues.request import names_candidate
from parley.options import Candidate
from parley.profile.agenda import has_stated_hours
from parley.profile.answers import apply_answers
from parley.profile.assessment import Assessment, is_in_force
from parley.profile.base import NOT_FREE
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.entries import Profile
from parley.profile.estimates import Estimate, add_up, cite
from parley.profile.facts import Knowledge
from parley.profile.matching import MatchOption, MatchRequest, assess_typed
from parley.rooms.ballots import Clash, Veto
from parley.rooms.question import AWAKE, NIGHT_EVIDENCE, RoomQuestion, list_outside, list_sittings
from parley.schedule import Interval, Recurrence, expand, load_zone, span_hours

_CONVENIENT = (time(8), time(21, 30))
_SAMPLE_PERIOD = timedelta(weeks=4)  # of a recurrence

type Checks = Sequence[LimitCheck]


def list_match_options(issue: Issue) -> dict[Candidate, MatchOption]:
    """Map each thing to judge in an issue, such as a candidate or a task, to the matcher's input."""
    lacks_hours = isinstance(issue, AssignmentIssue) and issue.hours is None
    options = {}
    for subject in issue.list_subjects():
        goal = "give_up" if issue.gives_up(subject) else "take"
        options[subject] = MatchOption(
            issue=issue.name, kind=issue.subject_kind, candidate=subject.original, goal=goal, lacks_hours=lacks_hours
        )
    return options


def build_bare_request(profile: Profile, question: RoomQuestion) -> MatchRequest:
    """Build a matcher's request from a profile and a room's question, without options, passages or debate.

    That is enough to check typed values.
    """
    return MatchRequest(
        profile=profile,
        question=question.text,
        asked_at=question.asked_at,
        timezone=question.timezone,
        group_size=len(question.participants),
    )


def check_issue(
    profile: Profile,
    question: RoomQuestion,
    issue: Issue,
    matches: Mapping[MatchOption, Assessment],
    *,
    for_owner: bool,
) -> dict[Candidate, Assessment]:
    """Return the final assessment of each thing to judge in an issue, such as a candidate or a task.

    The matcher's checks are amended by what the person knows, their night and their earlier answers.

    Args:
        matches: What the matcher found.
        for_owner: The person chose the options themselves, so no night is assumed.
    """
    options = list_match_options(issue)
    checks: dict[Candidate, list[LimitCheck]] = {}
    for subject, option in options.items():
        elsewhere = set(_find_conditions_of_other_issues(option, profile, question))
        matched = matches[option].checks
        own = [check for check in matched if check.status != "unknown" or check.evidence_id not in elsewhere]
        checks[subject] = _apply_knowledge(own, option, profile, question)

    if not for_owner:
        for subject, check in _check_nights(options, profile, question).items():
            checks[subject].append(check)

    return {
        subject: _settle(issue, subject, checks[subject], matches[option], profile, question)
        for subject, option in options.items()
    }


def _settle(
    issue: Issue, subject: Candidate, checks: Checks, matched: Assessment, profile: Profile, question: RoomQuestion
) -> Assessment:
    """Build a subject's final assessment from its checks.

    An optional person's absence is excused, limits that a solver cannot keep become doubts, and the person's earlier
    answers are applied.
    """
    missed = None
    if question.may_miss(profile.person, issue):
        checks, missed = excuse_absence(checks, profile)
    if isinstance(issue, AssignmentIssue):
        limits = _list_unplanned_limits(issue, profile, question)
        if matched.by_llm:  # Code cannot tell, so the LLM's answers stand.
            judged = {check.evidence_id for check in matched.checks}
            limits = [id for id in limits if id not in judged]
        checks = [*checks, *(LimitCheck(evidence_id=id, status="unknown") for id in limits)]
    return Assessment(
        checks=tuple(apply_answers(check, subject, profile, question.asked_at) for check in checks),
        estimate=missed or matched.estimate,
    )


def _list_unplanned_limits(task: AssignmentIssue, profile: Profile, question: RoomQuestion) -> Iterator[str]:
    """Yield the IDs of the person's limits that the solver cannot take into account when it assigns this task.

    Those are limits on hours if the task states none, limits on work that may not apply, and times in free text.
    """
    for entry, capacity in list_capacities(profile, question.period, question):
        is_hours = capacity.unit == "hours"
        if (is_hours and task.hours is None) or (entry.doubt and not (is_hours and task.period)):
            yield entry.id
    if task.period and not task.is_fixed:
        for limit in profile.limits:
            if isinstance(limit.value, TextLimit) and limit.value.topic == "time":
                yield limit.id


def excuse_absence(checks: Checks, profile: Profile) -> tuple[Checks, Estimate | None]:
    """Return an optional person's checks without those of time, and the lowest estimate if they are busy, else None."""
    about_time = {appointment.evidence_id for appointment in profile.busy} | {NIGHT_EVIDENCE}
    about_time |= {entry.id for entry in profile.limits if entry.value.disclosure == "time"}

    kept: list[LimitCheck] = []
    missed: list[Estimate] = []
    for check in checks:
        if check.evidence_id not in about_time:
            kept.append(check)
        elif check.status == "violated":
            missed.append(cite(check.evidence_id, -1, NOT_FREE))
    return kept, add_up(missed)


def _find_conditions_of_other_issues(option: MatchOption, profile: Profile, question: RoomQuestion) -> Iterator[str]:
    """For a time option, yield the IDs of the conditional limits that name another issue's candidate instead.

    A condition for a listed place is settled with that place, so it leaves no doubt about the day.
    """
    if option.kind != "time":
        return
    others = list(chain(*(issue.candidates for issue in question.issues if issue.subject_kind != "time")))
    for entry in profile.limits:
        if isinstance(entry.value, Conditional):
            is_named = partial(names_candidate, entry.value.subject)
            if not is_named(option.candidate) and any(map(is_named, others)):
                yield entry.id


def _apply_knowledge(checks: Checks, option: MatchOption, profile: Profile, question: RoomQuestion) -> list[LimitCheck]:
    """Return an option's checks with the violations that follow from what the person knows about it.

    A known closure or price can rule the option out, but never clears a limit.
    """
    candidate = option.candidate
    found = list(checks)
    for entry in profile.current:
        fact = entry.value
        if not (isinstance(fact, Knowledge) and names_candidate(fact.subject, candidate)):
            continue
        if not is_in_force(entry, candidate, question.asked_at):
            continue

        if fact.is_obstacle and _is_closed(fact, candidate, question):
            found.append(LimitCheck(evidence_id=entry.id, status="violated", reason="knows that it is not available"))
        if fact.price is None:
            continue

        priced = candidate.with_attributes(prices=[Price(amount=fact.price, currency=fact.currency, per="person")])
        request = build_bare_request(profile, question)
        before = {check.evidence_id: check.severity for check in assess_typed(request, option).checks}
        for check in assess_typed(request, option.replace(candidate=priced)).checks:
            if check.status == "violated" and check.severity > before.get(check.evidence_id, 0):
                found = [other for other in found if other.evidence_id != check.evidence_id]
                found.append(check)
    return found


def _is_closed(fact: Knowledge, candidate: Candidate, question: RoomQuestion) -> bool:
    """Whether a known obstacle, such as a closure, has no times or covers the candidate's whole time."""
    if not (fact.intervals or fact.recurrences):
        return True

    zone = load_zone(question.timezone)
    rule = candidate.attributes.recurrence
    times = candidate.list_times(zone, question.asked_at)
    if not times and rule:
        times = expand(rule, Interval(start=question.asked_at, end=question.asked_at + _SAMPLE_PERIOD), zone) or []

    for span in times:
        closed = list(fact.intervals)
        for recurrence in fact.recurrences:
            closed += expand(recurrence, span, zone) or ()
        if not any(closure.start <= span.start and span.end <= closure.end for closure in closed):
            return False
    return bool(times)


def _check_nights(
    subjects: Iterable[Candidate], profile: Profile, question: RoomQuestion
) -> dict[Candidate, LimitCheck]:
    """Return a check for each of an issue's subjects that starts in, or runs far into, the person's night.

    The night is only assumed, so the person is always asked. It is a veto if the issue has another time. If all of its
    times are at night on the organiser's clock too, they were meant to be.
    """
    nights = {subject: _list_unstated(AWAKE, subject, profile, question) for subject in subjects}
    if all(list_outside(AWAKE, times, load_zone(question.timezone)) for times in nights.values()):
        return {}
    check = LimitCheck(
        evidence_id=NIGHT_EVIDENCE,
        status="unknown" if all(nights.values()) else "violated",
        reason="may be asleep then",
        question="Does this work for you, although it is at night in your time zone?",
    )
    return {subject: check for subject, times in nights.items() if times}


def find_inconvenient(candidates: Sequence[Candidate], profile: Profile, question: RoomQuestion) -> set[str]:
    """Return the IDs of the candidates that are very early or late for the person, unless all of them are."""
    found = {candidate.id for candidate in candidates if _list_unstated(_CONVENIENT, candidate, profile, question)}
    return found if len(found) < len(candidates) else set()


def _list_unstated(
    hours: tuple[time, time], candidate: Candidate, profile: Profile, question: RoomQuestion
) -> list[Interval]:
    """List a candidate's times outside these hours on the person's clock, unless they have stated their own hours."""
    times = list_outside(hours, list_sittings(candidate, question), load_zone(profile.timezone))
    return [] if times and has_stated_hours(profile, times[0]) else times


def find_clashes(profile: Profile, question: RoomQuestion) -> Iterator[Clash]:
    """Yield each pair of a day and an hour that could be chosen together, and at which the person may not be free."""
    parts: list[tuple[Issue, Candidate]] = []
    for issue in question.issues:
        parts += [(issue, candidate) for candidate in issue.candidates if issue.commits(profile.person, candidate)]

    hours: list[tuple[Issue, Candidate, Recurrence]] = []
    for issue, candidate in parts:
        rule = issue.find_subject(candidate).attributes.recurrence
        if rule and rule.rrule == "FREQ=DAILY" and (rule.start_time or rule.end_time):
            hours.append((issue, candidate, rule))
    if not hours:
        return

    request = build_bare_request(profile, question)
    must_attend = profile.person not in question.optional
    for (issue, day), (other, hour, rule) in product(parts, hours):
        moment = _join_day_and_hours(issue.find_subject(day), rule, question)
        if moment is None or (issue is other and day is not hour and not issue.picks_several):
            continue

        checks = assess_typed(request, MatchOption(issue="time", candidate=moment)).checks
        if failed := [check for check in checks if check.status != "met"]:
            yield Clash(
                parts=((issue.name, day.id), (other.name, hour.id)),
                limits=tuple(sorted({check.evidence_id for check in failed if must_attend})),
                is_certain=any(check.status == "violated" for check in failed),
                veto=_veto_clash(profile, failed) if must_attend else None,
            )


def _veto_clash(profile: Profile, clashes: Sequence[LimitCheck]) -> Veto | None:
    """Return the veto for the failed checks of a day and an hour, or None if none of them is certain.

    It cites a booking if there is one, because no vote lifts that.
    """
    certain = {check.evidence_id for check in clashes if check.status == "violated" and not check.question}
    if not certain:
        return None
    booked = certain.intersection(known.evidence_id for known in profile.busy if known.is_booking)
    cited = min(booked or certain)
    return Veto(kind="calendar", evidence_id=cited, booked=bool(booked), skippable=True)


def _join_day_and_hours(day: Candidate, hours: Recurrence, question: RoomQuestion) -> Candidate | None:
    """Narrow a whole day, or a repeating one, to these hours. Return None if the candidate is neither."""
    zone = load_zone(question.timezone)
    rule = day.attributes.recurrence
    if day.start and day.end and timedelta(hours=23) <= day.end - day.start <= timedelta(hours=25):
        span = span_hours(day.start.astimezone(zone).date(), hours.start_time, hours.end_time, hours.get_zone(zone))
        return Candidate(id=day.id, label=day.label, start=span.start, end=span.end)
    if rule and not (rule.start_time or rule.end_time):
        rule = rule.replace(start_time=hours.start_time, end_time=hours.end_time)
        return Candidate(id=day.id, label=day.label, attributes=OptionAttributes(recurrence=rule))
    return None
