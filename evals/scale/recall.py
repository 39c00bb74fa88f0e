"""LoCoMo recall, from each version's own `evals locomo`."""

import json
import tempfile
from pathlib import Path

from evals.scale.checkout import run_python
from evals.temporary_server import Installation


def measure_recall(checkout: Installation, data: Path, conversations: int | None) -> dict[str, float]:
    """Return R@5 in percent, on the first `conversations` in `data` or on all. Raises ValueError."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "result.json")
        options = ["--data", data.resolve(), "--answers", "0", "--plots", folder, "--out", file]
        limit = ["--limit", str(conversations)] if conversations else []
        run_python(checkout, "-m", "evals", "locomo", *options, *limit)
        return {"recall_percent": 100 * json.loads(file.read_bytes())["figures"]["evidence R@k"]["5"]}
