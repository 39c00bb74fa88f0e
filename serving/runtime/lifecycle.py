"""Starts a server in the background, stops it, and deletes its data."""

import os
import shutil
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Mapping
from contextlib import suppress

import httpx
import psutil

from parley.settings import REPOSITORY, Settings
from parley.system.processes import ProcessId, ServerFailed, list_process_tree, make_private
from serving.runtime import record
from serving.runtime.downloads import download_dependencies
from serving.runtime.ray_node import remove_local_ray
from serving.runtime.record import ServerInfo, find_server, find_supervisor

_SAMPLE_S = 1.0
_STOP_TIMEOUT_S = 45.0
_STORES_TIMEOUT_S = 45.0
_UNRESPONSIVE_AFTER_S = 180.0  # long enough for a busy machine to restart Ray
_DATA_FOLDERS = ("postgres", "graph", "originals", "arriving", "mem0", "stories")
_RUNTIME_FILES = (record.PID_FILE, record.LOG_FILE, record.ERROR_FILE, record.LOCK_FILE, record.RAY_TOKEN_FILE)
STALLED_AFTER_S = 180.0
MAX_START_S = 1800.0
"""Ends the wait for processes that crash and restart for ever, which looks like progress."""

_STEP_BYTES = 16 * 1024 * 1024


def start_server(settings: Settings, *, has_funnel: bool = False) -> ServerInfo:
    """Start the server in the background, or find the running one, and wait until it is ready.

    Concurrent callers get the same server. One that no longer responds, or has yet to be shared, is replaced.

    Args:
        has_funnel: A new server opens a Tailscale Funnel, whose address the `settings` must share.

    Raises:
        ServerFailed: The server did not start. The message has the reason or the end of the log.
    """
    download_dependencies(settings)  # here, where the user sees the progress
    make_private(settings.folder)

    server = find_server(settings)
    if server and (not _is_responsive(server) or (settings.share and not _is_shared(server, settings))):
        _stop_process(server.identity, within_s=10)  # everything it has accepted is in the journal
        server = None

    server = server or _wait_until_up(settings, _ensure_supervisor(settings, has_funnel))
    _wait_for_stores(server)
    return server


def _ensure_supervisor(settings: Settings, has_funnel: bool) -> ProcessId:
    """Return the state folder's supervisor process, launching one in the background if there is none."""
    with record.lock_startup(settings):
        if process := find_supervisor(settings):
            return process

        # Without cached bytecode, every worker would compile everything it imports.
        overrides = {
            "PARLEY_STATE": str(settings.folder),
            "PYTHONDONTWRITEBYTECODE": "",
            "PARLEY_SHARE": str(settings.share),
            "PARLEY_PUBLIC_URL": settings.public_url or "",
        }
        script = REPOSITORY / "serve_app.py"  # `-m` would import from the working directory
        with (settings.folder / record.LOG_FILE).open("ab") as log:
            child = subprocess.Popen(
                [sys.executable, script, *(["--funnel"] if has_funnel else [])],
                env=os.environ | overrides,  # noqa: TID251
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        threading.Thread(target=child.wait, daemon=True).start()  # or it stays a zombie if this process outlives it
        return record.record_supervisor(settings, child.pid)


def _wait_until_up(settings: Settings, process: ProcessId) -> ServerInfo:
    """Wait until the server is healthy, and return it. Raises ServerFailed if it exits or its start stalls."""
    log = settings.folder / record.LOG_FILE
    sampled = time.monotonic()
    progress = StartProgress(sampled)

    while process.running:
        server = find_server(settings)
        health = _get_health(server) if server else None
        if server and health is not None and health.is_success:
            return server

        now = time.monotonic()
        if now - sampled >= _SAMPLE_S:
            sampled = now
            if reason := progress.check(now, measure_memory(process.pid)):
                raise ServerFailed(f"The server is starting but {reason}. See {log}; `parley stop` ends it.")
        time.sleep(0.1)

    error = settings.folder / record.ERROR_FILE
    if error.exists():
        raise ServerFailed(error.read_text())
    tail = "\n".join(log.read_text(errors="replace").splitlines()[-5:])
    raise ServerFailed(f"The server exited during start-up:\n{tail}\nSee {log}")


def _wait_for_stores(server: ServerInfo) -> None:
    """Wait until the health check reports every store as up, so that the first answers are complete.

    It gives up silently after `_STORES_TIMEOUT_S`, since a store may be down.
    """
    deadline = time.monotonic() + _STORES_TIMEOUT_S
    while time.monotonic() < deadline:
        health = _get_health(server)
        if health is not None and health.is_success and all(health.json()["stores"].values()):
            return
        time.sleep(0.2)


def _is_responsive(server: ServerInfo) -> bool:
    """Return whether a replica answers the health check in time, if only to report that a store is down."""
    deadline = time.monotonic() + _UNRESPONSIVE_AFTER_S
    while server.identity.running and time.monotonic() < deadline:
        health = _get_health(server)
        if health is not None and '"UNAVAILABLE"' not in health.text:
            return True
        time.sleep(0.2)
    return False


def _is_shared(server: ServerInfo, settings: Settings) -> bool:
    """Return whether a running server has the public address, if there is one, and requires sign-in."""
    return settings.public_url in (None, server.public_url) and bool(fetch_auth(server).get("required", True))


def fetch_auth(server: ServerInfo) -> dict[str, object]:
    """Return how a running server signs people in (`GET /server`), or nothing if it does not answer."""
    try:
        return httpx.get(f"{server.url}/server", timeout=30, trust_env=False).raise_for_status().json()["auth"]
    except httpx.HTTPError:
        return {}


def _get_health(server: ServerInfo) -> httpx.Response | None:
    """Request the server's health check. Return None if it does not answer.

    The address is plain HTTP, so no certificates are loaded: that would cost each poll 70 ms of CPU time.
    """
    try:
        return httpx.get(f"{server.url}/healthz", timeout=5, trust_env=False, verify=False)
    except httpx.HTTPError:
        return None


def stop_server(settings: Settings) -> bool:
    """Stop the server, even while it starts, and its embedded stores. Return whether anything was running."""
    from serving.runtime.embedded_servers import list_embedded_servers  # slow to import

    if process := find_supervisor(settings):
        _stop_process(process, _STOP_TIMEOUT_S)
    remove_local_ray(settings)
    (settings.folder / record.INFO_FILE).unlink(missing_ok=True)
    stopped = [server.stop(folder) for server, folder in list_embedded_servers(settings) if folder.exists()]
    return process is not None or any(stopped)


def _stop_process(process: ProcessId, within_s: float) -> None:
    """Ask a process to terminate, and kill it if it has not done so within `within_s`."""
    if not process.stop(signal.SIGTERM, within_s):
        process.stop(signal.SIGKILL, within_s)


def reset_state(settings: Settings) -> None:
    """Stop the server and delete all data that it wrote to the state folder. Other files there are kept.

    Raises:
        ServerFailed: Data is kept in external stores, which Parley does not empty.
    """
    external = {
        "PARLEY_STORES__POSTGRES_URL": settings.stores.postgres_url,
        "PARLEY_STORES__GRAPH_URL": settings.stores.graph_url,
        "PARLEY_S3__BUCKET": settings.s3.bucket,
    }
    if names := ", ".join(filter(external.get, external)):
        raise ServerFailed(f"The data is in servers of your own ({names}): empty them there.")

    stop_server(settings)
    for name in _DATA_FOLDERS:
        if (settings.folder / name).exists():
            shutil.rmtree(settings.folder / name)
    for pattern in (*_RUNTIME_FILES, "parley.log*"):
        for file in settings.folder.glob(pattern):
            file.unlink()


def measure_memory(root: int) -> dict[int, int]:
    """Return the resident memory in bytes of process `root` and each of its descendants, by pid."""
    sizes: dict[int, int] = {}
    for pid in list_process_tree(root):
        with suppress(psutil.Error):
            sizes[pid] = psutil.Process(pid).memory_info().rss
    return sizes


class StartProgress:
    """Follows a start by the memory of its processes.

    Starting means launching processes and loading modules and models, so memory grows until the server is up.
    CPU time would not do: an idle Ray keeps using it.

    Args:
        now: When the wait began, in seconds of a monotonic clock.
    """

    def __init__(self, now: float) -> None:
        self._began = now
        self._advanced = now
        self._peaks: dict[int, int] = {}
        self._total = 0

    def check(self, now: float, memory: Mapping[int, int]) -> str | None:
        """Record a sample from `measure_memory`; return why to stop waiting, or None to go on.

        Args:
            now: The current time, in seconds of a monotonic clock.
            memory: Memory use in bytes, by process ID.
        """
        for pid, size in memory.items():
            self._peaks[pid] = max(size, self._peaks.get(pid, 0))
        total = sum(self._peaks.values())
        if total >= self._total + _STEP_BYTES:
            self._total = total
            self._advanced = now

        if now - self._advanced > STALLED_AFTER_S:
            return f"has made no progress for {STALLED_AFTER_S:.0f} s"
        if now - self._began > MAX_START_S:
            return f"is still not ready after {MAX_START_S / 60:.0f} minutes"
        return None
