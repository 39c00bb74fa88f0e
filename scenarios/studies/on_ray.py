"""A study's batches as Ray tasks. Only the driver's node stores anything, so any worker node may be lost."""

from collections.abc import Generator, Mapping
from pathlib import Path
from typing import Any

import ray
from ray.exceptions import RayError, RayTaskError
from ray.util.scheduling_strategies import NodeAffinitySchedulingStrategy

from scenarios.studies.batches import FinishedBatch, StudyBatch, run_batch
from scenarios.studies.plugins import find_sources
from scenarios.studies.responses import ResponseFolder, SavedResponse


class _RemoteResponses:
    """A `ResponseStore` that reaches the driver's folder from any node."""

    def __init__(self, folder: Path) -> None:
        here = NodeAffinitySchedulingStrategy(ray.get_runtime_context().get_node_id(), soft=False)
        options = {"num_cpus": 0, "scheduling_strategy": here, "max_restarts": -1, "max_task_retries": -1}
        self._actor: Any = ray.remote(ResponseFolder).options(**options).remote(folder)

    async def get(self, key: str) -> SavedResponse | None:
        """Return the response that the driver's folder has under a request's hash, if any."""
        return await self._actor.get.remote(key)

    async def setdefault(self, key: str, response: SavedResponse) -> SavedResponse:
        """Save a response in the driver's folder unless another worker was first, and return the saved one."""
        return await self._actor.setdefault.remote(key, response)


def run_batches_on_ray(
    batches: Mapping[Path, StudyBatch], responses: ResponseFolder, address: str
) -> Generator[tuple[Path, FinishedBatch]]:
    """Upload the plugins, and yield each batch's key and tables as it finishes. Ray retries one whose node dies.

    Raises:
        ConnectionError: There is no cluster at `address`.
        ValueError: A batch failed, or this process is already connected to Ray.
    """
    if ray.is_initialized():
        raise ValueError("A study connects to Ray itself, to upload its plugins. Call ray.shutdown() first.")

    conditions = [batch.condition for batch in batches.values()]
    import_paths = [path for condition in conditions for path in condition.import_paths]
    modules = [str(source) for source in find_sources(import_paths)]
    with ray.init(address=address, include_dashboard=False, runtime_env={"py_modules": modules} if modules else None):
        store = _RemoteResponses(responses.folder) if any(condition.llm for condition in conditions) else responses
        task = ray.remote(run_batch)
        running = {task.remote(batch, store): key for key, batch in batches.items()}

        try:
            while running:
                [done], _ = ray.wait(list(running))
                yield running.pop(done), ray.get(done)
        except RayTaskError as error:
            raise error.cause from error
        except RayError as error:
            raise ValueError(f"Ray could not finish a batch. Run the study again to resume. {error}") from error
