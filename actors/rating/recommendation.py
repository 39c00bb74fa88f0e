"""A twin's advice to its own person: recommendations, and private notes about a room."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from itertools import chain

from actors.prediction.precedents import list_earlier_choices
from actors.profile.disclosure import DisclosurePolicy
from actors.rating.evaluation import Evaluation, Evaluator
from actors.rating.scores import RatingBuilder
from parley.ballots import BaseRating
from parley.context import describe_checks
from parley.context_checks import add_facts, check_choices
from parley.identity import derive_id
from parley.matching import MatchOption, MatchRequest, Passage, Suggestions
from parley.options import EVEN_ODDS, Candidate, Choice, Option
from parley.profile.decisions import CHOSEN_SCORE, NOT_CHOSEN_SCORE, Decision, RatedOption
from parley.profile.entries import Profile, ProfileEntry
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.choice import ChoiceIssue
from parley.questions.yes_no import YesNoIssue, type_standard_answers
from parley.recommendations import Advice, RecommendationRecord, RecommendationRequest
from parley.records import Evidence

ISSUE_NAME = "choice"
MAX_SUGGESTIONS = 5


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
    candidates = request.candidates or build_candidates(request.options or ())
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

    def __init__(self, evaluator: Evaluator) -> None:
        self._evaluator = replace(evaluator, for_owner=True)

    async def recommend(self, profile: Profile, request: RecommendationRequest) -> RecommendationRecord:
        """Rank the request's options, or suggested ones if it has none."""
        proposal = build_proposal(request, profile.person, profile.timezone)
        (issue,) = proposal.issues
        options = (
            await self._suggest(profile, proposal)
            if request.options is None
            else Suggestions(candidates=issue.candidates)
        )
        proposal = add_facts(proposal.close([issue.with_candidates(options.candidates)]))
        evaluation = await self._evaluator.evaluate(profile, proposal)
        advice = [_build_advice(evaluation, candidate) for each in proposal.issues for candidate in each.candidates]
        advice = [_add_proposal(each, options, request) for each in advice]
        advice.sort(key=lambda each: (each.is_ruled_out, -each.rating.score, -each.rating.confidence, each.label))
        return RecommendationRecord(
            request=request,
            advice=tuple(each for each in advice if request.options is not None or not each.is_ruled_out),
        )

    async def score_reply(self, request: RecommendationRequest, reply: str) -> dict[str, float]:
        """Score the request's options by label, from 0 to 5, by nothing but a reply such as "not the tacos"."""
        profile = Profile(person=self._evaluator.fold.person, name=self._evaluator.fold.name)
        candidates = build_candidates(request.options or ())
        passage = Passage(
            evidence=Evidence(id="reply", source="chat", quote=reply, whose="own"), question="Which would you like?"
        )
        options = tuple(MatchOption(issue=ISSUE_NAME, candidate=each) for each in candidates)
        result = await self._evaluator.matcher.match(
            MatchRequest(
                profile=profile,
                question=request.context,
                options=options,
                passages=(passage,),
                asked_at=request.asked_at,
            )
        )
        builder = RatingBuilder(profile)
        return {
            each.label: builder.build(each.id, found).score
            for each, found in zip(candidates, result.assessments, strict=True)
        }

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

    async def _suggest(self, profile: Profile, proposal: Proposal) -> Suggestions:
        """Add what the person chose for the same question to the matcher's suggestions."""
        request = await self._evaluator.build_request(profile, proposal, ())
        found = await self._evaluator.matcher.suggest(request, ISSUE_NAME, MAX_SUGGESTIONS)
        if found.notes:  # The LLM has seen the earlier choices.
            return found
        chosen = list_earlier_choices(profile, proposal.question)
        distinct = {each.label.casefold(): each for each in (*build_candidates(chosen), *found.candidates)}
        return Suggestions(candidates=tuple(distinct.values()))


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


def _add_proposal(advice: Advice, suggestions: Suggestions, request: RecommendationRequest) -> Advice:
    for candidate in suggestions.candidates:
        if candidate.label == advice.label and candidate.id in suggestions.notes:
            quotes = suggestions.notes[candidate.id]
            notes = [note for note in request.notes if any(quote in note.quote for quote in quotes)]
            return advice.replace(proposal=candidate.facts[0], notes=notes)
    return advice
