"""Take positions, cast ballots and speak for one person in rooms.

Options are matched once per position; the ballot and the moves follow from that evaluation. Everything that `Voter`
returns has passed through `parley.disclosure`.
"""

import asyncio
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import timedelta
from itertools import islice, product
from math import ceil
from statistics import fmean
from typing import NamedTuple

from actors.moves.bargaining import choose_offer
from actors.moves.grounding import ground_speech
from actors.moves.interface import MovePolicy, MoveRequest
from actors.moves.offline import OfflinePolicy
from actors.prediction.precedents import exclude_room_votes
from actors.profile.disclosure import DisclosurePolicy
from actors.voting.evaluation import (
    MIN_CONFIDENCE,
    Evaluation,
    Evaluator,
    StanceBuilder,
    build_request,
    list_capacities,
)
from actors.voting.probing import ProbingGuard, find_price_band
from actors.voting.terms import find_knowledge
from parley.attributes import ConstraintCheck, OptionAttributes
from parley.ballots import CandidateSource, IssueStance, SealedBallot, SealedCandidates, SealedPosition, Stance
from parley.cost import Cost, collect_costs
from parley.debate import Speech, Turn
from parley.disclosure import (
    DisclosureRecord,
    LimitUse,
    Permissions,
    collect_evidence,
    collect_named,
    list_stances,
    seal_objection,
    seal_stance,
)
from parley.matching import MatchOption, Suggestions, assess_typed
from parley.options import NO_OPINION, Candidate, Choice, Option, make_option
from parley.profile.base import CheckContext
from parley.profile.conditions import Conditional
from parley.profile.entries import Profile
from parley.profile.facts import Knowledge
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.proposals import Proposal
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.questions.time import TimeIssue
from parley.schedule import load_zone, span_days, span_hours
from parley.text.words import collect_stems

_CACHED_ROOMS = 32
_EVALUATED = ("issues", "optional", "claims", "commitments")

MAX_SUGGESTIONS = 5

_MAX_WINDOW_DAYS = 400
_DEFAULT_WINDOW = timedelta(weeks=4)
_MAX_PROPOSALS = 3
_MAX_COMBINATIONS = 81

EXTRA_TASK_COST = 0.6
"""Points that each task beyond an even share takes off an option."""

_BASE_IMPORTANCE = 0.2


class RoomContext(NamedTuple):
    """What a twin may use and reveal in one room. Without a `guard`, probing is not stopped."""

    policy: DisclosurePolicy
    guard: ProbingGuard | None = None


class Voter:
    """Takes positions, votes and speaks for one person.

    Its methods raise RetrievalError like the evaluator.
    """

    def __init__(self, evaluator: Evaluator, policy: MovePolicy | None = None) -> None:
        self._evaluator, self._move_policy = evaluator, policy or OfflinePolicy()
        self._evaluations: dict[str, Evaluation] = {}

    async def propose_candidates(
        self, context: RoomContext, proposal: Proposal
    ) -> tuple[SealedCandidates, DisclosureRecord]:
        """Return candidates for the open issues, and what sending them to the room discloses."""
        policy = context.policy
        evaluator = replace(self._restrict(context), nameable=policy.list_nameable())
        secret = not _narrow(policy.resolve_permissions(frozenset()), proposal).open_ballot
        proposed = await propose_candidates(evaluator, policy.profile, proposal, secret=secret)
        named = {id for source in proposed.sources for id in source.evidence}
        return proposed, _build_record(proposed, proposal, named)

    async def take_position(
        self, context: RoomContext, proposal: Proposal, earlier: SealedPosition | None = None
    ) -> tuple[SealedPosition, DisclosureRecord]:
        """Take a stance on each candidate.

        Args:
            context: The person's rules for this room.
            proposal: The room's question.
            earlier: A position that the result is only compared with. Votes in later rooms are then ignored.

        Returns:
            The position, and what sending it to the room discloses.
        """
        policy = context.policy
        evaluation = await self._evaluate(context, proposal, earlier)
        permissions, has_news = _resolve_permissions(policy, evaluation), _has_news(evaluation, policy)
        position = await asyncio.to_thread(build_position, evaluation, permissions, has_news=has_news)
        named = collect_named(list_stances(position)) | {
            each.evidence_id for each in position.objections if each.reason
        }
        return position, _build_record(position, proposal, named, evaluation.limit_uses)

    async def vote(self, context: RoomContext, proposal: Proposal, options: Sequence[Option]) -> SealedBallot:
        """Cast the sealed ballot.

        The options are matched again only after a restart, or if the profile changed.

        Args:
            proposal: The room's question and its issues.
            options: The complete answers to vote on. Each has one choice for every issue.
        """
        evaluation = self._find_evaluation(context, proposal) or await self._evaluate(context, proposal)
        return await asyncio.to_thread(
            cast_ballot, evaluation, options, _resolve_permissions(context.policy, evaluation)
        )

    async def speak(self, context: RoomContext, turn: Turn) -> tuple[Speech, DisclosureRecord]:
        """Return the moves of one turn, and what sending them to the room discloses."""
        with collect_costs(costs := list[Cost]()):
            if turn.proposal.bargaining:
                speech = choose_offer(turn)
            else:
                request = self._build_move_request(context, turn)
                chosen = Speech(moves=turn.restate) if turn.restate else await self._move_policy.choose(request)
                speech = ground_speech(chosen, request)
        named = {id for move in speech.moves for id in move.evidence}
        return speech.model_copy(update={"cost": sum(costs, Cost())}), _build_record(turn.ballot, turn.proposal, named)

    def _build_move_request(self, context: RoomContext, turn: Turn) -> MoveRequest:
        """The stances come from the journaled position, so a restarted twin matches nothing again."""
        policy, proposal = context.policy, turn.proposal
        nameable = policy.list_nameable() if proposal.disclosure == "reasons" else frozenset[str]()
        timeout_s = self._evaluator.timeout_s
        # `suggest` may run after an LLM policy has used up its own timeout.
        evaluator = replace(self._restrict(context), nameable=nameable, timeout_s=timeout_s and timeout_s / 4)

        async def suggest(issue: Issue) -> Sequence[Candidate]:
            if issue.subject_kind == "time" or not nameable:
                return ()
            return (await evaluator.suggest(policy.profile, proposal, issue, MAX_SUGGESTIONS)).candidates

        return MoveRequest(turn, policy.profile.current, nameable, turn.index_stances(), suggest, timeout_s)

    def _restrict(self, context: RoomContext) -> Evaluator:
        policy = context.policy
        namespace = self._evaluator.load_namespace if policy.uses_passages else None
        return replace(self._evaluator, load_namespace=namespace, unused=policy.unused, guard=context.guard)

    async def _evaluate(
        self, context: RoomContext, proposal: Proposal, earlier: SealedPosition | None = None
    ) -> Evaluation:
        profile, predictions, predictor = context.policy.profile, None, self._evaluator.predictor
        if predictor is not None and earlier is None:
            predictions = await predictor.predict_votes(profile, proposal.project, proposal.room)
        previous = None if earlier else self._find_previous_version(context, proposal)
        evaluation = await self._restrict(context).evaluate(
            exclude_room_votes(profile, proposal.room, earlier), proposal, predictions, previous
        )
        if earlier is None:
            self._evaluations = dict([*self._evaluations.items(), (proposal.id, evaluation)][-_CACHED_ROOMS:])
        return evaluation

    def _find_evaluation(self, context: RoomContext, proposal: Proposal) -> Evaluation | None:
        known = self._find_latest(context, proposal)
        return known if known and all(getattr(known.proposal, x) == getattr(proposal, x) for x in _EVALUATED) else None

    def _find_previous_version(self, context: RoomContext, proposal: Proposal) -> Evaluation | None:
        """A recount starts again at version 1, and so matches everything. So does a retry after a fallback."""
        known = self._find_latest(context, proposal)
        return known if known and known.proposal.version < proposal.version and not known.fallback else None

    def _find_latest(self, context: RoomContext, proposal: Proposal) -> Evaluation | None:
        known, profile = self._evaluations.get(proposal.id), context.policy.profile
        return (
            known if known and (known.profile.entries, known.profile.busy) == (profile.entries, profile.busy) else None
        )


def _has_news(evaluation: Evaluation, policy: DisclosurePolicy) -> bool:
    """Whether the twin may share a fact that the room does not count yet, or has a condition that is not met."""
    profile, proposal = evaluation.profile, evaluation.proposal
    values = {each.id: each.value for each in profile.current if isinstance(each.value, Knowledge | Conditional)}
    if not values:
        return False
    listed = (issue.find_subject(each) for issue in proposal.issues for each in issue.candidates)
    relevant = collect_evidence(evaluation.stances.values()).union(
        *(find_knowledge(x, profile, proposal) for x in listed)
    )
    return any(
        isinstance(value := values[id], Conditional) or value.available is False or policy.find_level(id) == "named"
        for id in (values.keys() & relevant) - {each.evidence_id for each in proposal.claims}
    )


def _resolve_permissions(policy: DisclosurePolicy, evaluation: Evaluation) -> Permissions:
    return _narrow(policy.resolve_permissions(collect_evidence(evaluation.stances.values())), evaluation.proposal)


def _narrow(permissions: Permissions, proposal: Proposal) -> Permissions:
    """Apply the room's own setting, which can only take permissions away."""
    return Permissions(
        open_ballot=permissions.open_ballot and proposal.disclosure != "totals",
        named=permissions.named if proposal.disclosure == "reasons" else frozenset(),
    )


def _build_record(
    sent: SealedCandidates | SealedPosition | SealedBallot,
    proposal: Proposal,
    named: Iterable[str],
    limits: Sequence[LimitUse] = (),
) -> DisclosureRecord:
    listed = () if proposal.is_large else proposal.participants
    audience = {*listed, proposal.opened_by or sent.person} - {sent.person}
    return DisclosureRecord(
        project=proposal.project,
        room=proposal.room,
        audience=tuple(sorted(audience)),
        room_size=len(proposal.participants) if proposal.is_large else None,
        open_ballot=not sent.secret,
        named=tuple(sorted(named)),
        limits=tuple(limits),
    )


async def propose_candidates(
    evaluator: Evaluator, profile: Profile, proposal: Proposal, *, secret: bool = True
) -> SealedCandidates:
    """Return candidates for the open issues, best first."""

    async def suggest(issue: Issue) -> Suggestions:
        if isinstance(issue, TimeIssue):
            return Suggestions(candidates=await asyncio.to_thread(_propose_days, profile, proposal, issue))
        return await evaluator.suggest(profile, proposal, issue, issue.max_suggestions)

    issues = [each for each in proposal.open_issues if each.concerns(profile.person) and each.subject_kind != "task"]
    found = await asyncio.gather(*map(suggest, issues))
    proposed = (each for ideas in found for each in ideas.candidates if each.start is None)
    sources = (_trace_candidate(each, profile, evaluator.nameable) for each in proposed)
    return SealedCandidates(
        person=profile.person,
        secret=secret,
        sources=tuple(each for each in sources if each.evidence),
        candidates={issue.name: each.candidates for issue, each in zip(issues, found, strict=True) if each.candidates},
        fallback=next((each.fallback for each in found if each.fallback), None),
    )


def _trace_candidate(candidate: Candidate, profile: Profile, nameable: frozenset[str]) -> CandidateSource:
    """Find the entries that share a word with a proposed candidate."""
    wanted = collect_stems(" ".join([candidate.label, *candidate.attributes.contains]))
    entries = (each for each in profile.current if each.id in nameable)
    evidence = (each.id for each in entries if wanted & collect_stems(each.value.describe(profile.timezone)))
    return CandidateSource(candidate=candidate.id, evidence=tuple(evidence))


def build_position(evaluation: Evaluation, permissions: Permissions, *, has_news: bool = False) -> SealedPosition:
    """Build the position on a proposal without open issues."""
    hours, tasks = (_find_capacity(evaluation, unit) for unit in ("hours", "tasks"))
    return SealedPosition(
        person=evaluation.profile.person,
        stances=tuple(
            IssueStance(
                issue=name, stances=tuple(seal_stance(each, permissions) for each in evaluation.list_stances(issue))
            )
            for name, issue in evaluation.issues.items()
        ),
        proposals=_propose_options(evaluation),
        importance=weigh_issues(evaluation),
        hours=hours,
        objections=tuple(seal_objection(each, permissions) for each in evaluation.objections),
        has_news=has_news,
        secret=not permissions.open_ballot,
        max_tasks=0 if hours == 0 else None if tasks is None else int(tasks),
        fallback=evaluation.fallback,
        rejected=dict(evaluation.rejected),
    )


def _find_capacity(evaluation: Evaluation, unit: str) -> float | None:
    """A room does not say how long its work lasts, so a weekly or monthly limit bounds all of it."""
    if not evaluation.proposal.tasks:
        return None
    suspended = {use.evidence_id for use in evaluation.limit_uses if use.suspended}
    limits = (each for id, each in list_capacities(evaluation.profile) if id not in suspended)
    return min((each.amount for each in limits if each.unit == unit and each.per != "day"), default=None)


def _propose_days(profile: Profile, proposal: Proposal, issue: TimeIssue) -> tuple[Candidate, ...]:
    """Return the days on which the person may be free, best first, or none if nothing is known about their time."""
    if not (profile.busy or profile.calendars or any(isinstance(each.value, Availability) for each in profile.current)):
        return ()
    request, builder = build_request(profile, proposal), StanceBuilder(profile)
    days = {day.id: day for day in _list_days(proposal, issue)}
    options = (MatchOption(issue=issue.name, kind=issue.subject_kind, candidate=day) for day in days.values())
    stances = sorted((builder.build(each.candidate.id, assess_typed(request, each)) for each in options), key=_rank)
    return tuple(days[each.option] for each in stances if each.veto is None)[: issue.max_suggestions]


def _list_days(proposal: Proposal, issue: TimeIssue) -> Iterator[Candidate]:
    zone = load_zone(proposal.timezone)
    opening = issue.not_before or proposal.asked_at + timedelta(days=1)
    closing = issue.not_after or opening + _DEFAULT_WINDOW
    for offset in range(_MAX_WINDOW_DAYS):
        day = opening.astimezone(zone).date() + timedelta(days=offset)
        span = span_days(day, day, zone)
        if span.end > closing:
            return
        if span.start >= opening or issue.not_before is None:
            yield Candidate(id=day.isoformat(), label=f"{day:%A} {day.day} {day:%B %Y}", start=span.start, end=span.end)


def _propose_options(evaluation: Evaluation) -> tuple[Option, ...]:
    combinations = product(*(_list_choices(evaluation, issue) for issue in evaluation.proposal.issues))
    options = {option.id: option for option in map(make_option, islice(combinations, _MAX_COMBINATIONS))}
    weights = weigh_issues(evaluation)
    stances = sorted((_judge_option(evaluation, each, weights) for each in options.values()), key=_rank)
    return tuple(options[each.option] for each in stances if each.veto is None)[:_MAX_PROPOSALS]


def _list_choices(evaluation: Evaluation, issue: Issue) -> list[Choice]:
    """Return the best ways to settle one issue, best first."""
    if issue.name not in evaluation.issues:
        return [Choice(issue=issue.name, candidates=issue.candidates[:1])]
    candidates = {each.id: each for each in issue.candidates}
    allowed = sorted((each for each in evaluation.list_stances(issue) if each.veto is None), key=_rank)
    liked = [candidates[each.option] for each in allowed if each.score > NO_OPINION]
    return issue.group_favourites([candidates[each.option] for each in allowed], liked)


def _rank(stance: Stance) -> tuple[float, float, str]:
    return -stance.score, -stance.confidence, stance.option


def cast_ballot(evaluation: Evaluation, options: Sequence[Option], permissions: Permissions) -> SealedBallot:
    """Cast a sealed ballot, with one stance per option in their order."""
    weights = weigh_issues(evaluation)
    stances = tuple(seal_stance(_judge_option(evaluation, option, weights), permissions) for option in options)
    ballot = SealedBallot(person=evaluation.profile.person, stances=stances, secret=not permissions.open_ballot)
    chosen = ballot.find_stance(ballot.choice)
    return ballot.replace(predicted=chosen is not None and (chosen.predicted or bool(chosen.unknowns)))


def weigh_issues(evaluation: Evaluation) -> dict[str, float]:
    """Weigh each issue by the person's strongest opinion on it. The weights sum to 1."""
    weights: dict[str, float] = {}
    for name, issue in sorted(evaluation.issues.items()):
        strengths = (abs(each.score / NO_OPINION - 1) * each.confidence for each in evaluation.list_stances(issue))
        weights[name] = _BASE_IMPORTANCE + max(strengths, default=0.0)
    return {name: weight / sum(weights.values()) for name, weight in weights.items()}


def _judge_option(evaluation: Evaluation, option: Option, weights: dict[str, float]) -> Stance:
    parts = {choice.issue: _judge_choice(evaluation, choice) for choice in option.choices if choice.issue in weights}
    if not parts:
        return Stance(option=option.id, score=NO_OPINION, confidence=MIN_CONFIDENCE)
    proposal, issues = evaluation.proposal, evaluation.issues
    chosen = [
        (issues[choice.issue], each)
        for choice in option.choices
        if choice.issue in issues
        for each in choice.candidates
    ]
    own = [(issue, each) for issue, each in chosen if issue.commits(evaluation.profile.person, each)]
    tasks = [issue for issue, _ in own if isinstance(issue, AssignmentIssue)]
    shares = [weights[name] for name in parts]
    score = fmean([each.score for each in parts.values()], shares) - EXTRA_TASK_COST * _count_extra(evaluation, tasks)
    stance = Stance.merge(option.id, list(parts.values()), max(0.0, score))
    subjects = [issue.find_subject(each) for issue, each in own]
    clashes = _check_day_and_hour(evaluation, subjects)
    unknown = [
        *(check.evidence_id for check in clashes if evaluation.profile.person not in proposal.optional),
        *_check_daily_capacity(evaluation, tasks),
        *_check_total_price(evaluation, subjects),
    ]
    stance = stance.model_copy(update={"joint_constraints": tuple(sorted(set(unknown)))})
    if stance.veto:
        return stance
    if any(check.status == "violated" for check in clashes):
        stance = stance.model_copy(update={"score": 0.0, "reasons": ()})
    confidence = round(fmean([each.confidence for each in parts.values()], shares), 3)
    return stance.model_copy(update={"confidence": confidence}).add_unknown_constraints(unknown)


def _judge_choice(evaluation: Evaluation, choice: Choice) -> Stance:
    """A member's veto rules a set out, and so does a diet that leaves nothing of it to eat."""
    members = [evaluation.stances[choice.issue, each.id] for each in choice.candidates]
    if evaluation.issues[choice.issue].picks_several and not any(each.score for each in members):
        builder = StanceBuilder(evaluation.profile)
        strict = [builder.build(each.id, evaluation.assessments[choice.issue, each.id]) for each in choice.candidates]
        members = strict if all(each.veto for each in strict) else members
    return Stance.merge(
        choice.issue, members, evaluation.issues[choice.issue].combine_scores([each.score for each in members])
    )


def _count_extra(evaluation: Evaluation, own: Sequence[AssignmentIssue]) -> float:
    """Count the work beyond an even share, in average tasks."""
    if len(own) < 2:
        return 0.0
    tasks = evaluation.proposal.tasks
    average = fmean([task.hours for task in tasks if task.hours] or [1.0])
    even_share = ceil(len(tasks) / len(evaluation.proposal.participants))
    return max(0.0, sum(task.hours or average for task in own) / average - even_share)


def _check_day_and_hour(evaluation: Evaluation, parts: Sequence[Candidate]) -> list[ConstraintCheck]:
    """Return what is in the way if one issue chooses a day and another the hour on it."""
    daily = [rule for each in parts if (rule := each.attributes.recurrence) and rule.rrule == "FREQ=DAILY"]
    if not (timed := dict.fromkeys(rule for rule in daily if rule.start_time or rule.end_time)):
        return []
    request, zone = build_request(evaluation.profile, evaluation.proposal), load_zone(evaluation.proposal.timezone)
    times: list[Candidate] = []
    for day, hours in product(parts, timed):
        if day.start and day.end and timedelta(hours=23) <= day.end - day.start <= timedelta(hours=25):
            span = span_hours(day.start.astimezone(zone).date(), hours.start_time, hours.end_time, hours.get_zone(zone))
            times.append(Candidate(id=day.id, label=day.label, start=span.start, end=span.end))
        elif (rule := day.attributes.recurrence) and not (rule.start_time or rule.end_time):
            rule = rule.model_copy(update={"start_time": hours.start_time, "end_time": hours.end_time})
            times.append(Candidate(id=day.id, label=day.label, attributes=OptionAttributes(recurrence=rule)))
    assessments = (assess_typed(request, MatchOption(issue="time", candidate=each)) for each in times)
    return [check for each in assessments for check in each.checks if check.status != "met"]


def _check_daily_capacity(evaluation: Evaluation, tasks: Sequence[AssignmentIssue]) -> list[str]:
    """Return the daily limits that the tasks exceed unless they can be spread over several days."""
    load = {"hours": sum(task.hours or 0 for task in tasks), "tasks": len(tasks)}
    return [
        id for id, each in list_capacities(evaluation.profile) if each.per == "day" and load[each.unit] > each.amount
    ]


def _check_total_price(evaluation: Evaluation, parts: Sequence[Candidate]) -> list[str]:
    """Return the price limits that the parts exceed if the person pays for all of them."""
    exceeded, people = list[str](), len(evaluation.proposal.participants)
    for entry in evaluation.profile.constraints:
        if isinstance(limit := entry.value, PriceLimit):
            if any(use.evidence_id == entry.id for use in evaluation.limit_uses):  # sums must not measure it either
                limit = limit.model_copy(update={"amount": find_price_band(limit.amount)[0]})
            if limit.check_together(parts, CheckContext(people)) != "met":
                exceeded.append(entry.id)
    return exceeded
