"""Run a study of polls in resumable batches and write its results."""

import os
from collections.abc import Generator, Mapping
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor, as_completed
from dataclasses import asdict
from multiprocessing import get_context, parent_process
from pathlib import Path
from threading import Thread

from scenarios.studies.polls.batches import PollBatch, run_batch
from scenarios.studies.polls.study import PollCondition, Study
from scenarios.studies.record import write_record
from scenarios.studies.results import SavedBatch, StudyResults, save_batches, write_results
from scenarios.studies.tables import StudyTables

ROOMS_PER_BATCH = 50


def run_polls(study: Study, folder: Path, workers: int, ray_address: str | None) -> StudyResults:
    """Run the batches that are missing from a folder, and write the results there. Raises ValueError."""
    saved: list[SavedBatch] = []
    pending: dict[Path, PollBatch] = {}
    for arm in study.list_arms():
        for condition in arm.conditions:
            for path, rooms in _split_rooms(condition, range(study.rooms), folder / "batches").items():
                saved.append(SavedBatch(arm, condition.seed, path))
                if not path.exists() or condition.uses_main_module:
                    pending[path] = PollBatch(arm.label, condition, rooms)

    save_batches({path: batch.label for path, batch in pending.items()}, _run_batches(pending, workers, ray_address))

    sources = dict.fromkeys(batch.arm.conditions[0].population for batch in saved)
    size = None if any(source.kind == "tasks" for source in sources) else PollCondition.model_fields["size"].default
    resolved = study.resolve() | {
        "population": asdict(study.population) | {"path": (study.folder / study.population.path).resolve()},
        "size": study.size or size,
    }
    write_record(folder, study.folder, resolved)
    return write_results(folder, study, saved, shared={})


def _split_rooms(condition: PollCondition, rooms: range, folder: Path) -> dict[Path, range]:
    """Split room numbers into batches, keyed by the file in `folder` that each is saved to."""
    fingerprint = condition.compute_fingerprint()
    parts = (rooms[start : start + ROOMS_PER_BATCH] for start in rooms[::ROOMS_PER_BATCH])
    return {folder / f"{fingerprint}-{part.start}-{part.stop}.zip": part for part in parts}


def _run_batches(
    batches: Mapping[Path, PollBatch], workers: int, ray_address: str | None
) -> Generator[tuple[Path, StudyTables]]:
    """Run batches on Ray, in this process or in a process pool, and yield each with its path as it finishes."""
    if ray_address and batches:
        from scenarios.studies import on_ray  # Ray takes a second to import.

        with on_ray.connect(ray_address, [batch.condition for batch in batches.values()]):
            yield from on_ray.run_tasks(run_batch, batches)
    else:
        pool = (
            ThreadPoolExecutor(1)  # This thread may already have an event loop, as in a notebook.
            if workers == 1
            else ProcessPoolExecutor(workers, get_context("spawn"), _exit_with_parent)
        )
        try:
            running = {pool.submit(run_batch, batch): path for path, batch in batches.items()}
            yield from ((running.pop(done), done.result()) for done in as_completed(running))
        finally:
            pool.shutdown(cancel_futures=True)


def _exit_with_parent() -> None:
    """Make a pool worker exit when its parent is killed, which it would otherwise outlive."""

    def watch() -> None:
        """Wait until the parent process ends, then exit this one at once."""
        if (parent := parent_process()) is not None:
            parent.join()
            os._exit(1)

    Thread(target=watch, daemon=True).start()
