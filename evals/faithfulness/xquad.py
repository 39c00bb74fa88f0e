"""`python -m evals xquad`: does search work in other languages and scripts?

For each language, a twin imports XQuAD's 240 paragraphs (Artetxe et al., 2020) as notes, and is asked in that language.
"""

import asyncio
import json
import random
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

from evals.bench import Bench
from evals.faithfulness.bench_twin import BenchEmbedder, BenchTwin
from evals.faithfulness.report import Result
from scenarios.library.in_memory.importing import GivenFile
from scenarios.reporting import Figures, Progress

_QUESTIONS = 200
_DEPTH = 5


class _Question(NamedTuple):
    """A question, and the `answer` that stands in a `file`."""

    text: str
    answer: str
    file: str


def run(bench: Bench, progress: Progress) -> Result:
    """Return by language the share of answers in the first five results. Raises ValueError for missing data."""
    sources = sorted(bench.data.glob("xquad.*.json"))
    if not sources:
        raise ValueError(f"There is no xquad.*.json in {bench.data}.")

    embedder = BenchEmbedder(bench.options["embedder"])
    progress.begin(len(sources))
    figures: Figures = {}
    for source in sources:
        language = source.stem.removeprefix("xquad.")
        files, questions = _read_language(source)
        asked = random.Random(bench.seed).sample(questions, min(len(questions), bench.limit or _QUESTIONS))
        figures[language] = asyncio.run(_measure_recall(files, asked, embedder))
        progress.step(language)
    return {f"answers in {_DEPTH} results": figures}, {}


def _read_language(source: Path) -> tuple[list[GivenFile], list[_Question]]:
    """Return a note for each paragraph, and all questions."""
    paragraphs = [
        paragraph for article in json.loads(source.read_bytes())["data"] for paragraph in article["paragraphs"]
    ]
    files = []
    questions = []
    for number, paragraph in enumerate(paragraphs):
        name = f"note{number}.txt"
        files.append(GivenFile(name, paragraph["context"].encode()))
        questions += [_Question(asked["question"], asked["answers"][0]["text"], name) for asked in paragraph["qas"]]
    return files, questions


async def _measure_recall(files: list[GivenFile], questions: list[_Question], embedder: BenchEmbedder) -> float:
    """Return the share of the questions for which a result is from the right note, and holds the answer."""
    person = await BenchTwin(embedder).activate()
    await person.import_files(files)

    hits = []
    for question in questions:
        found = (await person.recall(question.text))[:_DEPTH]
        hits.append(any(text.source_file == question.file and question.answer in text.quote for text in found))
    return fmean(hits)
