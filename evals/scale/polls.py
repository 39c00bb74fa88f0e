"""Simulated polls a second: a study of five-person polls on five issues, in one process."""

import json
from pathlib import Path
from tempfile import TemporaryDirectory

from evals.scale.checkout import Checkout

_POLLS, _BASELINE_POLLS, _FEW_POLLS = 5000, 200, 2

# These scripts run in the checkout's own interpreter.
_CURRENT = """
from scenarios.studies.runner import run_study
from scenarios.studies.study import read_study

def simulate(file):
    run_study(read_study(file), file.with_suffix(""), workers=1)
"""
_BASELINE = """
from argparse import Namespace
import scenarios.studies.command as command

def simulate(file):
    assert command.run(Namespace(file=file, out=file.with_suffix(""), workers=1, ray=None, negmas=None)) == 0
"""
_TIMER = """
import pathlib, sys, time

for file in map(pathlib.Path, sys.argv[1:]):
    wall, cpu = time.perf_counter(), time.process_time()
    simulate(file)
    file.with_suffix(".time").write_text(f"{time.perf_counter() - wall} {time.process_time() - cpu}")
"""


def measure_polls(checkout: Checkout, seed: int) -> dict[str, float]:
    """Return polls per second and per CPU second, with drawing the groups and writing the results.

    After a warm-up, the time of a study of two rooms is subtracted, which leaves out imports and drawing the plots.
    The baseline runs only the first of the rooms.

    Raises:
        ValueError: The study failed.
    """
    script, polls = (_BASELINE, _BASELINE_POLLS) if checkout.is_baseline else (_CURRENT, _POLLS)
    room_key = "charter" if checkout.is_baseline else "baseline"
    study = {"title": "Polls", "population": {"kind": "random"}, "seed": abs(seed), room_key: {"mode": "poll"}}
    with TemporaryDirectory() as folder:
        files = [Path(folder, f"{name}.yaml") for name in ("warm-up", "few", "many")]
        for file, rooms in zip(files, (_FEW_POLLS, _FEW_POLLS, _FEW_POLLS + polls), strict=True):
            file.write_text(json.dumps(study | {"rooms": rooms}))
        checkout.run(checkout.python, "-c", script + _TIMER, *files)
        few, many = (file.with_suffix(".time").read_text().split() for file in files[1:])
    seconds, cpu_seconds = (float(total) - float(fixed) for total, fixed in zip(many, few, strict=True))
    return {"polls_per_s": polls / seconds, "polls_per_cpu_s": polls / cpu_seconds}
