"""Baseline models that predict held-out Polis votes."""

from collections.abc import Callable

import numpy as np

from actors.prediction.factorisation import Floats, Integers, Votes, sigmoid
from scenarios.polis_data import PolisConversation


def predict_majority(conversation: PolisConversation) -> Floats:
    """Predict the overall agreement rate for each held-out vote."""
    return np.full(len(conversation.hidden.value), np.mean(_drop_passes(conversation).value > 0))


def predict_statement_majority(conversation: PolisConversation) -> Floats:
    """Predict its statement's smoothed agreement rate for each held-out vote."""
    _, statement, value = _drop_passes(conversation)
    agreed, cast = (np.bincount(statement, each, len(conversation.texts)) for each in (value > 0, value != 0))
    return ((agreed + np.mean(value > 0)) / (cast + 1))[conversation.hidden.statement]


def predict_by_factorisation(conversation: PolisConversation, rank: int, penalty: float = 3.0) -> Floats:
    """Predict the probability that each held-out vote agrees, by logistic matrix factorisation.

    Person and statement biases and `rank` factors are fitted by alternating Newton steps. `penalty` is the L2 weight of
    the factors.
    """
    person, statement, value = _drop_passes(conversation)
    rng = np.random.default_rng(0)
    people, statements = (
        rng.normal(0, 0.1, (count, 1 + rank)) for count in (conversation.people, len(conversation.texts))
    )
    penalties = np.diag([1.0] + [penalty] * rank)
    intercept = np.log((np.sum(value > 0) + 1) / (np.sum(value < 0) + 1))

    def chance(person_index: Integers, statement_index: Integers) -> Floats:
        return sigmoid(
            intercept
            + people[person_index, 0]
            + statements[statement_index, 0]
            + (people[person_index, 1:] * statements[statement_index, 1:]).sum(1)
        )

    for own, row, other, column in [
        (people, person, statements, statement),
        (statements, statement, people, person),
    ] * 25:
        inputs, agrees = np.column_stack([np.ones(len(other)), other[:, 1:]]), chance(person, statement)
        table = np.zeros((2, len(own), len(other)))
        table[:, row, column] = (value > 0) - agrees, agrees * (1 - agrees)
        hessian = np.tensordot(table[1], inputs[:, :, None] * inputs[:, None, :], 1) + penalties
        own[:] += 0.7 * np.linalg.solve(hessian, (table[0] @ inputs - own @ penalties)[..., None])[..., 0]
    return chance(conversation.hidden.person, conversation.hidden.statement)


def _drop_passes(conversation: PolisConversation) -> Votes:
    return conversation.known.select(conversation.known.value != 0)


BASELINES: dict[str, Callable[[PolisConversation], Floats]] = {
    "majority": predict_majority,
    "per-statement majority": predict_statement_majority,
    "person + statement bias": lambda conversation: predict_by_factorisation(conversation, 0),
    "rank-4 factorisation": lambda conversation: predict_by_factorisation(conversation, 4),
}
"""Each returns the probability of agreement for every held-out vote."""
