"""Run the parts of `python -m evals opinions`, and print a table for each."""

import asyncio
import json
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack
from itertools import chain
from pathlib import Path
from typing import TextIO, get_args

from evals.bench import Bench
from evals.faithfulness.bench_twin import BenchEmbedder, BenchTwin
from evals.faithfulness.report import Result
from evals.opinions import rooms
from evals.opinions.data import Respondent, read_respondents
from evals.opinions.people import Prediction, Twins, ask_twin, convert_probabilities, read_directly
from evals.opinions.scoring import Trial, grade_calibration, grade_confidence, grade_order
from parley.llm.model import ProviderModel
from parley.profile.estimates import Basis
from parley.rooms.submissions import MAX_SCORE
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress, print_table

PARTS = ("words", "ratings", "rooms")

TWIN = "twin"
POPULARITY = "other people's mean"

_DEFAULT_ROOMS = 60

type Tables = dict[str, Mapping[str, Figures]]
"""Figures by the title of a table and the name of a row."""


def run(bench: Bench, progress: Progress) -> Result:
    """Return the figures of the chosen parts by "table: row". Raises ValueError for bad data or a failing LLM."""
    options = bench.options
    if options["with_model"] and not load_settings().has_model:
        raise ValueError(NO_LLM)
    tables = asyncio.run(_run_in_process(bench, progress))
    return {f"{title}: {row}": figures for title, rows in tables.items() for row, figures in rows.items()}, {}


def print_results(title: str, result: Result, stream: TextIO) -> None:
    """Print the result of `run`."""
    tables: dict[str, dict[str, dict[str, Figures]]] = {}
    for name, figures in result[0].items():
        table, _, row = name.rpartition(": ")
        tables.setdefault(table, {})[row] = {"": figures}

    print(title, file=stream)
    for table, rows in tables.items():
        print_table(table, rows, stream)


async def _run_in_process(bench: Bench, progress: Progress) -> Tables:
    """Run the chosen parts without a server, and return their tables."""
    parts = bench.options["only"]
    model = None
    tables: Tables = {}
    async with AsyncExitStack() as stack:
        if bench.options["with_model"]:
            model = ProviderModel.from_settings(load_settings())
            stack.push_async_callback(model.close)

        if "words" in parts or "ratings" in parts:
            tables |= await _measure_people(bench, Twins(BenchEmbedder(), model), progress)
        if "rooms" in parts:
            folder = bench.data / "polis_votes"
            count = bench.limit or _DEFAULT_ROOMS
            tables["rooms"] = await rooms.run(folder, bench.options["split"], count, bench.seed, model, progress)
    return tables


async def _measure_people(bench: Bench, twins: Twins, progress: Progress) -> Tables:
    """Predict every respondent's ratings, and return the tables of order, confidence and calibration."""
    sets = read_respondents(bench.data / "opinions", bench.options["split"], bench.limit)
    people = list(chain(*sets.values()))
    slots = asyncio.Semaphore(bench.options["concurrency"])
    words: dict[str, Trial] = {}
    ratings: dict[str, Trial] = {}

    async def measure(person: Respondent) -> None:
        """Build one person's twin, and add its trials to `words` and `ratings`."""
        async with slots:
            twin = await twins.build(person)
            words[person.id] = await _predict_from_words(person, twin, twins)
            if "ratings" in bench.options["only"]:
                ratings[person.id] = await _predict_from_ratings(words[person.id], twin, bench.seed)
        progress.step(person.id)

    progress.begin(len(people))
    await asyncio.gather(*map(measure, people))
    if bench.options["details"]:
        _write_details(bench.options["details"], {"words": words, "ratings": ratings})

    tables: Tables = {}
    for name, members in (sets | {"all": people}).items():
        if members:
            tables[f"order, {name}"] = _compare_order([words[person.id] for person in members], TWIN)
    if ratings:
        after_ratings = [ratings[person.id] for person in people]
        tables["order of the rest after three ratings"] = _compare_order(after_ratings, TWIN)

    trials = [words[person.id] for person in people]
    tables["confidence"] = {name: grade_confidence(trials, name) for name in trials[0].predictions}
    tables["calibration"] = {basis: grade_calibration(trials, TWIN, basis) for basis in get_args(Basis)}
    return tables


async def _predict_from_words(person: Respondent, twin: BenchTwin, twins: Twins) -> Trial:
    """Collect the predictions of a person's twin and of each baseline, before any ratings are given."""
    own = await ask_twin(twin, person.question, person.texts)
    predictions = {
        TWIN: own,
        POPULARITY: convert_probabilities(person.popularity),
        "empty twin": await ask_twin(await twins.build_empty(), person.question, person.texts),
    }
    if twins.model is not None:
        predictions["direct reading"] = await read_directly(twins.model, person)
    return Trial(person, predictions)


async def _predict_from_ratings(before: Trial, twin: BenchTwin, seed: int) -> Trial:
    """Give the twin three of its person's ratings, and predict the other options again.

    The baselines are not given the ratings.
    """
    person = before.person
    given = person.draw_ratings(seed)
    rest = [text for text in person.texts if text not in given]

    predictions: dict[str, Prediction] = {}
    for name, prediction in before.predictions.items():
        predictions[name] = {text: prediction[text] for text in rest}
    predictions["twin before the ratings"] = predictions[TWIN]

    if given and person.list_preferences(rest):
        await twin.rate(person.question, {text: MAX_SCORE * rating for text, rating in given.items()})
        predictions[TWIN] = await ask_twin(twin, person.question, rest)
    return Trial(person, predictions)


def _compare_order(trials: Sequence[Trial], twin: str) -> dict[str, Figures]:
    """Grade how each predictor orders pairs, and how far the one named `twin` is ahead of it."""
    return {name: grade_order(trials, name, twin) for name in trials[0].predictions}


def _write_details(file: Path, parts: Mapping[str, Mapping[str, Trial]]) -> None:
    """Write a JSON line for each of the twins' estimates, with the person's own rating."""
    with file.open("w", encoding="utf-8") as lines:
        for part, trials in parts.items():
            for person, predictions in trials.values():
                for text, estimate in predictions[TWIN].items():
                    row = {"part": part, "person": person.id, "option": text, "rating": person.ratings.get(text)}
                    print(json.dumps(row | estimate._asdict()), file=lines)
