"""Run a study in resumable batches and write its results."""

import asyncio
import os
import sys
import time
from collections.abc import Generator, Mapping
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor, ThreadPoolExecutor, as_completed
from contextlib import closing
from multiprocessing import get_context, parent_process
from pathlib import Path
from threading import Thread

from parley.settings import PROVIDER_FIELDS, Settings, load_settings
from scenarios.reporting import Progress
from scenarios.studies.batches import FinishedBatch, StudyBatch, run_batch
from scenarios.studies.condition import StudyCondition
from scenarios.studies.responses import ResponseFolder
from scenarios.studies.results import SavedBatch, StudyResults, save_batch, write_results
from scenarios.studies.study import Study

ROOMS_PER_BATCH = 50
LLM_ROOMS_PER_BATCH = 5

type _FinishedBatches = Generator[tuple[Path, FinishedBatch]]


def run_study(
    study: Study,
    out: Path | str,
    *,
    workers: int | None = 1,
    ray_address: str | None = None,
    cache: Path | str | None = None,
) -> StudyResults:
    """Run the batches that are missing from the folder `out`, then write the tables and the report there.

    Args:
        workers: The number of local processes. 1 runs in this process, and None uses one per core.
        ray_address: A Ray cluster to use instead of local processes.
        cache: The folder for LLM responses, which studies may share. By default `out/responses`.

    Raises:
        ValueError: The study is invalid, a plugin or the LLM failed, or the run was interrupted.
    """
    folder = Path(out)
    conditions = [(arm, condition) for arm in study.list_arms() for condition in arm.conditions]
    if (ray_address or workers != 1) and any(_uses_main_module(condition) for _, condition in conditions):
        raise ValueError("Other processes cannot import plugins from a script or notebook. Move them to a module.")
    settings = _load_llm_settings() if any(condition.llm for _, condition in conditions) else None

    saved: list[SavedBatch] = []
    pending: dict[Path, StudyBatch] = {}
    for arm, condition in conditions:
        for path, rooms in _split_rooms(condition, range(study.rooms), folder / "batches").items():
            saved.append(SavedBatch(arm, condition.seed, path))
            if not path.exists() or _uses_main_module(condition):
                pending[path] = StudyBatch(arm.label, condition, rooms, settings)

    responses = ResponseFolder(Path(cache or folder / "responses").resolve())
    try:
        _save_batches(pending, _run_batches(pending, responses, workers, ray_address))
    except (KeyboardInterrupt, BrokenExecutor) as error:
        raise ValueError("The study was interrupted. Run the same command again to resume.") from error
    return write_results(folder, study, saved)


def _uses_main_module(condition: StudyCondition) -> bool:
    """Return whether a plugin is defined in the running script or notebook.

    Such code can be neither fingerprinted nor imported elsewhere.
    """
    return any(path.startswith("__main__:") for path in condition.import_paths)


def _load_llm_settings() -> Settings:
    """Load only the LLM's settings. They are sent to the workers, so all other secrets are left out."""
    own = load_settings()
    return Settings.model_construct(
        model=own.model, gemini=own.gemini, **{name: getattr(own, name) for name in PROVIDER_FIELDS}
    )


def _split_rooms(condition: StudyCondition, rooms: range, folder: Path) -> dict[Path, range]:
    """Split room numbers into batches, keyed by the file in `folder` that each is saved to."""
    size = LLM_ROOMS_PER_BATCH if condition.llm else ROOMS_PER_BATCH
    fingerprint = condition.compute_fingerprint()
    parts = (rooms[start : start + size] for start in rooms[::size])
    return {folder / f"{fingerprint}-{part.start}-{part.stop}.zip": part for part in parts}


def _save_batches(pending: Mapping[Path, StudyBatch], finished: _FinishedBatches) -> None:
    """Save each batch as it finishes, and print the progress and the final speed."""
    started = time.monotonic()
    cpu_s = 0.0
    with Progress(sys.stderr) as progress, closing(finished):
        progress.begin(len(pending))
        for path, batch in finished:
            save_batch(path, batch.tables)
            cpu_s += batch.cpu_s
            progress.step(pending[path].label)

    rooms = sum(len(batch.rooms) for batch in pending.values())
    seconds = time.monotonic() - started
    rates = f": {rooms / seconds:.1f} a second, {rooms / cpu_s:.1f} per CPU second of a started worker" if cpu_s else ""
    print(f"Simulated {rooms} rooms in {seconds:.1f} s{rates}", file=sys.stderr)


def _run_batches(
    batches: Mapping[Path, StudyBatch], responses: ResponseFolder, workers: int | None, ray_address: str | None
) -> _FinishedBatches:
    """Run batches on Ray, in this process or in a process pool, and yield each with its path as it finishes."""
    if ray_address and batches:
        from scenarios.studies.on_ray import run_batches_on_ray  # Ray takes a second to import

        yield from run_batches_on_ray(batches, responses, ray_address)
    elif workers == 1:
        yield from ((path, _run_here(batch, responses)) for path, batch in batches.items())
    else:
        pool = ProcessPoolExecutor(workers, get_context("spawn"), _exit_with_parent)
        try:
            running = {pool.submit(run_batch, batch, responses): path for path, batch in batches.items()}
            yield from ((running.pop(done), done.result()) for done in as_completed(running))
        finally:
            pool.shutdown(cancel_futures=True)


def _run_here(batch: StudyBatch, responses: ResponseFolder) -> FinishedBatch:
    """Run a batch in this process: in another thread if this one already has an event loop, as in a notebook."""
    if not _has_event_loop():
        return run_batch(batch, responses)
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(run_batch, batch, responses).result()


def _has_event_loop() -> bool:
    """Return whether an asyncio event loop is running in this thread."""
    try:
        return asyncio.get_running_loop().is_running()
    except RuntimeError:
        return False


def _exit_with_parent() -> None:
    """Make a pool worker exit when its parent is killed, which it would otherwise outlive."""

    def watch() -> None:
        """Wait until the parent process ends, then exit this one at once."""
        if (parent := parent_process()) is not None:
            parent.join()
            os._exit(1)

    Thread(target=watch, daemon=True).start()
