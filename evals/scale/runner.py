"""Runs the parts of `evals scale`, first on a baseline checkout, if given, and then on the working tree."""

import multiprocessing
import os
import traceback
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack
from functools import cache

from evals.bench import Bench
from evals.faithfulness.report import Result
from evals.scale.chat import measure_chat
from evals.scale.imports import measure_import, measure_tokens
from evals.scale.load import print_progress
from evals.scale.recall import measure_recall
from evals.scale.rooms import measure_rooms
from evals.scale.studies import measure_studies
from evals.temporary_server import Installation, TemporaryServer, temporary_server
from scenarios.reporting import Figures, Progress

_SERVER_PARTS = ("chat", "import", "rooms")
PARTS = (*_SERVER_PARTS, "studies", "tokens", "locomo", "retrieval")
_LEAP_DAY = "0 0 29 2 *"
# The defaults, except that no scheduled maintenance falls into a measurement.
_SETTINGS = {"NOW": "", "STORES__RECONCILE": _LEAP_DAY, "INGESTION__NIGHTLY": _LEAP_DAY}


def run(bench: Bench, _: Progress) -> Result:
    """Return the figures by part, printing each as soon as it is known.

    A part that fails keeps its figures so far and gets `failed: 1`. The other parts still run.
    """
    checkouts = {"now": Installation()}
    if folder := bench.options["baseline"]:
        checkouts = {"baseline": Installation.from_checkout(folder), **checkouts}
    results: dict[str, dict[str, Figures]] = {}
    for name, checkout in checkouts.items():  # in a fresh process each, so that the second inherits nothing
        with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as process:
            results[name] = process.submit(measure_checkout, name, checkout, bench).result()
    return results.pop("now"), results


def has_failed(result: Result) -> bool:
    """Whether a part failed on either version."""
    return any("failed" in figures for parts in (result[0], *result[1].values()) for figures in parts.values())


def measure_checkout(name: str, checkout: Installation, bench: Bench) -> dict[str, Figures]:
    """Run the selected parts on one version. Those that time a server share one, until a part fails."""
    results: dict[str, Figures] = {}
    with ExitStack() as stack:

        @cache
        def get_server() -> TemporaryServer:
            stack.callback(get_server.cache_clear)
            return stack.enter_context(temporary_server(_SETTINGS, installation=checkout))

        for part in (each for each in PARTS if each in bench.options["only"]):
            if part not in _SERVER_PARTS:
                stack.close()
            title, results[part] = f"{name}, {part}", {}
            print_progress(f"{title}: starting at a load average of {os.getloadavg()[0]:.1f}")
            try:
                for figures in _measure_part(part, checkout, bench, get_server):
                    results[part].update(figures)
                    print_progress(f"{title}: " + ", ".join(f"{key} {value:.2f}" for key, value in figures.items()))
            except Exception as error:  # noqa: BLE001  the other parts' figures are worth having
                results[part]["failed"] = 1
                stack.__exit__(type(error), error, error.__traceback__)  # stops the server and keeps its logs
                print_progress(f"{title} failed: {''.join(traceback.format_exception_only(error))}")
    return results


def _measure_part(
    part: str, checkout: Installation, bench: Bench, get_server: Callable[[], TemporaryServer]
) -> Iterator[Mapping[str, float]]:
    sizes, seed = bench.options, bench.seed
    match part:
        case "chat":
            yield from measure_chat(get_server(), seed)
        case "import":
            yield from measure_import(get_server(), sizes["messages"], seed)
        case "rooms":
            yield from measure_rooms(get_server(), sizes["twins"], seed)
        case "studies":
            yield from measure_studies(checkout)
        case "tokens":
            yield measure_tokens(checkout, sizes["messages"], seed)
        case "locomo":
            yield measure_recall(checkout, bench.data, bench.limit)
        case "retrieval" if checkout == Installation():  # It runs in this process.
            from evals.scale.retrieval import measure_retrieval  # slow to import

            yield measure_retrieval(sizes["memories"], seed)
