"""Chat and room latency for sixteen people with one page of notes each."""

import asyncio
import random
import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

import aiohttp
import numpy as np

from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.client import Problem
from parley.clock import SystemClock
from parley.identity import room_address
from scenarios.benchmarks.charts import Point
from scenarios.benchmarks.ingestion.prose import ProseGenerator
from scenarios.benchmarks.scale.load import Job, Timing, request_json, run_load
from scenarios.benchmarks.server import BenchServer
from scenarios.consent import opt_in

PEOPLE = [f"p{number}" for number in range(16)]
_PROJECT = "club"


@dataclass
class ScaleResults:
    """The results for one commit, keyed like `report.ROWS` and `report.CHARTS`."""

    figures: dict[str, float] = field(default_factory=dict[str, float])
    curves: dict[str, list[Point]] = field(default_factory=dict[str, list[Point]])


def make_chat_job(people: Sequence[str], prose: ProseGenerator) -> Job:
    """Return a job in which the people take turns asking their twins a newly generated question."""

    async def chat(client: aiohttp.ClientSession, number: int) -> None:
        body = {"session_id": "bench", "message": prose.make_question()}
        await request_json(client, "POST", f"/twin/{people[number % len(people)]}/chat?stream=false", body)

    return chat


def time_gets(server: BenchServer) -> tuple[Timing, Timing]:
    """Time a GET that runs one Postgres query. Return the timings at concurrency 1 and 8."""

    async def get(client: aiohttp.ClientSession, _: int) -> None:
        await request_json(client, "GET", "/dead-letters")

    run_load(server.url, get, 50, at_once=8)
    return run_load(server.url, get, 150), run_load(server.url, get, 800, at_once=8)


class _Subscription(NamedTuple):
    """When a room's stream was opened and when each event version arrived, in Unix seconds."""

    room: str
    since: float
    at: dict[int, float]


async def _measure_event_delays(conninfo: str, watched: Sequence[_Subscription]) -> list[float]:
    """Return the seconds from each event's journal write to its arrival at the subscriber."""
    postgres = Postgres(conninfo)  # not opened: that would migrate an earlier commit's tables
    try:
        return [
            stream.at[event.version] - event.recorded_at.timestamp()
            for stream in watched
            for event in await PostgresJournal(postgres, SystemClock()).read(room_address(stream.room))
            if event.version in stream.at and event.recorded_at.timestamp() > stream.since
        ]
    finally:
        await postgres.close()


class GroupBenchmark:
    """Sets up the people and their project on a server. Each method adds its figures to `results`."""

    def __init__(self, server: BenchServer, seed: int, results: ScaleResults) -> None:
        self._server, self._prose, self._rng = server, ProseGenerator(seed), random.Random(seed)
        self._figures, self._curves = results.figures, results.curves
        for upload in [
            server.upload(server.create_person(uid), {"notes.md": self._generate_notes()}) for uid in PEOPLE
        ]:
            server.wait_for_upload(upload)
        server.api.put_project(_PROJECT, title="Club", members=PEOPLE)

    def _generate_notes(self) -> bytes:
        loved, liked, disliked = self._prose.pick_dishes(3)
        return f"{self._prose.make_document(1500)}I love {loved}. I like {liked}. I don't like {disliked}.\n".encode()

    def measure_start(self) -> None:
        """Restart the server; time the first answer, and then the first answer of each sleeping twin."""
        self._server.stop()
        started = time.perf_counter()
        self._server.start()
        run_load(self._server.url, make_chat_job(PEOPLE, self._prose), 1)
        self._figures["start"] = time.perf_counter() - started
        self._server.wait_for_projections()
        self._figures["waking"] = run_load(
            self._server.url, make_chat_job(PEOPLE[1:], self._prose), len(PEOPLE) - 1
        ).percentile_ms(95)

    def measure_gets(self) -> None:
        """Measure the median latency and the throughput of a simple GET."""
        alone, together = time_gets(self._server)
        self._figures |= {"get": alone.percentile_ms(50), "gets": together.rate}

    def measure_answers(self) -> None:
        """Measure chat latency and throughput with 1, 4 and 16 concurrent users."""
        timings = {
            n: run_load(self._server.url, make_chat_job(PEOPLE, self._prose), 16 + 4 * n, at_once=n) for n in (1, 4, 16)
        }
        self._figures |= {"answer": timings[1].percentile_ms(50), "answers": timings[16].rate}
        self._curves["latency"] = [(at_once, timing.percentile_ms(95)) for at_once, timing in timings.items()]

    def measure_rooms(self) -> None:
        """Measure the time to a verdict by room size, rooms per minute, and the delay of streamed events."""
        self._opt_in()
        url, streams = self._server.url, list[_Subscription]()
        run_load(url, self._make_room_job(len(PEOPLE), []), 1)
        by_size = {size: run_load(url, self._make_room_job(size, streams), 3) for size in (2, 5, 12)}
        self._curves["room"] = [(size, timing.percentile_ms(50) / 1000) for size, timing in by_size.items()]
        self._server.wait_for_projections()
        self._figures["rooms"] = 60 * run_load(url, self._make_room_job(5, []), 12, at_once=4).rate
        self._figures["event"] = 1000 * float(
            np.percentile(asyncio.run(_measure_event_delays(self._server.conninfo, streams)), 95)
        )

    def _opt_in(self) -> None:
        """Open rooms do the most work. In a commit without the route, every room is open."""
        try:
            for uid in PEOPLE:
                opt_in(self._server.api, uid, _PROJECT)
        except Problem as problem:
            if problem.status != 404:
                raise
        self._server.wait_for_projections()

    def _make_room_job(self, size: int, watched: list[_Subscription]) -> Job:
        """Return a job that opens a room and follows its event stream to the end."""

        async def decide(client: aiohttp.ClientSession, _: int) -> None:
            issue = {"name": "Dinner", "options": [{"label": dish} for dish in self._prose.pick_dishes(4)]}
            body = {"question": "What shall we eat?", "participants": self._rng.sample(PEOPLE, size)}
            room = (await request_json(client, "POST", "/rooms", {**body, "project": _PROJECT, "issues": [issue]}))[
                "room_id"
            ]
            async with client.get(f"/rooms/{room}/events") as events:
                watching, times = time.time(), dict[int, float]()
                async for piece in events.content.iter_any():
                    times |= {int(line[4:]): time.time() for line in piece.split(b"\n") if line.startswith(b"id: ")}
            watched.append(_Subscription(room, watching, times))

        return decide
