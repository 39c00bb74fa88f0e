"""`python -m evals pdfs`: the CPU time of reading PDFs, and the share of `pdftotext`'s words that Parley keeps."""

import json
import re
import subprocess
import sys
import unicodedata
from collections import Counter
from pathlib import Path

from evals.bench import Bench, compute_ratio
from parley.settings import REPOSITORY
from scenarios.reporting import Figures, Progress

# It runs in any checkout since 0.5.0, so it cannot be a module of this one.
_READER = """
import json, resource, sys, time
from pathlib import Path
from ingestion.parsers.pdf.document import extract_document
from ingestion.parsers.pdf.parser import ParseOptions, PdfParser

def measure(read):
    def clock():
        return time.process_time() + sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
    times = []
    for _ in range(7):
        start = clock()
        read()
        times.append(clock() - start)
    return 1000 * sorted(times)[3]

data = Path(sys.argv[1]).read_bytes()
options = ParseOptions(now="2027-01-01T00:00:00Z")
print(json.dumps({
    "text": PdfParser().parse("a.pdf", data, options).text,
    "reading": measure(lambda: extract_document(data, {"name": "a.pdf", "limit_pages": 1000, "tesseract": None})),
    "with_sandbox": measure(lambda: PdfParser().parse("a.pdf", data, options)),
}))
"""


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Read each PDF in a folder, and right after that with the baseline, since a machine's speed drifts."""
    ours: dict[str, Figures] = {}
    theirs: dict[str, Figures] = {}
    for file in sorted(bench.data.resolve().glob("*.pdf"))[: bench.limit]:
        ours[file.stem] = _measure(file, REPOSITORY, Path(sys.executable))
        if baseline := bench.options["baseline"]:
            theirs[file.stem] = _measure(file, baseline, baseline / ".venv/bin/python")
    return ours, {"baseline": theirs} if theirs else {}


def _measure(file: Path, checkout: Path, python: Path) -> Figures:
    """Return a checkout's median CPU time for a file, without and with starting the sandbox, and the words kept."""
    result = json.loads(subprocess.check_output([python, "-c", _READER, file], cwd=checkout))
    expected = _count_words(subprocess.check_output(["pdftotext", file, "-"], text=True))
    kept = expected & _count_words(result["text"])
    return {
        "reading_ms": round(result["reading"]),
        "with_sandbox_ms": round(result["with_sandbox"]),
        "words_kept": compute_ratio(kept.total(), expected.total()),
    }


def _count_words(text: str) -> Counter[str]:
    return Counter(re.findall(r"\w+", unicodedata.normalize("NFKC", text)))
