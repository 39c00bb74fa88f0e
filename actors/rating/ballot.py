"""Step 4: seal an evaluation for a room, as a position or a ballot, and speak from it.

Options are matched once per position. Everything that `Voter` seals has only the words that its person allows.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import chain

from parley.debate import Speech, Turn

from actors.matching.similarity import SimilarityService
from actors.moves.grounding import ground_speech
from actors.moves.interface import MovePolicy, MoveRequest
from actors.moves.offline import OfflinePolicy
from actors.moves.sources import Material, Target, gather_material
from actors.profile.disclosure import DisclosurePolicy
from actors.profile.likings import find_ruled_out
from actors.rating.checks import list_capacities
from actors.rating.evaluation import Evaluation, Evaluator
from actors.rating.evidence import exclude_room_votes, find_knowledge
from actors.rating.position import build_position, propose_candidates
from actors.rating.views import Views
from parley.ballots import Ballot, CountedBallot, Rating, SealedCandidates
from parley.cost import Cost, collect_costs
from parley.disclosure import DisclosureRecord, Permissions, collect_named, list_ratings, seal_rating
from parley.identity import derive_id
from parley.options import Candidate, Option
from parley.plan_findings import Quote
from parley.profile.conditions import Conditional, Offer
from parley.profile.entries import ProfileEntry
from parley.profile.facts import Knowledge
from parley.profile.tastes import Preference
from parley.proposals import Proposal
from parley.questions import Issue
from parley.topics import find_topics

_CACHED_ROOMS = 32
_EVALUATED = ("issues", "optional", "claims", "commitments")

MAX_SUGGESTIONS = 5


class Voter:
    """Takes positions, votes and speaks for one person.

    Its methods raise RetrievalError like the evaluator.

    Args:
        load_views: Returns the stored result of `get_views` for a room's ID. Without it, they last until a restart.
    """

    def __init__(
        self,
        evaluator: Evaluator,
        policy: MovePolicy | None = None,
        similarity: SimilarityService | None = None,
        load_views: Callable[[str], Awaitable[Views]] | None = None,
    ) -> None:
        self._similarity, self._load_views = similarity, load_views
        self._evaluator, self._move_policy = evaluator, policy or OfflinePolicy()
        self._evaluations: dict[str, Evaluation] = {}

    async def propose_candidates(
        self, policy: DisclosurePolicy, proposal: Proposal
    ) -> tuple[SealedCandidates, DisclosureRecord]:
        """Return candidates for the open issues, and what sending them to the room discloses.

        Comments are left to the mediator, and a position proposes only the ideas that its person left in it.
        """
        skipped = {each.id for each in proposal.comments}
        for comment in proposal.comments:
            skipped.update(each.id for each in comment.released)
        material = await self._gather_material(policy, proposal, {})
        sources = [each for each in material.selected if each.id not in skipped]
        nameable = policy.list_nameable() - skipped
        evaluator = replace(self._evaluator.restrict(policy), nameable=nameable, sources=sources)
        secret = not _narrow(policy.resolve_permissions(frozenset()), proposal).open_ballot
        proposed = await propose_candidates(evaluator, policy.profile, proposal, secret=secret)
        named = {id for source in proposed.sources for id in source.evidence}
        return proposed, _build_record(proposed, proposal, named)

    async def take_position(self, policy: DisclosurePolicy, proposal: Proposal) -> tuple[Ballot, DisclosureRecord]:
        """Take a rating on each candidate.

        Args:
            policy: The person's rules for this room.
            proposal: The room's question.

        Returns:
            The position, and what sending it to the room discloses.
        """
        evaluation = await self._evaluate(policy, proposal)
        permissions, has_news = _resolve_permissions(policy, evaluation), _has_news(evaluation, policy)
        position = await asyncio.to_thread(build_position, evaluation, permissions, has_news=has_news)
        has_unread = any(each.failed or find_topics(proposal) for each in policy.whole.unread)
        position = position.replace(terms_digest=_digest_terms(policy), has_unread=has_unread)
        material = await self._gather_material(policy, proposal, {} if position.secret else position.index_ratings())
        position = position.replace(has_argument=bool(material.relevant))
        named = collect_named(list_ratings(position)) | {
            each.evidence_id for each in position.objections if each.reason
        }
        if proposal.plan:
            position = position.replace(
                quotes=[Quote(evidence_id=each.id, text=each.text) for each in material.selected]
            )
            named |= {each.evidence_id for each in position.quotes}
        if proposal.tasks and not position.secret:
            position = position.replace(named_limits=_list_named_limits(policy, evaluation))
            named |= set(position.named_limits)
        return position, _build_record(position, proposal, named, _list_checked(evaluation, policy))

    def get_explanations(self, proposal: Proposal) -> dict[str, dict[str, str]]:
        """Return the private explanations of the position just taken, by issue name and candidate ID."""
        evaluation, explanations = self._evaluations.get(proposal.id), dict[str, dict[str, str]]()
        if evaluation is None:
            return explanations
        for name, scores in evaluation.scores.items():
            for candidate, rating in scores.ratings.items():
                if rating.explanation:
                    explanations.setdefault(name, {})[candidate] = rating.explanation
        return explanations

    def get_views(self, proposal: Proposal) -> Views:
        """Return what later ballots in the room must hold to, as of the position just taken."""
        evaluation = self._evaluations.get(proposal.id)
        return evaluation.views if evaluation else {}

    async def vote(self, policy: DisclosurePolicy, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
        """Cast the sealed ballot.

        The options are matched again only after a restart, or if the profile changed.

        Args:
            proposal: The room's question and its issues.
            options: The complete answers to vote on. Each has one choice for every issue.
        """
        evaluation = self._find_evaluation(policy, proposal) or await self._evaluate(policy, proposal)
        return await asyncio.to_thread(cast_ballot, evaluation, options, _resolve_permissions(policy, evaluation))

    async def speak(self, policy: DisclosurePolicy, turn: Turn) -> tuple[Speech, DisclosureRecord]:
        """Return the moves of one turn, and what sending them to the room discloses."""
        with collect_costs(costs := list[Cost]()):
            if policy.mode == "only_vote":
                speech = Speech()
            else:
                request = await self._build_move_request(policy, turn)
                chosen = Speech(moves=turn.restate) if turn.restate else await self._move_policy.choose(request)
                speech = ground_speech(chosen, request)
        named = {id for move in speech.moves for id in move.evidence}
        return speech.replace(cost=sum(costs, Cost())), _build_record(turn.ballot, turn.proposal, named)

    async def _build_move_request(self, policy: DisclosurePolicy, turn: Turn) -> MoveRequest:
        """The ratings come from the journaled position, so a restarted twin matches nothing again."""
        proposal = turn.proposal
        nameable = frozenset[str]() if proposal.is_secret else policy.list_nameable()
        evaluator = replace(self._evaluator.restrict(policy), nameable=nameable)

        async def suggest(issue: Issue) -> Sequence[Candidate]:
            if issue.subject_kind == "time" or not nameable:
                return ()
            return (await evaluator.suggest(policy.profile, proposal, issue, MAX_SUGGESTIONS)).candidates

        request = MoveRequest(turn, policy.profile.current, nameable, turn.index_ratings(), suggest)
        return replace(request, material=await self._gather_material(policy, proposal, request.open_ratings))

    async def _gather_material(
        self, policy: DisclosurePolicy, proposal: Proposal, ratings: Mapping[Target, Rating]
    ) -> Material:
        if proposal.is_secret:
            return Material()
        sources = policy.list_sources(without=find_ruled_out(policy.profile, proposal, ratings))
        return await gather_material(sources, proposal, ratings, self._similarity)

    async def _evaluate(self, policy: DisclosurePolicy, proposal: Proposal) -> Evaluation:
        profile = exclude_room_votes(policy.profile, proposal.room)
        previous = self._find_previous_version(policy, proposal)
        views = await self._load_views(proposal.room) if self._load_views else self.get_views(proposal)
        if not views and self._load_views and proposal.plan and proposal.plan.revises:
            views = await self._load_views(proposal.plan.revises)
        evaluator = self._evaluator.restrict(policy)
        if proposal.plan:
            evaluator = replace(evaluator, nameable=policy.list_nameable())
        evaluation = await evaluator.evaluate(profile, proposal, previous, views)
        self._evaluations = dict([*self._evaluations.items(), (proposal.id, evaluation)][-_CACHED_ROOMS:])
        return evaluation

    def _find_evaluation(self, policy: DisclosurePolicy, proposal: Proposal) -> Evaluation | None:
        known = self._find_latest(policy, proposal)
        return known if known and all(getattr(known.proposal, x) == getattr(proposal, x) for x in _EVALUATED) else None

    def _find_previous_version(self, policy: DisclosurePolicy, proposal: Proposal) -> Evaluation | None:
        """A recount starts again at version 1, and keeps only the held views. So does a retry after a failure."""
        known = self._find_latest(policy, proposal)
        if known is None or known.evidence.llm_failure:
            return None
        return known if known.proposal.version < proposal.version else None

    def _find_latest(self, policy: DisclosurePolicy, proposal: Proposal) -> Evaluation | None:
        known, profile = self._evaluations.get(proposal.id), policy.profile
        if known is None or known.proposal.list_comments(profile.person) != proposal.list_comments(profile.person):
            return None
        return known if (known.profile.entries, known.profile.busy) == (profile.entries, profile.busy) else None


def cast_ballot(evaluation: Evaluation, options: Sequence[Option], permissions: Permissions) -> CountedBallot:
    """Cast a sealed ballot, with one rating per option in their order."""
    ratings = tuple(seal_rating(each, permissions) for each in evaluation.judge_options(options))
    ballot = CountedBallot(person=evaluation.profile.person, ratings=ratings, secret=not permissions.open_ballot)
    chosen = ballot.find_rating(ballot.choice)
    return ballot.replace(predicted=chosen is not None and (chosen.predicted or bool(chosen.unknowns)))


def _digest_terms(policy: DisclosurePolicy) -> str:
    terms = [each.id for each in policy.profile.current if isinstance(each.value, Offer) or _is_news(each, policy)]
    return derive_id("terms", policy.mode, *terms, *map(policy.find_level, terms)).hex


def _has_news(evaluation: Evaluation, policy: DisclosurePolicy) -> bool:
    """Whether the twin may share a fact that the room does not count yet, or has a condition that is not met."""
    if policy.mode == "only_vote":
        return False
    profile, proposal = evaluation.profile, evaluation.proposal
    relevant = set(evaluation.cited)
    for issue in proposal.issues:
        for candidate in issue.candidates:
            relevant.update(find_knowledge(issue.find_subject(candidate), profile, proposal))
    relevant -= {each.evidence_id for each in proposal.claims}
    relevant -= {id for change in evaluation.changes for id in change.reasons}
    return any(_is_news(entry, policy) for entry in profile.current if entry.id in relevant)


def _is_news(entry: ProfileEntry, policy: DisclosurePolicy) -> bool:
    match entry.value:
        case Conditional(outline=outline) | Knowledge(outline=outline) if outline:
            return True
        case Conditional() | Knowledge() | Preference(condition=str()):
            return policy.find_level(entry.id) == "named"
        case _:
            return False


def _list_checked(evaluation: Evaluation, policy: DisclosurePolicy) -> list[str]:
    """Return the IDs of the constraints that stand against an option, or may, without being named."""
    unmet = set[str]()
    for assessment in chain(evaluation.evidence.matches.values(), *evaluation.evidence.shifts.values()):
        unmet.update(check.evidence_id for check in assessment.checks if check.status != "met")
    return [
        each.id for each in policy.profile.constraints if each.id in unmet and policy.find_level(each.id) != "named"
    ]


def _resolve_permissions(policy: DisclosurePolicy, evaluation: Evaluation) -> Permissions:
    return _narrow(policy.resolve_permissions(evaluation.cited), evaluation.proposal)


def _list_named_limits(policy: DisclosurePolicy, evaluation: Evaluation) -> tuple[str, ...]:
    """Limits on work act together, so none is named unless all are."""
    limits = tuple(id for id, _ in list_capacities(evaluation.profile))
    return limits if _narrow(policy.resolve_permissions(limits), evaluation.proposal).named.issuperset(limits) else ()


def _narrow(permissions: Permissions, proposal: Proposal) -> Permissions:
    """A secret poll shows no ballot, and names nothing."""
    if proposal.is_secret:
        return Permissions()
    return Permissions(open_ballot=permissions.open_ballot, named=permissions.named)


def _build_record(
    sent: SealedCandidates | Ballot | CountedBallot,
    proposal: Proposal,
    named: Iterable[str],
    checked: Iterable[str] = (),
) -> DisclosureRecord:
    audience = {*proposal.participants, proposal.opened_by or sent.person} - {sent.person}
    return DisclosureRecord(
        project=proposal.project,
        room=proposal.room,
        audience=tuple(sorted(audience)),
        open_ballot=not sent.secret,
        named=tuple(sorted(named)),
        checked=tuple(sorted(checked)),
    )
