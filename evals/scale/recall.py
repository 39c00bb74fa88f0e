"""LoCoMo recall, from each version's own `evals locomo`."""

import json
import tempfile
from pathlib import Path

from evals.scale.checkout import Checkout


def measure_recall(checkout: Checkout, data: Path, conversations: int | None) -> dict[str, float]:
    """Return R@5 in percent, on the first `conversations` in `data` or on all. Raises ValueError."""
    command, output = (["scenarios", "bench"], "--json") if checkout.is_baseline else (["evals"], "--out")
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "result.json")
        options = ["--data", data.resolve(), "--answers", "0", "--plots", folder, output, file]
        limit = ["--limit", str(conversations)] if conversations else []
        checkout.run(checkout.python, "-m", *command, "locomo", *options, *limit)
        return {"recall_percent": 100 * json.loads(file.read_bytes())["figures"]["evidence R@k"]["5"]}
