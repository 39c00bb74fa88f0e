"""`python -m evals ner`: exact-span precision, recall and F1 by type, for spaCy and a configured Gemini or LLM.

Backends read a sentence's tokens joined by spaces. GPE, LOC and FAC count as places, and mentions are extended to whole
tokens. Dev and test splits are reported separately.
"""

import asyncio
import json
import time
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import product
from random import Random
from typing import TextIO

import numpy as np
from rich.console import Console
from rich.table import Table

from evals.bench import Bench, compute_ratio
from evals.entities.data_sets import DATASETS, TYPES, LabelledSentence, NerDataset, read_split
from ingestion.entities import EntityBackend, EntityExtractor, Mention
from ingestion.entities.llm import locate_names
from ingestion.entities.spacy_fallback import SpacyExtractor, select_backends
from ingestion.extraction.job import LlmExtractor
from ingestion.extraction.llm import MAX_BATCH_CHARS, PARALLEL_BATCHES
from offline import fallback
from parley.client import Client
from parley.llm.model import ProviderModel
from parley.ports import ChatModel
from parley.profile.extraction import Author, SourceText
from parley.settings import load_settings
from parley.settings.model_choice import NO_LLM
from scenarios.reporting import Figures, Progress

_SCORED_TYPES = {
    "PERSON": "person",
    "ORG": "organisation",
    **dict.fromkeys(("GPE", "LOC", "FAC"), "place"),
    "WORK_OF_ART": "work",
    "PRODUCT": "product",
    "EVENT": "event",
}
_REPORTED_TYPES = (*TYPES, "overall", "work", "product", "event")
_GENRES = ("edited prose", "tweets", "encyclopedia")
NO_HANDLES = "without @"
_RESAMPLES = 2_000

TokenSpan = tuple[int, int, str]
type _Splits = Mapping[str, Sequence[LabelledSentence]]


@dataclass
class SpanCounts:
    """Span counts by type. "overall" covers person, organisation and place."""

    correct: Counter[str] = field(default_factory=Counter[str])
    predicted: Counter[str] = field(default_factory=Counter[str])
    gold: Counter[str] = field(default_factory=Counter[str])

    def add(self, gold: set[TokenSpan], predicted: set[TokenSpan]) -> None:
        """Count the gold and predicted spans of one sentence."""
        for counter, spans in ((self.correct, gold & predicted), (self.predicted, predicted), (self.gold, gold)):
            counter.update(span[2] for span in spans)
            counter["overall"] += sum(span[2] in TYPES for span in spans)

    def compute_figures(self) -> Figures:
        """Return precision, recall and F1 in percent, and the gold count, for each labelled type."""
        figures: Figures = {}
        for kind in _REPORTED_TYPES:
            correct = self.correct[kind]
            found = self.predicted[kind]
            expected = self.gold[kind]
            if expected:
                figures[f"{kind} precision"] = _percent(correct / found if found else None)
                figures[f"{kind} recall"] = _percent(compute_ratio(correct, expected))
                figures[f"{kind} f1"] = _percent(compute_ratio(2 * correct, found + expected))
                figures[f"{kind} names"] = expected
        return figures


def _percent(value: float | None) -> float | None:
    """Convert a share to per cent with one decimal. None stays None."""
    return None if value is None else round(100 * value, 1)


def to_token_spans(sentence: LabelledSentence, mentions: Iterable[Mention]) -> set[TokenSpan]:
    """Convert mentions to (start token, end token, type), dropping types that are not scored."""
    token_at: dict[int, int] = {}
    for number, (start, end) in enumerate(sentence.token_offsets):
        token_at |= dict.fromkeys(range(start, end), number)

    spans: set[TokenSpan] = set()
    for mention in mentions:
        tokens = [token_at[offset] for offset in range(mention.start, mention.end) if offset in token_at]
        if tokens and mention.type in _SCORED_TYPES:
            spans.add((tokens[0], tokens[-1] + 1, _SCORED_TYPES[mention.type]))
    return spans


def find_split_handles(sentence: LabelledSentence) -> set[int]:
    """Return the token indices of Twitter handles that were split into "@" and a name."""
    marks = {number for number, token in enumerate(sentence.tokens) if token == "@"}
    return marks | {number + 1 for number in marks}


def score_mentions(sentences: Sequence[LabelledSentence], mentions: Sequence[Sequence[Mention]]) -> dict[str, Figures]:
    """Score each sentence's mentions against its gold spans.

    Returns:
        The figures under the key "". If handles were split, also those without them under `NO_HANDLES`.
    """
    overall = SpanCounts()
    without_handles = SpanCounts()
    has_handles = False
    totals = [(0, 0)]  # of correct spans and of all spans, after each sentence
    for sentence, found in zip(sentences, mentions, strict=True):
        gold = set(sentence.spans)
        predicted = to_token_spans(sentence, found)
        overall.add(gold, predicted)
        totals.append((overall.correct["overall"], overall.predicted["overall"] + overall.gold["overall"]))

        handles = find_split_handles(sentence)
        has_handles = has_handles or bool(handles)
        without_handles.add(
            {span for span in gold if span[0] not in handles},
            {span for span in predicted if span[0] not in handles},
        )

    figures = {"": {**overall.compute_figures(), **_bootstrap_f1(np.diff(totals, axis=0))}}
    if has_handles:
        figures[NO_HANDLES] = without_handles.compute_figures()
    return figures


def _bootstrap_f1(counts: np.ndarray) -> Figures:
    """Return the 95 % interval of F1, from each sentence's correct spans and its predicted plus gold spans."""
    drawn = np.random.default_rng(0).integers(len(counts), size=(_RESAMPLES, len(counts)))
    correct, spans = counts[drawn].sum(axis=1).T
    low, high = np.percentile(2 * correct / np.maximum(spans, 1), [2.5, 97.5]).tolist()
    return {"overall f1 from": _percent(low), "overall f1 to": _percent(high)}


def _list_errors(sentence: LabelledSentence, mentions: Sequence[Mention]) -> dict[str, list[str]]:
    """Return the names of a sentence that were missed, and those that were found but are not labelled so."""
    gold = set(sentence.spans)
    predicted = to_token_spans(sentence, mentions)
    errors: dict[str, list[str]] = defaultdict(list)
    for start, end, kind in sorted(gold ^ predicted):
        if kind in TYPES:
            name = " ".join(sentence.tokens[start:end])
            errors["missed" if (start, end, kind) in gold else "wrong"].append(f"{name} ({kind})")
    return errors


def _draw(sentences: Sequence[LabelledSentence], count: int, seed: int) -> list[LabelledSentence]:
    """Return `count` of the sentences at random, or all if there are no more."""
    return Random(seed).sample(sentences, count) if count < len(sentences) else list(sentences)


def _get_genre(dataset: NerDataset) -> str:
    """Return which of `_GENRES` a dataset belongs to."""
    if dataset.tweets:
        return "tweets"
    return "encyclopedia" if "CrossNER" in dataset.name else "edited prose"


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return figures by "genre/dataset split/backend". Raise `ValueError` if there is no data."""
    splits: dict[str, list[LabelledSentence]] = {}
    chosen = ("dev", "test") if bench.options["split"] == "both" else (bench.options["split"],)
    for dataset, split in product(DATASETS, chosen):
        if dataset.name in bench.options["only"] and (sentences := read_split(bench.data, dataset, split)):
            seen = set(_draw(sentences, bench.options["skip"], bench.seed))
            unseen = [sentence for sentence in sentences if sentence not in seen]
            if drawn := _draw(unseen, bench.limit or len(unseen), bench.seed):
                splits[f"{_get_genre(dataset)}/{dataset.name} {split}"] = drawn

    if not splits:
        raise ValueError(f"no dev or test part of any set in {bench.data}")
    return asyncio.run(_measure(bench, splits, progress)), {}


class _NamesOfExtraction:
    """An `EntityBackend` with the names that the LLM lists while it extracts entries, as in an import."""

    name = "llm"
    batch_chars = MAX_BATCH_CHARS
    parallel = PARALLEL_BATCHES

    def __init__(self, model: ChatModel) -> None:
        self._extractor = LlmExtractor(model) if model else fallback.build_extractor()

    async def find(self, texts: Sequence[str]) -> list[list[Mention]]:
        """Return the mentions of each text, in order. Raises `LlmError`."""
        written_at = datetime(2026, 1, 1, tzinfo=UTC)
        sources = [SourceText(text=text, written_at=written_at, is_imported=True) for text in texts]
        extraction = await self._extractor.extract(sources, Author(uid="author", name="The author"))
        return [locate_names(text, extraction.names) for text in texts]

    async def close(self) -> None:
        """Do nothing: the model belongs to the caller."""


async def _measure(bench: Bench, splits: _Splits, progress: Progress) -> dict[str, Figures]:
    """Score the configured backends on the splits, or with `--with-model` the LLM and spaCy."""
    settings = load_settings()
    if not bench.options["with_model"]:
        return await _score_backends(bench, splits, await _select_available(select_backends(settings)), progress)

    if not settings.has_model:
        raise ValueError(NO_LLM)
    model = ProviderModel(settings)
    try:
        backends = [_NamesOfExtraction(model), *await _select_available([SpacyExtractor()])]
        return await _score_backends(bench, splits, backends, progress)
    finally:
        await model.close()


async def _score_backends(
    bench: Bench, splits: _Splits, backends: Sequence[EntityBackend], progress: Progress
) -> dict[str, Figures]:
    """Return each backend's figures on each split, and its speed. Publish the first one's F1 if that was asked."""
    progress.begin(len(splits) * len(backends))
    figures: dict[str, Figures] = {}
    seconds: defaultdict[str, float] = defaultdict(float)
    details: list[str] = []
    for name, sentences in sorted(splits.items(), key=lambda split: _GENRES.index(split[0].split("/")[0])):
        for extractor in backends:
            began = time.process_time()
            mentions = await _extract_mentions(extractor, sentences)
            seconds[extractor.name] += time.process_time() - began
            for variant, found in score_mentions(sentences, mentions).items():
                caption = f"{name} {variant}".strip()
                figures[f"{caption}/{extractor.name}"] = found
            for sentence, names in zip(sentences, mentions, strict=True):
                if errors := _list_errors(sentence, names):
                    details.append(json.dumps({"set": name, "by": extractor.name, "text": sentence.text, **errors}))
            progress.step(f"{extractor.name}: {name}")

    if file := bench.options["details"]:
        file.write_text("".join(f"{line}\n" for line in details), encoding="utf-8")

    tokens = sum(len(sentence.tokens) for sentences in splits.values() for sentence in sentences)
    if url := bench.options.get("publish"):
        _publish(url, [figures[f"{name}/{backends[0].name}"] for name in splits])
    return figures | _compute_speed(tokens, seconds)


def _publish(url: str, splits: Sequence[Figures]) -> None:
    """Send each type's mean F1, over the splits that label it, to a running server."""
    means = {}
    for kind in _SCORED_TYPES.values():
        reported = [split.get(f"{kind} f1") for split in splits]
        if scores := [f1 for f1 in reported if f1 is not None]:
            means[kind] = sum(scores) / len(scores) / 100

    token = load_settings().token
    with Client(url, token=token.get_secret_value() if token else None) as client:
        client.publish_evaluation(measure="entity_f1", values=means)


def _compute_speed(tokens: int, seconds: Mapping[str, float]) -> dict[str, Figures]:
    """Return each backend's tokens per CPU second, and how many times faster it is than the slowest."""
    slowest = max(seconds.values())
    return {
        f"speed/all sets/{name}": {
            "tokens per CPU second": float(round(tokens / max(spent, 1e-9))),
            "times the slowest": round(slowest / max(spent, 1e-9), 2),
        }
        for name, spent in seconds.items()
    }


async def _select_available(candidates: Sequence[EntityBackend]) -> list[EntityBackend]:
    """Return the backends that can read a sample sentence.

    This also keeps their loading time out of the measurement.
    """
    backends: list[EntityBackend] = []
    for backend in candidates:
        [probe] = await EntityExtractor([backend]).extract(["Ana Brandt moved to Porto."])
        if not probe.failed:
            backends.append(backend)
    return backends


async def _extract_mentions(
    extractor: EntityBackend, sentences: Sequence[LabelledSentence]
) -> list[tuple[Mention, ...]]:
    """Return the mentions that a backend finds in each sentence. Raise `ValueError` if it fails on any."""
    found = await EntityExtractor([extractor]).extract([sentence.text for sentence in sentences])
    if failed := sum(result.failed for result in found):
        raise ValueError(f"the backend {extractor.name} failed on {failed} of {len(found)} sentences")
    return [result.mentions for result in found]


def print_figures(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print a table per dataset, then a summary and each backend's speed."""
    tables: defaultdict[str, dict[str, Figures]] = defaultdict(dict)
    for path, row in figures.items():
        kind, name, extractor = path.split("/")
        tables[f"{kind}: {name}"][extractor] = row

    console = Console(file=stream, width=None if stream.isatty() else 120)
    console.print(f"{title}\nexact spans, per cent: precision, recall, F1", highlight=False)
    sets = {caption: rows for caption, rows in tables.items() if not caption.startswith("speed")}
    for caption, rows in sets.items():
        console.print(_build_type_table(caption, rows))
    console.print(_build_summary_table(sets))
    for caption in tables.keys() - sets.keys():
        console.print(_build_speed_table(caption, tables[caption]))


def _build_type_table(caption: str, rows: Mapping[str, Figures]) -> Table:
    """Build a table of each backend's precision, recall and F1, with a row per type of entity."""
    table = Table("", "names", title=caption, title_justify="left")
    for extractor in rows:
        for figure in ("P", "R", "F1"):
            table.add_column(f"{extractor}\n{figure}", justify="right")

    first = next(iter(rows.values()))
    for kind in _REPORTED_TYPES:
        if f"{kind} names" in first:
            cells = [
                _format_cell(row[f"{kind} {name}"]) for row in rows.values() for name in ("precision", "recall", "f1")
            ]
            table.add_row(kind, f"{first[f'{kind} names']:.0f}", *cells, style="bold" if kind == "overall" else None)
    return table


def _build_summary_table(sets: Mapping[str, Mapping[str, Figures]]) -> Table:
    """Build a table of the overall F1, with a row per dataset and a column per backend."""
    table = Table("", *next(iter(sets.values())), title="F1 of person, organisation and place", title_justify="left")
    for caption, rows in sets.items():
        table.add_row(caption, *map(_format_f1, rows.values()))
    return table


def _format_f1(row: Figures) -> str:
    """Write the overall F1 with any 95 % interval."""
    f1 = _format_cell(row["overall f1"])
    return f"{f1} ({row['overall f1 from']:g} to {row['overall f1 to']:g})" if "overall f1 to" in row else f1


def _build_speed_table(caption: str, rows: Mapping[str, Figures]) -> Table:
    table = Table("", *next(iter(rows.values())), title=caption, title_justify="left")
    for extractor, figures in rows.items():
        table.add_row(extractor, *(_format_cell(value) for value in figures.values()))
    return table


def _format_cell(value: float | None) -> str:
    return "-" if value is None else f"{value:g}"
