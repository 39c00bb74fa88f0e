"""Process identity, private folders, and local servers that several processes share.

A shared server is guarded by one lock file. The process that takes the lock starts the server, which inherits it, so
the kernel releases the lock when the server's last process exits, however that happens. A held lock therefore means
that a server is up or starting, without trusting a pid that may have been reused.
"""

import fcntl
import gc
import hashlib
import os
import shutil
import signal
import socket
import stat
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Self

import psutil

_MAX_SOCKET_PATH = 100  # bytes; the limit is 108 on Linux and 104 on macOS
_POLL_S = 0.02
_MAX_PROBE_TIMEOUTS = 2  # in a row; after that the server hangs and is not merely slow


class ServerFailed(RuntimeError):
    """A local server could not be started, joined or stopped. The message says what to do."""


@dataclass(frozen=True)
class ProcessId:
    """Identifies a process even after its pid has been reused.

    Attributes:
        pid: The operating system's process id.
        started: Start time in hundredths of a second. On Linux it counts from boot, so that setting the clock does
            not change it.
    """

    pid: int
    started: int

    @classmethod
    def find(cls, pid: int) -> Self | None:
        """Return the live process with this pid, or None. A zombie does not count as live."""
        with suppress(psutil.Error):
            process = psutil.Process(pid)
            if process.status() not in (psutil.STATUS_ZOMBIE, psutil.STATUS_DEAD):
                origin = psutil.boot_time() if psutil.LINUX else 0
                return cls(pid, round((process.create_time() - origin) * 100))
        return None

    @classmethod
    def read(cls, pid_file: Path) -> Self | None:
        """Return the process that a pid file names, running or not; None if the file is missing or invalid."""
        try:
            pid, started = pid_file.read_text().partition("\n")[0].split()
            return cls(int(pid), int(started))
        except FileNotFoundError, ValueError:
            return None

    def write(self, pid_file: Path, note: str = "") -> None:
        """Write a pid file for `read`, with `note` as its second line."""
        pid_file.write_text(f"{self.pid} {self.started}\n{note}\n")

    @property
    def running(self) -> bool:
        """Whether this very process is still alive."""
        return self.find(self.pid) == self

    def stop(self, how: signal.Signals, within_s: float = 30.0) -> bool:
        """Send the signal `how` and return whether the process is gone within `within_s` seconds."""
        if self.running:
            with suppress(psutil.NoSuchProcess):
                psutil.Process(self.pid).send_signal(how)
        deadline = time.monotonic() + within_s
        while self.running and time.monotonic() < deadline:
            time.sleep(_POLL_S)
        return not self.running


def list_process_tree(root: int) -> list[int]:
    """Return the pid `root`, the pids of all its descendants, and those of orphans in the sessions that they lead."""
    try:
        tree = [root, *(child.pid for child in psutil.Process(root).children(recursive=True))]
    except psutil.Error:
        return [root]
    return tree + [member.pid for member in _list_session_members(*tree) if member.pid not in tree]


def read_command_line(pid: int) -> str:
    """Return a process's arguments joined by spaces, or "" if it has exited."""
    try:
        return " ".join(psutil.Process(pid).cmdline())
    except psutil.Error:
        return ""


def kill_session(session: int) -> None:
    """Kill every process of a POSIX session, except the caller, and wait until they are gone.

    Unlike a process tree, a session still includes the processes whose parent has died.
    """
    while members := _list_session_members(session):
        for process in members:
            process.stop(signal.SIGKILL, within_s=0)
        time.sleep(_POLL_S)


def _list_session_members(*sessions: int) -> list[ProcessId]:
    """Return the live processes of these POSIX sessions, except the current one."""
    members: list[ProcessId] = []
    for pid in psutil.pids():
        with suppress(OSError):
            if pid not in (0, os.getpid()) and os.getsid(pid) in sessions and (process := ProcessId.find(pid)):
                members.append(process)
    return members


@dataclass(frozen=True)
class LaunchSpec:
    """A server's command line, and the user id to run it as (None: the current user)."""

    command: tuple[str, ...]
    uid: int | None = None


@dataclass(frozen=True)
class SharedServer:
    """A local server that the first process starts and all others join.

    Attributes:
        name: Used in file names and error messages.
        folder: Absolute path of the folder that the server owns.
        probe: Takes the socket folder and returns whether the server responds there. Raises `TimeoutError` if the
            server accepts the connection but stays silent.
    """

    name: str
    folder: Path
    probe: Callable[[Path], bool]

    @property
    def log(self) -> Path:
        """The file that receives the server's output."""
        return self.folder / f"{self.name}.log"

    @property
    def lock(self) -> Path:
        """The file that is locked while the server runs."""
        return self.folder / f"{self.name}.lock"

    @property
    def pid_file(self) -> Path:
        """The file that names the server's process."""
        return self.folder / f"{self.name}.pid"

    @property
    def sockets(self) -> Path | None:
        """The server's socket folder, or None before its first start."""
        link = self.folder / "sockets"  # recorded, because processes may have different temp folders
        return link.readlink() if link.is_symlink() else None

    @property
    def folder_id(self) -> str:
        """The lock file's device and inode. They differ in a copy of the folder, whose pid file must be ignored."""
        status = self.lock.stat()
        return f"{status.st_dev}:{status.st_ino}"

    def is_ready(self) -> bool:
        """Return whether the server responds to its probe."""
        sockets = self.sockets
        try:
            return sockets is not None and self.probe(sockets)
        except TimeoutError:
            return False

    def read_process(self) -> ProcessId | None:
        """Return the process that was last started in this folder, running or not."""
        with suppress(FileNotFoundError):
            if self.folder_id in self.pid_file.read_text().splitlines():
                return ProcessId.read(self.pid_file)
        return None

    def read_log_tail(self) -> str:
        """Return the last lines of the server's log, for an error message."""
        try:
            return "\n".join(self.log.read_text(errors="replace").splitlines()[-5:])
        except FileNotFoundError:
            return "(the log is empty)"


def make_private(folder: Path) -> None:
    """Create a folder if necessary, and restrict it and its contents to the current user.

    This also sets the umask, so that everything this process and its children write later is private too.

    Raises:
        ServerFailed: The folder belongs to another user.
    """
    os.umask(0o077)
    folder.mkdir(parents=True, exist_ok=True)
    _check_owner(folder)
    if folder.stat().st_mode & 0o066:  # traversal may stay allowed, for a Postgres that runs as another user
        _restrict_contents(folder)
        folder.chmod(0o700)


def _check_owner(path: Path) -> None:
    """Raise `ServerFailed` unless the current user owns the path."""
    if (owner := path.stat().st_uid) != os.geteuid():
        raise ServerFailed(
            f"{path} belongs to user {owner}, and Parley runs as user {os.geteuid()}. Run it as that user, "
            "make the state folder your own (`chown -R`), or set PARLEY_STATE to another one."
        )


def _restrict_contents(folder: Path) -> None:
    """Remove the permissions of all but the owner from everything inside a folder."""
    for path in folder.rglob("*"):
        with suppress(FileNotFoundError):  # a running server may remove its files meanwhile
            if path.is_symlink():
                continue
            if os.geteuid() != 0:  # root may restrict the files of Postgres's own user
                _check_owner(path)
            path.chmod(stat.S_IMODE(path.stat().st_mode) & 0o700)


def start_or_join(server: SharedServer, prepare: Callable[[], LaunchSpec], *, within_s: float = 60.0) -> Path:
    """Ensure that exactly one instance of a server runs and responds.

    Args:
        server: The server to start or join.
        prepare: Sets up the folder and returns what to launch. Only the starting process calls it, under the lock.
        within_s: Seconds to wait. A server that is still starting by then is left running.

    Returns:
        The server's socket folder.

    Raises:
        ServerFailed: The server exited, hangs, or did not respond in time.
    """
    deadline = time.monotonic() + within_s
    timeouts = 0
    while timeouts < _MAX_PROBE_TIMEOUTS:
        with server.lock.open("a") as lock:
            if _try_lock(lock):
                _start(server, prepare(), lock, deadline)

        sockets = server.sockets
        try:
            if sockets is not None and server.probe(sockets):
                return sockets
            timeouts = 0
        except TimeoutError:
            timeouts += 1

        if time.monotonic() > deadline:
            raise ServerFailed(
                f"{server.name} holds {server.lock} but has not answered for {within_s:.0f} s. "
                f"See {server.log}; stop it with `parley stop` and start again."
            )
        time.sleep(_POLL_S)
    raise ServerFailed(f"{server.name} hangs: it accepts connections but does not respond. See {server.log}.")


def stop(server: SharedServer, how: signal.Signals = signal.SIGTERM, *, within_s: float = 30.0) -> bool:
    """Stop a server with the signal `how`, and return whether it was running.

    Raises:
        ServerFailed: It has not exited after `within_s` seconds.
    """
    process = server.read_process()
    was_running = process is not None and process.running
    if process and not process.stop(how, within_s):
        raise ServerFailed(f"{server.name} (pid {process.pid}) has not stopped. See {server.log}.")
    _remove_sockets(server)
    return was_running


def is_alive(server: SharedServer) -> bool:
    """Return whether the server's recorded process runs and responds."""
    process = server.read_process()
    return process is not None and process.running and server.is_ready()


def create_socket_folder(server: SharedServer, owner: int | None = None) -> Path:
    """Create the server's socket folder with `create_short_folder`, and record it as `server.sockets`.

    A restarted server gets the folder that it had, whichever process restarts it: clients keep its address.

    Args:
        owner: The ID of the only system user who may enter it. None means the current user.
    """
    before = _find_own_sockets(server)
    sockets = create_short_folder(server.folder, owner, within=before.parent if before else None)
    link = server.folder / "sockets"
    link.unlink(missing_ok=True)
    link.symlink_to(sockets)
    return sockets


def create_short_folder(
    folder: Path, owner: int | None = None, *, reserve: int = 20, within: Path | None = None
) -> Path:
    """Create a private temporary folder whose path is short enough for Unix sockets.

    Args:
        folder: Determines the name: the same `folder` always gives the same result.
        owner: Id of the only user who may enter it. None means the current user.
        reserve: Bytes to leave for the path of a socket inside it.
        within: Its parent, in place of this process's temp folder, if this process can write there.

    Raises:
        ServerFailed: The path exists, but is not a private folder of that user.
    """
    uid = os.geteuid() if owner is None else owner
    name = f"parley-{uid}-{_hash_path(folder)}"
    path = (within if within and os.access(within, os.W_OK) else Path(tempfile.gettempdir())) / name
    if len(os.fsencode(path)) + reserve > _MAX_SOCKET_PATH:
        path = Path("/tmp") / name

    with suppress(FileExistsError):
        path.mkdir(mode=0o700)
        if uid != os.geteuid():
            os.chown(path, uid, uid)

    status = path.lstat()
    if not stat.S_ISDIR(status.st_mode) or status.st_uid != uid or status.st_mode & 0o077:
        raise ServerFailed(f"{path} is not a folder that only user {uid} may enter. Remove it and start again.")
    return path


def copy_environment() -> dict[str, str]:
    """Return the `env` for a child process that starts while other threads run.

    Without one, CPython 3.12 on Linux passes the live environment after `vfork`. The start then fails with
    "Bad address" if another thread sets a variable at that moment, as importing NumPy or Ray does.
    """
    return os.environ.copy()  # noqa: TID251


def find_free_port() -> int:
    """Return a TCP port that is currently free on 127.0.0.1."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def _hash_path(folder: Path) -> str:
    """Return a 12-character hash of the path itself, for the name of its socket folder."""
    return hashlib.sha256(os.fsencode(folder)).hexdigest()[:12]


def _find_own_sockets(server: SharedServer) -> Path | None:
    """Return the recorded socket folder, unless the server's folder is a copy, which links to the original's."""
    sockets = server.sockets
    return sockets if sockets and sockets.name.endswith(_hash_path(server.folder)) else None


def _remove_sockets(server: SharedServer) -> None:
    """Delete a stopped server's socket folder, unless it has restarted or the folder belongs to another server."""
    sockets = _find_own_sockets(server)
    if sockets is None:
        return
    with server.lock.open("a") as lock:
        if _try_lock(lock):  # otherwise the server has been restarted
            shutil.rmtree(sockets, ignore_errors=True)


def _try_lock(lock: IO[str]) -> bool:
    """Take an exclusive lock on an open file without waiting, and return whether that succeeded."""
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


def _start(server: SharedServer, launch: LaunchSpec, lock: IO[str], deadline: float) -> None:
    """Launch a server as a daemon that inherits the lock, and wait until it responds.

    Raises `ServerFailed` if it exits, or is still silent at `deadline` on the monotonic clock.
    """
    server.pid_file.unlink(missing_ok=True)
    uid = "" if launch.uid is None else str(launch.uid)
    with server.log.open("ab") as log:
        subprocess.run(
            [sys.executable, "-P", __file__, server.pid_file, server.folder_id, uid, *launch.command],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            cwd="/",
            env=copy_environment(),
            pass_fds=[lock.fileno()],
            check=True,
        )

    while not server.is_ready():
        process = server.read_process()
        if process is not None and not process.running:
            raise ServerFailed(f"{server.name} ended while starting. See {server.log}:\n{server.read_log_tail()}")
        if time.monotonic() > deadline:
            raise ServerFailed(f"{server.name} did not answer in time. See {server.log}:\n{server.read_log_tail()}")
        time.sleep(_POLL_S)


def _daemonize(pid_file: str, folder_id: str, uid: str, *command: str) -> None:
    """Fork a daemon that writes its pid file and runs `command`, as the user `uid` unless that is empty.

    It must not be the caller's child, because Ray kills a worker's children.
    """
    if os.fork():
        return
    os.setsid()
    if process := ProcessId.find(os.getpid()):
        process.write(Path(pid_file), folder_id)

    program = shutil.which(command[0]) or command[0]
    if uid:
        os.setgroups([])
        os.setgid(int(uid))
        os.setuid(int(uid))
    os.execv(program, command)


if __name__ == "__main__":
    _daemonize(*sys.argv[1:])


def reduce_garbage_collection() -> None:
    """Collect less often. By default it takes a sixth of the imports' time, and runs dozens of times per answer."""
    gc.set_threshold(20_000)


def tune_interpreter() -> None:
    """Exempt existing objects from garbage collection, and switch threads every millisecond, to reduce latency.

    Call it after the imports.
    """
    gc.freeze()  # otherwise every full collection walks all imported modules
    gc.enable()
    sys.setswitchinterval(0.001)  # a request waits this long for a computing thread after every system call
