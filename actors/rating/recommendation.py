"""A twin's advice to its own person: its recommendations, their choices, and private notes about a room."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from itertools import chain

from actors.profile.disclosure import DisclosurePolicy
from actors.rating.evaluation import Evaluation, Evaluator
from parley.context import ProjectContext, describe_checks
from parley.identity import derive_id
from parley.issues import Issue
from parley.issues.choice import ChoiceIssue
from parley.issues.yes_no import YesNoIssue, type_standard_answers
from parley.options import EVEN_ODDS, Candidate, Choice, Option
from parley.profile.decisions import CHOSEN_SCORE, NOT_CHOSEN_SCORE, OwnChoice, RatedOption
from parley.profile.entries import ProfileEntry
from parley.rooms.ballots import BaseRating
from parley.rooms.context_checks import check_choices
from parley.rooms.question import RoomQuestion
from parley.rooms.recommendations import Advice, RecommendationRecord, RecommendationRequest

ISSUE_NAME = "choice"


def build_proposal(request: RecommendationRequest, person: str, timezone: str) -> RoomQuestion:
    """Express a request for advice as the question of a room with one participant, so that it can be evaluated."""
    return RoomQuestion(
        id=derive_id("recommendation", request.id).hex,
        room=derive_id("recommendation", request.id).hex,
        project=request.project or "none",
        text=request.context,
        issues=(_build_issue(request).with_goal(request.goal or "take"),),
        participants=(person,),
        asked_at=request.asked_at,
        timezone=timezone,
        context=tuple(note.quote for note in request.notes),
        searches=request.searches,
    )


def _build_issue(request: RecommendationRequest) -> Issue:
    """Build the one issue of a request: yes or no to its plan, or else a choice among its options."""
    candidates = request.suggested.candidates or request.candidates or build_candidates(request.options or ())
    if request.plan:
        return YesNoIssue(name=ISSUE_NAME, candidates=candidates, subject=request.plan)
    return type_standard_answers(ChoiceIssue(name=ISSUE_NAME, candidates=candidates), request.context)


def add_parsed_options(request: RecommendationRequest, issue: Issue) -> RecommendationRequest:
    """Return the request with candidates that have the times, prices and attributes of the parsed `issue`.

    Their labels stay as they were given. The goal is taken too, unless the request has one.
    """
    given = build_candidates(request.options or ())
    candidates = tuple(
        plain.replace(start=typed.start, end=typed.end, attributes=typed.attributes)
        for plain, typed in zip(given, issue.candidates, strict=True)
    )
    return request.replace(
        candidates=candidates,
        goal=request.goal or issue.goal,
        plan=issue.subject if isinstance(issue, YesNoIssue) else None,
    )


def build_candidates(labels: Iterable[str]) -> tuple[Candidate, ...]:
    """Build one candidate without attributes for each distinct label."""
    distinct = dict.fromkeys(" ".join(label.split()) for label in labels)
    return tuple(
        Candidate(id=derive_id("option", label).hex, label=label[:300], facts=(label[300:],) if label[300:] else ())
        for label in distinct
        if label
    )


def record_choice(record: RecommendationRecord, chosen: str, why: str, at: datetime) -> OwnChoice:
    """Build the decision that one option was chosen over the others.

    Args:
        record: The recommendation that the person responds to.
        chosen: The label of the chosen option. It may be one that was not shown.
        why: The person's reason. May be empty.
    """
    possible = (advice for advice in record.advice if all(check.status != "violated" for check in advice.context))
    scores = {advice.label: NOT_CHOSEN_SCORE for advice in possible} | {chosen: CHOSEN_SCORE}
    return record_scores(record, scores, why, at)


def record_scores(record: RecommendationRecord, scores: Mapping[str, float], why: str, at: datetime) -> OwnChoice:
    """Build the decision in which the person scores options themselves.

    Args:
        record: The recommendation that the person responds to.
        scores: Scores from 0 to 5, by option label.
        why: The person's reason. May be empty.
    """
    ratings = {advice.label: advice.rating for advice in record.advice}
    rated = tuple(rate_option(label, score, ratings.get(label)) for label, score in scores.items())
    return OwnChoice(
        subject=record.subject,
        question=record.request.context,
        options=rated,
        at=at,
        why=why,
        goal=record.request.goal or "take",
    )


def rate_option(label: str, score: float, rating: BaseRating | None) -> RatedOption:
    """Pair the person's own score for an option with what their twin had predicted, if it gave a `rating`."""
    expected = rating.score if rating else None
    confidence = rating.confidence if rating else EVEN_ODDS
    return RatedOption(label=label, score=score, expected=expected, confidence=confidence)


async def check_unused(
    evaluator: Evaluator, policy: DisclosurePolicy, question: RoomQuestion, winner: Option
) -> list[ProfileEntry]:
    """Return the hard limits that the person has switched off, and that a room's winner breaks or may break."""
    unused = {entry.id: entry for entry in policy.unused if entry.value.is_hard and entry.superseded_at is None}
    if not unused:
        return []

    person = policy.profile.person
    chosen = {choice.issue: choice.candidates for choice in winner.choices}
    issues = []
    for issue in question.issues:
        own = tuple(candidate for candidate in chosen.get(issue.name, ()) if issue.commits(person, candidate))
        issues.append(issue.with_candidates(own))
    decided = question.close(issues)

    profile = policy.select(policy.profile.replace(entries=tuple(unused.values())))
    evaluator = replace(evaluator, load_namespace=None, selector=None, uses_choices=False)
    evaluation = await evaluator.evaluate(profile, decided)
    assessments = chain.from_iterable(by_subject.values() for by_subject in evaluation.checks.values())
    checks = chain.from_iterable(assessment.checks for assessment in assessments)
    unmet = dict.fromkeys(check.evidence_id for check in checks if check.status != "met")
    return [unused[id] for id in unmet if id in unused]


def rank_options(request: RecommendationRequest, evaluation: Evaluation) -> tuple[Advice, ...]:
    """Return the advice on each option, best first. The twin's own proposals are left out if they are ruled out."""
    candidates = [candidate for issue in evaluation.proposal.issues for candidate in issue.candidates]
    advice = [_build_advice(evaluation, candidate, request) for candidate in candidates]
    if request.options is None:
        advice = [_add_proposal(option, request) for option in advice if not option.is_ruled_out]
    advice.sort(key=lambda option: (option.is_ruled_out, -option.rating.score, -option.rating.confidence))
    return tuple(advice)


def _build_advice(evaluation: Evaluation, candidate: Candidate, request: RecommendationRequest) -> Advice:
    """Build the advice on one candidate from its rating and checks. One that exceeds a project's budget scores 0."""
    issue = evaluation.issues[ISSUE_NAME]
    rating = evaluation.get_rating(issue, candidate)
    shared = evaluation.proposal.with_context(ProjectContext(budgets=request.budgets))
    shared = shared.replace(participants=request.group or shared.participants)
    context = check_choices(shared, [Choice(issue=issue.name, candidates=(candidate,))])
    if reasons := describe_checks(check for check in context if check.status == "violated"):
        rating = rating.replace(
            score=0.0, confidence=1.0, basis="stated", reasons=(*reasons, *rating.reasons), explanation=""
        )

    commits = issue.commits(evaluation.profile.person, candidate)
    return Advice(
        label=candidate.label,
        rating=rating,
        context=tuple(context),
        checks=evaluation.get_assessment(issue, candidate).checks if commits else (),
        candidate=issue.find_subject(candidate),
    )


def _add_proposal(advice: Advice, request: RecommendationRequest) -> Advice:
    """Add to the advice on a suggested option its worked-out text, and the project's notes that it builds on."""
    suggested = [candidate for candidate in request.suggested.candidates if candidate.label == advice.label]
    facts = [fact for candidate in suggested for fact in candidate.facts]
    quotes = request.suggested.notes.get(advice.label, ())
    notes = [note for note in request.notes if any(note.quote.startswith(quote) for quote in quotes)]
    return advice.replace(proposal=" ".join(facts), notes=notes)
