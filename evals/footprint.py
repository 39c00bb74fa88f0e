"""Measures what a default server costs on this machine: the wait for the README's commands, memory and idle CPU.

Ray is also measured alone, which shows the share that no change to Parley's own code can save. It needs Linux.
"""

import os
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Generator
from contextlib import contextmanager, suppress
from pathlib import Path
from statistics import median

import psutil

from evals.bench import Bench
from parley.settings import REPOSITORY
from parley.system.processes import ProcessId, list_process_tree
from scenarios.reporting import Figures, Progress

_ROUNDS = 3
SETTLE_S = 10  # for the background work that a command leaves behind
_SPARE_WORKER_S = 20  # until Ray ends a worker that is no longer needed
_IDLE_S = 20
_INHERITED = ("PATH", "HOME", "XDG_CACHE_HOME", "HF_HOME", "PARLEY_MODELS_DIR")
_NOTE = "I am Ana. I work at Siemens in Munich. I love hiking, and I dislike loud bars."

type _Footprint = dict[str, Figures]


def list_server_pids(folder: Path) -> set[int]:
    """Return the processes of the server whose state is below a folder, including Ray's and the databases'."""
    roots = filter(None, map(ProcessId.read, folder.rglob("*.pid")))
    return {pid for root in roots for pid in list_process_tree(root.pid)}


class _Installation:
    """Parley with default settings, whose state is kept in an empty folder.

    Args:
        checkout: Another checkout of Parley to run, with its own `.venv`.
    """

    def __init__(self, folder: Path, checkout: Path | None) -> None:
        self.folder = folder
        self._python = checkout / ".venv/bin/python" if checkout else sys.executable
        inherited = {name: os.environ[name] for name in _INHERITED if name in os.environ}  # noqa: TID251
        own = {
            "PYTHONPATH": str(checkout or REPOSITORY),
            "PARLEY_STATE": str(folder / "state"),
            "PARLEY_SERVE__PORT": "0",
            "PARLEY_ENV_FILE": "",
        }
        self._environment = inherited | own

    def run(self, *arguments: str) -> float:
        """Run a `parley` command, and return the seconds that it took."""
        started = time.monotonic()
        command = [self._python, "-m", "serving", *arguments]
        subprocess.run(
            command, cwd=self.folder, env=self._environment, stdin=subprocess.DEVNULL, stdout=sys.stderr, check=True
        )
        return time.monotonic() - started

    @contextmanager
    def run_empty_ray(self) -> Generator[float]:
        """Keep `evals.empty_ray` running in place of the server, and yield the seconds that it took to start."""
        started = time.monotonic()
        command = [self._python, "-m", "evals.empty_ray"]
        with subprocess.Popen(
            command, cwd=self.folder, env=self._environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE
        ) as process:
            if not process.stdout or not process.stdout.readline():
                raise subprocess.CalledProcessError(process.wait(), command)
            yield time.monotonic() - started

    def measure_memory_mb(self) -> float:
        """Return the sum of proportional set sizes, in which a shared page counts once."""
        total = 0
        for pid in list_server_pids(self.folder):
            with suppress(psutil.NoSuchProcess):
                total += psutil.Process(pid).memory_full_info().pss
        return total / 2**20

    def measure_cpu_s(self) -> float:
        """Return the CPU time so far, including that of child processes that have exited."""
        return sum(self._measure_cpu_s_by_pid().values())

    def _measure_cpu_s_by_pid(self) -> dict[int, float]:
        """Return each process's CPU time so far, with that of the children for which it has waited."""
        seconds: dict[int, float] = {}
        for pid in list_server_pids(self.folder):
            with suppress(psutil.NoSuchProcess):
                times = psutil.Process(pid).cpu_times()
                seconds[pid] = times.user + times.system + times.children_user + times.children_system
        return seconds

    def measure_idle(self) -> Figures:
        """Return the memory, and the CPU use in per cent of one core, while nobody uses the server.

        Processes are compared one by one, because a worker that Ray ends takes its time out of the total.
        """
        time.sleep(SETTLE_S)
        before = self._measure_cpu_s_by_pid()
        time.sleep(_IDLE_S)
        after = self._measure_cpu_s_by_pid()
        used_s = sum(seconds - before.get(pid, 0) for pid, seconds in after.items())
        return {"idle_cpu_%": 100 * used_s / _IDLE_S, "MB": self.measure_memory_mb()}


def _run_example(parley: _Installation) -> _Footprint:
    """Run the README's commands, and measure the server after its first answer and after a room and an import."""
    seconds = parley.run("people", "add", "ana") + parley.run("chat", "ana", "I am allergic to peanuts.")
    first_answer = {"seconds": seconds, "cpu_seconds": parley.measure_cpu_s(), **parley.measure_idle()}

    parley.run("people", "add", "ben")
    parley.run("chat", "ben", "I love Thai food, and I like pizza.")
    room_s = parley.run("decide", "Dinner: satay or pizza?", "--with", "ana", "--with", "ben")
    (parley.folder / "note.md").write_text(_NOTE)
    import_s = parley.run("import", "--person", "ana", "note.md")
    time.sleep(_SPARE_WORKER_S)
    later = {"room_seconds": room_s, "import_seconds": import_s, **parley.measure_idle()}
    return {"first answer": first_answer, "later": later}


def _run_ray_alone(parley: _Installation) -> _Footprint:
    """Measure Ray without Parley at the same two stages. It has no room or import to run between them."""
    with parley.run_empty_ray() as seconds:
        first_answer = {"seconds": seconds, "cpu_seconds": parley.measure_cpu_s(), **parley.measure_idle()}
        later = {"room_seconds": 0, "import_seconds": 0, **parley.measure_idle()}
    return {"first answer": first_answer, "later": later}


def _measure(run_round: Callable[[_Installation], _Footprint], checkout: Path | None = None) -> _Footprint:
    """Measure one round in a fresh installation, and stop its server."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o711)  # Under root, Postgres may run as another user.
        parley = _Installation(Path(folder), checkout)
        try:
            return run_round(parley)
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
    """Return the medians of this checkout, of any baseline and of Ray alone.

    They take turns, so that a drift in the machine's speed affects them alike.
    """
    rounds: dict[str, list[_Footprint]] = defaultdict(list)
    for _round in range(bench.limit or _ROUNDS):
        rounds["parley"].append(_measure(_run_example))
        if baseline := bench.options["baseline"]:
            rounds["baseline"].append(_measure(_run_example, baseline))
        rounds["Ray alone"].append(_measure(_run_ray_alone))

    medians = {name: _take_medians(footprints) for name, footprints in rounds.items()}
    own = medians.pop("parley")
    return own, medians
