"""The embedded Postgres 18 with pgvector, from conda-forge.

Postgres refuses to run as root. For root it runs in a user namespace, where root's files appear to belong to an
ordinary user. Where namespaces are not allowed, it runs under a dedicated uid that owns the data.
"""

import os
import pwd
import shutil
import signal
import subprocess
from pathlib import Path
from typing import IO

import psutil
import psycopg
from psycopg.conninfo import make_conninfo

from memory.stored_format import mark_format, require_format
from parley.errors import DownloadError
from parley.system import processes
from parley.system.downloads import install_conda_packages
from parley.system.processes import LaunchSpec, ServerFailed, SharedServer, copy_environment, create_socket_folder

PACKAGES = ("postgresql==18.6", "pgvector==0.8.1")
USER = "parley"
DATABASE = "postgres"
DEDICATED_UID = 65534  # "nobody", which exists on every Linux system

_SETTINGS = {
    "listen_addresses": "",
    "unix_socket_permissions": "0700",
    "max_connections": "300",
    "shared_buffers": "64MB",
    "fsync": "on",
    "wal_level": "minimal",
    "wal_recycle": "off",  # recycled segments would keep erased data
    "log_error_verbosity": "terse",  # the details of an error quote rows
    "max_wal_senders": "0",
    "jit": "off",
    "timezone": "UTC",
    "log_min_messages": "warning",
}


def start_or_join(folder: Path) -> str:
    """Start the server for `folder` unless it is running, and return a conninfo for its Unix socket.

    Several processes may call this at once. A killed server restarts without losing data.

    Raises:
        ServerFailed: It cannot be installed or started, or its data has another format.
    """
    require_format(folder)
    binaries = install_postgres()
    folder = folder.resolve()
    folder.mkdir(parents=True, exist_ok=True)
    server = _describe_server(folder)
    return _build_conninfo(processes.start_or_join(server, lambda: _prepare_launch(server, binaries)))


def stop(folder: Path) -> bool:
    """Shut the server down cleanly, disconnecting clients. Return False if it was not running."""
    return processes.stop(_describe_server(folder.resolve()), signal.SIGINT)


def is_alive(folder: Path) -> bool:
    """Return whether the server for `folder` is running and accepts connections."""
    return processes.is_alive(_describe_server(folder.resolve()))


def run_client(folder: Path, program: str, *arguments: str, output: IO[bytes] | None = None) -> None:
    """Run a client such as `pg_dump` against the server, starting it temporarily if necessary.

    Args:
        output: An open file for its standard output.

    Raises:
        ServerFailed: The server or the client failed.
    """
    was_up = is_alive(folder)
    result = _run([str(install_postgres() / program), f"--dbname={start_or_join(folder)}", *arguments], output=output)
    if not was_up:
        stop(folder)
    if result.returncode:
        message = result.stderr if output else result.stdout
        raise ServerFailed(f"{program} failed: {message.decode(errors='replace').strip()}")


def runs_as_other_user(folder: Path) -> bool:
    """Return whether the server runs under the dedicated uid, which must traverse the parent folders."""
    if os.geteuid() != 0:
        return False

    can_use_namespace = _get_owner(folder / "data") in (None, 0) and _build_namespace_prefix()
    return not can_use_namespace


def _describe_server(folder: Path) -> SharedServer:
    """Return the description by which processes share the Postgres server of this folder."""
    return SharedServer("postgres", folder, _is_ready)


def _build_conninfo(sockets: Path) -> str:
    return make_conninfo("", host=str(sockets), port=5432, user=USER, dbname=DATABASE)


def _is_ready(sockets: Path) -> bool:
    """Return whether the server with this socket folder accepts a connection. Raises TimeoutError if it hangs."""
    try:
        psycopg.connect(_build_conninfo(sockets), connect_timeout=5).close()
    except psycopg.errors.ConnectionTimeout as cause:
        raise TimeoutError from cause
    except psycopg.OperationalError:
        return False
    return True


def install_postgres() -> Path:
    """Return the folder of the Postgres programs, downloading them on first use.

    Raises:
        ServerFailed: The download failed.
    """
    try:
        return install_conda_packages(*PACKAGES) / "bin"
    except DownloadError as cause:
        raise ServerFailed(f"{cause} Or set PARLEY_STORES__POSTGRES_URL to a Postgres with pgvector.") from cause


def _prepare_launch(server: SharedServer, binaries: Path) -> LaunchSpec:
    """Create or clean up the data folder and build the command. The caller holds the server's lock."""
    data = server.folder / "data"
    account = _choose_account(server.folder, binaries)
    if account.uid is not None:
        os.chown(server.folder, account.uid, account.uid)
    if not data.exists():
        mark_format(server.folder)
        _create_cluster(server, binaries, account)

    _remove_stale_pid_file(data)
    sockets = create_socket_folder(server, account.uid)
    for stale in sockets.glob(".s.PGSQL.*"):  # their lock names a pid that may be another process by now
        stale.unlink()

    settings = [argument for name, value in _SETTINGS.items() for argument in ("-c", f"{name}={value}")]
    command = (str(binaries / "postgres"), "-D", str(data), "-k", str(sockets), *settings)
    return LaunchSpec((*account.command, *command), account.uid)


def _create_cluster(server: SharedServer, binaries: Path, account: LaunchSpec) -> None:
    """Run initdb in a staging folder, so that an interruption leaves no partial cluster."""
    staging = server.folder / "data.new"
    shutil.rmtree(staging, ignore_errors=True)

    command = [str(binaries / "initdb"), "-D", str(staging), "-U", USER, "--auth=trust", "--encoding=UTF8"]
    # The locale is Postgres' own, so every machine sorts alike and none has to have it installed.
    command += ["--locale=C", "--locale-provider=builtin", "--builtin-locale=C.UTF-8"]
    result = _run([*account.command, *command], account.uid)
    if result.returncode:
        raise ServerFailed(f"initdb failed in {server.folder}:\n{result.stdout.decode(errors='replace').strip()}")

    staging.rename(server.folder / "data")


def _remove_stale_pid_file(data: Path) -> None:
    """Remove a killed server's pid file, since Postgres would trust a pid that has been reused.

    Raises ServerFailed if that process is in fact still running on this data folder.
    """
    pid_file = data / "postmaster.pid"
    if not pid_file.exists():
        return

    pid = pid_file.read_text().split("\n", 1)[0]
    try:
        is_running = Path(psutil.Process(int(pid)).cwd()) == data
    except psutil.Error, ValueError:
        is_running = False

    if is_running:
        raise ServerFailed(f"A Postgres that Parley did not start (pid {pid}) runs on {data}. Stop it and start again.")
    pid_file.unlink()


def _choose_account(folder: Path, binaries: Path) -> LaunchSpec:
    """Return the command prefix and uid with which Postgres runs as a user other than root.

    Both are empty unless we are root. Raises ServerFailed if neither a user namespace nor the dedicated uid works.
    """
    if os.geteuid() != 0:
        return LaunchSpec(())
    if not runs_as_other_user(folder):
        return LaunchSpec(_build_namespace_prefix())
    if _is_accessible(folder, binaries):
        return LaunchSpec((), DEDICATED_UID)
    raise ServerFailed(
        "Postgres does not run as root, this system refuses user namespaces (`unshare --user`), and user "
        f"{DEDICATED_UID} cannot reach {folder} or {binaries}. Run Parley as an ordinary user, set PARLEY_STATE to a "
        "folder that everybody may pass through, or set PARLEY_STORES__POSTGRES_URL."
    )


def _build_namespace_prefix() -> tuple[str, ...]:
    """Return the command prefix that maps root to an ordinary user; empty if that is not allowed."""
    ordinary = [entry for entry in pwd.getpwall() if entry.pw_uid != 0]
    if not ordinary or shutil.which("unshare") is None:
        return ()

    # initdb looks the uid up by name, so it must be one that exists; which one does not matter outside.
    chosen = max(ordinary, key=lambda entry: entry.pw_uid == DEDICATED_UID)
    prefix = ("unshare", "--user", f"--map-user={chosen.pw_uid}", f"--map-group={chosen.pw_gid}")
    return prefix if _run([*prefix, "true"]).returncode == 0 else ()


def _is_accessible(folder: Path, binaries: Path) -> bool:
    """Return whether the dedicated uid can reach the data folder and run the Postgres programs."""
    probe = f'test -x "{folder.parent}" && "{binaries / "initdb"}" --version'
    return _run(["/bin/sh", "-c", probe], DEDICATED_UID).returncode == 0


def _get_owner(path: Path) -> int | None:
    """Return the uid that owns a path, or None if it does not exist."""
    return path.stat().st_uid if path.exists() else None


def _run(
    command: list[str], uid: int | None = None, output: IO[bytes] | None = None
) -> subprocess.CompletedProcess[bytes]:
    """Run a command, as the user `uid` if given, and capture all its output as `stdout`. A failure is not raised.

    With `output`, its standard output goes there, and the rest is captured as `stderr`.
    """
    return subprocess.run(
        command,
        stdin=subprocess.DEVNULL,
        stdout=output or subprocess.PIPE,
        stderr=subprocess.PIPE if output else subprocess.STDOUT,
        cwd="/",
        env=copy_environment(),
        check=False,
        user=uid,
        group=uid,
        extra_groups=None if uid is None else [],
    )
