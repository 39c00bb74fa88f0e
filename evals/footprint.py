"""Measures what a default server costs on this machine: the wait for the README's commands, memory and idle CPU.

It needs Linux.
"""

import os
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from statistics import median

import psutil

from evals.bench import Bench
from parley.settings import REPOSITORY
from parley.system.processes import ProcessId, list_process_tree
from scenarios.reporting import Figures, Progress

_ROUNDS = 3
SETTLE_S = 10  # for the background work that a command leaves behind
_IDLE_S = 20
_INHERITED = ("PATH", "HOME", "XDG_CACHE_HOME", "HF_HOME", "PARLEY_MODELS_DIR")
_NOTE = "I am Ana. I work at Siemens in Munich. I love hiking, and I dislike loud bars."

type _Footprint = dict[str, Figures]


def list_server_pids(folder: Path) -> set[int]:
    """Return the processes of the server whose state is below a folder, including Ray's and the databases'."""
    roots = filter(None, map(ProcessId.read, folder.rglob("*.pid")))
    return {pid for root in roots for pid in list_process_tree(root.pid)}


class _Installation:
    """Parley with default settings, whose state is kept in an empty folder."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        inherited = {name: os.environ[name] for name in _INHERITED if name in os.environ}  # noqa: TID251
        own = {
            "PYTHONPATH": str(REPOSITORY),
            "PARLEY_STATE": str(folder / "state"),
            "PARLEY_SERVE__PORT": "0",
            "PARLEY_ENV_FILE": "",
        }
        self._environment = inherited | own

    def run(self, *arguments: str) -> float:
        """Run a `parley` command, and return the seconds that it took."""
        started = time.monotonic()
        command = [sys.executable, "-m", "serving", *arguments]
        subprocess.run(
            command, cwd=self.folder, env=self._environment, stdin=subprocess.DEVNULL, stdout=sys.stderr, check=True
        )
        return time.monotonic() - started

    def measure_memory_mb(self) -> float:
        """Return the sum of proportional set sizes, in which a shared page counts once."""
        total = 0
        for pid in list_server_pids(self.folder):
            with suppress(psutil.NoSuchProcess):
                total += psutil.Process(pid).memory_full_info().pss
        return total / 2**20

    def measure_cpu_s(self) -> float:
        """Return the CPU time so far, including that of child processes that have exited."""
        total = 0.0
        for pid in list_server_pids(self.folder):
            with suppress(psutil.NoSuchProcess):
                times = psutil.Process(pid).cpu_times()
                total += times.user + times.system + times.children_user + times.children_system
        return total

    def measure_idle(self) -> Figures:
        """Return the memory, and the CPU use in per cent of one core, while nobody uses the server."""
        time.sleep(SETTLE_S)
        before = self.measure_cpu_s()
        time.sleep(_IDLE_S)
        return {"idle_cpu_%": 100 * (self.measure_cpu_s() - before) / _IDLE_S, "MB": self.measure_memory_mb()}


def _run_example(parley: _Installation) -> _Footprint:
    """Run the README's commands, and measure the server after its first answer and after a room and an import."""
    seconds = parley.run("people", "add", "ana") + parley.run("chat", "ana", "I am allergic to peanuts.")
    first_answer = {"seconds": seconds, "cpu_seconds": parley.measure_cpu_s(), **parley.measure_idle()}

    parley.run("people", "add", "ben")
    parley.run("chat", "ben", "I love Thai food, and I like pizza.")
    room_s = parley.run("decide", "Dinner: satay or pizza?", "--with", "ana", "--with", "ben")
    (parley.folder / "note.md").write_text(_NOTE)
    import_s = parley.run("import", "--person", "ana", "note.md")
    later = {"room_seconds": room_s, "import_seconds": import_s, **parley.measure_idle()}
    return {"first answer": first_answer, "later": later}


def _measure() -> _Footprint:
    """Measure one round in a fresh installation, and stop its server."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o711)  # Under root, Postgres may run as another user.
        parley = _Installation(Path(folder))
        try:
            return _run_example(parley)
        finally:
            parley.run("stop")


def _take_medians(rounds: list[_Footprint]) -> _Footprint:
    """Return the median of each figure over the rounds."""
    medians: _Footprint = {}
    for stage, figures in rounds[0].items():
        samples = [footprint[stage] for footprint in rounds]
        medians[stage] = {name: median(sample[name] or 0 for sample in samples) for name in figures}
    return medians


def run(bench: Bench, _: Progress) -> tuple[_Footprint, dict[str, _Footprint]]:
    """Return the medians of several rounds. There are no baselines."""
    return _take_medians([_measure() for _ in range(bench.limit or _ROUNDS)]), {}
