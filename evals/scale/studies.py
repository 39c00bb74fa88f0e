"""Simulated debates per CPU second and per second, on the studies in `examples/studies/`.

A debate is one offline room from its request to its row in the study's tables, on an in-memory journal and without
AutoGen's transport. In 0.2.0, that is positions, sealed ballots, turns with a rule-based mediator and the count.
Now it is positions, sealed ballots, replies in a deadlock and the count: only an LLM or a plugin mediates.
"""

import json
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path

from evals.scale.checkout import run_python
from evals.temporary_server import Installation
from parley.settings import REPOSITORY

_EXAMPLES = REPOSITORY / "examples" / "studies"
_DEBATES = 80
_TIME_BATCHES = """
import json, sys, time
from pathlib import Path
from scenarios.studies import read_study
from scenarios.studies.batches import StudyBatch, run_batch

examples, debates, out = Path(sys.argv[1]), int(sys.argv[2]), Path(sys.argv[3])
rates = {}
for name in ("rules", "dinner", "deliberation"):
    conditions = [arm.conditions[0] for arm in read_study(examples / f"{name}.yaml").list_arms()]
    conditions = [each for each in conditions if each.request_fields.get("mode") != "poll"]
    rooms, cpu_s = debates // len(conditions), 0
    for condition in conditions:
        run_batch(StudyBatch(name, condition, range(rooms, rooms + 1), None), None)
        started = time.process_time()
        run_batch(StudyBatch(name, condition, range(rooms), None), None)
        cpu_s += time.process_time() - started
    rates[f"{name}_per_cpu_s"] = rooms * len(conditions) / cpu_s
out.write_text(json.dumps(rates))
"""


def measure_studies(checkout: Installation) -> Iterator[dict[str, float]]:
    """Yield the rates of a warm worker on three kinds of study, and those of a whole command on one and two workers.

    The first leave out imports, the population and one room of each variant. The command's include everything: the
    start of each process, the saved batches and the report.
    """
    with tempfile.TemporaryDirectory() as folder:
        rates = Path(folder, "rates.json")
        run_python(checkout, "-c", _TIME_BATCHES, _EXAMPLES, str(_DEBATES), rates)
        yield json.loads(rates.read_text())
        for workers in (1, 2):
            yield _time_command(checkout, workers, Path(folder, str(workers)))


def _time_command(checkout: Installation, workers: int, out: Path) -> dict[str, float]:
    before = os.times()
    run_python(checkout, "-m", "serving", "simulate", _EXAMPLES / "rules.yaml", f"--workers={workers}", f"--out={out}")
    after = os.times()
    cpu_s = after.children_user + after.children_system - before.children_user - before.children_system
    debates = len((out / "rooms.csv").read_text().splitlines()) - 1
    return {
        f"workers_{workers}_per_cpu_s": debates / cpu_s,
        f"workers_{workers}_per_s": debates / (after.elapsed - before.elapsed),
    }
