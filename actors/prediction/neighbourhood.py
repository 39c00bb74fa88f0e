"""A neighbourhood model on the factorisation's residuals (Koren 2008).

Text similarity finds neighbouring statements, but not whether they say the same or the opposite. The sign comes from
their positions and from other people's residuals.
"""

from collections import Counter
from collections.abc import Sequence

import numpy as np

from actors.prediction.factorisation import (
    Floats,
    Positions,
    Votes,
    compute_information_gain,
    compute_log_odds,
    compute_residuals,
    fit_people,
    fit_statements,
    sigmoid,
)
from parley.text.words import split_words

WEIGHTS = {
    "factors": 1.133,
    "factors by passes": 0.091,
    "factors by disagreements": -0.108,
    "wording, residuals": 1.72,
    "wording, positions": 2.28,
    "meaning, residuals": 0.46,
    "meaning, positions": 1.02,
    "positions": -0.49,
}
"""The weights of the log-odds terms, from logistic regression on hidden votes. `evals polis` refits them."""
_NGRAM_LENGTH = 4  # letters


class VoteModel:
    """Matrix factorisation plus neighbourhood corrections, fitted on construction.

    Args:
        votes: The training votes.
        texts: The text of each statement.
        vectors: Their unit embeddings, shape (statements, dimensions).
        seed: Seeds the factorisation.
    """

    def __init__(self, votes: Votes, texts: Sequence[str], vectors: Floats, seed: int = 0) -> None:
        centred = (vectors - vectors.mean(axis=0)).astype(np.float32)
        semantic, lexical = _compute_cosines(centred).clip(0), _compute_lexical_similarity(texts)
        self.statements = fit_statements(votes, centred @ centred.T + semantic**3 + lexical, seed)
        people = fit_people(int(votes.person.max(initial=0)) + 1, self.statements, votes)
        residual, variance = compute_residuals(people, self.statements, votes)
        covariance = residual.T @ residual
        slope, sides = covariance / (0.3 + variance.T @ variance), _compute_cosines(self.statements.mean[:, 1:])
        by_text = {
            "wording, residuals": lexical * slope,
            "wording, positions": lexical * sides,
            "meaning, residuals": semantic * slope**2 * covariance,
            "meaning, positions": semantic * _compute_cosines(self.statements.mean),
        }
        self._kernels = (*by_text.values(), sides)
        for kernel in self._kernels:
            np.fill_diagonal(kernel, 0)
        self._reach = np.square(sum(WEIGHTS[name] * each for name, each in by_text.items()))

    def predict_agreement(self, people: Positions, votes: Votes) -> Floats:
        """Return the probability of agreeing over disagreeing, shape (people, statements).

        `votes` are the votes from which `people` was fitted.
        """
        return sigmoid(
            np.tensordot(np.array([*WEIGHTS.values()], dtype=np.float32), self.compute_terms(people, votes), 1)
        )

    def estimate_information(self, people: Positions, stakes: Floats) -> Floats:
        """Return the expected information gain of each answer, shape (people, statements).

        `stakes`, of shape (statements,), says how much it matters to predict each statement.
        """
        probability = sigmoid(compute_log_odds(people, self.statements))
        uncertainty = probability * (1 - probability)
        return compute_information_gain(people, self.statements, stakes) + uncertainty * (
            (stakes * uncertainty**2) @ self._reach
        )

    def compute_terms(self, people: Positions, votes: Votes) -> Floats:
        """Return the features that `WEIGHTS` combines into log odds, shape (terms, people, statements).

        They include the number of passes: people who pass when in doubt are more predictable when they do vote.
        """
        odds, voted = compute_log_odds(people, self.statements), np.unique(votes.statement)
        residual, variance = (each[:, voted] for each in compute_residuals(people, self.statements, votes))
        vote_counts = (
            np.log1p(np.bincount(votes.person[np.equal(votes.value, vote)], None, len(people)) / 5) for vote in (0, -1)
        )
        neighbour_terms = (residual @ each[voted] / (1 + variance @ np.abs(each[voted])) for each in self._kernels)
        return np.array([odds, *(odds * count[:, None] for count in vote_counts), *neighbour_terms], dtype=np.float32)


def _compute_cosines(rows: Floats) -> Floats:
    unit = rows / (np.linalg.norm(rows, axis=1, keepdims=True) + 1e-6)
    return unit @ unit.T


def _compute_lexical_similarity(texts: Sequence[str]) -> Floats:
    """Return cosines of IDF-weighted character n-grams, which work in any language and for compounds."""
    grams = [
        {f" {word} "[at : at + _NGRAM_LENGTH] for word in split_words(text) for at in range(len(word) - 1)}
        for text in texts
    ]
    counts = Counter(gram for each in grams for gram in sorted(each))
    columns = {gram: column for column, gram in enumerate(counts)}
    table = np.zeros((len(texts), len(columns)), dtype=np.float32)
    for row, each in zip(table, grams, strict=True):
        row[[columns[gram] for gram in each]] = np.log([len(texts) / counts[gram] for gram in each])
    return _compute_cosines(table)
