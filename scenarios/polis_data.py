"""Load Polis exports with held-out votes, and predict those votes with baseline models."""

import csv
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

import numpy as np

from actors.prediction.factorisation import Floats, Integers, Votes, sigmoid

MIN_VOTES = 20
HELD_OUT_SHARE = 0.2


class PolisConversation(NamedTuple):
    """One conversation. Votes index people and statements from 0, without gaps.

    Attributes:
        name: The name of its folder.
        texts: The statements.
        people: The number of voters.
        known: All votes that are not held out.
        hidden: A fifth of the agreements and disagreements of everyone who has at least 20.
        person_ids: The export's ID for each person index.
        statement_ids: The export's ID for each statement index.
    """

    name: str
    texts: list[str]
    people: int
    known: Votes
    hidden: Votes
    person_ids: list[int]
    statement_ids: list[int]


def read_conversations(folder: Path, seed: int, limit: int | None) -> list[PolisConversation]:
    """Read the first `limit` exports under a folder, holding out votes chosen by `seed`.

    Raises:
        ValueError: An export is malformed, or none has a person with enough votes.
    """
    try:
        found = [_read_conversation(file, seed) for file in sorted(folder.rglob("participants-votes.csv"))[:limit]]
    except (OSError, KeyError) as cause:
        raise ValueError(f"{folder} is not a Polis export: {cause}") from cause
    if not (usable := [each for each in found if len(each.hidden.value)]):
        raise ValueError(f"no participants-votes.csv below {folder} has anybody with {MIN_VOTES} votes")
    return usable


def _read_conversation(file: Path, seed: int) -> PolisConversation:
    with file.with_name("comments.csv").open(encoding="utf-8", newline="") as lines:
        texts = {row["comment-id"]: row["comment-body"] for row in csv.DictReader(lines)}
    with file.open(encoding="utf-8", newline="") as lines:
        cast = [
            (line, int(row.get("participant", line)), int(id), int(float(vote)))
            for line, row in enumerate(csv.DictReader(lines))
            for id, vote in row.items()
            if vote and id and id.isdigit()
        ]
    line, participant, id, value = np.array(cast, dtype=np.intp).reshape(-1, 4).T
    _, first, person = np.unique(line, return_index=True, return_inverse=True)
    voters, (ids, statement) = participant[first], np.unique(id, return_inverse=True)
    votes, rng = Votes(person, statement, value), np.random.default_rng(seed)
    hidden = np.zeros(len(value), dtype=bool)
    for voter in range(len(voters)):
        if len(sided := np.flatnonzero((person == voter) & (value != 0))) >= MIN_VOTES:
            hidden[rng.choice(sided, round(HELD_OUT_SHARE * len(sided)), replace=False)] = True
    bodies = [texts.get(str(each), "") for each in ids]
    parts = votes.select(~hidden), votes.select(hidden)
    return PolisConversation(file.parent.name, bodies, len(voters), *parts, voters.tolist(), ids.tolist())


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
