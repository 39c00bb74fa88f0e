"""A local Ray head node that listens on loopback only and requires the server's token."""

import os
import secrets
import shutil
import sys
from contextlib import redirect_stdout, suppress
from io import StringIO
from pathlib import Path

import psutil

from parley.settings import Settings
from parley.system.compat import RAY_LOOPBACK_ENVIRONMENT
from parley.system.processes import (
    ProcessId,
    create_short_folder,
    find_free_port,
    kill_session,
    make_private,
    read_command_line,
)
from serving.runtime.record import RAY_DASHBOARD_FILE, RAY_PID_FILE, RAY_TOKEN_FILE

_SERVICES = ("gcs_server", "raylet")
_OBJECT_STORE_MB = 200
_SOCKET_PATH_LENGTH = 70  # "/ray/session_<time>_<pid>/sockets/plasma_store"

LOCAL_DEFAULTS = {
    "RAY_memory_monitor_refresh_ms": "1000",  # instead of four times a second
    "RAY_worker_niceness": "0",  # Ray's default of 15 leaves no lower priority for background work
    "RAY_num_workers_soft_limit": "1",  # an idle worker holds 250 MB, and by default Ray keeps one per CPU
    "RAY_idle_worker_killing_time_threshold_ms": "20000",  # the others outlast the pauses of an import
    # The first workers load while the node starts, and not once the driver has connected.
    "RAY_enable_worker_prestart": "1",
    "RAY_prestart_worker_first_driver": "0",
    # Only the dashboard reads these, and every actor call would pay for them.
    "RAY_task_events_report_interval_ms": "0",
    "RAY_enable_metrics_collection": "0",
    "RAY_SERVE_METRICS_EXPORT_INTERVAL_MS": "2000",
    "RAY_SERVE_RUN_USER_CODE_IN_SEPARATE_THREAD": "0",  # the routes are async
    "RAY_SERVE_RUN_ROUTER_IN_SEPARATE_LOOP": "0",  # saves the proxy two thread switches per request
    # A start waits for several turns of this loop. At the default of 0.1 s, it is a third of an idle server's CPU time.
    "RAY_SERVE_CONTROL_LOOP_INTERVAL_S": "0.2",
    "RAY_SERVE_PROXY_HEALTH_CHECK_PERIOD_S": "2",  # there is one proxy, so its death must be noticed quickly
    "RAY_SERVE_PROXY_READY_CHECK_TIMEOUT_S": "60",  # at 5 s a busy machine's proxy is killed while it imports
}
"""Ray's options for a local node. The user's environment overrides them."""

NODE_OPTIONS = (
    "--node-ip-address=127.0.0.1",
    "--include-log-monitor=false",
    # Port 0 picks a free port, so that several servers can share a machine.
    "--dashboard-agent-listen-port=0",
    "--min-worker-port=0",
    "--max-worker-port=0",
)
HEAD_OPTIONS = ("--head", "--port=0", "--no-monitor")
RAY_START = (sys.executable, "-P", "-m", "ray.scripts.scripts", "start")
"""The `ray start` command of this interpreter, whose scripts folder need not be on the PATH."""


def configure_ray(settings: Settings) -> None:
    """Set Ray's environment variables for this process and its children. Call it before importing Ray.

    Anybody who can talk to Ray can run code, so a local node gets a token and binds to loopback.
    """
    environment = os.environ  # noqa: TID251
    environment["RAY_AUTH_MODE"] = settings.ray.auth_mode
    if settings.ray.address.partition(":")[0] in ("local", "127.0.0.1"):
        environment.update(RAY_LOOPBACK_ENVIRONMENT)
    if settings.ray.address == "local":
        for name, value in LOCAL_DEFAULTS.items():
            environment.setdefault(name, value)
        if settings.ray.auth_mode == "token":
            environment["RAY_AUTH_TOKEN_PATH"] = str(_ensure_token(settings.folder))


class RayHead:
    """Runs `ray start --head`, which returns once the node is up and leaves its services in the caller's session.

    The command runs in this process, since a driver needs the same imports. Call `configure_ray` first. The caller must
    have a POSIX session of its own, which `remove_local_ray` kills.

    Attributes:
        address: The node's address, for `ray.init`.
    """

    def __init__(self, settings: Settings) -> None:
        from ray.scripts.scripts import start

        if process := ProcessId.find(os.getpid()):
            process.write(settings.folder / RAY_PID_FILE)

        folder = _create_temp_folder(settings)
        resources = (f"--num-cpus={settings.ray.cpus}", f"--object-store-memory={_OBJECT_STORE_MB << 20}")
        options = [*HEAD_OPTIONS, *NODE_OPTIONS, *resources, f"--temp-dir={folder}"]
        options.append(f"--ray-client-server-port={find_free_port()}")  # it can be neither disabled nor 0
        options.append(f"--include-dashboard={settings.has_twin_actors}")
        if settings.has_twin_actors:
            port = find_free_port()
            options.append(f"--dashboard-port={port}")
            (settings.folder / RAY_DASHBOARD_FILE).write_text(f"http://127.0.0.1:{port}")

        with redirect_stdout(StringIO()):  # It explains how to add nodes.
            start.main(options, standalone_mode=False)
        self._services = _find_services(folder)
        self.address = (folder / "ray_current_cluster").read_text()  # see `address` in the documentation of `ray.init`

    @property
    def running(self) -> bool:
        """Whether the node is still alive."""
        return len(self._services) == len(_SERVICES) and all(service.running for service in self._services)


def remove_local_ray(settings: Settings) -> None:
    """Kill whatever is left of this state folder's Ray node, and delete its sockets and logs."""
    if launcher := ProcessId.read(settings.folder / RAY_PID_FILE):
        folder = _create_temp_folder(settings)
        for process in (launcher, *_find_services(folder)):
            if process.running:
                with suppress(ProcessLookupError):
                    kill_session(os.getsid(process.pid))

        shutil.rmtree(folder.parent, ignore_errors=True)
        (settings.folder / RAY_DASHBOARD_FILE).unlink(missing_ok=True)
        (settings.folder / RAY_PID_FILE).unlink(missing_ok=True)


def _find_services(folder: Path) -> list[ProcessId]:
    """Return the live services of the node with this temporary folder, without the forks that launch workers."""
    parents = {
        process.pid: process.info["ppid"]
        for process in psutil.process_iter(["name", "ppid"])
        if process.info["name"] in _SERVICES and f"={folder}/" in read_command_line(process.pid)
    }
    services = (ProcessId.find(pid) for pid, parent in parents.items() if parent not in parents)
    return [service for service in services if service]


def _ensure_token(folder: Path) -> Path:
    """Return the path of Ray's access token in the state folder, creating a random one if there is none."""
    make_private(folder)
    file = folder / RAY_TOKEN_FILE
    if not file.exists() or not file.read_text():
        file.write_text(secrets.token_hex(32))
    return file


def _create_temp_folder(settings: Settings) -> Path:
    """Return the folder for Ray's sockets and logs. Ray opens it to all users, so its parent is private."""
    return create_short_folder(settings.folder, reserve=_SOCKET_PATH_LENGTH) / "ray"
