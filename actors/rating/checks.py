"""Step 2 of an evaluation: settle whether each subject keeps each hard constraint.

The matcher sees one subject at a time. This adds what depends on the room and on the person's earlier answers.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import time, timedelta
from functools import partial
from itertools import chain, product

from parley.moves import names_candidate, rules_out

from actors.rating import plans
from actors.rating.evidence import GatheredEvidence, Subject, assess_by_arithmetic, find_knowledge
from actors.rating.reasons import apply_shifts
from actors.rating.workload import check_workload
from parley.attributes import ConstraintCheck, OptionAttributes
from parley.ballots import Veto
from parley.estimates import Estimate, add_up, cite
from parley.matching import MatchOption
from parley.night import AWAKE, NIGHT_EVIDENCE, list_outside, list_sittings
from parley.options import Candidate
from parley.profile.agenda import has_stated_hours
from parley.profile.answers import apply_answers
from parley.profile.assessment import Assessment
from parley.profile.base import NOT_FREE, CheckContext
from parley.profile.conditions import Conditional, TextConstraint
from parley.profile.entries import Profile
from parley.profile.work import Capacity
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.questions.plan import PlanIssue
from parley.schedule import Interval, load_zone, span_hours
from parley.scoring import JointCheck

_CONVENIENT = (time(8), time(21, 30))

type Checks = Sequence[ConstraintCheck]
type CheckedSubjects = Mapping[str, Mapping[Candidate, Assessment]]
"""The final assessments, by issue name and subject."""


def check_constraints(
    profile: Profile,
    proposal: Proposal,
    evidence: GatheredEvidence,
    *,
    for_owner: bool,
    disclosed: Collection[str] = (),
) -> CheckedSubjects:
    """Settle the checks of every subject.

    Args:
        for_owner: The person chose the options themselves, so no night is assumed.
        disclosed: The IDs of the entries that others may know.
    """
    assessments = dict[str, dict[Candidate, Assessment]]()
    for issue in proposal.issues:
        subjects = {each.listed.candidate: each for each in evidence.subjects.get(issue.name, ())}
        matched = {candidate: _apply_terms(each, evidence, profile, proposal) for candidate, each in subjects.items()}
        checks = {candidate: list(each.checks) for candidate, each in matched.items()}
        if isinstance(issue, PlanIssue):
            checks = plans.drop_settled_doubts(checks, profile)
        elif not for_owner:
            for candidate, check in _check_nights(subjects, profile, proposal).items():
                checks[candidate].append(check)
        assessments[issue.name] = {
            candidate: _settle(issue, candidate, checks[candidate], each, profile, proposal)
            for candidate, each in matched.items()
        }
        if isinstance(issue, PlanIssue):  # An earlier answer about one item says nothing about their sum.
            items = assessments[issue.name]
            for item, check in dict.fromkeys(check_workload(issue.plan, profile, proposal, disclosed)):
                items[item] = items[item].replace(checks=(*items[item].checks, check))
    return assessments


def _settle(
    issue: Issue, subject: Candidate, checks: Checks, matched: Assessment, profile: Profile, proposal: Proposal
) -> Assessment:
    missed = None
    if proposal.may_miss(profile.person, issue):
        checks, missed = _excuse_absence(checks, profile)
    if isinstance(issue, AssignmentIssue):
        limits = _list_unplanned_limits(issue, profile)
        checks = [*checks, *(ConstraintCheck(evidence_id=id, status="unknown") for id in limits)]
    return Assessment(
        checks=tuple(apply_answers(check, subject, profile, proposal.asked_at) for check in checks),
        estimate=missed or matched.estimate,
    )


def _list_unplanned_limits(task: AssignmentIssue, profile: Profile) -> Iterator[str]:
    """Yield the limits that a solver cannot keep: hours for a task without any, and times that are only words."""
    if task.hours is None:
        yield from (id for id, capacity in list_capacities(profile) if capacity.unit == "hours")
    if task.period and not task.is_fixed:
        yield from (
            x.id for x in profile.constraints if isinstance(x.value, TextConstraint) and x.value.topic == "time"
        )


def _excuse_absence(checks: Checks, profile: Profile) -> tuple[Checks, Estimate | None]:
    """An optional person who is not free gives the lowest score. Their other constraints still hold."""
    about_time = {each.evidence_id for each in profile.busy} | {NIGHT_EVIDENCE}
    about_time |= {entry.id for entry in profile.constraints if entry.value.disclosure == "time"}
    kept, missed = list[ConstraintCheck](), list[Estimate]()
    for check in checks:
        if check.evidence_id not in about_time:
            kept.append(check)
        elif check.status == "violated":
            missed.append(cite(check.evidence_id, -1, NOT_FREE))
    return kept, add_up(missed)


def list_capacities(profile: Profile) -> Iterator[tuple[str, Capacity]]:
    """Yield the person's limits on work, each with its evidence ID."""
    return ((entry.id, entry.value) for entry in profile.constraints if isinstance(entry.value, Capacity))


# Facts and offers


def _apply_terms(subject: Subject, evidence: GatheredEvidence, profile: Profile, proposal: Proposal) -> Assessment:
    """Even what the person knows about an option can violate a constraint, but never clear one."""
    option, assessment = subject.listed, evidence.matches[subject.informed]
    if subject.informed != option:
        ranked = sorted([*assessment.checks, *evidence.matches[option].checks], key=lambda each: each.severity)
        assessment = assessment.replace(checks=list({each.evidence_id: each for each in ranked}.values()))
    assessment = apply_shifts(option, assessment, evidence.shifts.get(subject.informed, ()), evidence.news, profile)
    elsewhere = set(_find_needs_of_other_issues(option, profile, proposal))
    checks = [check for check in assessment.checks if check.evidence_id not in elsewhere]
    return assessment.replace(checks=[*checks, *_check_own_knowledge(option.candidate, profile, proposal)])


def _find_needs_of_other_issues(option: MatchOption, profile: Profile, proposal: Proposal) -> Iterator[str]:
    """Help that is needed for a listed place is settled with that place, so it leaves no doubt about the day."""
    if option.kind != "time":
        return
    others = list(chain(*(issue.candidates for issue in proposal.issues if issue.subject_kind != "time")))
    for entry in profile.constraints:
        if isinstance(entry.value, Conditional) and entry.value.needs:
            is_named = partial(names_candidate, entry.value.subject)
            if not is_named(option.candidate) and any(map(is_named, others)):
                yield entry.id


def _check_own_knowledge(candidate: Candidate, profile: Profile, proposal: Proposal) -> Iterator[ConstraintCheck]:
    parts = [candidate]
    if proposal.plan and proposal.plan.dates and not candidate.start:
        parts.append(proposal.plan.dates)
    for id, fact in find_knowledge(candidate, profile, proposal).items():
        if rules_out(fact, parts, proposal):
            yield ConstraintCheck(evidence_id=id, status="violated", reason="knows that it is not available")


# The hours of a person who has not said when they sleep


def _check_nights(
    subjects: Iterable[Candidate], profile: Profile, proposal: Proposal
) -> dict[Candidate, ConstraintCheck]:
    """Return a check for each of an issue's subjects that starts in, or runs far into, the person's night.

    The night is only assumed, so the person is always asked. It is a veto if the issue has another time. If all of its
    times are at night on the organiser's clock too, they were meant to be.
    """
    nights = {subject: _list_unstated(AWAKE, subject, profile, proposal) for subject in subjects}
    if all(list_outside(AWAKE, times, load_zone(proposal.timezone)) for times in nights.values()):
        return {}
    check = ConstraintCheck(
        evidence_id=NIGHT_EVIDENCE,
        status="unknown" if all(nights.values()) else "violated",
        reason="may be asleep then",
        question="Does this work for you, although it is at night in your time zone?",
    )
    return {subject: check for subject, times in nights.items() if times}


def find_inconvenient(candidates: Sequence[Candidate], profile: Profile, proposal: Proposal) -> set[str]:
    """Return the IDs of the candidates that are very early or late for the person, unless all of them are."""
    found = {each.id for each in candidates if _list_unstated(_CONVENIENT, each, profile, proposal)}
    return found if len(found) < len(candidates) else set()


def _list_unstated(
    hours: tuple[time, time], candidate: Candidate, profile: Profile, proposal: Proposal
) -> list[Interval]:
    times = list_outside(hours, list_sittings(candidate, proposal), load_zone(profile.timezone))
    return [] if times and has_stated_hours(profile, times[0]) else times


# Whole options


def check_together(profile: Profile, proposal: Proposal, parts: Sequence[tuple[Issue, Candidate]]) -> JointCheck:
    """Check what the parts of one option add up to.

    Args:
        parts: The chosen candidates that commit the person, each with its issue.
    """
    subjects = [issue.find_subject(candidate) for issue, candidate in parts]
    clashes = list[ConstraintCheck]()
    for moment in _join_days_and_hours(subjects, proposal):
        assessment = assess_by_arithmetic(profile, proposal, MatchOption(issue="time", candidate=moment))
        clashes += [check for check in assessment.checks if check.status != "met"]
    unknown, veto = set[str](), None
    if clashes and profile.person not in proposal.optional:
        veto = _veto_clash(profile, clashes)
        unknown.update(check.evidence_id for check in clashes)

    task_hours = [issue.hours or 0 for issue, _ in parts if isinstance(issue, AssignmentIssue)]
    if proposal.period:  # The plan's dates keep a daily limit on hours.
        task_hours = [0.0 for _ in task_hours]
    context = CheckContext(len(proposal.participants), task_hours)
    for entry in profile.constraints:
        if entry.constraint.check_together(subjects, context) != "met":
            unknown.add(entry.id)
    return JointCheck(tuple(sorted(unknown)), any(check.status == "violated" for check in clashes), veto)


def _veto_clash(profile: Profile, clashes: Sequence[ConstraintCheck]) -> Veto | None:
    """Cite a booking if there is one, because no vote lifts that."""
    certain = {check.evidence_id for check in clashes if check.status == "violated" and not check.question}
    if not certain:
        return None
    booked = certain.intersection(known.evidence_id for known in profile.busy if known.is_booking)
    cited = min(booked or certain)
    return Veto(kind="calendar", evidence_id=cited, reason="not free at that time", booked=bool(booked), skippable=True)


def _join_days_and_hours(parts: Sequence[Candidate], proposal: Proposal) -> Iterator[Candidate]:
    """Yield the times that result if one issue chooses a day and another the hour on it."""
    zone = load_zone(proposal.timezone)
    rules = dict.fromkeys(part.attributes.recurrence for part in parts)
    timed = [rule for rule in rules if rule and rule.rrule == "FREQ=DAILY" and (rule.start_time or rule.end_time)]
    for day, hours in product(parts, timed):
        rule = day.attributes.recurrence
        if day.start and day.end and timedelta(hours=23) <= day.end - day.start <= timedelta(hours=25):
            span = span_hours(day.start.astimezone(zone).date(), hours.start_time, hours.end_time, hours.get_zone(zone))
            yield Candidate(id=day.id, label=day.label, start=span.start, end=span.end)
        elif rule and not (rule.start_time or rule.end_time):
            rule = rule.replace(start_time=hours.start_time, end_time=hours.end_time)
            yield Candidate(id=day.id, label=day.label, attributes=OptionAttributes(recurrence=rule))
