"""The pool of options that a room votes on: the twins' proposals and composed compromises."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from itertools import combinations
from math import prod
from random import Random

from negotiation.options.amendments import is_available
from negotiation.options.composition import MAX_COMPOSED, combine_choices, compose_options, shortlist_choices
from negotiation.options.compromises import keep_compromises
from negotiation.options.opinions import Opinions, exceeds_ceiling, overlaps, share_attendee
from negotiation.options.solvers import build_solver
from negotiation.options.tasks.planning import admits_split, plan_tasks
from parley.ballots import Ballot
from parley.options import Choice, Option, make_option
from parley.proposals import Proposal
from parley.questions import Issue
from parley.rooms.pool import Pool

_MAX_ASSIGNMENTS = 8
_MAX_PROPOSALS = 24


def build_pool(
    proposal: Proposal,
    positions: Mapping[str, Ballot],
    rng: Random,
    packages: Sequence[Option] = (),
    now: datetime | None = None,
    previous: Pool | None = None,
) -> Pool:
    """Build the options for a vote: up to 24 that twins proposed, and up to 16 composed ones.

    If there are at most 16 combinations, all are included. Otherwise composed options avoid vetoes. A twin's proposal
    stays even if vetoed, so that the verdict can say why it lost. No option breaks a limit on hours or
    tasks. A solver may block for seconds.

    Args:
        proposal: The issues, all with candidates.
        positions: Positions by person ID. Their order does not affect the result.
        rng: Shuffles the display order.
        packages: Options that were put forward in the debate.
        now: Composed options avoid the times that have passed by then.
        previous: The last pool that had options, whose task plan is kept where possible.
    """
    proposal = keep_compromises(Opinions(proposal, positions, now))
    opinions = Opinions(proposal, positions, now)
    composed = _compose_with_tasks(opinions, positions, previous) if proposal.tasks else _compose(opinions)
    allowed = (option for option in _collect_proposals(proposal, positions) if admits_split(opinions, option.choices))
    proposed = _adapt_proposals(allowed, opinions)
    drafted = filter(None, (resolve_package(each, opinions) for each in packages))
    available = {each.id: each for each in [*drafted, *proposed, *composed.options] if is_available(each, proposal)}
    options = sorted(available.values(), key=lambda each: each.id)
    rng.shuffle(options)
    return composed.replace(options=options)


def resolve_package(option: Option, opinions: Opinions) -> Option | None:
    """Rebuild an option from the room's candidates, or return None if it is incomplete or breaks a rule."""
    proposal = keep_compromises(opinions)
    issues = {issue.name: issue for issue in proposal.issues}
    choices = _resolve_choices(option, issues)
    if choices is None or not (_is_feasible(choices, issues, proposal) and admits_split(opinions, choices)):
        return None
    admitted: list[Choice] = []
    for drafted, issue in zip(choices, proposal.issues, strict=True):
        choice = build_solver(issue, opinions).admit(drafted)
        if choice is None:
            return None
        admitted.append(choice)
    resolved = make_option(admitted)
    return resolved if is_available(resolved, proposal) else None


def _compose_with_tasks(opinions: Opinions, positions: Mapping[str, Ballot], previous: Pool | None) -> Pool:
    """Combine the best task assignments with the options for the other issues."""
    issues = opinions.proposal.issues
    rests = Pool(options=(make_option(()),))
    others = opinions.proposal.shared_issues
    if others:
        rests = _compose(Opinions(opinions.proposal.with_issues(others), positions, opinions.now))
    splits = plan_tasks(opinions, min(_MAX_ASSIGNMENTS, MAX_COMPOSED // max(1, len(rests.options))), previous)
    place = {issue.name: at for at, issue in enumerate(issues)}
    resolved = ((*split, *rest.choices) for split in splits.found for rest in rests.options)
    options = tuple(make_option(sorted(each, key=lambda choice: place[choice.issue])) for each in resolved)
    return Pool(options=options, exact=splits.exact, tasks=splits.report)


def _compose(opinions: Opinions) -> Pool:
    solvers = [build_solver(issue, opinions) for issue in opinions.proposal.issues]
    all_choices = [solver.list_votable() for solver in solvers]
    if prod(len(issue_choices) for issue_choices in all_choices) <= MAX_COMPOSED:
        combined = combine_choices(opinions, all_choices)
        return Pool(options=tuple(map(combined.build_option, range(len(combined)))))
    if not opinions.people:  # no positions to compose from
        return Pool(options=())
    choices = [solver.solve() for solver in solvers]
    shortlisted = combine_choices(opinions, shortlist_choices(opinions, choices))
    return Pool(options=tuple(compose_options(opinions, shortlisted)))


def _collect_proposals(proposal: Proposal, positions: Mapping[str, Ballot]) -> list[Option]:
    """Return the twins' feasible proposals, rebuilt from the room's own candidates.

    Only the most frequent ones are taken, so that the ballot does not grow with the room.
    """
    proposed = [option for person in sorted(positions) for option in positions[person].proposals]
    counts = dict(Counter(option.parts for option in proposed).most_common(_MAX_PROPOSALS))
    frequent = [option for option in proposed if option.parts in counts]
    issues = {issue.name: issue for issue in proposal.issues}
    return [
        make_option(resolved)
        for option in frequent
        if (resolved := _resolve_choices(option, issues)) is not None and _is_feasible(resolved, issues, proposal)
    ]


def _resolve_choices(option: Option, issues: Mapping[str, Issue]) -> tuple[Choice, ...] | None:
    """Look up an option's candidates by ID. Return None if an issue or a candidate does not match."""
    named = {choice.issue: [candidate.id for candidate in choice.candidates] for choice in option.choices}
    if set(named) != set(issues):
        return None
    resolved: list[Choice] = []
    for name in issues:
        given = {candidate.id: candidate for candidate in issues[name].candidates}
        if not named[name] or not set(named[name]) <= set(given):
            return None
        resolved.append(Choice(issue=name, candidates=tuple(given[each] for each in sorted(set(named[name])))))
    return tuple(resolved)


def _is_feasible(resolved: tuple[Choice, ...], issues: Mapping[str, Issue], proposal: Proposal) -> bool:
    return not any(
        exceeds_ceiling(one, other)
        or (overlaps(one, other) and share_attendee(issues[one.issue], issues[other.issue], proposal.participants))
        for one, other in combinations(resolved, 2)
    )


def _adapt_proposals(proposals: Iterable[Option], opinions: Opinions) -> list[Option]:
    """Keep twins' proposals from competing with a decisive solver. Only those stay that lose to a veto anyway."""
    solvers = [build_solver(issue, opinions) for issue in opinions.proposal.issues]
    adapted: list[Option] = []
    for option in proposals:
        parts = list(zip(solvers, option.choices, strict=True))
        decided = [(solver, choice) for solver, choice in parts if solver.is_decisive]
        if not decided or any(solver.list_vetoed(choice) for solver, choice in decided):
            adapted.append(make_option(solver.adapt(choice) for solver, choice in parts))
    return adapted
