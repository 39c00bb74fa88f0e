# pyright: basic
"""The Ray of this process: one of our own that answers only to the house's token, or a cluster that is joined."""

import logging
import os
import secrets
import shutil
import tempfile
from collections.abc import Callable, Generator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from importlib import import_module
from pathlib import Path
from typing import Any
from unittest.mock import patch

from parley.processes import Identity, ServerFailed, keep_private, short_folder
from parley.settings import Settings
from serving.house import forked_worker

_TRIES = 3
_BELOW = 70  # "/ray/session_<time>_<pid>/sockets/plasma_store"

log = logging.getLogger(__name__)


def prepare_ray(settings: Settings) -> Path:
    """For a Ray of our own, before Ray is imported: replicas listen themselves. Returns the fork server's address."""
    address = short_folder(settings.folder) / "fork.sock"
    ours = _environment(settings) | _direct_ingress() | {forked_worker.SOCKET: str(address)}
    os.environ.update(ours)  # noqa: TID251  Ray's processes read it, and are our children
    return address


def _direct_ingress() -> dict[str, str]:
    first = 20_000 + os.getpid() % 10_000  # two houses of one machine should not inherit each other's ports
    return {
        "RAY_SERVE_ENABLE_DIRECT_INGRESS": "1",
        "RAY_SERVE_DIRECT_INGRESS_MIN_HTTP_PORT": str(first),
        "RAY_SERVE_DIRECT_INGRESS_MAX_HTTP_PORT": str(first + 1000),
        "RAY_SERVE_DIRECT_INGRESS_MIN_DRAINING_PERIOD_S": "1",
        "RAY_SERVE_RUN_USER_CODE_IN_SEPARATE_THREAD": "0",
        # Without a dashboard nobody reads these, and every call of an actor would pay for them.
        "RAY_task_events_report_interval_ms": "0",
        "RAY_enable_metrics_collection": "0",
    }


def start_ray(settings: Settings) -> Sequence[Identity]:
    """Start or join Ray; returns those processes of our own without which it is dead. Raises ServerFailed.

    Whoever is heard by one of Ray's services can run code, and unless told otherwise they hear everybody: so every
    Ray of ours is started here, where it gets the token.
    """
    import ray
    from ray._private import ray_constants
    from ray._raylet import Config  # pyright: ignore[reportAttributeAccessIssue]  in its compiled part

    os.environ.update(_environment(settings))  # noqa: TID251  Ray's processes read it, and are our children
    Config.initialize("")  # this process read it when it imported Ray
    # Without it all of Ray binds 127.0.0.1; with it Ray takes that address to mean the machine's public one.
    ray_constants.ENABLE_RAY_CLUSTER = settings.ray.address.partition(":")[0] not in ("local", "127.0.0.1")
    for left in reversed(range(_TRIES)):
        try:
            with without_idlers(), patch.object(ray_constants, "SETUP_WORKER_FILENAME", forked_worker.__file__):
                ray.init(
                    address=settings.ray.address,
                    namespace="parley",
                    log_to_driver=False,
                    logging_level=logging.ERROR,
                    **(_local(settings) if settings.ray.address == "local" else {}),
                )
            return _vital()
        except Exception as error:  # on a busy machine Ray gives its own processes 30 s, and raises a bare Exception
            ray.shutdown()
            if not left:
                raise ServerFailed(f"Ray did not start: {error}") from error
            log.warning("Ray did not start, trying again", extra={"error": str(error)})
    raise AssertionError("the last try returns or raises")


def stop_ray(settings: Settings) -> None:
    """Leave Ray; one of our own ends, and its logs with it."""
    import ray

    ray.shutdown()
    if settings.ray.address == "local":
        clear_ray(settings)


def clear_ray(settings: Settings) -> None:
    """Remove the sockets and logs of a Ray of our own that has ended."""
    shutil.rmtree(_temporary(settings).parent, ignore_errors=True)


def _environment(settings: Settings) -> dict[str, str]:
    """What Ray's own processes and our workers find in their environment."""
    found = {"RAY_AUTH_MODE": settings.ray.auth_mode}
    found["RAY_enable_pipe_based_agent_to_parent_health_check"] = "1"  # agents end when the raylet's pipe closes
    if settings.ray.address == "local" and settings.ray.auth_mode == "token":
        found["RAY_AUTH_TOKEN_PATH"] = str(_token(settings.folder))
    return found


def _token(folder: Path) -> Path:
    """The file of the house's token. It is made once: who comes second finds the first one's."""
    keep_private(folder)
    file = folder / "house.token"
    if not file.exists():
        with tempfile.NamedTemporaryFile("w", dir=folder) as fresh:
            fresh.write(secrets.token_hex(32))
            fresh.flush()
            with suppress(FileExistsError):
                os.link(fresh.name, file)
    return file


def _local(settings: Settings) -> dict[str, Any]:
    return {
        "num_cpus": settings.ray.cpus,
        "object_store_memory": settings.ray.object_store_mb * 1024 * 1024,
        "include_dashboard": False,
        "_temp_dir": str(_temporary(settings)),
    }


def _temporary(settings: Settings) -> Path:
    """Where Ray keeps its sockets and logs. Ray opens this folder to everybody, the one around it stays closed."""
    return short_folder(settings.folder, below=_BELOW) / "ray"


@contextmanager
def without_idlers() -> Generator[None]:
    """A Ray of our own starts four processes fewer: nothing is scaled, no log sent on, no statistics of use collected.

    They took seven seconds of each start, and a tenth of a core for ever.
    """
    from ray._private.node import Node

    with ExitStack() as stack:
        for idler in ("start_monitor", "start_log_monitor", "start_api_server"):
            stack.enter_context(patch.object(Node, idler, lambda *_, **__: None))
        stack.enter_context(patch.object(Node, "start_raylet", _without_dashboard_agent(Node.start_raylet)))
        yield


def _without_dashboard_agent(start_raylet: Callable[..., None]) -> Callable[..., None]:
    """A raylet waits until that agent has told its ports, and ends with it: it is told "none", and given `cat`."""
    from ray._private import ray_constants, services

    compiled = import_module("ray._raylet")
    python = services._build_python_executable_command_memory_profileable

    def command(component: str, *rest: Any) -> list[str]:
        idle = component == ray_constants.PROCESS_TYPE_DASHBOARD_AGENT
        return ["/bin/sh", "-c", "cat"] if idle else python(component, *rest)

    def start(node: Any, *arguments: Any, **options: Any) -> None:
        for port in ("METRICS_AGENT", "METRICS_EXPORT", "DASHBOARD_AGENT_LISTEN"):
            compiled.persist_port(node.get_session_dir_path(), node.node_id, getattr(compiled, f"{port}_PORT_NAME"), -1)
        with (
            patch.object(services, python.__name__, command),
            patch("ray._private.utils.get_dashboard_dependency_error"),
        ):
            start_raylet(node, *arguments, **options)

    return start


def _vital() -> Sequence[Identity]:
    from ray._private.worker import _global_node

    started = _global_node.all_processes if _global_node else {}  # of a cluster's node: none
    found = [Identity.of(each.process.pid) for kind in ("gcs_server", "raylet") for each in started.get(kind, ())]
    return [process for process in found if process is not None]
