"""`python -m evals learning`: the error rate on held-out votes after each correction."""

import asyncio
from collections.abc import Sequence

import numpy as np

from actors.prediction.factorisation import Floats, Integers, initialise_people
from evals.bench import Bench
from evals.faithfulness.charts import Chart
from evals.faithfulness.polis import Newcomers, embed_statements, split_newcomers
from evals.faithfulness.prefeval import PrefEvalCase, read_cases
from evals.faithfulness.report import OURS, Result, Rows, build_curves, save_plot, split_baselines
from evals.faithfulness.volatile_twin import BenchEmbedder, VolatileTwin
from scenarios.polis_data import PolisConversation, read_conversations
from scenarios.reporting import Progress

CORRECTIONS = 8
TOPICS, PEOPLE = 5, 20  # PrefEval: preferences per person, each on a different topic; number of people
_NO_LEARNING = "a twin that does not learn"


def run(bench: Bench, progress: Progress) -> Result:
    """Measure Polis, PrefEval or both, as found in `bench.data`. Raise `ValueError` if neither is."""
    data = bench.data
    conversations = (
        read_conversations(data, bench.seed, bench.limit) if any(data.rglob("participants-votes.csv")) else []
    )
    people = _group_into_people(read_cases(data, bench.seed, bench.limit)) if any(data.rglob("mcq_options")) else []
    if not conversations and not people:
        raise ValueError(f"found neither Polis nor PrefEval data in {data}: give --data")
    progress.begin(len(conversations) + len(people))
    wrong = {"Polis": _measure_polis(conversations, bench.seed, progress)} if conversations else {}
    wrong |= {"PrefEval": asyncio.run(_measure_prefeval(people, progress))} if people else {}
    rows: Rows = {OURS: {}, _NO_LEARNING: {}}
    for name, shares in wrong.items():
        family = f"{name}: wrong votes by corrections"
        rows[OURS][family] = {str(number): float(share) for number, share in enumerate(shares)}
        rows[_NO_LEARNING][family] = dict.fromkeys(rows[OURS][family], float(shares[0]))
        save_plot(
            bench, f"learning-{name.lower()}", Chart(family, "corrections", "share wrong", build_curves(rows, family))
        )
    return split_baselines(rows)


def _measure_polis(conversations: Sequence[PolisConversation], seed: int, progress: Progress) -> Floats:
    correct, rng = np.zeros(CORRECTIONS + 1), np.random.default_rng(seed)
    for conversation, texts in embed_statements(conversations):
        for fold in split_newcomers(conversation, texts, seed):
            correct += _simulate_corrections(fold, rng)
        progress.step(conversation.name)
    return 1 - correct / sum(len(conversation.hidden.value) for conversation in conversations)


def _simulate_corrections(fold: Newcomers, rng: np.random.Generator) -> Integers:
    """In each step, people review predictions in random order up to the first wrong one, and correct it."""
    people, unread, order = initialise_people(len(fold.answers)), fold.answers.copy(), rng.random(fold.answers.shape)
    correct = [fold.count_correct(people, unread)]
    for _ in range(CORRECTIONS):
        wrong = unread * fold.predict_votes(people, unread) < 0
        unread[order <= np.where(wrong, order, 1).min(axis=1, keepdims=True)] = 0
        people = fold.update_positions(people, unread, steps=4)
        correct.append(fold.count_correct(people, unread))
    return np.array(correct)


def _group_into_people(cases: Sequence[PrefEvalCase]) -> list[list[PrefEvalCase]]:
    topics = [[case for case in cases if case.topic == topic] for topic in sorted({case.topic for case in cases})]
    interleaved, each = [case for row in zip(*topics, strict=False) for case in row], min(TOPICS, len(topics))
    return [interleaved[start : start + each] for start in range(0, len(interleaved) - each + 1, each)][:PEOPLE]


async def _measure_prefeval(people: Sequence[Sequence[PrefEvalCase]], progress: Progress) -> Floats:
    """In each step, the person makes a choice on another question about the worst-predicted preference."""
    embedder, wrong = BenchEmbedder(), np.zeros(len(people[0]) + 1)
    for cases in people:
        person, untaught = await VolatileTwin(embedder).wake(), list(range(len(cases)))
        for number in range(len(wrong)):
            credits = [
                each.target.grade(await person.recommend(each.target.question, each.target.options)) for each in cases
            ]
            wrong[number] += 1 - sum(credits) / len(cases)
            if untaught:
                untaught.sort(key=credits.__getitem__)
                case = cases[untaught.pop(0)]
                recommendation = await person.recommend(case.earlier.question, case.earlier.options)
                await person.choose(recommendation, case.earlier.correct, case.reason)
        progress.step("PrefEval")
    return wrong / len(people)
