"""What a twin puts forward before the ballot: candidates for open issues, then its position on all candidates."""

import asyncio
from collections.abc import Iterable
from datetime import timedelta
from itertools import islice, product

from actors.moves.sources import find_echoed
from actors.rating.conflicts import digest_limits
from actors.rating.evaluation import Evaluation, Evaluator
from actors.rating.evidence import assess_by_arithmetic
from actors.rating.scores import RatingBuilder
from actors.rating.task_limits import add_limits
from parley.ballots import Ballot, CandidateSource, IssueRatings, Objection, PrivateRating, SealedCandidates
from parley.disclosure import Permissions, seal_objection, seal_rating
from parley.errors import LlmError
from parley.matching import MatchOption, Suggestions
from parley.messages import Source
from parley.options import NO_OPINION, Candidate, Choice, Option, make_option
from parley.profile.entries import Profile
from parley.profile.time import Availability
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.time import TimeIssue
from parley.text.words import collect_stems

_MAX_WINDOW_DAYS = 400
_DEFAULT_WINDOW = timedelta(weeks=4)
_MAX_PROPOSALS = 3
_MAX_COMBINATIONS = 81


async def propose_candidates(
    evaluator: Evaluator, profile: Profile, proposal: Proposal, *, secret: bool = True
) -> SealedCandidates:
    """Return candidates for the open issues, best first, or none if the LLM fails."""

    async def suggest(issue: Issue) -> Suggestions:
        if isinstance(issue, TimeIssue):
            return Suggestions(candidates=await asyncio.to_thread(_propose_days, profile, proposal, issue))
        return await evaluator.suggest(profile, proposal, issue, issue.max_suggestions)

    issues = [each for each in proposal.open_issues if each.concerns(profile.person) and each.subject_kind != "task"]
    try:
        found = await asyncio.gather(*map(suggest, issues))
    except LlmError as error:
        return SealedCandidates(person=profile.person, secret=secret, llm_failure=error.failure)
    proposed = [each for ideas in found for each in ideas.candidates if each.start is None]
    sources = [_trace_candidate(each, profile, evaluator) for each in proposed]
    read = {id for ideas in found if ideas.candidates for id in ideas.read}
    used = read.union(*(each.evidence for each in sources))
    texts = [each for each in (*_list_values(profile, evaluator), *evaluator.sources) if each.id in used]
    return SealedCandidates(
        person=profile.person,
        secret=secret,
        sources=tuple(each for each in sources if each.evidence),
        read=tuple(sorted(read)),
        echoed=find_echoed(texts, (each.words for each in proposed), [proposal.question]),
        candidates={issue.name: each.candidates for issue, each in zip(issues, found, strict=True) if each.candidates},
    )


def _trace_candidate(candidate: Candidate, profile: Profile, evaluator: Evaluator) -> CandidateSource:
    """Find the sentence that a proposed candidate quotes, or else the entries and sources that share a word with it."""
    quoted = [each.id for each in evaluator.sources if each.text == candidate.text]
    texts = _list_values(profile, evaluator)
    texts += [each for each in evaluator.sources if each.id not in evaluator.nameable]
    wanted = collect_stems(" ".join([candidate.label, *candidate.attributes.contains]))
    evidence = quoted or [each.id for each in texts if wanted & collect_stems(each.text)]
    return CandidateSource(candidate=candidate.id, evidence=tuple(dict.fromkeys(evidence)))


def _list_values(profile: Profile, evaluator: Evaluator) -> list[Source]:
    nameable = (each for each in profile.current if each.id in evaluator.nameable)
    return [Source(id=each.id, text=each.value.describe(profile.timezone)) for each in nameable]


def _propose_days(profile: Profile, proposal: Proposal, issue: TimeIssue) -> tuple[Candidate, ...]:
    """Return the days on which the person may be free, best first, or none if nothing is known about their time."""
    if not (profile.busy or profile.calendars or any(isinstance(each.value, Availability) for each in profile.current)):
        return ()
    builder, ratings = RatingBuilder(profile), list[PrivateRating]()
    days = {day.id: day for day in _list_days(proposal, issue)}
    for day in days.values():
        option = MatchOption(issue=issue.name, kind=issue.subject_kind, candidate=day)
        ratings.append(builder.build(day.id, assess_by_arithmetic(profile, proposal, option)))
    return tuple(days[each.option] for each in _rank_allowed(ratings)[: issue.max_suggestions])


def _list_days(proposal: Proposal, issue: TimeIssue) -> list[Candidate]:
    opening = issue.not_before or proposal.asked_at + timedelta(days=1)
    closing = issue.not_after or opening + _DEFAULT_WINDOW
    days = issue.list_days(proposal.asked_at, proposal.timezone, min(_MAX_WINDOW_DAYS, (closing - opening).days + 2))
    return [day for day in days if day.end and day.end <= closing]


def build_position(evaluation: Evaluation, permissions: Permissions, *, has_news: bool = False) -> Ballot:
    """Build the position on a proposal without open issues. `has_news` asks for a debate even if all agree."""
    ratings, objections = list[IssueRatings](), list[Objection]()
    for name, issue in evaluation.issues.items():
        sealed = tuple(seal_rating(each, permissions) for each in evaluation.list_ratings(issue))
        ratings.append(IssueRatings(issue=name, ratings=sealed))
        objections += [seal_objection(each, permissions) for each in evaluation.scores[name].objections]
    position = Ballot(
        person=evaluation.profile.person,
        ratings=tuple(ratings),
        proposals=_propose_options(evaluation),
        importance=evaluation.weights,
        objections=tuple(objections),
        has_news=has_news,
        changes=evaluation.changes,
        limits_digest=digest_limits(evaluation.profile),
        secret=not permissions.open_ballot,
        llm_failure=evaluation.evidence.llm_failure,
    )
    return add_limits(position, evaluation.profile, evaluation.proposal)


def _propose_options(evaluation: Evaluation) -> tuple[Option, ...]:
    if evaluation.proposal.is_left_to_solver:
        return ()
    combinations = product(*(_list_choices(evaluation, issue) for issue in evaluation.proposal.issues))
    options = {option.id: option for option in map(make_option, islice(combinations, _MAX_COMBINATIONS))}
    ranked = _rank_allowed(evaluation.judge_options(options.values()))
    return tuple(options[each.option] for each in ranked[:_MAX_PROPOSALS])


def _list_choices(evaluation: Evaluation, issue: Issue) -> list[Choice]:
    """Return the best ways to settle one issue, best first."""
    if issue.name not in evaluation.issues:
        return [Choice(issue=issue.name, candidates=issue.candidates[:1])]
    candidates = {each.id: each for each in issue.candidates}
    allowed = _rank_allowed(evaluation.list_ratings(issue))
    liked = [candidates[each.option] for each in allowed if each.score > NO_OPINION]
    return issue.group_favourites([candidates[each.option] for each in allowed], liked)


def _rank_allowed(ratings: Iterable[PrivateRating]) -> list[PrivateRating]:
    allowed = (each for each in ratings if each.veto is None)
    return sorted(allowed, key=lambda each: (-each.score, -each.confidence, each.option))
