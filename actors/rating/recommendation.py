"""A twin's advice to its own person: recommendations, and private notes about a room."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import chain

from actors.matching.occasions import judge_occasions
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.selection import select_for_question
from actors.rating.evaluation import Evaluation, Evaluator
from actors.rating.suggestions import SUGGEST, suggest_offline
from parley.ballots import BaseRating
from parley.context import describe_checks
from parley.context_checks import add_facts, check_choices
from parley.identity import derive_id
from parley.options import EVEN_ODDS, Candidate, Choice, Option
from parley.ports import ChatModel
from parley.profile.decisions import CHOSEN_SCORE, NOT_CHOSEN_SCORE, Decision, RatedOption
from parley.profile.entries import Profile, ProfileEntry
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.choice import ChoiceIssue
from parley.questions.yes_no import YesNoIssue, type_standard_answers
from parley.recommendations import Advice, RecommendationRecord, RecommendationRequest, Suggestions
from parley.threads import run_scoring

ISSUE_NAME = "choice"


def build_proposal(request: RecommendationRequest, person: str, timezone: str) -> Proposal:
    """Express a request as the proposal of a room with one participant."""
    return Proposal(
        id=derive_id("recommendation", request.id).hex,
        room=derive_id("recommendation", request.id).hex,
        project=request.project or "none",
        question=request.context,
        issues=(_build_issue(request).with_goal(request.goal or "take"),),
        participants=(person,),
        asked_at=request.asked_at,
        timezone=timezone,
        project_context=request.project_context,
        context=tuple(each.quote for each in request.notes),
    )


def _build_issue(request: RecommendationRequest) -> Issue:
    candidates = request.suggested.candidates or request.candidates or build_candidates(request.options or ())
    if request.plan:
        return YesNoIssue(name=ISSUE_NAME, candidates=candidates, subject=request.plan)
    return type_standard_answers(ChoiceIssue(name=ISSUE_NAME, candidates=candidates), request.context)


def build_candidates(labels: Iterable[str]) -> tuple[Candidate, ...]:
    """Build one candidate without attributes for each distinct label."""
    distinct = dict.fromkeys(" ".join(label.split()) for label in labels)
    return tuple(
        Candidate(id=derive_id("option", label).hex, label=label[:300], facts=(label[300:],) if label[300:] else ())
        for label in distinct
        if label
    )


def record_choice(record: RecommendationRecord, chosen: str, why: str, at: datetime) -> Decision:
    """Build the decision that one option was chosen over the others.

    Args:
        record: The recommendation that the person responds to.
        chosen: The label of the chosen option. It may be one that was not shown.
        why: The person's reason. May be empty.
    """
    possible = (each for each in record.advice if all(check.status != "violated" for check in each.context))
    return record_scores(record, {each.label: NOT_CHOSEN_SCORE for each in possible} | {chosen: CHOSEN_SCORE}, why, at)


def record_scores(record: RecommendationRecord, scores: Mapping[str, float], why: str, at: datetime) -> Decision:
    """Build the decision in which the person scores options themselves.

    Args:
        record: The recommendation that the person responds to.
        scores: Scores from 0 to 5, by option label.
        why: The person's reason. May be empty.
    """
    ratings = {each.label: each.rating for each in record.advice}
    rated = tuple(rate_option(label, score, ratings.get(label)) for label, score in scores.items())
    return Decision(
        subject=record.subject,
        question=record.request.context,
        options=rated,
        at=at,
        why=why,
        goal=record.request.goal or "take",
    )


def rate_option(label: str, score: float, rating: BaseRating | None) -> RatedOption:
    """Pair the person's own score with the rating that their twin had taken."""
    expected, confidence = (rating.score, rating.confidence) if rating else (None, EVEN_ODDS)
    return RatedOption(label=label, score=score, expected=expected, confidence=confidence)


class Adviser:
    """Ranks options for the twin's own person, without writing anything. Rating raises LlmError."""

    def __init__(self, evaluator: Evaluator, model: ChatModel | None) -> None:
        self._evaluator, self._model = replace(evaluator, for_owner=True), model

    async def suggest(self, profile: Profile, request: RecommendationRequest, issues: Sequence[Issue]) -> Suggestions:
        """Propose answers to the request's question. Without an LLM, its `issues` say what it asks for."""
        proposal = build_proposal(request, profile.person, profile.timezone)
        profile = await self._select(profile, proposal)
        profile = profile.replace(busy=[each for each in profile.busy if each.busy.end > request.asked_at])
        known = await self._evaluator.build_request(profile, proposal, ())
        if self._model:
            return await SUGGEST.run(self._model, known)
        return await run_scoring(lambda: suggest_offline(known, issues))

    async def recommend(self, profile: Profile, request: RecommendationRequest) -> RecommendationRecord:
        """Rank the request's options, or those of the twin's suggestions that nothing rules out."""
        proposal = build_proposal(request, profile.person, profile.timezone)
        proposal = add_facts(proposal.close(proposal.issues))
        evaluation = await self._evaluator.evaluate(await self._select(profile, proposal), proposal)
        advice = [_build_advice(evaluation, candidate) for each in proposal.issues for candidate in each.candidates]
        if request.options is None:
            advice = [_add_proposal(each, request) for each in advice if not each.is_ruled_out]
        advice.sort(key=lambda each: (each.is_ruled_out, -each.rating.score, -each.rating.confidence))
        return RecommendationRecord(request=request, advice=tuple(advice))

    async def _select(self, profile: Profile, proposal: Proposal) -> Profile:
        return select_for_question(profile, proposal, await judge_occasions(profile, proposal, self._model))

    async def check_unused(self, policy: DisclosurePolicy, proposal: Proposal, winner: Option) -> list[ProfileEntry]:
        """Return the hard constraints that were withheld from the room and that its winner may violate."""
        unused = {entry.id: entry for entry in policy.unused if entry.value.is_hard and entry.superseded_at is None}
        if not unused:
            return []
        person, chosen = policy.profile.person, {choice.issue: choice.candidates for choice in winner.choices}
        own = (
            (issue, tuple(each for each in chosen.get(issue.name, ()) if issue.commits(person, each)))
            for issue in proposal.issues
        )
        decided = proposal.close(issue.with_candidates(candidates) for issue, candidates in own)
        profile = policy.select(policy.profile.replace(entries=tuple(unused.values())))
        evaluation = await Evaluator(self._evaluator.matcher, self._evaluator.fold).evaluate(profile, decided)
        assessments = chain(*(each.values() for each in evaluation.checks.values()))
        checks = (check for each in assessments for check in each.checks if check.status != "met")
        return [unused[id] for id in dict.fromkeys(check.evidence_id for check in checks) if id in unused]


def _build_advice(evaluation: Evaluation, candidate: Candidate) -> Advice:
    issue = evaluation.issues[ISSUE_NAME]
    rating = evaluation.get_rating(issue, candidate)
    context = check_choices(evaluation.proposal, [Choice(issue=issue.name, candidates=(candidate,))])
    if reasons := describe_checks(each for each in context if each.status == "violated"):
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
    facts = [fact for each in request.suggested.candidates if each.label == advice.label for fact in each.facts]
    quotes = request.suggested.notes.get(advice.label, ())
    notes = [note for note in request.notes if any(note.quote.startswith(quote) for quote in quotes)]
    return advice.replace(proposal=" ".join(facts), notes=notes)
