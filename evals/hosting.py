"""Compares the cost of twins in a shared host with that of one Ray actor for each. Needs Linux."""

import time
from collections.abc import Callable
from contextlib import suppress

import psutil

from evals.bench import Bench
from evals.prose import ProseGenerator
from evals.scale.load import ServerStopwatch, wait_until_idle
from evals.scale.rooms import hold_room
from evals.temporary_server import TemporaryServer, temporary_server
from parley.system.processes import list_process_tree
from scenarios.reporting import Figures, Progress

_PEOPLE = ("ana", "ben", "cleo", "dev", "eva")
_SHAPES = {"shared host": {}, "own actors": {"RAY__TWINS_PER_ACTOR": "1"}}
_SETTLE_S = 15  # for the processes that load after the start


def run(bench: Bench, _: Progress) -> tuple[dict[str, Figures], dict[str, dict[str, Figures]]]:
    """Return the figures of each shape. Only a server with own actors runs Ray's dashboard."""
    results: dict[str, Figures] = {}
    for shape, settings in _SHAPES.items():
        started = time.monotonic()
        with temporary_server(settings) as server:
            results[shape] = {"start_s": time.monotonic() - started, **_measure(server, ProseGenerator(bench.seed))}
    return results, {}


def _measure(server: TemporaryServer, prose: ProseGenerator) -> dict[str, float]:
    def introduce(person: str) -> None:
        server.api.chat(server.create_person(person), message=prose.make_tastes())

    def ask() -> None:
        server.api.chat(_PEOPLE[0], message=f"Do I like {prose.pick_dishes(1)[0]}?")

    introduce("first")
    time.sleep(_SETTLE_S)
    memory_mb, started = _measure_memory_mb(server), time.monotonic()
    for person in _PEOPLE:
        introduce(person)
    first_answer_s = (time.monotonic() - started) / len(_PEOPLE)
    server.api.put_project("club", title="Club", members=list(_PEOPLE))
    return {
        "MB_with_one_twin": memory_mb,
        "MB_per_twin": (_measure_memory_mb(server) - memory_mb) / len(_PEOPLE),
        "first_answer_s": first_answer_s,
        "question_cpu_ms": _measure_cpu_ms(server, ask, 50),
        "room_cpu_ms": _measure_cpu_ms(server, lambda: hold_room(server, "club", _PEOPLE, prose.pick_dishes(4)), 10),
    }


def _measure_memory_mb(server: TemporaryServer) -> float:
    """Sum the proportional set sizes, in which a shared page counts once."""
    total = 0
    for pid in list_process_tree(server.pid):
        with suppress(psutil.NoSuchProcess):
            total += psutil.Process(pid).memory_full_info().pss
    return total / 2**20


def _measure_cpu_ms(server: TemporaryServer, action: Callable[[], object], times: int) -> float:
    action()  # loads what it needs
    wait_until_idle(server)
    with ServerStopwatch(server) as stopwatch:
        for _ in range(times):
            action()
        wait_until_idle(server)
        return 1000 * stopwatch.read().cpu / times
