"""Play the year on a single-process server, check its plan on every day, and then time reading that."""

import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import date, datetime, timedelta
from functools import partial
from pathlib import Path
from statistics import median
from zoneinfo import ZoneInfo

from evals.bench import Bench, print_progress
from evals.club_year.club import PLAN, ZONE, Club, OldClub
from evals.club_year.llm import ClubEndpoint
from evals.club_year.steps import Debate, Poll, Step, list_holding
from evals.club_year.story import list_steps
from evals.faithfulness.report import Result
from evals.temporary_server import temporary_server
from scenarios.reporting import Figures, Progress
from serving.auth.tokens import issue_local_token

_ROUNDS = 30
_READS = 5  # in each round, after the first
_PATIENCE_S = 1_800
_LEAP_DAY = "0 0 29 2 *"  # so that no scheduled job falls into a measurement
_SETTINGS = {
    "RAY__ADDRESS": "none",
    "AUTH__ISSUER": "local",
    "MODEL__NAME": "scripted",
    "SERVE__RATE_LIMIT_SCALE": "1000",
    "STORES__RECONCILE": _LEAP_DAY,
    "INGESTION__NIGHTLY": _LEAP_DAY,
    "INGESTION__PLAN_WATCH": _LEAP_DAY,
}

type _Steps = Sequence[tuple[date, Step]]


def run(bench: Bench, _: Progress) -> Result:
    """Return this checkout's figures, and those of 0.6.0 if it is given. Raises ValueError if a step is refused."""
    steps = _shorten(list_steps(), bench.options["decisions"])
    with ExitStack() as stack:
        clubs = {"parley": _start_club(stack, steps[0][0])}
        if checkout := bench.options["baseline"]:
            clubs["0.6.0"] = _start_club(stack, steps[0][0], checkout)

        with ThreadPoolExecutor() as threads:
            lines = list(threads.map(partial(_play, steps), clubs, clubs.values()))
        readings = _time_reading(list(clubs.values()))

    figures: dict[str, dict[str, Figures]] = {}
    old_ms, old_first_ms = readings[-1]
    for name, counts, (ms, first_ms) in zip(clubs, lines, readings, strict=True):
        figures[name] = {"lines": counts, "reading": {"ms": ms, "first_ms": first_ms}}
        if checkout:
            figures[name]["reading"] |= {"ratio": ms / old_ms, "first_ratio": first_ms / old_first_ms}
    return figures.pop("parley"), figures


def has_failed(result: Result) -> bool:
    """Return whether any line of this checkout's plan was wrong."""
    lines = result[0]["lines"]
    return bool(lines["hold_wrongly"] or lines["gone_wrongly"])


def _shorten(steps: _Steps, decisions: int) -> _Steps:
    """Return the steps before the decision that would be one too many."""
    places = [place for place, (_, step) in enumerate(steps) if isinstance(step, Debate | Poll)]
    return steps[: places[decisions]] if decisions < len(places) else steps


def _start_club(stack: ExitStack, first_day: date, old_checkout: Path | None = None) -> Club:
    """Found the club on a new server, which runs as long as the `stack`."""
    llm = stack.enter_context(ClubEndpoint(knows_lifetimes=old_checkout is None))
    settings = _SETTINGS | {"NOW": _at_hour(first_day, 9).isoformat()}
    server = temporary_server(settings, endpoint=llm.environment, checkout=old_checkout, has_moving_clock=True)
    club = (OldClub if old_checkout else Club)(stack.enter_context(server), llm)
    club.found()
    return club


def _play(steps: _Steps, name: str, club: Club) -> Figures:
    """Take each day's steps from noon, and check the plan in the afternoon. Each wrong line counts once."""
    faults: dict[str, set[str]] = {"hold_wrongly": set(), "gone_wrongly": set()}
    day = steps[0][0]
    while day <= steps[-1][0]:
        for minute, step in enumerate(step for on, step in steps if on == day):
            club.server.set_clock(_at_hour(day, 12) + timedelta(minutes=minute))
            club.play(step)

        club.server.set_clock(_at_hour(day, 15))
        for (fault, known), found in zip(faults.items(), club.agreed.compare(club.send("GET", PLAN), day), strict=True):
            for text in sorted(set(found) - known):
                print_progress(f"{name}, {day}, {fault.replace('_', ' ')}: {text}")
            known.update(found)
        if day.day == 1:
            print_progress(f"{name} has reached {day:%B}")
        day += timedelta(days=1)

    counts = {fault: len(texts) for fault, texts in faults.items()}
    return {**counts, "hold_at_the_end": len(list_holding(club.send("GET", PLAN))), "from_rooms": club.rooms}


def _time_reading(clubs: Sequence[Club]) -> list[tuple[float, float]]:
    """Return the median milliseconds of a read on each server, and of the first after a task is opened or finished.

    The servers take turns, so that the machine's load weighs on all alike.
    """
    tasks = []
    for club in clubs:
        operator = issue_local_token(club.server.state, "bench", operator=True)
        club.server.api.http.headers["Authorization"] = f"Bearer {operator}"
        club.server.wait_for_jobs(_PATIENCE_S)
        tasks.append(club.send("GET", PLAN)["tasks"][-1:])

    first: list[list[float]] = [[] for _ in clubs]
    later: list[list[float]] = [[] for _ in clubs]
    for number in range(_ROUNDS):
        for club, marked, times in zip(clubs, tasks, first, strict=True):
            for task in marked:
                club.mark_task(task["id"], is_done=task["is_done"] == bool(number % 2))
            times.append(_time_read(club))
            club.server.wait_for_projections()
        for _ in range(_READS):
            for club, times in zip(clubs, later, strict=True):
                times.append(_time_read(club))
    return [(median(warm), median(cold)) for warm, cold in zip(later, first, strict=True)]


def _time_read(club: Club) -> float:
    """Return the milliseconds in which the plan arrives."""
    started = time.perf_counter()
    club.request("GET", PLAN)
    return 1000 * (time.perf_counter() - started)


def _at_hour(day: date, hour: int) -> datetime:
    return datetime(day.year, day.month, day.day, hour, tzinfo=ZoneInfo(ZONE))
