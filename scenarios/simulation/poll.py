"""A fast path for simulated polls: the live room's options, ballots and result, computed on arrays.

It shares the room's selection of compromises and its voting rules, and leaves out the journal, the messages and the
certificate. A property test compares the two.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from itertools import product
from math import prod
from random import Random
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray
from pydantic_core import from_json, to_json

from negotiation.config import RoomConfig
from negotiation.options.composition import MAX_COMBINATIONS, MAX_COMPOSED, select_best
from negotiation.outcomes.conclusion import count_needed_opinions
from negotiation.tally.registry import select_winner
from negotiation.tally.voting_rules import BallotMatrix, FloatArray, RuleResult, TieBreaker
from parley.ballots import NO_OPINION, Choice, Issue, IssueKind, Option, Stance, make_option
from parley.outcomes import Outcome
from scenarios.simulation.delegate import Delegate
from scenarios.simulation.liars import INVENTED_VETO, LIES, Liar, Lie
from scenarios.simulation.room import NOW, SimulatedParticipant, configure_simulation

type _Deal = tuple[int, ...]
"""The column of the chosen candidate for each issue."""

_SUPPORTED_FIELDS = frozenset({"mode", "question", "issues", "rule", "seed", "quorum", "disclosure"})


@dataclass(frozen=True)
class PollRun:
    """A finished poll.

    Attributes:
        options: The options on the ballot, sorted by ID.
        voters: The IDs of the participants who answered, sorted.
        scores: The reported scores from 0 to 5, shape (voters, options).
        vetoes: The vetoes that pass the audit, shape (voters, options).
        utilities: Every participant's honest score for the winner from 0 to 1, in the order given. 0 without a winner.
    """

    outcome: Outcome
    winner: Option | None
    options: Sequence[Option]
    voters: Sequence[str]
    scores: FloatArray
    vetoes: NDArray[np.bool_]
    utilities: Sequence[float]

    @property
    def messages(self) -> int:
        """The number of positions and ballots that a live room would receive."""
        return 2 * len(self.voters)


def simulate_poll(
    people: Sequence[SimulatedParticipant], *, absent: Sequence[str] = (), now: datetime = NOW, **request_fields: Any
) -> PollRun | None:
    """Compute the result that `simulate_room` gives for the same arguments, without running the room.

    Returns:
        None if that needs the live room. It does unless the request is a seeded poll on plain single-choice issues,
        among delegates who have no threshold and are honest or use one of `LIES`.

    Raises:
        RequestError: The request is invalid.
        ValueError: The voting rule cannot be loaded, or returns an invalid result.
    """
    seed = request_fields.pop("seed", None)
    if request_fields.get("mode") != "poll" or type(seed) is not int or request_fields.keys() - _SUPPORTED_FIELDS:
        return None
    strategies = [found for each in people if (found := _read_strategy(each))]
    if len(strategies) < len(people) or all(each.person in absent for each in people):
        return None
    agenda = _build_agenda(tuple(each.person for each in people), now, to_json(request_fields))
    if agenda is None or not all(agenda.matches(each.delegate) for each in strategies):
        return None
    return _hold_poll(agenda, strategies, absent, seed)


class _Strategy(NamedTuple):
    delegate: Delegate
    lie: Lie | None = None


def _read_strategy(participant: SimulatedParticipant) -> _Strategy | None:
    """Subclasses may vote differently, so only the exact types qualify."""
    lie = None
    if type(participant) is Liar and participant.to_the_mediator and participant.lie in LIES.values():
        participant, lie = participant.twin, participant.lie
    return _Strategy(participant, lie) if type(participant) is Delegate and not participant.threshold else None


class _Agenda:
    """What polls with the same request share. Each candidate has a column, ordered by issue and then by ID."""

    def __init__(self, config: RoomConfig) -> None:
        self.config = config
        self.columns: dict[tuple[str, str], int] = {}
        self.spans: dict[str, range] = {}
        self._choices: list[Choice] = []
        for issue in config.proposal.issues:
            self.spans[issue.name] = range(len(self.columns), len(self.columns) + len(issue.candidates))
            for candidate in sorted(issue.candidates, key=lambda each: each.id):
                self.columns[issue.name, candidate.id] = len(self.columns)
                self._choices.append(Choice(issue=issue.name, candidates=(candidate,)))
        self._ids = {issue.name: {each.id for each in issue.candidates} for issue in config.proposal.issues}
        self._options: dict[_Deal, Option] = {}

    def matches(self, delegate: Delegate) -> bool:
        """Return whether the delegate's table has exactly these candidates, with points that give valid scores."""
        return delegate.table.keys() == self._ids.keys() and all(
            row.keys() == self._ids[issue] and 0 <= min(row.values()) <= max(row.values()) <= delegate.maxima[issue]
            for issue, row in delegate.table.items()
        )

    def get_option(self, deal: _Deal) -> Option:
        if deal not in self._options:
            self._options[deal] = make_option(self._choices[column] for column in deal)
        return self._options[deal]

    def find_deal(self, picks: Mapping[str, str]) -> _Deal:
        return tuple([self.columns[issue, picks[issue]] for issue in self.spans])


@lru_cache(maxsize=64)
def _build_agenda(people: tuple[str, ...], now: datetime, request_json: bytes) -> _Agenda | None:
    """Parse a request once. Return None if the room would filter, shortlist or schedule its candidates."""
    config = configure_simulation(people, now, from_json(request_json) | {"seed": 0})
    sizes = [len(issue.candidates) for issue in config.proposal.issues]
    is_supported = (
        all(map(_is_plain, config.proposal.issues))
        and not (config.is_large or config.optional or config.proposal.open_issues)
        and max(sizes) ** len(sizes) <= MAX_COMBINATIONS
        and (config.rule != "least_cost" or prod(sizes) <= MAX_COMPOSED)
    )
    return _Agenda(config) if is_supported else None


def _is_plain(issue: Issue) -> bool:
    return (
        issue.kind is IssueKind.CHOICE
        and not (issue.attendees or issue.plan)
        and all(each.start is None and each.price is None and each.ceiling is None for each in issue.candidates)
        and len({each.label for each in issue.candidates}) == len(issue.candidates)
    )


def _hold_poll(agenda: _Agenda, people: Sequence[_Strategy], absent: Sequence[str], seed: int) -> PollRun:
    delegates = [each.delegate for each in people]
    points = np.array([[each.table[issue][id] for issue, id in agenda.columns] for each in delegates])
    ruled_out = np.array([[pick in each.vetoes for pick in agenda.columns] for each in delegates])
    present = dict(sorted((each.person, row) for row, each in enumerate(delegates) if each.person not in absent))
    rows, voters = [*present.values()], [people[row] for row in present.values()]

    pool = _build_pool(agenda, voters, points[rows], ruled_out[rows])
    deals = sorted(pool, key=lambda deal: agenda.get_option(deal).id)
    options, columns = [*map(agenda.get_option, deals)], np.array(deals)

    vetoes = np.asarray(ruled_out[:, columns].any(axis=2))
    # Python's `sum`, as in a delegate: NumPy's differs in the last digit.
    sums = np.array([[*map(sum, parts)] for parts in points[:, columns].tolist()])
    honest = _scale_points(sums, np.array([[each.max_points] for each in delegates]), vetoes)
    scores, vetoes = honest[rows], vetoes[rows]
    _apply_lies(voters, scores, vetoes, [range(len(options))])

    outcome, won = _decide(agenda.config, seed, tuple(present), [each.id for each in options], scores, vetoes)
    if won is None:
        return PollRun(outcome, None, options, tuple(present), scores, vetoes, [0.0] * len(people))
    return PollRun(outcome, options[won], options, tuple(present), scores, vetoes, (honest[:, won] / 5).tolist())


def _scale_points(points: FloatArray, maxima: FloatArray, vetoes: NDArray[np.bool_]) -> FloatArray:
    """Return the scores of `Delegate.build_stance`."""
    return np.divide(5 * points, maxima, out=np.full(points.shape, NO_OPINION), where=maxima > 0).round(9) * ~vetoes


def _apply_lies(
    voters: Sequence[_Strategy], scores: FloatArray, vetoes: NDArray[np.bool_], spans: Collection[range]
) -> None:
    """Change the liars' scores in place, one span of columns at a time. The audit would strike the vetoes they add."""
    for row, (_, lie) in enumerate(voters):
        if lie is not None:
            honest = [
                Stance(option="", score=score, confidence=1, veto=INVENTED_VETO if veto else None)
                for score, veto in zip(scores[row].tolist(), vetoes[row].tolist(), strict=True)
            ]
            scores[row] = [each.score for span in spans for each in lie(honest[span.start : span.stop])]


def _build_pool(
    agenda: _Agenda, voters: Sequence[_Strategy], points: FloatArray, ruled_out: NDArray[np.bool_]
) -> set[_Deal]:
    """Return the options of `build_pool`. The arrays have shape (voters, candidates)."""
    spans = agenda.spans.values()
    sizes, delegates = [*map(len, spans)], [each.delegate for each in voters]
    if prod(sizes) <= MAX_COMPOSED:
        return set(product(*spans))
    maxima = np.array([[each.maxima[issue] for issue in agenda.spans] for each in delegates])
    weights = np.array([_normalise([each.importance[issue] for issue in agenda.spans]) for each in delegates])
    scores = _scale_points(points, maxima.repeat(sizes, axis=1), ruled_out)
    _apply_lies(voters, scores, ruled_out, spans)
    counts: list[int] = ruled_out.sum(axis=0).tolist()
    allowed = [[at for at in span if counts[at] == min(counts[span.start : span.stop])] for span in spans]
    proposed = (agenda.find_deal(picks) for each in delegates for picks in each.list_favourites())
    return {*proposed, *_compose(scores * weights.repeat(sizes, axis=1), allowed)}


def _normalise(weights: Sequence[float]) -> list[float]:
    total = sum(weights)
    return [each / total if total else 1 / len(weights) for each in weights]


def _compose(weighted: FloatArray, allowed: Sequence[Sequence[int]]) -> Iterator[_Deal]:
    """Score every combination of one allowed column per issue, and return the room's selection of them."""
    totals = np.zeros((len(weighted), 1))
    for columns in allowed:
        totals = (totals[:, :, None] + weighted.take(columns, axis=1)[:, None, :]).reshape(len(weighted), -1)
    best = np.unravel_index(select_best(totals.round(9)), [*map(len, allowed)])
    by_issue = ([columns[at] for at in picks.tolist()] for columns, picks in zip(allowed, best, strict=True))
    return zip(*by_issue, strict=True)


def _decide(
    config: RoomConfig,
    seed: int,
    voters: tuple[str, ...],
    ids: Sequence[str],
    scores: FloatArray,
    vetoes: NDArray[np.bool_],
) -> tuple[Outcome, int | None]:
    """Return the outcome of `build_verdict` and its winner's column. The arrays have shape (voters, options)."""
    if len(voters) < config.quorum:
        return "no_quorum", None
    feasible = np.flatnonzero(~vetoes.any(axis=0))
    counted = scores.take(feasible, axis=1)
    matrix = BallotMatrix(voters, tuple(ids[at] for at in feasible.tolist()), counted, np.zeros_like(counted))
    if (result := _apply_rule(config, seed, matrix, ids)) is None:
        return "all_vetoed", None
    with_opinion = int((scores != NO_OPINION).any(axis=1).sum())
    if not with_opinion:
        return "no_opinion", None
    if with_opinion < count_needed_opinions(config, len(voters) - with_opinion):
        return "no_quorum", None
    winner = ids.index(result.winner)
    if result.drawn:
        return "tied", winner
    return "decided_by_few" if 2 * with_opinion < len(config.electors) else "decided", winner


def _apply_rule(config: RoomConfig, seed: int, matrix: BallotMatrix, ids: Sequence[str]) -> RuleResult | None:
    """The room's own tie-break needs the hash of its configuration, which is slow, so it is only drawn after a tie."""
    result = select_winner(matrix, config.rule, TieBreaker(ids, Random(0)))
    if result is None or not result.drawn:
        return result
    return select_winner(matrix, config.rule, TieBreaker(ids, config.model_copy(update={"seed": seed}).make_rng("lot")))
