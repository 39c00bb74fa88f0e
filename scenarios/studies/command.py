"""Run a study in resumable batches and write its results."""

import os
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor
from multiprocessing import get_context, parent_process
from pathlib import Path
from threading import Thread

from pydantic import TypeAdapter

from scenarios.benchmarks.table import Figures, Progress
from scenarios.simulation.negmas import install_negmas
from scenarios.studies.batches import RoomResult, StudyBatch, run_batch
from scenarios.studies.results import Results, summarise_variant, write_results
from scenarios.studies.study import BASELINE, Study

ROOMS_PER_BATCH = 50
_ROWS = TypeAdapter(list[RoomResult])


def run_study(
    study: Study, folder: Path, *, workers: int | None, ray_address: str | None, negmas: Path
) -> dict[str, Figures]:
    """Run the batches that are missing from `folder`, then write the report there.

    Args:
        workers: The number of local processes. None uses one per core.
        ray_address: A Ray cluster to use instead of local processes.
        negmas: The virtual environment for NegMAS. It is created if a variant needs it.

    Returns:
        Summary metrics by variant.

    Raises:
        ValueError: The study is invalid or the run was interrupted.
    """
    if any(variant.negmas for variant in study.what_if.values()):
        install_negmas(negmas)
    try:
        results = _collect_results(study, folder / "batches", workers, ray_address, negmas)
    except (KeyboardInterrupt, BrokenExecutor) as error:
        raise ValueError("The study was interrupted. Run the same command again to resume.") from error
    write_results(folder, study, results)
    return {name: summarise_variant(rows, results[BASELINE]) for name, rows in results.items()}


def _collect_results(study: Study, cache: Path, workers: int | None, ray_address: str | None, negmas: Path) -> Results:
    cache.mkdir(parents=True, exist_ok=True)
    parts = [range(study.rooms)[start : start + ROOMS_PER_BATCH] for start in range(0, study.rooms, ROOMS_PER_BATCH)]
    fingerprints = {name: study.compute_fingerprint(name) for name in study.variants}
    batches = {
        cache / f"{fingerprints[name]}-{rooms.start}-{rooms.stop}.json": StudyBatch(study, name, rooms, negmas)
        for rooms in parts
        for name in study.variants
    }
    pending = {file: batch for file, batch in batches.items() if not file.exists()}
    started, rooms, steps = time.monotonic(), 0, 0
    with Progress(sys.stderr) as progress:
        progress.begin(len(pending))
        for file, rows in zip(pending, _run_batches(list(pending.values()), workers, ray_address), strict=True):
            file.with_suffix(".part").write_bytes(_ROWS.dump_json(rows))
            file.with_suffix(".part").replace(file)
            rooms, steps = rooms + len(rows), steps + sum(row.messages for row in rows)
            progress.step(pending[file].variant)
    seconds = time.monotonic() - started
    rate = f"{rooms / seconds:,.1f} rooms and {steps / seconds:,.0f} steps a second"
    print(f"Simulated {rooms} rooms: {rate} (a step is a position, ballot or move)", file=sys.stderr)
    results: dict[str, list[RoomResult]] = {name: [] for name in study.variants}
    for file, batch in batches.items():
        results[batch.variant] += _ROWS.validate_json(file.read_bytes())
    return results


def _run_batches(
    batches: Sequence[StudyBatch], workers: int | None, ray_address: str | None
) -> Iterator[list[RoomResult]]:
    """Yield each batch's results, in the order of `batches`."""
    if ray_address:
        from scenarios.studies.on_ray import run_batches_on_ray  # Ray takes a second to import

        yield from run_batches_on_ray(batches, ray_address)
    elif workers == 1:
        yield from map(run_batch, batches)
    else:
        with ProcessPoolExecutor(workers, get_context("spawn"), _exit_with_parent) as pool:
            yield from pool.map(run_batch, batches)


def _exit_with_parent() -> None:
    """Make a pool worker exit when its parent is killed, which it would otherwise outlive."""

    def watch() -> None:
        if (parent := parent_process()) is not None:
            parent.join()
            os._exit(1)

    Thread(target=watch, daemon=True).start()
