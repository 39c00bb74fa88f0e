"""A study's batches as Ray tasks."""

from collections.abc import Iterator, Sequence

import ray

from scenarios.studies.batches import RoomResult, StudyBatch, run_batch


def run_batches_on_ray(batches: Sequence[StudyBatch], address: str) -> Iterator[list[RoomResult]]:
    """Yield each batch's results in order. Ray retries a batch whose node dies.

    Raises:
        ConnectionError: There is no cluster at `address`.
    """
    with ray.init(address=address, include_dashboard=False):
        task = ray.remote(run_batch)
        for reference in [task.remote(batch) for batch in batches]:
            yield ray.get(reference)
