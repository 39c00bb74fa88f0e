"""Precision and recall of the offline extractor on labelled texts.

A statement matches a label if its kind, sign and object agree; likes and interests are one kind. A statement that only
matches one of a case's optional labels counts neither way. Neither do opinions and endings, which the labels do not
cover, or unread sentences, which are counted separately because they are only shown to their author.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TextIO

from evals.bench import Bench
from evals.preferences.labels import MAX_EXTRA_FACT_WORDS, MAX_EXTRA_WORDS, Case, Label, is_about, read_cases
from ingestion.extraction.offline.extractor import OfflineExtractor
from parley.profile.entries import Statement
from parley.profile.extraction import Author, SourceText
from parley.profile.tastes import Opinion
from scenarios.reporting import Figures, Progress, print_table

LABELS = Path(__file__).parent / "sets"


def run(bench: Bench, progress: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the figures per split and language. There are no baselines."""
    cases = [
        (split, case) for split, name in bench.splits.items() for case in read_cases(bench.data, name)[: bench.limit]
    ]
    progress.begin(len(cases))
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    for split, case in cases:
        counts[f"{split} {case.language}"] += count_matches(case, extract_case(case))
        progress.step(case.id)
    return {group: compute_figures(count) for group, count in counts.items()}, {}


def extract_case(case: Case) -> list[Statement]:
    """Run the offline extractor on one text."""
    author = Author(uid=case.id, name=case.owner.name, aliases=case.owner.aliases)
    source = SourceText(
        text=case.text, written_at=case.said_at, dated_by="message" if case.form == "message" else "upload"
    )
    return [each.statement for each in OfflineExtractor().extract_sync([source], author).statements]


def count_matches(case: Case, statements: Sequence[Statement]) -> Counter[str]:
    """Count `expected` and `found` labels, and `right`, `wrong` and `unread` statements."""
    unread = [each for each in statements if each.is_unread]
    typed = [each for each in statements if not (each in unread or each.is_ending or isinstance(each.value, Opinion))]
    return Counter(
        expected=len(case.expect),
        found=sum(any(_matches(label, each, case) for each in typed) for label in case.expect),
        right=sum(any(_matches(label, each, case) for label in case.expect) for each in typed),
        wrong=sum(not any(_matches(label, each, case) for label in (*case.expect, *case.may)) for each in typed),
        unread=len(unread),
    )


def compute_figures(count: Counter[str]) -> Figures:
    """Return precision, recall and the numbers of labels and unread sentences, from the totals of `count_matches`.

    A ratio is None if its denominator is zero.
    """
    judged = count["right"] + count["wrong"]
    return {
        "labels": count["expected"],
        "precision": count["right"] / judged if judged else None,
        "recall": count["found"] / count["expected"] if count["expected"] else None,
        "unread": count["unread"],
    }


def print_figures(title: str, figures: Mapping[str, Figures], stream: TextIO) -> None:
    """Print one row per split and language."""
    print_table(title, {group: {"": row} for group, row in figures.items()}, stream)


def _matches(label: Label, statement: Statement, case: Case) -> bool:
    kind, subject, polarity, _ = statement.value.to_edge()
    max_extra = (
        MAX_EXTRA_FACT_WORDS if statement.value.type in ("fact", "availability", "price_limit") else MAX_EXTRA_WORDS
    )
    return is_about(label.about, subject, case.language, max_extra) and any(
        each.kind.replace("interest", "like") == kind and polarity in (0, each.polarity)
        for each in label.interpretations
    )
