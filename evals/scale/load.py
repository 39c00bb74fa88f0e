"""Puts load on a server and measures its cost. The client uses little CPU, because it shares the machine."""

import asyncio
import threading
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple, Self

import aiohttp
import psutil

from evals.bench import print_progress
from evals.temporary_server import TemporaryServer, wait_until
from parley.system.processes import list_process_tree

type JsonRequest = tuple[str, str, object]
"""A method, a path and a JSON body."""

TIMEOUT_S = 7_200
_LEAP_DAY = "0 0 29 2 *"
WITHOUT_MAINTENANCE = {"NOW": "", "STORES__RECONCILE": _LEAP_DAY, "INGESTION__NIGHTLY": _LEAP_DAY}
"""The default settings, except that no scheduled job falls into a measurement."""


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


def send_requests(server: TemporaryServer, requests: Iterable[JsonRequest], at_once: int = 8) -> list[Any]:
    """Send requests concurrently and return their JSON responses in order of arrival.

    Raises:
        ValueError: A request failed or timed out.
    """
    try:
        return asyncio.run(_send_requests(server.url, iter(requests), at_once))
    except (aiohttp.ClientError, TimeoutError) as cause:
        raise ValueError(f"the server did not answer: {cause}") from cause


async def _send_requests(url: str, requests: Iterator[JsonRequest], at_once: int) -> list[Any]:
    """Send the requests, `at_once` at a time, and return their JSON responses in order of arrival."""
    responses: list[Any] = []

    async def work(client: aiohttp.ClientSession) -> None:
        """Send one request after another, until the shared iterator is exhausted."""
        for method, path, body in requests:
            async with client.request(method, path, json=body) as response:
                responses.append(await response.json())

    async with aiohttp.ClientSession(url, raise_for_status=True) as client:
        await asyncio.gather(*(work(client) for _ in range(at_once)))
    return responses


def fetch_status(server: TemporaryServer, path: str) -> Any:
    """GET a JSON body, retrying while an overloaded server fails to answer. Raises ValueError after ten tries."""
    for _ in range(9):
        try:
            return server.call("GET", path)
        except ValueError as error:
            print_progress(f"retrying: {error}")
            time.sleep(2)
    return server.call("GET", path)


def wait_until_idle(server: TemporaryServer, people: Iterable[str] = ()) -> None:
    """Wait until entities are extracted from the texts of `people`, and all projections have caught up."""
    for uid in people:
        path = f"/people/{uid}/ingestion?limit=0"
        wait_until(
            lambda path=path: not fetch_status(server, path)["names_waiting"], "entities are found", 0.5, TIMEOUT_S
        )
    wait_until(lambda: not fetch_status(server, "/healthz")["lag"]["rows"], "the projections catch up", 0.5, TIMEOUT_S)
