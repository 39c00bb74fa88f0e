"""`python -m evals polis`: predict real people's held-out votes with the model that rooms use."""

import asyncio
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from statistics import fmean

import numpy as np

from actors.prediction.factorisation import (
    Floats,
    Integers,
    Positions,
    Votes,
    fit_people,
    initialise_people,
    sigmoid,
    update_people,
)
from actors.prediction.faithfulness import measure_calibration_error, measure_correlation
from actors.prediction.neighbourhood import WEIGHTS, VoteModel
from evals.bench import Bench
from evals.faithfulness.baselines import BASELINES
from evals.faithfulness.charts import Chart
from evals.faithfulness.report import OURS, Result, Rows, build_curves, save_plot, split_baselines
from memory.encoders.embedding import LocalEmbedder
from scenarios.polis_data import PolisConversation, read_conversations
from scenarios.reporting import Figures, Progress

FOLDS = 5
KNOWN_VOTE_COUNTS = (0, 3, 5, 10, 20, 100)
_NEWCOMER_FAMILY = "newcomers: accuracy by known votes (ours chosen by information)"


def run(bench: Bench, progress: Progress) -> Result:
    """Pool the held-out votes of `bench.limit` conversations. Raise `ValueError` for unusable data."""
    conversations = read_conversations(bench.data, bench.seed, bench.limit)
    progress.begin(len(conversations))
    probabilities, rng = defaultdict[str, list[Floats]](list), np.random.default_rng(bench.seed)
    correct = {OURS: np.zeros(len(KNOWN_VOTE_COUNTS)), "random questions": np.zeros(len(KNOWN_VOTE_COUNTS))}
    twins, terms = list[Figures](), list[Floats]()
    for conversation, texts in embed_statements(conversations):
        model = VoteModel(conversation.known, conversation.texts, texts, bench.seed)
        people = fit_people(conversation.people, model.statements, conversation.known)
        everybody = model.predict_agreement(people, conversation.known)
        terms.append(
            model.compute_terms(people, conversation.known)[
                :, conversation.hidden.person, conversation.hidden.statement
            ].T
        )
        probabilities[OURS].append(everybody[conversation.hidden.person, conversation.hidden.statement])
        for name, baseline in BASELINES.items():
            probabilities[name].append(baseline(conversation))
        twins.append(
            _measure_similarity(conversation, everybody, rng)
            | {"CPU ms a vote": _time_update_ms(conversation, model.statements)}
        )
        for fold in split_newcomers(conversation, texts, bench.seed):
            correct[OURS] += _interview(fold, None)
            correct["random questions"] += _interview(fold, rng)
        progress.step(conversation.name)
    rows: Rows = {
        name: {"hidden votes": _score_predictions(conversations, each)}
        for name, each in (probabilities | _predict_ablations(conversations, terms)).items()
    }
    rows[OURS]["weights that these votes would give"] = dict(
        zip(WEIGHTS, _fit_weights(conversations, terms).tolist(), strict=True)
    )
    for name, counts in correct.items():
        shares = counts / sum(len(conversation.hidden.value) for conversation in conversations)
        rows.setdefault(name, {})[_NEWCOMER_FAMILY] = dict(
            zip(map(str, KNOWN_VOTE_COUNTS), shares.tolist(), strict=True)
        )
    rows[OURS]["twins, mean of conversations"] = {name: _mean([each[name] for each in twins]) for name in twins[0]}
    save_plot(
        bench,
        "polis-questions",
        Chart("Polis: a newcomer's first votes", "known votes", "accuracy", build_curves(rows, _NEWCOMER_FAMILY)),
    )
    lines = {
        name: _build_reliability_curve(np.concatenate(each), _collect_labels(conversations))
        for name, each in probabilities.items()
    }
    save_plot(bench, "polis-calibration", Chart("Polis: calibration", "predicted chance", "share that agreed", lines))
    return split_baselines(rows)


def _predict_ablations(conversations: list[PolisConversation], terms: list[Floats]) -> dict[str, list[Floats]]:
    """Predict without neighbours, and with weights fitted only on the other conversations."""
    found = {"ours, factors alone": [sigmoid(each[:, 0]) for each in terms]}
    if len(conversations) > 1:
        found["ours, weights from other conversations"] = [
            sigmoid(
                each
                @ _fit_weights(conversations[:index] + conversations[index + 1 :], terms[:index] + terms[index + 1 :])
            )
            for index, each in enumerate(terms)
        ]
    return found


def _fit_weights(conversations: Sequence[PolisConversation], terms: Sequence[Floats]) -> Floats:
    """Fit a logistic regression of the held-out votes on their terms, with a standard normal prior."""
    inputs, agreed, weights = np.concatenate(terms), _collect_labels(conversations), np.zeros(len(WEIGHTS))
    for _ in range(10):
        probability = sigmoid(inputs @ weights)
        hessian = (inputs.T * probability * (1 - probability)) @ inputs + np.eye(len(weights))
        weights += np.linalg.solve(hessian, (agreed - probability) @ inputs - weights)
    return weights


def embed_statements(conversations: Sequence[PolisConversation]) -> Iterator[tuple[PolisConversation, Floats]]:
    """Yield each conversation with its statements' embeddings, shape (statements, dimension)."""
    embedder = LocalEmbedder()
    return ((conversation, np.array(asyncio.run(embedder.embed(conversation.texts)))) for conversation in conversations)


class Newcomers:
    """A fold of people whose votes the model was not fitted on.

    Attributes:
        model: The model fitted on everyone else.
        answers: Their known votes as 1, -1 or 0 for none, shape (people, statements).
        stakes: The number of other people who voted on each statement.
    """

    def __init__(self, conversation: PolisConversation, members: Integers, model: VoteModel) -> None:
        self.model = model
        self.answers, self._hidden = (
            build_vote_matrix(conversation, votes)[members] for votes in (conversation.known, conversation.hidden)
        )
        self.stakes = (
            np.bincount(
                conversation.known.statement, ~np.isin(conversation.known.person, members), len(conversation.texts)
            )
            * 1.0
        )

    def update_positions(self, people: Positions, unasked: Integers, steps: int) -> Positions:
        """Take Newton steps on the revealed votes. `unasked` is `answers` with those set to 0."""
        return update_people(people, self.model.statements, self._votes(unasked), steps)

    def predict_votes(self, people: Positions, unasked: Integers) -> Floats:
        """Predict 1 or -1 from the revealed votes (`answers - unasked`), shape (people, statements)."""
        return np.sign(self.model.predict_agreement(people, self._votes(unasked)) - 0.5)

    def count_correct(self, people: Positions, unasked: Integers) -> int:
        """Count the held-out votes that `predict_votes` gets right."""
        return int(np.count_nonzero(self.predict_votes(people, unasked) * self._hidden > 0))

    def _votes(self, unasked: Integers) -> Votes:
        person, statement = np.nonzero(self.answers - unasked)
        return Votes(person, statement, self.answers[person, statement])


def build_vote_matrix(conversation: PolisConversation, votes: Votes) -> Integers:
    """Return the votes as 1, -1 or 0 for none, shape (people, statements)."""
    filled = np.zeros((conversation.people, len(conversation.texts)), dtype=np.intp)
    filled[votes.person, votes.statement] = votes.value
    return filled


def split_newcomers(conversation: PolisConversation, texts: Floats, seed: int) -> Iterator[Newcomers]:
    """Yield up to five folds of the people with held-out votes. `texts` are statement embeddings."""
    tested = np.unique(conversation.hidden.person)
    for members in (tested[fold::FOLDS] for fold in range(min(FOLDS, len(tested)))):
        others = conversation.known.select(~np.isin(conversation.known.person, members))
        yield Newcomers(conversation, members, VoteModel(others, conversation.texts, texts, seed))


def _interview(fold: Newcomers, rng: np.random.Generator | None) -> Integers:
    """Count correct predictions at each number of known votes. Ask by information gain, or randomly with `rng`."""
    people, unasked = initialise_people(len(fold.answers)), fold.answers.copy()
    correct, asked = list[int](), 0
    for known in KNOWN_VOTE_COUNTS:
        while asked < known:
            batch_size = 1 if known <= 10 else known - asked
            gain = fold.model.estimate_information(people, fold.stakes) if rng is None else rng.random(unasked.shape)
            np.put_along_axis(unasked, np.argsort(np.where(unasked, -gain, 1))[:, :batch_size], 0, axis=1)
            people, asked = fold.update_positions(people, unasked, steps=3), asked + batch_size
        correct.append(fold.count_correct(people, unasked))
    return np.array(correct)


def _collect_labels(conversations: Sequence[PolisConversation]) -> Floats:
    return np.concatenate([conversation.hidden.value > 0 for conversation in conversations]).astype(np.float64)


def _score_predictions(conversations: Sequence[PolisConversation], probabilities: Sequence[Floats]) -> Figures:
    """Phi is averaged over people whose held-out votes vary. A constant prediction scores 0."""
    probability, agreed = np.concatenate(probabilities), _collect_labels(conversations)
    phis = [
        measure_correlation(np.where(each[own] > 0.5, 1.0, 0.0), conversation.hidden.value[own].astype(np.float64))
        or 0.0
        for conversation, each in zip(conversations, probabilities, strict=True)
        for own in (conversation.hidden.person == person for person in np.unique(conversation.hidden.person))
        if np.ptp(conversation.hidden.value[own])
    ]
    return {
        "votes": len(probability),
        "accuracy": float(np.where(probability > 0.5, agreed, 1 - agreed).mean()),
        "log_loss": float(-np.log(np.where(agreed, probability, 1 - probability).clip(1e-9)).mean()),
        "calibration_error": measure_calibration_error(probability, agreed),
        "phi_within_person": _mean(phis),
    }


def _measure_similarity(conversation: PolisConversation, probabilities: Floats, rng: np.random.Generator) -> Figures:
    """Return the mean phi of random pairs of twins, and of their people, on statements that both voted on."""
    votes = (
        build_vote_matrix(conversation, conversation.known) + build_vote_matrix(conversation, conversation.hidden)
    ).astype(np.float64)
    drawn = rng.choice(np.unique(conversation.hidden.person), (500, 2))
    pairs = [(a, b, np.flatnonzero(votes[a] * votes[b])) for a, b in drawn if a != b]
    return {
        f"likeness of {name}": _mean([measure_correlation(sides[a, both], sides[b, both]) for a, b, both in pairs])
        for name, sides in (("twins", np.sign(probabilities - 0.5)), ("their people", votes))
    }


def _time_update_ms(conversation: PolisConversation, statements: Positions) -> float:
    """Time one Newton step for the person with the most votes."""
    own = conversation.known.select(conversation.known.person == np.bincount(conversation.known.person).argmax())
    began = time.process_time()
    update_people(initialise_people(1), statements, own._replace(person=np.zeros_like(own.person)), steps=50)
    return (time.process_time() - began) * 1000 / 50


def _build_reliability_curve(probability: Floats, agreed: Floats) -> list[tuple[float, float]]:
    tenth = np.floor(probability * 10)
    return [
        (float(probability[tenth == each].mean()), float(agreed[tenth == each].mean())) for each in np.unique(tenth)
    ]


def _mean(values: Sequence[float | None]) -> float | None:
    return fmean(known) if (known := [each for each in values if each is not None]) else None
