"""Ingestion throughput, measured so that it also works on earlier commits."""

import subprocess
import sys
import time
from pathlib import Path

from scenarios.benchmarks.ingestion import pdf_book
from scenarios.benchmarks.ingestion.prose import ProseGenerator
from scenarios.benchmarks.server import BenchServer

_MB = 0.36
_PDF_READER = """
import datetime, pathlib, sys, time
if pathlib.Path("ingestion/parsers").exists():
    from ingestion.parsers.base import ParseOptions
    from ingestion.parsers.registry import parse_file
else:  # an earlier commit
    from ingestion.sources import Intake as ParseOptions, read as parse_file
book, started = sys.stdin.buffer.read(), time.perf_counter()
parse_file("book.pdf", book, ParseOptions(now=datetime.datetime(2026, 6, 1, tzinfo=datetime.UTC)))
print(time.perf_counter() - started)
"""


def measure_markdown(server: BenchServer, seed: int) -> float:
    """Return the MB of Markdown per minute that are ingested and projected, after a warm-up."""
    person, prose = server.create_person("reader"), ProseGenerator(seed)
    server.wait_for_upload(
        server.upload(person, {f"warm-up-{n}.md": prose.make_document(2000).encode() for n in range(4)})
    )
    files = {f"{n}.md": text.encode() for n, text in enumerate(prose.make_documents(int(_MB * 1e6), 60_000))}
    started = time.perf_counter()
    server.wait_for_upload(server.upload(person, files))
    return 60 * _MB / (time.perf_counter() - started)


def measure_pdf(checkout: Path, seed: int) -> float:
    """Return the PDF pages per second that the code in `checkout` parses, including its sandbox.

    Raises:
        ValueError: Parsing failed.
    """
    result = subprocess.run(
        [sys.executable, "-c", _PDF_READER], cwd=checkout, input=pdf_book.generate_book(seed), capture_output=True
    )
    if result.returncode:
        raise ValueError(f"the PDF could not be read: {result.stderr.decode()[-300:]}")
    return pdf_book.PAGES / float(result.stdout)
