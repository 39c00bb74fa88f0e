"""The Ray driver, which connects to Ray and deploys the API on Ray Serve."""

import logging
import os
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import chdir
from multiprocessing.connection import Connection
from typing import Any, NoReturn

from parley.settings import REPOSITORY, Settings
from parley.system.processes import ServerFailed, kill_session
from serving.runtime.ray_node import RayHead

type BuildApplication = Callable[[Settings], Any]
"""The type of `serve_app.build`, which is passed in because no package may import the entry point."""

_APPLICATION = "parley"
_PROXY_ATTEMPTS = 5
_CONTROLLER_POLL_S = 0.1

log = logging.getLogger(__name__)


def run_local_driver(settings: Settings, build: BuildApplication, port: int, supervisor: Connection) -> NoReturn:
    """Start a local Ray, deploy the API, and run until Ray or the supervisor exits.

    This is a process of its own because Ray terminates a driver whose cluster has died. It stays connected because
    Ray does not keep idle workers for a finished job, so every task would import Parley again.

    Args:
        settings: The server's settings.
        build: Builds the Serve application.
        port: The port for Serve's HTTP proxy.
        supervisor: Is sent None once the API is up, or the reason why it could not be deployed.
    """
    os.setsid()
    threading.Thread(target=_exit_with_supervisor, args=[supervisor], daemon=True).start()

    try:
        head = RayHead(settings)
        connect(head.address)
        threading.Thread(target=_start_twin_hosts, args=[settings], daemon=True).start()
        try:
            deploy(settings, build, port)
        except ServerFailed as error:
            supervisor.send(str(error))
            raise

        supervisor.send(None)
        while head.running:
            time.sleep(0.5)
    except Exception:
        log.exception("The Ray driver failed")
    finally:
        _exit_with_ray()


def _start_twin_hosts(settings: Settings) -> None:
    """Start the twin hosts. They take as long to load as all of Serve, so they do not wait for the first replica."""
    from serving.runtime.twin_hosts import build_twin_hosts  # slow to import, so Serve's controller starts meanwhile

    build_twin_hosts(settings).start()


def _exit_with_supervisor(supervisor: Connection) -> NoReturn:
    """Block until the supervisor has exited, then end this process and its Ray node."""
    supervisor.poll(None)  # it sends nothing, so this returns when its end of the pipe closes
    _exit_with_ray()


def _exit_with_ray() -> NoReturn:
    """Kill the Ray processes in this process's session, and exit at once."""
    kill_session(os.getpid())
    os._exit(1)  # an orderly exit would wait for Ray to respond


def connect(address: str) -> None:
    """Make this process a driver of the Ray cluster at `address`.

    Raises:
        ConnectionError: The cluster cannot be reached.
    """
    import ray

    with chdir(REPOSITORY):  # workers import from the driver's directory, where a folder could shadow a package
        ray.init(address=address, namespace="parley", log_to_driver=False, logging_level=logging.ERROR)


def deploy(settings: Settings, build: BuildApplication, port: int) -> None:
    """Deploy the API on the connected cluster, with Serve's proxy on `port` of the head node.

    On a busy machine Serve's controller kills a proxy that is slow to start. It starts another and gives that one
    longer, but the call that waited for the first one fails, so it is repeated.

    Raises:
        ServerFailed: The proxy or the replicas failed to start.
    """
    from ray.exceptions import RayActorError

    for attempt in range(1, _PROXY_ATTEMPTS + 1):
        try:
            return _deploy_once(settings, build, port)
        except (RayActorError, TimeoutError) as error:
            if attempt == _PROXY_ATTEMPTS:
                raise ServerFailed(f"Ray Serve's proxy did not start in {attempt} attempts: {error}") from error
            log.warning("Ray Serve's proxy did not start; trying again", extra={"attempt": attempt})
    raise AssertionError("the last attempt returns or raises")


def _deploy_once(settings: Settings, build: BuildApplication, port: int) -> None:
    """Make one attempt to start Ray Serve and deploy the API on it.

    `serve.start` waits for the proxy. The replicas need only the controller, so they load meanwhile.
    """
    from ray import serve

    with ThreadPoolExecutor(1) as thread:
        starting = thread.submit(
            serve.start,
            proxy_location="HeadOnly",
            http_options={"host": settings.serve.host, "port": port},
            logging_config={"enable_access_log": False, "log_level": "WARNING"},
        )
        while not serve.status().proxies:  # Without a controller, `serve.run` would start one with default options.
            if wait([starting], _CONTROLLER_POLL_S).done:
                starting.result()
                break
        serve.run_many([serve.RunTarget(build(settings), name=_APPLICATION)], wait_for_applications_running=False)
        starting.result()
    _wait_for_replicas()


def _wait_for_replicas() -> None:
    """Wait until the API's replicas run, which Serve itself checks only once a second.

    Raises:
        ServerFailed: They failed to start.
    """
    from ray import serve

    while (application := serve.status().applications[_APPLICATION]).status != "RUNNING":
        if application.status == "DEPLOY_FAILED":  # The cause ends the traceback in a deployment's message.
            messages = "\n".join(deployment.message for deployment in application.deployments.values())
            cause = messages.strip().rpartition("\n")[2]
            raise ServerFailed(f"The API server failed to start: {cause or application.message}")
        time.sleep(_CONTROLLER_POLL_S)
