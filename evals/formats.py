"""Check how sample files are read. The folder's `samples.yaml` maps each file's path to a `FormatSample`."""

import re
import sys
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import TextIO

import yaml

from evals.bench import Bench
from ingestion.events.items import DocumentItems
from ingestion.events.statements import collect_sources
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.registry import parse_file
from parley.profile.extraction import Author
from parley.profile.tastes import Preference
from parley.records import Value
from scenarios.reporting import Figures, Progress, print_table

_NOW = datetime(2027, 1, 1, tzinfo=UTC)
_OUTCOMES = ("correct", "refused", "misread", "misattributed")


class FormatSample(Value):
    """What a file says. Phrases are compared without case, spacing or punctuation.

    Attributes:
        kind: The row of the result table.
        person: The uploader's name.
        text: Phrases that must be in the text.
        own: Phrases that must count as the uploader's words.
        others: Phrases that must be in the text, but must not count as the uploader's words.
        ratings: The score of every preference that must result, by subject.
    """

    kind: str
    person: str = "Ana Sousa"
    text: tuple[str, ...] = ()
    own: tuple[str, ...] = ()
    others: tuple[str, ...] = ()
    ratings: dict[str, float] | None = None


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Count the outcomes by kind, and name each file that is not correct on stderr."""
    samples = yaml.safe_load((bench.data / "samples.yaml").read_bytes())
    counts = defaultdict[str, Counter[str]](Counter)
    progress.begin(len(samples))
    for path, fields in samples.items():
        sample = FormatSample.model_validate(fields)
        if counts[sample.kind].total() != bench.limit:
            options = ParseOptions(now=_NOW, names=(sample.person,), speech_model=bench.options["speech_model"])
            outcome, detail = judge_file(bench.data / path, sample, options)
            counts[sample.kind][outcome] += 1
            if detail:
                print(f"{path}: {outcome}: {detail}", file=sys.stderr)
        progress.step(path)
    counts["all"] = sum(counts.values(), Counter[str]())
    return {kind: {outcome: count[outcome] for outcome in _OUTCOMES} for kind, count in counts.items()}, {}


def judge_file(path: Path, sample: FormatSample, options: ParseOptions) -> tuple[str, str]:
    """Return a file's outcome, and what went wrong unless it is "correct"."""
    try:
        document = parse_file(path.name, path.read_bytes(), options)
        own = " ".join(list_own_texts(document, sample.person))
    except RejectedInputError as error:
        return "refused", str(error)
    if taken := set(sample.others) - _find_missing(sample.others, own):
        return "misattributed", str(sorted(taken))
    if missing := _find_missing((*sample.text, *sample.others), document.text) | _find_missing(sample.own, own):
        return "misread", f"lacks {sorted(missing)}"
    ratings = {fact.value.subject: fact.value.score for fact in document.stated if isinstance(fact.value, Preference)}
    return ("correct", "") if ratings == (sample.ratings or {}) else ("misread", f"has the ratings {ratings}")


def list_own_texts(document: ParsedDocument, person: str) -> list[str]:
    """Return the texts from which the profile of the person with this name would be extracted."""
    author = Author(uid="uploader", name=person)
    upload = UploadContext(person=author, sha256="", name=document.name, size=0, uploaded_at=_NOW)
    items = DocumentItems(document, upload, lambda _: [])
    sources = (*collect_sources(document, upload), *map(items.build_source, document.items))
    return [source.text for source in sources if source]


def _find_missing(phrases: Iterable[str], text: str) -> set[str]:
    letters = re.sub(r"\W", "", text.casefold())
    return {phrase for phrase in phrases if re.sub(r"\W", "", phrase.casefold()) not in letters}


def print_results(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print a row for each kind of file."""
    print_table(title, {kind: {"files": counts} for kind, counts in figures.items()}, stream)
