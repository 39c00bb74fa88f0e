"""Puts load on a server and measures its cost. The client uses little CPU, because it shares the machine."""

import asyncio
import sys
import time
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

import aiohttp

from scenarios.benchmarks.ingestion.footprint import measure_cpu_seconds
from scenarios.benchmarks.server import BenchServer, wait_until

type JsonRequest = tuple[str, str, object]
"""A method, a path and a JSON body."""

TIMEOUT_S = 7_200


class Elapsed(NamedTuple):
    """Wall-clock seconds, and CPU seconds of all the server's processes, including Ray and the databases."""

    wall: float
    cpu: float


class ServerStopwatch:
    """Measures a server from the moment of its own creation."""

    def __init__(self, server: BenchServer) -> None:
        self._server = server
        self._start = self._sample()

    def read(self) -> Elapsed:
        """Return the time used so far."""
        now = self._sample()
        return Elapsed(now.wall - self._start.wall, now.cpu - self._start.cpu)

    def _sample(self) -> Elapsed:
        return Elapsed(time.perf_counter(), sum(measure_cpu_seconds(self._server.state, self._server.pid).values()))


def print_progress(text: str) -> None:
    """Print a line with the time of day to stderr."""
    print(time.strftime("%H:%M:%S"), text, file=sys.stderr, flush=True)


def send_requests(server: BenchServer, requests: Iterable[JsonRequest], at_once: int = 8) -> list[Any]:
    """Send requests concurrently and return their JSON responses in order of arrival.

    Raises:
        ValueError: A request failed or timed out.
    """
    try:
        return asyncio.run(_send_requests(server.url, iter(requests), at_once))
    except (aiohttp.ClientError, TimeoutError) as cause:
        raise ValueError(f"the server did not answer: {cause}") from cause


async def _send_requests(url: str, requests: Iterator[JsonRequest], at_once: int) -> list[Any]:
    responses: list[Any] = []

    async def work(client: aiohttp.ClientSession) -> None:
        for method, path, body in requests:
            async with client.request(method, path, json=body) as response:
                responses.append(await response.json())

    async with aiohttp.ClientSession(url, raise_for_status=True) as client:
        await asyncio.gather(*(work(client) for _ in range(at_once)))
    return responses


def wait_until_idle(server: BenchServer, people: Iterable[str] = ()) -> None:
    """Wait until entities are extracted from the texts of `people`, and all projections have caught up."""
    for uid in people:
        path = f"/people/{uid}/ingestion"
        wait_until(lambda path=path: not server.call("GET", path)["names_waiting"], "entity extraction", 2, TIMEOUT_S)
    wait_until(lambda: not server.call("GET", "/healthz")["lag"]["rows"], "the projections catch up", 0.5, TIMEOUT_S)
