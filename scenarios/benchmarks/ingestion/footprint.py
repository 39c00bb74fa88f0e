"""Measure the memory and CPU time of process trees."""

import threading
from pathlib import Path
from types import TracebackType
from typing import Self

import psutil

from parley.processes import list_process_tree, read_command_line

_SAMPLE_INTERVAL_S = 0.05
_KINDS = {
    "ray::run_task": "ingestion workers",
    "ray::IDLE": "ingestion workers",
    "ray::StoresHost": "stores host (embedder, Mem0, Graphiti)",
    "ray::Twin": "twins",
    "ray::Projector": "projector and scheduler",
    "ray::ServeReplica": "API",
    "postgres": "Postgres",
    "redis": "graph database",
}
"""The kind of a process, by the prefix of its command line."""


class MemorySampler:
    """A context manager that samples the resident memory of the process tree under `root` every 50 ms.

    `peak` is the largest sum in bytes. Shared pages count once per process, and very short peaks may be missed.
    """

    def __init__(self, root: int) -> None:
        self.peak = 0
        self._root = root
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._watch, daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, at: TracebackType | None) -> None:
        self._stopped.set()
        self._thread.join()

    def _watch(self) -> None:
        while not self._stopped.is_set():
            self.peak = max(self.peak, sum(_measure_rss(pid) for pid in list_process_tree(self._root)))
            self._stopped.wait(_SAMPLE_INTERVAL_S)


def measure_cpu_seconds(state: Path, root: int) -> dict[str, float]:
    """Return a server's CPU seconds so far by kind of process, given its state folder and root PID."""
    found = dict.fromkeys([*_KINDS.values(), "other"], 0.0)
    for pid in list_process_tree(root):
        found[_classify_process(pid)] += _measure_cpu(pid)
    for server, kind in (("postgres", "Postgres"), ("graph", "graph database")):
        for file in (state / server).glob("*.pid"):
            found[kind] += sum(_measure_cpu(pid) for pid in list_process_tree(int(file.read_text().split()[0])))
    return found


def _classify_process(pid: int) -> str:
    name = read_command_line(pid)
    return next((kind for prefix, kind in _KINDS.items() if name.startswith(prefix)), "other")


def _measure_cpu(pid: int) -> float:
    """Return the CPU seconds of a process and its finished children."""
    try:
        times = psutil.Process(pid).cpu_times()
    except psutil.Error:
        return 0.0
    return times.user + times.system + times.children_user + times.children_system


def _measure_rss(pid: int) -> int:
    try:
        return psutil.Process(pid).memory_info().rss
    except psutil.Error:
        return 0
