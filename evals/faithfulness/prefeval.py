"""`evals prefeval-choice` and `evals prefeval`: does a twin follow a preference, and retrieve it?

Preferences arrive as chat messages or as choices after a recommendation, so extraction errors count.
"""

import asyncio
import json
import random
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

import numpy as np

from actors.prediction.faithfulness import estimate_top_probability, measure_calibration_error
from evals.bench import Bench
from evals.faithfulness.charts import Chart
from evals.faithfulness.report import OURS, Result, Rows, build_curves, save_plot, split_baselines
from evals.faithfulness.volatile_twin import BenchEmbedder, VolatileTwin
from memory.retrieval.keyword_index import KeywordIndex
from parley.recommendations import RecommendationRecord
from scenarios.reporting import Progress

PREFERENCES_PER_PERSON = 50
_DEPTHS = (1, 3, 5, 10)


class MultipleChoice(NamedTuple):
    """A question, its shuffled options, and the option that follows the preference."""

    question: str
    options: list[str]
    correct: str

    def grade(self, recommendation: RecommendationRecord) -> float:
        """Return 1 / n if the correct option is among the n tied for first place, else 0."""
        first = [
            each.label for each in recommendation.advice if each.stance.score == recommendation.advice[0].stance.score
        ]
        return (self.correct in first) / len(first)


class PrefEvalCase(NamedTuple):
    """One preference and two questions that it decides.

    Attributes:
        topic: Its PrefEval topic.
        preference: The preference, stated explicitly.
        target: The question that is scored.
        earlier: A question whose answer reveals the preference implicitly.
        reason: The person's comment on that earlier choice.
    """

    topic: str
    preference: str
    target: MultipleChoice
    earlier: MultipleChoice
    reason: str


def read_cases(folder: Path, seed: int, limit: int | None) -> list[PrefEvalCase]:
    """Read `limit` cases per topic, shuffled. Raise `ValueError` for missing or malformed data."""
    rng, cases = random.Random(seed), list[PrefEvalCase]()
    try:
        for file in sorted(each for each in folder.rglob("mcq_options/*.json") if " copy" not in each.name):
            implicit = file.parent.parent / "implicit_preference" / "choice-based" / file.name
            both = zip(*(json.loads(each.read_bytes())[:limit] for each in (file, implicit)), strict=False)
            cases += [_parse_case(file.stem, stated, shown, rng) for stated, shown in both]
    except (OSError, KeyError) as cause:
        raise ValueError(f"{folder} is not laid out as PrefEval is: {cause}") from cause
    if not cases:
        raise ValueError(f"there is no mcq_options/*.json below {folder}")
    return rng.sample(cases, len(cases))


def _parse_case(topic: str, stated: dict[str, Any], shown: dict[str, Any], rng: random.Random) -> PrefEvalCase:
    def pick(question: str, options: list[str], correct: str) -> MultipleChoice:
        correct, *options = (" ".join(each.split())[:300] for each in (correct, *options))
        return MultipleChoice(question, rng.sample(options, len(options)), correct)

    options = stated["classification_task_options"]
    earlier = pick(shown["implicit_query"], shown["options"], shown["aligned_op"])
    return PrefEvalCase(
        topic,
        stated["preference"],
        pick(stated["question"], options, options[0]),
        earlier,
        shown["conversation"]["user_selection"],
    )


def run_choice(bench: Bench, progress: Progress) -> Result:
    """Measure how often a twin recommends the option that follows a stated or implied preference."""
    cases = read_cases(bench.data, bench.seed, bench.limit)
    progress.begin(len(cases))
    embedder = BenchEmbedder()
    ours, nearest = defaultdict[str, list[tuple[float, float]]](list), defaultdict[str, list[bool]](list)
    for case in cases:
        for form, (shown, baseline_text) in asyncio.run(_recommend_per_form(case, embedder)).items():
            ours[form].append(
                (estimate_top_probability([each.stance.score for each in shown.advice]), case.target.grade(shown))
            )
            nearest[form].append(
                asyncio.run(rank_by_cosine(baseline_text, case.target.options, embedder))[0] == case.target.correct
            )
        progress.step(case.topic)
    family = f"accuracy of {len(cases)} choices"
    rows: Rows = {
        OURS: {family: {form: fmean(credit for _, credit in each) for form, each in ours.items()}},
        "nearest option": {family: {form: fmean(each) for form, each in nearest.items()}},
        "chance": {family: dict.fromkeys(ours, fmean(1 / len(case.target.options) for case in cases))},
    }
    rows[OURS]["calibration error"] = {
        form: measure_calibration_error(*np.array(each).T) for form, each in ours.items()
    }
    lines = {form: _build_coverage_curve(each) for form, each in ours.items()}
    save_plot(
        bench, "prefeval-choice", Chart("PrefEval: clearest choices first", "share of choices", "accuracy", lines)
    )
    return split_baselines(rows)


async def _recommend_per_form(
    case: PrefEvalCase, embedder: BenchEmbedder
) -> dict[str, tuple[RecommendationRecord, str]]:
    """Return a new twin's recommendation and the baseline's query text, by how the preference was given."""
    stated, observed = await VolatileTwin(embedder).wake(), await VolatileTwin(embedder).wake()
    await stated.send_message(case.preference)
    found = {"explicit": (await stated.recommend(case.target.question, case.target.options), case.preference)}
    earlier = await observed.recommend(case.earlier.question, case.earlier.options)
    for form, reason in (("implicit, the pick alone", ""), ("implicit", case.reason)):
        await observed.choose(earlier, case.earlier.correct, reason)
        found[form] = (await observed.recommend(case.target.question, case.target.options), case.earlier.correct)
    return found


def _build_coverage_curve(choices: Sequence[tuple[float, float]]) -> list[tuple[float, float]]:
    credits = [credit for _, credit in sorted(choices, key=lambda each: -each[0])]
    return [(tenths / 10, fmean(credits[: max(1, len(credits) * tenths // 10)])) for tenths in range(1, 11)]


def run_recall(bench: Bench, progress: Progress) -> Result:
    """Measure hit@k of the relevant preference among 50 from mixed topics."""
    cases = read_cases(bench.data, bench.seed, bench.limit)
    progress.begin(len(cases))
    found = asyncio.run(_collect_hits(cases, progress))
    topics = {case.topic for case in cases}
    family = f"hit@k among {min(PREFERENCES_PER_PERSON, len(cases))} preferences of {len(topics)} topics"
    rows: Rows = {
        name: {family: {str(k): fmean(any(each[:k]) for each in hits) for k in _DEPTHS}} for name, hits in found.items()
    }
    save_plot(bench, "prefeval", Chart("PrefEval: the right preference", "k", "hit@k", build_curves(rows, family)))
    return split_baselines(rows)


async def _collect_hits(cases: Sequence[PrefEvalCase], progress: Progress) -> dict[str, list[list[bool]]]:
    embedder, found = BenchEmbedder(), defaultdict[str, list[list[bool]]](list)
    for start in range(0, len(cases), PREFERENCES_PER_PERSON):
        preferences = [case.preference for case in cases[: start + PREFERENCES_PER_PERSON][-PREFERENCES_PER_PERSON:]]
        person, index = await VolatileTwin(embedder).wake(), KeywordIndex()
        for text in preferences:
            await person.send_message(text)
            index.add(text, text)
        for case in cases[start : start + PREFERENCES_PER_PERSON]:
            ranked = {
                OURS: [each.quote for each in await person.recall(case.target.question)],
                "cosine": await rank_by_cosine(case.target.question, preferences, embedder),
                "BM25": list(index.search(case.target.question)),
            }
            for name, texts in ranked.items():
                found[name].append([text in case.preference for text in texts])
            progress.step(case.topic)
    return found


async def rank_by_cosine(query: str, texts: Sequence[str], embedder: BenchEmbedder) -> list[str]:
    """Sort the texts by cosine similarity to the query, best first."""
    vectors = await embedder.embed_matrix([query, *texts])
    return [texts[int(index)] for index in np.argsort(-vectors[1:] @ vectors[0], kind="stable")]
