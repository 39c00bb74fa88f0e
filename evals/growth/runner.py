"""Runs `evals growth`: the tours in a fresh project, and again after it has aged."""

import inspect
import re
import threading
import traceback
from collections.abc import Callable, Generator, Mapping, Sequence
from contextlib import closing, contextmanager
from functools import partial
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import httpx

from evals.bench import Bench, print_progress
from evals.faithfulness.report import Result
from evals.growth.history import age_project, found_project
from evals.growth.meter import Meter, Usage, configure_postgres
from evals.growth.report import print_statements, summarise_samples
from evals.growth.stepped import stepped_server
from evals.growth.team import PEOPLE, Team
from evals.growth.tours import TOURS, everyday
from evals.prose import ProseGenerator
from evals.temporary_server import temporary_server
from scenarios.reporting import Figures, Progress

type Tour = Callable[[Team], None]

_TIMEOUT_S = 7_200
_LEAP_DAY = "0 0 29 2 *"  # so that no scheduled job falls into a measurement
_SETTINGS = {
    "NOW": "",
    "STORES__RECONCILE": _LEAP_DAY,
    "INGESTION__NIGHTLY": _LEAP_DAY,
    "INGESTION__PLAN_WATCH": _LEAP_DAY,
    "ERASURE__REWRITE_AFTER_S": "3600",  # The purge rewrites the stores' files, so it is known to grow.
    "INGESTION__VALUES_DELAY_S": "86400",  # or its job would count for whichever visit comes a minute later
    "SERVE__RATE_LIMIT_SCALE": "1000",
    "CONNECTORS__ICAL__NETWORKS": "127.0.0.0/8",
    "WEBHOOKS__NETWORKS": "127.0.0.0/8",
}
_CALENDAR = b"""BEGIN:VCALENDAR
VERSION:2.0
BEGIN:VEVENT
UID:run
SUMMARY:Run
DTSTART:20250106T050000Z
DTEND:20250106T060000Z
RRULE:FREQ=WEEKLY
END:VEVENT
END:VCALENDAR
"""


def run(bench: Bench, _: Progress) -> Result:
    """Return the figures by visit, such as `fresh_rows` and `aged_rows`. A tour that fails has `failed: 1`."""
    options = bench.options
    is_stepped = options["stepped"]
    tours = list(dict.fromkeys(map(find_tour, options["only"]))) or TOURS
    has_sign_in = tours != [everyday]
    settings = _SETTINGS | ({"AUTH__ISSUER": "local"} if has_sign_in else {})

    with (
        stepped_server(settings) if is_stepped else _live_server(settings) as (url, state, meter),
        closing(meter),
        httpx.Client(base_url=url, timeout=_TIMEOUT_S) as http,
        _serve_calendar() as site,
    ):
        reads = 1 if is_stepped else 5
        team = Team(http, meter, state if has_sign_in else None, site, ProseGenerator(bench.seed), reads)
        sizes = options["rooms"], options["messages"], options["memories"]
        age = partial(age_project, team, *sizes, at_once=1 if is_stepped else 6)

        found_project(team, 2 * options["repeats"])
        if options["twice"]:
            age()
        fresh, failed = _take_tours(team, tours, options["repeats"])
        age()
        aged, failed_later = _take_tours(team, tours, options["repeats"])

    figures: dict[str, Figures] = {name: {"failed": 1} for name in failed + failed_later}
    for name in fresh:
        if name not in aged:
            continue
        figures[name] = summarise_samples("fresh", fresh[name]) | summarise_samples("aged", aged[name])
        if options["statements"]:
            print_statements(name, fresh[name][-1], aged[name][-1])
    return figures, {}


def has_failed(result: Result) -> bool:
    """Return whether a tour failed."""
    return any("failed" in figures for figures in result[0].values())


def find_tour(name: str) -> Tour:
    """Return the tour with this name, or the first that visits this operation. Raises ValueError if there is none."""
    for tour in TOURS:
        if name == tour.__name__ or re.search(rf'(?<!call\()"{re.escape(name)}[":]', inspect.getsource(tour)):
            return tour
    raise ValueError(f"{name!r} is neither a visit nor one of {', '.join(tour.__name__ for tour in TOURS)}.")


def _take_tours(team: Team, tours: Sequence[Tour], repeats: int) -> tuple[dict[str, list[Usage]], list[str]]:
    """Take each tour `repeats` times. Return the samples by visit, and the names of the tours that failed."""
    team.samples.clear()
    team.meter.vacuum()
    team.samples["idle"].append(team.meter.measure_idle())

    failed = []
    for tour in tours:
        print_progress(f"tour: {tour.__name__}")
        try:
            for _ in range(repeats):
                for uid in PEOPLE:  # An erasure may have unloaded their twin.
                    team.call("get_profile", by=uid)
                tour(team)
        except (ValueError, LookupError, httpx.HTTPError) as error:
            traceback.print_exception(error, limit=2)
            failed.append(tour.__name__)
    return dict(team.samples), failed


@contextmanager
def _live_server(settings: Mapping[str, str]) -> Generator[tuple[str, Path, Meter]]:
    """Run an ordinary server whose Postgres counts statements, and yield its URL, state folder and meter."""
    with temporary_server(settings) as server:
        server.stop()
        configure_postgres(server.state, shared_preload_libraries="pg_stat_statements")
        server.start()
        yield server.url, server.state, Meter(server.state, server.pid)


class _CalendarHandler(BaseHTTPRequestHandler):
    """Answers every GET with the same calendar."""

    def do_GET(self) -> None:
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(_CALENDAR)


@contextmanager
def _serve_calendar() -> Generator[str]:
    """Serve a small calendar on a local port, and yield its URL."""
    with HTTPServer(("127.0.0.1", 0), _CalendarHandler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()
