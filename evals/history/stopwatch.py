"""Measures the time that a server's work takes."""

import threading
import time
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import NamedTuple, Self

import psutil

from parley.system.processes import list_process_tree


class Elapsed(NamedTuple):
    """Wall-clock seconds, and CPU seconds of all the server's processes, including Ray and the databases."""

    wall: float
    cpu: float


class ServerStopwatch:
    """Measures a process, its descendants and the stores in the folder `state`, from the start of a `with` block.

    Ray ends idle workers, so each process is sampled every second. One that ends loses at most its last second.
    """

    def __init__(self, pid: int, state: Path) -> None:
        stores = (file for name in ("postgres", "graph") for file in (state / name).glob("*.pid"))
        self._roots = [pid, *(int(file.read_text().split()[0]) for file in stores)]
        self._cpu: dict[psutil.Process, float] = {}
        self._lock = threading.Lock()
        self._stopped = threading.Event()
        self._start = Elapsed(0, 0)

    def __enter__(self) -> Self:
        self._start = self._sample()
        threading.Thread(target=self._watch, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()

    def read(self) -> Elapsed:
        """Return the time used so far."""
        now = self._sample()
        return Elapsed(now.wall - self._start.wall, now.cpu - self._start.cpu)

    def _watch(self) -> None:
        """Take a sample every second until the stopwatch is stopped."""
        while not self._stopped.wait(1):
            self._sample()

    def _sample(self) -> Elapsed:
        """Update each process's CPU time, and return the clock with their sum, including processes that have ended."""
        with self._lock:
            for pid in chain(*map(list_process_tree, self._roots)):
                with suppress(psutil.Error):  # it has ended
                    process = psutil.Process(pid)
                    times = process.cpu_times()
                    self._cpu[process] = times.user + times.system
            return Elapsed(time.perf_counter(), sum(self._cpu.values()))
