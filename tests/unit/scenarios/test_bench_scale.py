"""The inputs, the counting and the report of `evals scale`."""

import io
from datetime import UTC, datetime, timedelta
from itertools import islice
from pathlib import Path

import pytest

from evals.bench import Bench
from evals.prose import ProseGenerator
from evals.scale import runner
from evals.scale.chat import generate_questions
from evals.scale.chat_export import FILE_NAME, OWNER, RECENT_CONSTRAINT, generate_export
from evals.scale.imports import CountingEndpoint
from evals.scale.report import print_comparison
from evals.temporary_server import Installation
from ingestion.parsers.base import ParseOptions
from ingestion.parsers.registry import parse_file
from scenarios.reporting import Figures

END = datetime(2026, 6, 1, tzinfo=UTC)


def test_the_export_is_varied_spans_years_and_has_every_constraint_as_the_owners() -> None:
    export = generate_export(1000, END)
    assert export.count(b"\n") == 1000
    items = parse_file(FILE_NAME, export, ParseOptions(now=END)).items
    assert len({item.text for item in items}) > 700
    ages = {item.text: END - item.at for item in items if item.author == OWNER and item.at}
    assert ages[RECENT_CONSTRAINT] == timedelta(days=3)
    assert max(ages.values()) > timedelta(days=4 * 365)


def test_no_question_is_repeated() -> None:
    assert len(set(islice(generate_questions(ProseGenerator(0)), 300))) == 300


def test_requests_and_their_tokens_are_counted() -> None:
    with CountingEndpoint() as llm:
        for text in ("no fish", "allergies?", "nuts"):
            llm.answer({"messages": [{"role": "user", "content": text}]})
    figures = llm.summarise()
    assert figures["requests"] == 3 and 3 < figures["tokens"] < 15


def test_a_failed_part_is_reported_and_the_next_one_runs(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    broken = Installation(folder=tmp_path, python=Path("false"))
    figures = runner.measure_checkout("broken", broken, Bench("scale", tmp_path, options={"only": ["chat", "locomo"]}))
    assert figures == {"chat": {"failed": 1}, "locomo": {"failed": 1}}
    assert runner.has_failed(({}, {"baseline": figures}))
    assert "broken, locomo failed" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("part", "before", "now", "cells"),
    [
        ("import", {"constraint_s": 600}, {"constraint_s": 10}, "600 10 60.00x"),
        ("import", {"constraint_s": 600}, {"failed": 1}, "600 failed CPU"),
        ("locomo", {"recall_percent": 4}, {"recall_percent": 10}, "4 10 2.50x"),
        ("chat", {}, {"retrieval_p95_ms_at_15": 10}, "15 chats a second: retrieval, P95 ms 10 whole"),
        ("retrieval", {}, {"parley_p95_ms": 20, "plain_p95_ms": 30}, "30 20 1.50x"),
    ],
)
def test_a_row_shows_the_gain_over_the_baseline(part: str, before: Figures, now: Figures, cells: str) -> None:
    sizes, stream = {"messages": 200, "twins": 24, "memories": 100}, io.StringIO()
    print_comparison(sizes, "scale", ({part: now}, {"baseline": {part: before}}), stream)
    assert cells in " ".join(stream.getvalue().replace("│", " ").split())
