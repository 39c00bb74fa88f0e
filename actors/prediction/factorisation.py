"""Bayesian ordinal matrix factorisation of votes: disagree < pass < agree.

A person has a position u = (1, x) and a statement a position v, both with normal priors. Their affinity is z = u·v. The
three votes have the logits (-z/2, c, z/2), an adjacent-category model (Agresti, Analysis of Ordinal Categorical Data,
ch. 4). The pass bias c is the sum of the person's and the statement's. A person who does not pass agrees with
probability sigmoid(z).

Posteriors are variational Gaussians (Opper and Archambeau 2009), updated by closed-form Newton steps. The statements'
prior is learned; its mean is a kernel regression on their texts.
"""

from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

type Floats = NDArray[np.floating]
type Integers = NDArray[np.intp]

RANK = 14
ROUNDS = 24
PASS_WEIGHT = 0.75
"""The weight of a pass relative to other votes. People often pass on what they did not understand."""
TEXT_RIDGE = 1.0
PRIOR_STATEMENTS = 5
"""The prior's pseudo-count. A small group has too few statements to learn the prior from."""
_DAMPING = 0.8  # Full Newton steps oscillate on unanimous votes.
_BASE_PASS_LOGIT = -0.7
_UPPER = np.triu_indices(RANK + 1)  # symmetric matrices are multiplied as their upper halves
_OFF_DIAGONAL_WEIGHTS = (2 - np.eye(RANK + 1, dtype=np.float32))[_UPPER]
_NODES = ((-(3**0.5), 1 / 6), (0.0, 2 / 3), (3**0.5, 1 / 6))  # Gauss-Hermite


class Votes(NamedTuple):
    """Parallel arrays of person index, statement index and vote (-1, 0 or 1), with each pair at most once."""

    person: Integers
    statement: Integers
    value: Integers

    def select(self, selection: NDArray[np.bool_] | Integers) -> "Votes":
        """Return the votes selected by a boolean mask or an index array."""
        return Votes(self.person[selection], self.statement[selection], self.value[selection])


@dataclass(frozen=True)
class Positions:
    """Gaussian posteriors of n people or statements in d = RANK + 1 dimensions.

    Attributes:
        mean: Shape (n, d).
        covariance: Shape (n, d, d).
        pass_bias: Their contribution to the logit of a pass, shape (n,).
    """

    mean: Floats
    covariance: Floats
    pass_bias: Floats

    def __len__(self) -> int:
        return len(self.mean)

    @cached_property
    def moment(self) -> Floats:
        """The upper half of E[v vᵀ], flat: (n, d(d + 1)/2)."""
        return self.covariance[:, *_UPPER] + self.mean[:, _UPPER[0]] * self.mean[:, _UPPER[1]]


def fit_statements(votes: Votes, kernel: Floats, seed: int = 0) -> Positions:
    """Fit the statements' positions by alternating updates of people and statements.

    Args:
        votes: The training votes.
        kernel: The similarity of the statements' texts, shape (statements, statements).
        seed: Seeds the random initial positions.
    """
    people = initialise_people(int(votes.person.max(initial=0)) + 1)
    prior = _StatementPrior(kernel, np.bincount(votes.statement, minlength=len(kernel)))
    start = np.random.default_rng(seed).normal(0, 0.3, (len(kernel), RANK + 1)).astype(np.float32)
    statements = Positions(start, np.zeros((*start.shape, RANK + 1), np.float32), np.zeros(len(start)))
    transposed = Votes(votes.statement, votes.person, votes.value)
    for round in range(ROUNDS):
        people = update_people(people, statements, votes)
        site = _compute_site(statements, people, transposed)
        covariance = np.linalg.inv(prior.precision + site.precision).astype(np.float32)
        mean = np.einsum("nij,nj->ni", covariance, prior.mean @ prior.precision + site.shift)
        statements = Positions(_damp_step(statements.mean, mean), covariance, site.pass_bias)
        if round >= ROUNDS // 6:  # before that the positions are mostly their random start
            prior.learn(statements)
    return statements


def initialise_people(count: int) -> Positions:
    """Return the prior positions of `count` people who have not voted."""
    constant = np.eye(RANK + 1, dtype=np.float32)[0]
    return Positions(np.tile(constant, (count, 1)), np.tile(np.diag(1 - constant), (count, 1, 1)), np.zeros(count))


def update_people(people: Positions, statements: Positions, votes: Votes, steps: int = 1) -> Positions:
    """Update the people's positions by `steps` Newton steps on all their votes, with statements fixed.

    Args:
        people: The current estimates of the people's latent positions.
        statements: The latent positions of the statements that they voted on.
        votes: The votes, with indices into `people` and `statements`.
    """
    for _ in range(steps):
        site = _compute_site(people, statements, votes)
        mean, covariance = people.mean.copy(), np.zeros_like(people.covariance)
        covariance[:, 1:, 1:] = np.linalg.inv(np.eye(RANK) + site.precision[:, 1:, 1:])
        mean[:, 1:] = np.einsum("nij,nj->ni", covariance[:, 1:, 1:], site.shift[:, 1:] - site.precision[:, 1:, 0])
        people = Positions(_damp_step(people.mean, mean), covariance, site.pass_bias)
    return people


def fit_people(count: int, statements: Positions, votes: Votes) -> Positions:
    """Infer the positions of people 0 to `count` - 1 from their votes, with statements fixed."""
    return update_people(initialise_people(count), statements, votes, steps=8)


def compute_log_odds(people: Positions, statements: Positions) -> Floats:
    """Return the log odds of agreeing over disagreeing, shape (people, statements), after MacKay (1992)."""
    mean, variance = _compute_affinity(people, statements)
    return mean / np.sqrt(1 + np.pi / 8 * variance)


def compute_residuals(people: Positions, statements: Positions, votes: Votes) -> Floats:
    """Return each vote's excess over its expectation and its variance, shape (2, people, statements).

    Cells without a vote are 0.
    """
    odds, table = compute_log_odds(people, statements), np.zeros((2, len(people), len(statements)), np.float32)
    expected = odds[votes.person, votes.statement]
    table[:, votes.person, votes.statement] = _average_derivatives(
        votes.value.astype(np.float32), expected, np.zeros_like(expected), _compute_pass_odds(people, statements, votes)
    )[:2]
    return table


def compute_information_gain(people: Positions, statements: Positions, stakes: Floats) -> Floats:
    """Estimate how much each answer would reduce the uncertainty about a person's other votes.

    Uncertainty is the variance of the probability of agreement. An answer is a rank-one update of the person's
    covariance (A-optimal design, Cohn 1996). The curvature overstates what a binary answer reveals about a wide
    posterior; the factor 2 corrects that and was set on held-out votes.

    Args:
        people: The people's positions.
        statements: The statements' positions.
        stakes: How much each statement matters, shape (statements,).

    Returns:
        The expected gain, shape (people, statements).
    """
    probability = sigmoid(compute_log_odds(people, statements))
    uncertainty = probability * (1 - probability)
    outer = np.einsum("ni,nj->nij", statements.mean, statements.mean).reshape(len(statements), -1)
    at_stake = ((stakes * uncertainty**2) @ outer).reshape(people.covariance.shape)
    gain = (people.covariance @ at_stake @ people.covariance).reshape(len(people), -1) @ outer.T
    curvature = uncertainty * sigmoid(1 - _BASE_PASS_LOGIT - statements.pass_bias)
    return gain * curvature / (1 + 2 * curvature * _compute_affinity(people, statements)[1])


def sigmoid(logits: Floats) -> Floats:
    """Apply the logistic function element-wise, without overflow."""
    return 0.5 + 0.5 * np.tanh(logits / 2)


def _damp_step(before: Floats, after: Floats) -> Floats:
    return (before + _DAMPING * (after - before)).astype(np.float32)


def _unpack_symmetric(upper: Floats) -> Floats:
    whole = np.empty((*upper.shape[:-1], RANK + 1, RANK + 1), upper.dtype)
    whole[..., *_UPPER] = whole[..., *_UPPER[::-1]] = upper
    return whole


def _compute_pass_odds(rows: Positions, columns: Positions, votes: Votes) -> Floats:
    return np.exp(
        _BASE_PASS_LOGIT + rows.pass_bias[votes.person] + columns.pass_bias[votes.statement], dtype=np.float32
    )


def _compute_affinity(rows: Positions, columns: Positions) -> tuple[Floats, Floats]:
    """Return the mean and the variance of z, each of shape (rows, columns)."""
    mean = rows.mean @ columns.mean.T
    return mean, np.maximum((rows.moment * _OFF_DIAGONAL_WEIGHTS) @ columns.moment.T - mean**2, 0)


class _Site(NamedTuple):
    """Each row's likelihood as the natural parameters of a Gaussian, and its updated pass bias."""

    precision: Floats
    shift: Floats
    pass_bias: Floats


def _compute_site(rows: Positions, columns: Positions, votes: Votes) -> _Site:
    """The model is symmetric: rows are people and columns statements, or the other way round."""
    row, column, value = votes
    mean, variance = (each[row, column] for each in _compute_affinity(rows, columns))
    pass_odds = _compute_pass_odds(rows, columns, votes)
    slope, curvature, passes = _average_derivatives(value.astype(np.float32), mean, variance, pass_odds)
    table = np.zeros((2, len(rows), len(columns)), np.float32)
    table[:, row, column] = curvature, slope + curvature * mean
    gradient = np.bincount(row, np.where(value, 0.0, 1.0) - passes, len(rows)) - rows.pass_bias
    pass_bias = rows.pass_bias + np.clip(gradient / (1 + np.bincount(row, passes * (1 - passes), len(rows))), -1, 1)
    return _Site(_unpack_symmetric(table[0] @ columns.moment), table[1] @ columns.mean, pass_bias)


def _average_derivatives(value: Floats, mean: Floats, variance: Floats, pass_odds: Floats) -> list[Floats]:
    """Return each vote's expected slope and negative curvature in z, and its probability of a pass."""
    expected = np.zeros((3, len(value)), np.float32)
    for node, weight in _NODES:
        expected += weight * _compute_derivatives(value, mean + node * np.sqrt(variance), pass_odds)
    return list(expected)


def _compute_derivatives(value: Floats, affinity: Floats, pass_odds: Floats) -> Floats:
    """Return slope, negative curvature and pass probability at one z, shape (3, votes)."""
    sided = (1 - PASS_WEIGHT) * np.abs(value)
    odds = np.exp(np.clip(affinity, -30, 30) / 2)
    either = odds + 1 / odds
    leaning, takes_side = (odds - 1 / odds) / either, either / (either + pass_odds)
    vote = leaning * takes_side
    slope = PASS_WEIGHT * (value - vote) + sided * (value - leaning)
    curvature = PASS_WEIGHT * (takes_side - vote**2) + sided * (1 - leaning**2)
    return np.array([slope / 2, curvature / 4, 1 - takes_side])


class _StatementPrior:
    """An empirical Bayes prior: `mean` (statements, d) from similar texts, `precision` (d, d) from residuals."""

    def __init__(self, kernel: Floats, votes: Integers) -> None:
        self._weights = (votes + 0.001) / (votes + 5.0)
        inverse = np.linalg.inv(1 + kernel + np.diag(TEXT_RIDGE / self._weights))
        self._from_others = np.eye(len(votes)) - inverse / np.diag(inverse)[:, None]  # leave one out
        self._base_covariance = np.diag([2.0, *(3.0 / np.arange(1, RANK + 1))])
        self.mean = np.zeros((len(votes), RANK + 1))
        self.precision = np.linalg.inv(self._base_covariance)

    def learn(self, statements: Positions) -> None:
        self.mean = self._from_others @ statements.mean
        residual = Positions(statements.mean - self.mean, statements.covariance, statements.pass_bias)
        scatter = _unpack_symmetric(self._weights @ residual.moment) + PRIOR_STATEMENTS * self._base_covariance
        self.precision = np.linalg.inv(scatter / (self._weights.sum() + PRIOR_STATEMENTS))
