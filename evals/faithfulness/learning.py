"""`python -m evals learning`: the error rate on held-out votes after each correction."""

import asyncio
from collections.abc import Sequence

import numpy as np

from actors.prediction.faithfulness import Floats
from evals.bench import Bench
from evals.faithfulness.charts import Chart
from evals.faithfulness.prefeval import PrefEvalCase, read_cases
from evals.faithfulness.report import OURS, Result, Rows, build_curves, save_plot, split_baselines
from evals.faithfulness.volatile_twin import BenchEmbedder, VolatileTwin
from scenarios.reporting import Figures, Progress

TOPICS, PEOPLE = 5, 20  # PrefEval: preferences per person, each on a different topic; number of people
_NO_LEARNING = "a twin that does not learn"


def run(bench: Bench, progress: Progress) -> Result:
    """Measure PrefEval's people in `bench.data`. Raise `ValueError` if there are none."""
    people = _group_into_people(read_cases(bench.data, bench.seed, bench.limit))
    progress.begin(len(people))
    shares, family = asyncio.run(_measure_prefeval(people, progress)), "PrefEval: wrong votes by corrections"
    wrong: Figures = {str(number): float(share) for number, share in enumerate(shares)}
    rows: Rows = {OURS: {family: wrong}, _NO_LEARNING: {family: dict.fromkeys(wrong, wrong["0"])}}
    save_plot(bench, "learning-prefeval", Chart(family, "corrections", "share wrong", build_curves(rows, family)))
    return split_baselines(rows)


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
