"""Find what speaks against a decision or a vote of the twin's person. No result may reach a room."""

import asyncio
from collections.abc import Iterator
from dataclasses import replace
from typing import Literal
from weakref import WeakValueDictionary

from actors.matching.limits import TypedMatcher
from actors.profile.citations import cite_appointment, cite_entries
from actors.profile.obstacles import is_strong_dislike, may_cause_conflict
from actors.profile.typed_links import get_category
from actors.rating.checks import find_clashes
from actors.rating.evaluation import Evaluation, Evaluator
from actors.rating.workload import list_exceeded
from parley.identity import derive_id, sanitize_title
from parley.issues import Issue
from parley.options import Candidate
from parley.profile.base import CheckContext
from parley.profile.description import format_period
from parley.profile.entries import Profile, ProfileEntry
from parley.records import Evidence
from parley.rooms.recommendations import ConflictCause, ConflictQuery
from parley.schedule import load_zone

_MAX_SOFT_SCORE = 1.25  # of 5. Above it, a dislike only touches the candidate.
_CACHED_ROOMS = 64

type _Findings = dict[str, Literal["violated", "unknown", "soft"]]


def drop_plain_views(profile: Profile) -> Profile:
    """Return the profile without the entries that cannot bear on a conflict, such as likes and mild dislikes.

    Hard limits, strong dislikes and knowledge stay, as do possible exceptions and entries that are switched off.
    """
    entries = [
        entry
        for entry in profile.entries
        if entry.unused or entry.is_narrow or get_category(entry) or may_cause_conflict(entry.value)
    ]
    return profile.replace(entries=entries)


def may_conflict_on_occasion(profile: Profile) -> bool:
    """Return whether anything that can cause a conflict, or an exception to it, holds only for a kind of occasion."""
    causes = [entry for entry in profile.current if may_cause_conflict(entry.value)]
    exceptions = {entry.id: entry for entry in profile.current if entry.scope.occasion}
    return any(cause.scope.occasion or cause.find_exceptions(exceptions) for cause in causes)


def digest_limits(profile: Profile) -> str:
    """Hash the IDs of everything in a profile that can cause or settle a conflict."""
    entries = [(entry.id, entry.status) for entry in profile.current if may_cause_conflict(entry.value)]
    answers = [id for id, choice in profile.decisions.items() if choice.answer and choice.valid_until is None]
    appointments = [appointment.evidence_id for appointment in profile.busy]
    return derive_id("limits", profile.timezone, *entries, *answers, *appointments).hex


def fingerprint_limits(profile: Profile) -> list[str]:
    """Return a short hash of each entry that can cause a conflict. It changes if the entry is corrected."""
    return [_fingerprint(entry) for entry in profile.current if may_cause_conflict(entry.value)]


def _fingerprint(entry: ProfileEntry) -> str:
    content = entry.value.model_dump_json(), entry.scope.model_dump_json()
    return derive_id("limit", entry.id, entry.status, *content).hex[:12]


def digest_stated_limits(profile: Profile, forgotten_answers: frozenset[str]) -> str:
    """Hash the person's hard limits, strong dislikes, knowledge and answers that may conflict with a decision.

    Appointments are left out. Return "" if there is nothing to hash.
    """
    limits = [entry for entry in profile.current if may_cause_conflict(entry.value)]
    exceptions = {entry.id: entry for entry in profile.current if entry.is_narrow}
    stand_ins = {exception.id for limit in limits for exception in limit.find_exceptions(exceptions)}
    limits += [entry for entry in profile.current if entry.id in stand_ins]
    entries = [
        (limit.id, limit.status, limit.unused, limit.valid_until and limit.valid_until.timestamp()) for limit in limits
    ]

    refusals = sorted(forgotten_answers.difference(profile.decisions))
    for id, choice in profile.decisions.items():
        if choice.answer and (choice.polarity <= 0 or choice.valid_until):
            refusals.append(id)
    return derive_id("limits", profile.timezone, *entries, *refusals).hex if entries or refusals else ""


class ConflictChecker:
    """Judges candidates as a ballot does, but only by what can cause a conflict."""

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = replace(evaluator, uses_choices=False, load_namespace=None)
        self._evaluations: dict[str, Evaluation] = {}
        self._locks: WeakValueDictionary[str, asyncio.Lock] = WeakValueDictionary()

    async def find_causes(self, profile: Profile, query: ConflictQuery) -> list[ConflictCause]:
        """List the limits, appointments and new strong dislikes that speak against the candidates of the query.

        Only candidates that commit the person are checked, and none if their limits are as the room counted them.
        Raises RetrievalError.
        """
        if digest_limits(profile) == query.counted_digest:
            return []
        if query.known_limits is not None:
            news = [entry for entry in profile.entries if _fingerprint(entry) not in query.known_limits]
            profile = profile.replace(entries=news)
        async with self._locks.setdefault(query.question.room, asyncio.Lock()):
            evaluation = await self._evaluate(profile, query)

        joint = _check_together(evaluation, query) if query.against == "decision" else {}
        causes = []
        for issue in evaluation.issues.values():
            for candidate in issue.candidates:
                findings = joint | _check_candidate(evaluation, query, issue, candidate)
                causes += _describe_findings(findings, profile, issue, candidate)
        return causes

    async def _evaluate(self, profile: Profile, query: ConflictQuery) -> Evaluation:
        """Evaluate the chosen candidates that commit the person, by their limits alone.

        The result is cached for each room, so that the chat, the inbox and the right to reopen agree.
        """
        chosen = {choice.issue: choice.candidates for choice in query.choices}
        issues = []
        for issue in query.question.issues:
            own = [candidate for candidate in chosen.get(issue.name, ()) if issue.commits(profile.person, candidate)]
            issues.append(issue.with_candidates(own))
        question = query.question.close(issues)

        known = self._evaluations.get(question.room)
        if known and known.proposal == question and digest_limits(known.profile) == digest_limits(profile):
            return known

        limits = profile.replace(entries=[entry for entry in profile.entries if may_cause_conflict(entry.value)])
        evaluator = self._evaluator
        if not limits.entries:  # Only appointments are left, which need no LLM.
            evaluator = replace(evaluator, matcher=TypedMatcher(), selector=None)
        evaluation = await evaluator.evaluate(limits, question)
        if not evaluation.llm_failure:
            self._evaluations = dict([*self._evaluations.items(), (question.room, evaluation)][-_CACHED_ROOMS:])
        return evaluation


def _check_candidate(evaluation: Evaluation, query: ConflictQuery, issue: Issue, candidate: Candidate) -> _Findings:
    """Return by evidence ID what speaks against a candidate: broken limits, unknown ones and new strong dislikes."""
    rating = evaluation.get_rating(issue, candidate)
    profile = evaluation.profile
    findings: _Findings = {}
    if rating.veto:
        for check in evaluation.get_assessment(issue, candidate).checks:
            if check.status == "violated":
                findings[check.evidence_id] = "violated"
    elif rating.score <= _MAX_SOFT_SCORE and not issue.has_avoidable_items:
        dislikes = [entry for entry in profile.current if is_strong_dislike(entry.value)]
        news = {entry.id for entry in dislikes if entry.stated_at >= query.since}
        is_absence = query.against == "decision" and issue.decides_time and rating.score == 0
        findings = dict.fromkeys((id for id in rating.evidence if id in news or is_absence), "soft")

    for id in rating.unknown_limits:
        findings[id] = "unknown"
    return findings


def _check_together(evaluation: Evaluation, query: ConflictQuery) -> _Findings:
    """Return by evidence ID the limits that the chosen candidates break, or may break, only in combination.

    That covers a day with its hour, a total price, a menu with nothing for the person, and their workload.
    """
    profile = evaluation.profile
    question = query.question
    issues = evaluation.issues.values()
    findings: _Findings = {}
    for clash in find_clashes(profile, evaluation.proposal):
        for id in clash.limits:
            findings[id] = "unknown"

    subjects = [issue.find_subject(candidate) for issue in issues for candidate in issue.candidates]
    hours = [0 if question.period else task.hours or 0 for task in evaluation.proposal.tasks]  # dates spread them
    for entry in profile.limits:
        covered = [subject for subject in subjects if subject.id not in entry.exempt]
        if entry.limit.check_together(covered, CheckContext(len(question.participants), hours)) != "met":
            findings[entry.id] = "unknown"

    for issue in issues:
        vetoes = [evaluation.find_avoidable_veto(issue, candidate) for candidate in issue.candidates]
        if vetoes[0] and all(vetoes):
            findings.setdefault(vetoes[0].evidence_id, "violated")
    return dict(list_exceeded(profile, question, query.choices)) | findings


def _describe_findings(
    findings: _Findings, profile: Profile, issue: Issue, candidate: Candidate
) -> Iterator[ConflictCause]:
    """Yield a cause of conflict, with its description and its evidence, for each finding on a candidate.

    What the twin only assumes, such as the person's night, has no evidence and is left out.
    """
    ended = {id for id, change in profile.corrected.items() if change in ("not_me", "not_any_more")}
    values = {entry.id: entry.value for entry in profile.entries if entry.id not in ended}

    for id, kind in findings.items():
        cited = _cite(id, profile)
        if cited is None:
            continue
        description, evidence = cited
        repetitions = tuple(other for other, value in values.items() if value == values.get(id))
        yield ConflictCause(
            issue=issue.name,
            candidate=candidate.id,
            ids=repetitions or (id,),
            description=description,
            evidence=evidence,
            kind=kind,
        )


def _cite(id: str, profile: Profile) -> tuple[str, Evidence] | None:
    """Describe and cite the entry, appointment or answer with this ID, or return None if the profile has none."""
    zone = load_zone(profile.timezone)
    for entry in profile.entries:
        if entry.id == id:
            description = entry.scope.qualify(entry.value.describe(profile.timezone))
            return f"“{description.rstrip('.')}”", cite_entries([entry])[0]

    for known in profile.busy:
        if known.evidence_id == id:
            title = sanitize_title(known.busy.title, "Busy")
            period = format_period(known.busy.start, known.busy.end, zone)
            return f"“{title}” in your calendar ({period})", cite_appointment(known, zone)

    if id in profile.decisions:
        answer = profile.decisions[id]
        evidence = Evidence(id=id, source="preference", quote=answer.description, whose="own", valid_from=answer.at)
        return "your answer that it is not possible", evidence
    return None
