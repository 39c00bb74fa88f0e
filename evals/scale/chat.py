"""Latency and cost of chat questions against their rate, beside plain Mem0 searches behind the same Ray Serve proxy.

Sixteen members of a project each have a page of notes. Requests arrive at random times, whether or not the earlier
ones have been answered (an open loop), and a request's latency counts from the time at which it was due.
"""

import asyncio
import json
import random
import subprocess
import sys
import time
from collections.abc import Generator, Iterator, Sequence
from contextlib import contextmanager
from itertools import cycle, islice

import aiohttp
import numpy as np
import psutil

from evals.prose import ProseGenerator
from evals.scale import plain_mem0
from evals.scale.load import JsonRequest, ServerStopwatch, send_requests, wait_until_idle
from evals.temporary_server import TemporaryServer
from parley.settings import REPOSITORY
from parley.system.log import LOG_FILE
from parley.system.processes import list_process_tree

RATES = (5, 10, 15, 25, 40)
"""Offered requests a second."""

_PEOPLE = [f"asker{number}" for number in range(16)]
_WARM_UP = 48  # requests
_CHAT_S = 8
_PLAIN_S = 4
_IDLE_S = 4


def build_chat_request(person: str, message: str) -> JsonRequest:
    """Return the request that sends a person's message to their twin."""
    return "POST", f"/twin/{person}/chat?stream=false", {"session_id": "bench", "message": message}


def generate_questions(prose: ProseGenerator) -> Iterator[str]:
    """Yield questions about tastes and events. None is repeated, so no cache can answer them."""
    seen: set[str] = set()
    while True:
        question = prose.make_question()
        if question not in seen:
            seen.add(question)
            yield question


def measure_chat(server: TemporaryServer, seed: int) -> Iterator[tuple[int, dict[str, float]]]:
    """Yield each of `RATES` with its figures.

    `retrieval_p95_ms` is what the twins log. `chat_p95_ms` and `plain_p95_ms` are of whole requests. `chat_cpu_ms` and
    `plain_cpu_ms` are per request, of all processes less their idle use, and include the projections that follow.

    Raises:
        ValueError: The server does not run on Ray, or plain Mem0 did not start.
        aiohttp.ClientError: A request failed.
    """
    prose = ProseGenerator(seed)
    rng = random.Random(seed)
    uploads = [server.upload(server.create_person(uid), {"notes.md": _write_notes(prose)}) for uid in _PEOPLE]
    for upload in uploads:
        server.wait_for_upload(upload)
    server.call("PUT", "/projects/askers", json={"title": "Askers", "members": _PEOPLE})

    questions = generate_questions(prose)
    chats = map(build_chat_request, cycle(_PEOPLE), questions)
    searches = map(_build_plain_request, cycle(_PEOPLE), questions)
    with _serve_plain_mem0(server), (server.state / LOG_FILE).open() as log:
        send_requests(server, [*islice(chats, _WARM_UP), *islice(searches, _WARM_UP)])
        wait_until_idle(server, _PEOPLE)
        with ServerStopwatch(server.pid, server.state) as stopwatch:
            time.sleep(_IDLE_S)
            idle = stopwatch.read()
        log.read()

        for rate in RATES:
            figures: dict[str, float] = {}
            for name, requests, seconds in (("chat", chats, _CHAT_S), ("plain", searches, _PLAIN_S)):
                schedule = [(rng.uniform(0, seconds), request) for request in islice(requests, rate * seconds)]
                with ServerStopwatch(server.pid, server.state) as stopwatch:
                    latencies = asyncio.run(_time_requests(server.url, schedule))
                    figures[f"{name}_p95_ms"] = np.percentile(latencies, 95)
                    wait_until_idle(server)
                    used = stopwatch.read()
                figures[f"{name}_cpu_ms"] = 1000 * (used.cpu - used.wall * idle.cpu / idle.wall) / len(schedule)

            retrievals = [json.loads(line)["retrieval_ms"] for line in log if '"retrieval_ms"' in line]
            figures["retrieval_p95_ms"] = np.percentile(retrievals, 95)
            yield rate, {name: float(value) for name, value in figures.items()}


def _build_plain_request(person: str, message: str) -> JsonRequest:
    """Return the request that searches a person's memories with plain Mem0."""
    return "POST", f"{plain_mem0.ROUTE}/{person}", {"message": message}


async def _time_requests(url: str, schedule: Sequence[tuple[float, JsonRequest]]) -> list[float]:
    """Send each request after its delay in seconds, and return the latencies in milliseconds."""
    started = time.perf_counter()

    async def send(client: aiohttp.ClientSession, delay_s: float, request: JsonRequest) -> float:
        """Send a request when it is due, and return the milliseconds from then until its response is complete."""
        await asyncio.sleep(started + delay_s - time.perf_counter())
        method, path, body = request
        async with client.request(method, path, json=body) as response:
            await response.read()
        return 1000 * (time.perf_counter() - started - delay_s)

    # Beyond the client's 100 connections, requests queue here. That time counts too.
    async with aiohttp.ClientSession(url, raise_for_status=True) as client:
        return await asyncio.gather(*(send(client, delay_s, request) for delay_s, request in schedule))


@contextmanager
def _serve_plain_mem0(server: TemporaryServer) -> Generator[None]:
    """Serve plain Mem0 searches on the server's own Ray while the block runs.

    The raylet's command line has the cluster's address, and its environment Ray's options.
    """
    own = set(list_process_tree(server.pid))
    processes = (process for process in psutil.process_iter(["name"]) if process.pid in own)
    raylet = next((process for process in processes if process.info["name"] == "raylet"), None)
    if raylet is None:
        raise ValueError("this benchmark needs a server on Ray")
    address = next(flag.partition("=")[2] for flag in raylet.cmdline() if flag.startswith("--gcs-address="))

    command = [sys.executable, "-P", plain_mem0.__file__, address]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=REPOSITORY, env=raylet.environ(), stdin=pipe, stdout=pipe, text=True) as driver:
        if not any(line.strip() == plain_mem0.ROUTE for line in driver.stdout or ()):
            raise ValueError("plain Mem0 did not start")
        yield


def _write_notes(prose: ProseGenerator) -> bytes:
    """Generate a page of notes that ends with three tastes."""
    return f"{prose.make_document(1500)}{prose.make_tastes()}\n".encode()
