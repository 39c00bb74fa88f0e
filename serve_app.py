"""The API as a Ray Serve application.

`parley serve` runs this file in the background, and `python -m serve_app` in the foreground. On an existing Ray
cluster, `serve run serve_app:app` deploys it.
"""

import gc
import math
import sys
from typing import TYPE_CHECKING, Any

from parley.settings import Settings, load_settings
from parley.settings.groups import MAX_REPLICA_REQUESTS
from parley.system.compat import bind_serve_replica_to_loopback
from parley.system.processes import tune_interpreter

if TYPE_CHECKING:
    from ray.serve import Application


def build(settings: Settings) -> Application:
    """Build the Serve application for these settings."""
    from fastapi import FastAPI
    from ray import serve  # reads its options from the environment, which the supervisor sets first

    def create_replica_app() -> FastAPI:
        """Create the FastAPI application inside a replica's process."""
        gc.disable()  # imports create no garbage
        from serving.app import create_app  # only replicas need the routes

        if settings.ray.address == "local":
            bind_serve_replica_to_loopback()
        api = create_app(settings)
        tune_interpreter()
        return api

    replicas = settings.serve.replicas or (2 if settings.on_cluster else 1)

    @serve.deployment(
        name="api",
        ray_actor_options={"num_cpus": 0},
        max_ongoing_requests=MAX_REPLICA_REQUESTS,
        max_queued_requests=MAX_REPLICA_REQUESTS,  # further requests get a 503 at once
        graceful_shutdown_timeout_s=5,
        health_check_period_s=2,
        num_replicas=replicas,
        **_spread_replicas(replicas),
        logging_config={"enable_access_log": False, "log_level": "WARNING"},  # INFO builds a record per request
    )
    @serve.ingress(create_replica_app)
    class Api:
        """A replica. All its state is in the app's lifespan."""

    return Api.bind()  # pyrefly: ignore[missing-attribute]  added by the decorator


def _spread_replicas(replicas: int) -> dict[str, Any]:
    """Return options that keep one node from getting all replicas, which Ray does not guarantee by itself."""
    import ray

    nodes = sum(node["Alive"] for node in ray.nodes()) if ray.is_initialized() else 1
    return {"max_replicas_per_node": math.ceil(replicas / nodes)} if nodes > 1 else {}


def app(_: dict[str, str]) -> Any:  # Ray evaluates this signature, and `Application` is not imported.
    """Build the application for `serve run`. Its arguments are ignored: settings come from the environment."""
    return build(load_settings())


if __name__ == "__main__":
    from serving.supervision.supervisor import run

    run(load_settings(), build, has_funnel="--funnel" in sys.argv)
