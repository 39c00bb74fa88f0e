"""An HTTP load generator that uses little CPU, because it shares the machine with the server."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any

import aiohttp
import numpy as np

type Job = Callable[[aiohttp.ClientSession, int], Awaitable[object]]
"""One timed operation. Takes the HTTP session and the job's index, from 0."""


@dataclass(frozen=True)
class Timing:
    """The duration of each job and of the whole run, in seconds."""

    durations: Sequence[float]
    seconds: float

    @property
    def rate(self) -> float:
        """Jobs per second."""
        return len(self.durations) / self.seconds

    def percentile_ms(self, percentile: float) -> float:
        """Return a percentile (0 to 100) of the job durations, in milliseconds."""
        return 1000 * float(np.percentile(self.durations, percentile))


def run_load(url: str, job: Job, count: int, *, at_once: int = 1, every_s: float = 0.0) -> Timing:
    """Run a job `count` times against the server at `url`, and time it.

    Args:
        at_once: The maximum number of concurrent jobs.
        every_s: Seconds between scheduled job starts. With 0, jobs start as soon as possible.

    Raises:
        ValueError: A request failed or timed out.
    """
    try:
        return asyncio.run(_run_load(url, job, count, at_once, every_s))
    except (aiohttp.ClientError, TimeoutError) as cause:
        raise ValueError(f"the server did not answer: {cause}") from cause


async def _run_load(url: str, job: Job, count: int, at_once: int, every_s: float) -> Timing:
    numbers, durations, started = iter(range(count)), list[float](), time.perf_counter()

    async def work(client: aiohttp.ClientSession) -> None:
        for number in numbers:
            await asyncio.sleep(max(0, started + number * every_s - time.perf_counter()))
            sent = time.perf_counter()
            await job(client, number)
            durations.append(time.perf_counter() - sent)

    async with aiohttp.ClientSession(url, connector=aiohttp.TCPConnector(limit=0), raise_for_status=True) as client:
        await asyncio.gather(*(work(client) for _ in range(at_once)))
    return Timing(durations, time.perf_counter() - started)


async def request_json(client: aiohttp.ClientSession, method: str, path: str, body: object = None) -> Any:
    """Send a request with an optional JSON body, and return the decoded response."""
    async with client.request(method, path, json=body) as response:
        return await response.json()
