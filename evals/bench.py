"""What all benchmarks share: their options and their result file."""

import json
import platform
import sys
import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from typing import Any

_REPORTED_PACKAGES = ("parley", "numpy", "pydantic", "autogen-agentchat")


@dataclass(frozen=True)
class Bench:
    """The options of a benchmark run.

    Attributes:
        data: The data set's folder.
        limit: The maximum number of tasks per family. None uses the benchmark's default.
        options: The benchmark's own options, by name.
    """

    name: str
    data: Path
    seed: int = 0
    limit: int | None = None
    options: Mapping[str, Any] = field(default_factory=dict[str, Any])


def compute_ratio(numerator: float, denominator: float) -> float | None:
    """Divide, returning 1 for 0 / 0 and None for any other division by zero."""
    if denominator == 0:
        return 1.0 if numerator == 0 else None
    return numerator / denominator


def print_progress(text: str) -> None:
    """Print a line with the time of day to stderr."""
    print(time.strftime("%H:%M:%S"), text, file=sys.stderr, flush=True)


def collect_versions() -> dict[str, str]:
    """Return the versions of Python and of the packages that can affect a result."""
    found = {"python": platform.python_version()}
    for name in _REPORTED_PACKAGES:
        try:
            found[name] = version(name)
        except PackageNotFoundError:
            found[name] = "not installed"
    return found


def write_json(file: Path, content: Mapping[str, object]) -> None:
    """Write indented JSON with sorted keys, creating the file's folder if necessary."""
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(json.dumps(content, indent=2, sort_keys=True) + "\n", encoding="utf-8")
