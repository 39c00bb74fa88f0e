"""`python -m evals prefeval`: does a twin retrieve the right one of the preferences that it was told in a chat?"""

import asyncio
import json
import random
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import numpy as np

from evals.bench import Bench
from evals.faithfulness.bench_twin import BenchEmbedder, BenchTwin
from evals.faithfulness.report import OURS, Result, Rows, split_baselines
from memory.retrieval.keyword_index import KeywordIndex
from scenarios.reporting import Figures, Progress

PREFERENCES_PER_PERSON = 50
_DEPTHS = (1, 3, 5, 10)


class PrefEvalCase(NamedTuple):
    """A stated preference of one PrefEval topic, and a question that it bears on."""

    topic: str
    preference: str
    question: str


def read_cases(folder: Path, seed: int, limit: int | None) -> list[PrefEvalCase]:
    """Read `limit` cases per topic, shuffled. Raise `ValueError` for missing or malformed data."""
    rng = random.Random(seed)
    cases: list[PrefEvalCase] = []
    try:
        for file in sorted(path for path in folder.rglob("mcq_options/*.json") if " copy" not in path.name):
            records = json.loads(file.read_bytes())[:limit]
            cases += [PrefEvalCase(file.stem, record["preference"], record["question"]) for record in records]
    except (OSError, KeyError) as cause:
        raise ValueError(f"{folder} is not laid out as PrefEval is: {cause}") from cause

    if not cases:
        raise ValueError(f"there is no mcq_options/*.json below {folder}")
    return rng.sample(cases, len(cases))


def run_recall(bench: Bench, progress: Progress) -> Result:
    """Measure hit@k of the relevant preference among 50 from mixed topics."""
    cases = read_cases(bench.data, bench.seed, bench.limit)
    progress.begin(len(cases))
    found = asyncio.run(_collect_hits(cases, progress))

    topics = {case.topic for case in cases}
    family = f"hit@k among {min(PREFERENCES_PER_PERSON, len(cases))} preferences of {len(topics)} topics"
    rows: Rows = {}
    for name, rankings in found.items():
        rates: Figures = {}
        for k in _DEPTHS:
            rates[str(k)] = fmean(any(hits[:k]) for hits in rankings)
        rows[name] = {family: rates}
    return split_baselines(rows)


async def _collect_hits(cases: Sequence[PrefEvalCase], progress: Progress) -> dict[str, list[list[bool]]]:
    """Tell twins 50 preferences each, and ask each case's question.

    Returns:
        By retriever, case and rank, whether the retrieved text is the case's preference.
    """
    embedder = BenchEmbedder()
    found: defaultdict[str, list[list[bool]]] = defaultdict(list)
    for start in range(0, len(cases), PREFERENCES_PER_PERSON):
        preferences = [case.preference for case in cases[: start + PREFERENCES_PER_PERSON][-PREFERENCES_PER_PERSON:]]
        person = await BenchTwin(embedder).activate()
        index = KeywordIndex()
        for text in preferences:
            await person.send_message(text)
            index.add(text, text)

        for case in cases[start : start + PREFERENCES_PER_PERSON]:
            ranked = {
                OURS: [evidence.quote for evidence in await person.recall(case.question)],
                "cosine": await rank_by_cosine(case.question, preferences, embedder),
                "BM25": list(index.search(case.question)),
            }
            for name, texts in ranked.items():
                found[name].append([text in case.preference for text in texts])
            progress.step(case.topic)
    return found


async def rank_by_cosine(query: str, texts: Sequence[str], embedder: BenchEmbedder) -> list[str]:
    """Sort the texts by cosine similarity to the query, best first."""
    vectors = await embedder.embed_matrix([query, *texts])
    return [texts[int(index)] for index in np.argsort(-vectors[1:] @ vectors[0], kind="stable")]
