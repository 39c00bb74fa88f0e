"""Parse a PDF in a fresh process and print its size and the peak memory use."""

import json
import resource
import sys
from pathlib import Path

from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options


def main(file: Path) -> None:
    document = parse_file(file.name, file.read_bytes(), make_parse_options())
    peak = own_peak() + resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss
    print(json.dumps({"pages": len(document.pages), "chars": len(document.text), "peak_kib": peak}))


def own_peak() -> int:
    """Return this process's peak memory in KiB.

    `ru_maxrss` would begin with what the test runner held when it started this process.
    """
    status = dict(line.split(":", 1) for line in Path("/proc/self/status").read_text().splitlines())
    return int(status["VmHWM"].split()[0])


if __name__ == "__main__":
    main(Path(sys.argv[1]))
