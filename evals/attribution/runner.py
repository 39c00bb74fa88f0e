"""`python -m evals attribution`: import each labelled file as an outsider and as one of its speakers."""

import sys
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import TextIO

from typer import BadParameter

from evals.attribution.scoring import Credit, JudgedMessage, MessageOutcome, SpeakerLabels, judge_messages
from evals.bench import Bench
from ingestion.events.chunking import find_provenance
from ingestion.events.items import DocumentItems
from ingestion.events.statements import collect_sources
from ingestion.events.upload import UploadContext
from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError, SkipReason
from ingestion.parsers.registry import parse_file
from parley.profile.extraction import Author, SourceText
from parley.text.quotation import split_by_author
from scenarios.reporting import Figures, Progress, print_table

_NOW = datetime(2027, 1, 1, tzinfo=UTC)
_OUTSIDER = "Philippa Quillfeather"
_LABELS_SUFFIX = ".truth.json"
_NOT_MESSAGES = (SkipReason.SYSTEM, SkipReason.NO_TEXT)


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Count the messages' outcomes by kind of uploader and format."""
    files = list(_select_files(bench))
    if not files:
        raise BadParameter(f"No FILE{_LABELS_SUFFIX} in {bench.data} matches. Check the folder and --only.")
    progress.begin(2 * len(files))
    figures: dict[str, Figures] = {}
    for role in ("absent", "speaker"):
        counts = defaultdict[str, Counter[str]](Counter)
        for path, labels in files:
            judged = _judge_file(path, labels, labels.uploader if role == "speaker" else ())
            counts[labels.format].update((each.outcome for each in judged), files=1, messages=len(judged))
            if bench.options["errors"]:
                _print_errors(f"{role}\t{path.relative_to(bench.data)}", judged)
            progress.step(path.name)
        for name in sorted(counts):
            figures[f"{role}: {name}"] = _summarize(counts[name])
        figures[f"{role}: all"] = _summarize(sum(counts.values(), Counter[str]()))
    return figures, {}


def _select_files(bench: Bench) -> Iterator[tuple[Path, SpeakerLabels]]:
    only, taken = bench.options["only"], Counter[str]()
    for path in sorted(bench.data.rglob(f"*{_LABELS_SUFFIX}")):
        labels = SpeakerLabels.model_validate_json(path.read_bytes())
        matches = only in labels.format or only in str(path.relative_to(bench.data))
        if matches and taken[labels.format] != bench.limit:
            taken[labels.format] += 1
            yield path.with_name(path.name.removesuffix(_LABELS_SUFFIX)), labels


def _judge_file(path: Path, labels: SpeakerLabels, uploader: Sequence[str]) -> list[JudgedMessage]:
    """Import a file for a person who has no aliases and answers no question."""
    person = Author(uid="uploader", name=uploader[0] if uploader else _OUTSIDER)
    upload = UploadContext(person=person, sha256="", name=path.name, size=0, uploaded_at=_NOW)
    try:
        document = parse_file(path.name, path.read_bytes(), ParseOptions(now=_NOW, names=(person.name,)))
        kept = list(_credit_texts(document, upload))
    except RejectedInputError as error:
        return [JudgedMessage(MessageOutcome.REPORTED, message.speaker, str(error)) for message in labels.messages]
    reported = sum(count for reason, count in document.skipped.items() if reason not in _NOT_MESSAGES)
    return judge_messages(labels, kept, uploader, reported)


def _credit_texts(document: ParsedDocument, upload: UploadContext) -> Iterator[tuple[Credit, str]]:
    """Yield every text that the import keeps, with whom it is credited to."""
    if document.items:
        items = DocumentItems(document, upload, lambda _: [])
        for item in document.items:
            yield Credit(item.author, items.is_own(item)), item.text
    elif sources := collect_sources(document, upload):
        for source in sources:
            yield from _split_off_quotations(source, upload.person)
    else:
        yield Credit(), document.text


def _split_off_quotations(source: SourceText, person: Author) -> Iterator[tuple[Credit, str]]:
    others = find_provenance(source, person, _NOW.date()).others or ()
    for text, _, _, is_own in split_by_author(source.text, 0, others):
        yield Credit(own=is_own), text


def _summarize(count: Counter[str]) -> Figures:
    totals = {str(column): count[column] for column in ("files", "messages", *MessageOutcome)}
    return {**totals, "share_right": count[MessageOutcome.RIGHT] / count["messages"]}


def _print_errors(place: str, judged: Sequence[JudgedMessage]) -> None:
    for each in judged:
        if each.outcome is not MessageOutcome.RIGHT:
            print(f"{each.outcome}\t{place}\t{each.speaker} -> {each.author}\t{each.line:.120}", file=sys.stderr)


def print_results(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print a row for each kind of uploader and format."""
    print_table(title, {row: {"": counts} for row, counts in figures.items()}, stream)
