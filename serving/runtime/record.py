"""The files in the state folder that describe a running server."""

import json
from dataclasses import asdict, dataclass

from filelock import BaseFileLock, FileLock

from parley.settings import Settings
from parley.system.processes import ProcessId, ServerFailed

INFO_FILE = "server.json"
PID_FILE = "server.pid"
LOG_FILE = "server.log"
LOCK_FILE = "server.lock"
ERROR_FILE = "server.error"
RAY_TOKEN_FILE = "ray.token"
RAY_DASHBOARD_FILE = "ray.dashboard"
RAY_PID_FILE = "ray.pid"


@dataclass(frozen=True)
class ServerInfo:
    """A running server: its supervisor process, the base URL of its API, and any address at which people open it."""

    identity: ProcessId
    url: str
    public_url: str | None = None


def find_server(settings: Settings) -> ServerInfo | None:
    """Return the server of this state folder, or None if it is stopped or still starting."""
    try:
        info = json.loads((settings.folder / INFO_FILE).read_text())
    except FileNotFoundError, ValueError:
        return None
    identity = ProcessId(info["pid"], info["started"])
    return ServerInfo(identity, info["url"], info.get("public_url")) if identity.running else None


def find_dashboard(settings: Settings) -> str | None:
    """Return the URL of a local Ray's dashboard, which runs only if each twin is its own actor."""
    file = settings.folder / RAY_DASHBOARD_FILE
    return file.read_text() if file.exists() else None


def find_base_url(settings: Settings) -> str:
    """Return the URL for links in e-mail, without a trailing slash. A request's Host header could be forged."""
    if settings.public_url:
        return settings.public_url.rstrip("/")
    server = find_server(settings)
    if server is None:
        return f"http://127.0.0.1:{settings.serve.port}"
    return (server.public_url or server.url).replace("//0.0.0.0:", "//127.0.0.1:").rstrip("/")


def record_server(settings: Settings, server: ServerInfo) -> None:
    """Publish, atomically, that the server accepts requests."""
    temporary = settings.folder / f"{INFO_FILE}.new"
    temporary.write_text(json.dumps({**asdict(server.identity), "url": server.url, "public_url": server.public_url}))
    temporary.replace(settings.folder / INFO_FILE)


def lock_startup(settings: Settings) -> BaseFileLock:
    """Return the lock under which one process at a time checks for a supervisor and records a new one."""
    return FileLock(settings.folder / LOCK_FILE)


def find_supervisor(settings: Settings) -> ProcessId | None:
    """Return the live supervisor of this state folder, even if its server is still starting."""
    process = ProcessId.read(settings.folder / PID_FILE)
    return process if process and process.running else None


def record_supervisor(settings: Settings, pid: int) -> ProcessId:
    """Record process `pid` as the supervisor, and remove its predecessor's address and error.

    Raises:
        ServerFailed: The process has already exited.
    """
    for name in (INFO_FILE, ERROR_FILE):
        (settings.folder / name).unlink(missing_ok=True)
    if (process := ProcessId.find(pid)) is None:
        raise ServerFailed(f"The server exited immediately. See {settings.folder / LOG_FILE}")
    process.write(settings.folder / PID_FILE)
    return process
