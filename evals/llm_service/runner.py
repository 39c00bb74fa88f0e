"""Measure the same actions on two checkouts, each with default settings and a scripted service of its own."""

import time
from collections import Counter
from collections.abc import Generator, Mapping
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import ExitStack, contextmanager

import psycopg

from evals.bench import Bench
from evals.faithfulness.report import Result
from evals.llm_service.actions import TimedAction, prepare_ballot, prepare_chat, prepare_import, prepare_rooms
from evals.llm_service.endpoint import INSTANT, ScriptedService, ServiceConditions
from evals.llm_service.script import answer_request
from evals.scale.load import fetch_status, print_progress
from evals.temporary_server import Installation, TemporaryServer, temporary_server, wait_until
from memory.embedded_postgres import DATABASE, USER
from scenarios.reporting import Figures, Progress

_TIMED_PARTS = {"ballot": prepare_ballot, "chat": prepare_chat, "import": prepare_import}
PARTS = (*_TIMED_PARTS, "rooms")

_OVERLOADED = ServiceConditions(is_congested=True, tokens_per_minute=30_000, error_rate=0.02)
_QUIET_S, _PROGRESS_EVERY_S = 5, 30
_LEAP_DAY = "0 0 29 2 *"
# The defaults, except that no scheduled maintenance falls into a measurement.
_SETTINGS = {"NOW": "", "INGESTION__ENTITIES": "true", "STORES__RECONCILE": _LEAP_DAY, "INGESTION__NIGHTLY": _LEAP_DAY}
_PENDING_JOBS = """SELECT 1 FROM procrastinate_jobs
WHERE status IN ('todo', 'doing') AND coalesce(scheduled_at, now()) < now() + interval '2 minutes'"""


class MeasuredServer:
    """One checkout's server and service, and its `figures` by part."""

    def __init__(self, name: str, server: TemporaryServer, service: ScriptedService) -> None:
        self.name, self.server, self.service = name, server, service
        self.figures: dict[str, Figures] = {}

    def measure(self, part: str, action: TimedAction, conditions: ServiceConditions) -> None:
        """Record an action's figures, with the calls that follow it in the background. Raises ValueError."""
        self.service.reset(conditions)
        figures = action()
        self.wait_until_quiet()
        self.figures[part] = {**figures, **self.count_usage()}
        self.service.reset(INSTANT)
        self.print_figures(part, self.figures[part])

    def count_usage(self) -> dict[str, int]:
        """Return the current measurement's tokens, its calls and tokens by job, and its refusals by status."""
        usage = Counter(tokens=0)
        for job, read, written in self.service.calls:
            usage.update({"tokens": read + written, f"{job}: calls": 1, f"{job}: in": read, f"{job}: out": written})
        return {**usage, **{f"HTTP {status}": count for status, count in self.service.refusals.items()}}

    def print_figures(self, title: str, figures: Mapping[str, float | None]) -> None:
        """Print figures as a line of progress."""
        print_progress(f"{self.name}, {title}: " + ", ".join(f"{name} {value:g}" for name, value in figures.items()))

    def wait_until_quiet(self) -> None:
        """Wait until no call runs, no job is due soon and the projections have caught up."""
        busy_at = time.monotonic()

        def is_quiet() -> bool:
            nonlocal busy_at
            _require_answers(self.service)
            if postgres.execute(_PENDING_JOBS).fetchone() or fetch_status(self.server, "/healthz")["lag"]["rows"]:
                busy_at = time.monotonic()
            return time.monotonic() > max(busy_at, self.service.busy_until) + _QUIET_S

        # `server.conninfo` refuses another version's data. The fifth line of this file is the socket's folder.
        sockets = (self.server.state / "postgres" / "data" / "postmaster.pid").read_text().splitlines()[4]
        with psycopg.connect(host=sockets, user=USER, dbname=DATABASE, autocommit=True) as postgres:
            wait_until(is_quiet, "the background work ends", 1)


def run(bench: Bench, _: Progress) -> Result:
    """Return the figures by part. Raises ValueError for a wrong outcome, or a prompt that the script does not know."""
    options, installations = bench.options, {"now": Installation()}
    if folder := options["baseline"]:
        installations["baseline"] = Installation.from_checkout(folder)
    with ExitStack() as stack:
        servers = [stack.enter_context(_start_server(*each, bench)) for each in installations.items()]
        _measure_in_turn(servers, [part for part in _TIMED_PARTS if part in options["only"]])
        if "rooms" in options["only"]:
            _measure_rooms(servers, options["rooms"], options["at_once"])
    return servers[0].figures, {each.name: each.figures for each in servers[1:]}


def _measure_in_turn(servers: list[MeasuredServer], parts: list[str]) -> None:
    """Only one server works at a time. Other people do the same first, so that no start-up is timed."""
    for measured in servers:
        actions = {}
        for part in parts:
            print_progress(f"{measured.name}, {part}: warming up")
            _TIMED_PARTS[part](measured.server, f"warm-{part}")()
            actions[part] = _TIMED_PARTS[part](measured.server, part)
        measured.wait_until_quiet()
        for part, action in actions.items():
            measured.measure(part, action, ServiceConditions())


def _measure_rooms(servers: list[MeasuredServer], rooms: int, at_once: int) -> None:
    """The servers mostly wait, so they run side by side."""
    print_progress(f"creating the people of {rooms} rooms")
    actions = {each: prepare_rooms(each.server, "room", rooms, at_once) for each in servers}
    for each in servers:
        each.wait_until_quiet()
    with ThreadPoolExecutor() as threads:
        runs = {threads.submit(each.measure, "rooms", action, _OVERLOADED): each for each, action in actions.items()}
        while running := wait(runs, _PROGRESS_EVERY_S).not_done:
            for future in running:
                runs[future].print_figures("rooms so far", runs[future].count_usage())
    for future in runs:
        future.result()


@contextmanager
def _start_server(name: str, installation: Installation, bench: Bench) -> Generator[MeasuredServer]:
    print_progress(f"{name}: starting {installation.folder}")
    settings = _SETTINGS if bench.options["ray"] else _SETTINGS | {"RAY__ADDRESS": "none"}
    with (
        ScriptedService(answer_request, bench.seed) as service,
        temporary_server(settings, installation=installation, endpoint=service.environment) as server,
    ):
        try:
            yield MeasuredServer(name, server, service)
        finally:
            _require_answers(service)  # it explains any other failure


def _require_answers(service: ScriptedService) -> None:
    if service.unanswered:
        raise ValueError(f"Extend evals/llm_service/script.py, which could not answer: {service.unanswered[0]}")
