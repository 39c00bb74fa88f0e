"""Runs Ray as a default server does, but with an empty API, empty actors and an empty task.

`footprint` measures it as Ray's own share. It prints a line once it is up, and runs until its input is closed.
"""

import os
import sys
from typing import Any

from parley.settings import Settings, load_settings
from parley.system.processes import find_free_port, kill_session
from serving.runtime.ray_node import RayHead, configure_ray, remove_local_ray
from serving.runtime.record import record_supervisor
from serving.supervision.driver import connect, deploy


class _EmptyActor:
    """Stands in for the API, the twins' host and the projector's host."""

    async def ping(self) -> None:
        """Do nothing. An async method gives the actor an event loop, as Parley's actors have."""


def _build_application(_: Settings) -> Any:
    """Build a Serve application with one replica and no routes."""
    from ray import serve

    return serve.deployment(ray_actor_options={"num_cpus": 0})(_EmptyActor).bind()


def _serve(settings: Settings) -> None:
    """Start the processes of a server in the same order, and keep them until the input is closed."""
    head = RayHead(settings)
    import ray.serve  # while Ray starts

    connect(head.wait_for_address())
    actor_class: Any = ray.remote(_EmptyActor)
    twins = actor_class.remote()
    deploy(settings, _build_application, find_free_port())
    ray.get(twins.ping.remote())
    print("A first answer needs no more than this.", flush=True)

    projector = actor_class.remote()
    ray.get(projector.ping.remote())
    ray.get(ray.remote(lambda: None).remote())
    sys.stdin.read()


def main() -> None:
    """Run Ray in a POSIX session of its own, and leave nothing of it behind."""
    os.setsid()
    settings = load_settings()
    configure_ray(settings)
    os.environ.pop("RAY_SERVE_HTTP_PROXY_CALLBACK_IMPORT_PATH")  # noqa: TID251  Parley's middleware
    record_supervisor(settings, os.getpid())
    try:
        _serve(settings)
    finally:
        kill_session(os.getpid())
        remove_local_ray(settings)
    os._exit(0)  # an orderly exit would wait for Ray to respond


if __name__ == "__main__":
    main()
