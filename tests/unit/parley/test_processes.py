"""Shared local servers, tested with a shell script that opens no socket."""

import os
import shutil
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import psutil
import pytest

from parley.system import processes
from parley.system.processes import LaunchSpec, ProcessId, ServerFailed, SharedServer

pytestmark = pytest.mark.own_process("Starting and stopping processes is the subject.")


def _probe(sockets: Path) -> bool:
    if (sockets / "silent").exists():
        raise TimeoutError
    return (sockets / "up").exists()


class Supervised:
    """A server that says it is up by a file, and then sleeps."""

    def __init__(self, folder: Path) -> None:
        self.server = SharedServer("sleeper", folder, _probe)
        self.prepared = 0
        self.script = 'touch "$0/up"; exec sleep 300'

    def start(self, within_s: float = 20.0) -> Path:
        return processes.start_or_join(self.server, self._prepare, within_s=within_s)

    def _prepare(self) -> LaunchSpec:
        self.prepared += 1
        sockets = processes.create_socket_folder(self.server)
        (sockets / "up").unlink(missing_ok=True)
        return LaunchSpec(("/bin/sh", "-c", self.script, str(sockets)))


@pytest.fixture
def supervised(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Supervised]:
    folder = tmp_path / "server"
    folder.mkdir()
    temporary = tempfile.mkdtemp(prefix="t", dir="/tmp")
    monkeypatch.setattr(tempfile, "tempdir", temporary)
    supervised = Supervised(folder)
    yield supervised
    processes.stop(supervised.server)
    shutil.rmtree(temporary)


def test_a_server_is_started_once_and_then_joined(supervised: Supervised) -> None:
    sockets = supervised.start()
    first = supervised.server.read_process()
    assert supervised.start() == sockets
    assert supervised.prepared == 1
    assert supervised.server.read_process() == first
    assert processes.is_alive(supervised.server)


def test_server_is_detached_from_its_starter(supervised: Supervised) -> None:
    supervised.start()
    process = supervised.server.read_process()
    assert process is not None
    assert os.getsid(process.pid) == process.pid != os.getsid(0)
    assert psutil.Process(process.pid).ppid() != os.getpid()


def test_a_killed_server_is_started_again(supervised: Supervised) -> None:
    supervised.start()
    killed = supervised.server.read_process()
    assert killed is not None
    os.kill(killed.pid, signal.SIGKILL)
    while killed.running:  # the kernel takes its time; a real server would not answer any more
        time.sleep(0.01)
    supervised.start()
    assert supervised.prepared == 2
    assert supervised.server.read_process() != killed
    assert not killed.running


def test_a_server_that_ends_while_starting_is_an_error_with_its_log(supervised: Supervised) -> None:
    supervised.script = "echo no room on the disk; exit 3"
    with pytest.raises(ServerFailed, match=r"sleeper ended while starting.*sleeper\.log:\nno room on the disk"):
        supervised.start()


def test_a_server_that_never_answers_is_an_error_that_names_its_log(supervised: Supervised) -> None:
    supervised.script = "exec sleep 300"
    with pytest.raises(ServerFailed, match=r"did not answer in time.*sleeper\.log"):
        supervised.start(within_s=0.3)


def test_slow_server_is_joined_after_a_timeout(
    supervised: Supervised,
) -> None:
    supervised.script = "exec sleep 300"
    with pytest.raises(ServerFailed):
        supervised.start(within_s=0.3)
    with pytest.raises(ServerFailed, match="parley stop"):
        supervised.start(within_s=0.3)
    assert supervised.prepared == 1
    sockets = supervised.server.sockets
    assert sockets is not None
    (sockets / "up").touch()
    assert supervised.start() == sockets


def test_hanging_server_fails_fast(supervised: Supervised) -> None:
    sockets = supervised.start()
    (sockets / "silent").touch()
    with pytest.raises(ServerFailed, match=r"sleeper hangs.*sleeper\.log"):
        supervised.start(within_s=3600)
    (sockets / "silent").unlink()
    assert supervised.start() == sockets


def test_stop_ends_the_recorded_process_and_says_whether_there_was_one(supervised: Supervised) -> None:
    supervised.start()
    process = supervised.server.read_process()
    assert process is not None
    assert processes.stop(supervised.server) is True
    assert not process.running
    assert processes.stop(supervised.server) is False
    assert not processes.is_alive(supervised.server)


def test_stop_spares_a_process_that_only_has_the_same_pid(supervised: Supervised) -> None:
    supervised.server.lock.touch()
    folder_id = supervised.server.folder_id
    with subprocess.Popen(["sleep", "300"]) as innocent:
        try:
            process = ProcessId.find(innocent.pid)
            assert process is not None
            process.write(supervised.server.pid_file, folder_id)
            assert supervised.server.read_process() == process
            ProcessId(process.pid, process.started - 1).write(supervised.server.pid_file, folder_id)
            assert processes.stop(supervised.server) is False
            assert innocent.poll() is None
        finally:
            innocent.kill()


def test_a_recycled_pid_does_not_keep_a_server_from_starting(supervised: Supervised) -> None:
    supervised.server.lock.touch()
    ProcessId.find(os.getpid()).write(supervised.server.pid_file, supervised.server.folder_id)
    supervised.start()
    assert supervised.prepared == 1
    assert processes.is_alive(supervised.server)


def test_a_copy_of_the_folder_is_another_server_and_cannot_stop_the_first(
    supervised: Supervised, tmp_path: Path
) -> None:
    supervised.start()
    copied = Path(shutil.copytree(supervised.server.folder, tmp_path / "copy", symlinks=True))
    copy = SharedServer("sleeper", copied, _probe)
    assert not processes.is_alive(copy)
    assert processes.stop(copy) is False
    assert processes.is_alive(supervised.server)


@pytest.mark.parametrize("content", ["", "42", "42 (cut) S"])
def test_invalid_pid_file_names_no_process(tmp_path: Path, content: str) -> None:
    (tmp_path / "pid").write_text(content)
    assert ProcessId.read(tmp_path / "pid") is None


def test_kill_session_reaches_orphans() -> None:
    command = ["sh", "-c", "sleep 300 >/dev/null & echo $!"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, start_new_session=True) as leader:
        orphan = ProcessId.find(int(leader.communicate()[0]))
    processes.kill_session(leader.pid)
    assert orphan is not None
    assert not orphan.running


def test_zombie_is_not_running() -> None:
    with subprocess.Popen(["true"], stdout=subprocess.PIPE) as child:
        assert child.stdout is not None
        child.stdout.read()  # until it has ended
        os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOWAIT)
        assert psutil.pid_exists(child.pid)
        assert ProcessId.find(child.pid) is None


def test_socket_folder_is_short_and_private(supervised: Supervised, tmp_path: Path) -> None:
    deep = tmp_path / ("d" * 100) / ("e" * 100)
    deep.mkdir(parents=True)
    sockets = processes.create_socket_folder(SharedServer("deep", deep, _probe))
    assert len(str(sockets / ".s.PGSQL.5432")) < 108
    assert sockets.stat().st_mode & 0o777 == 0o700
    assert SharedServer("deep", deep, _probe).sockets == sockets


def test_a_killed_server_returns_at_its_address_whoever_restarts_it(
    supervised: Supervised, monkeypatch: pytest.MonkeyPatch
) -> None:
    sockets = supervised.start()
    killed = supervised.server.read_process()
    assert killed
    assert killed.stop(signal.SIGKILL)

    monkeypatch.setattr(tempfile, "tempdir", tempfile.mkdtemp())  # The API has a temp folder of its own.
    assert supervised.start() == sockets
    assert supervised.prepared == 2


def test_two_folders_never_share_their_sockets(supervised: Supervised, tmp_path: Path) -> None:
    found = set()
    for name in ("one", "two"):
        (tmp_path / name).mkdir()
        found.add(processes.create_socket_folder(SharedServer("server", tmp_path / name, _probe)))
    assert len(found) == 2


def test_a_socket_folder_that_others_may_enter_is_refused(supervised: Supervised) -> None:
    sockets = processes.create_socket_folder(supervised.server)
    sockets.chmod(0o755)
    with pytest.raises(ServerFailed, match="may enter"):
        processes.create_socket_folder(supervised.server)
    sockets.chmod(0o700)


def test_a_temp_folder_with_a_long_path_does_not_make_a_long_socket(
    supervised: Supervised, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    long = tmp_path / ("t" * 120)
    long.mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(long))
    sockets = processes.create_socket_folder(supervised.server)
    assert len(str(sockets)) < 80
    sockets.rmdir()


@pytest.fixture
def umask() -> Iterator[None]:
    """Restore the umask, which `make_private` sets for the whole process."""
    before = os.umask(0o022)
    yield
    os.umask(before)


def modes(folder: Path) -> dict[str, str]:
    return {str(path.relative_to(folder)): f"{path.stat().st_mode & 0o777:o}" for path in folder.rglob("*")}


@pytest.mark.usefixtures("umask")
def test_make_private_covers_existing_and_new_files(tmp_path: Path) -> None:
    state = tmp_path / "deep" / "state"
    (state / "graph").mkdir(parents=True)
    (state / "graph" / "appendonly.aof").write_text("readable by all")
    (state / "graph" / "run.sh").touch(0o755)
    processes.make_private(state)
    (state / "new").mkdir()
    subprocess.run(["touch", state / "new" / "by-a-child"], check=True)
    assert state.stat().st_mode & 0o777 == 0o700
    assert modes(state) == {
        "graph": "700",
        "graph/appendonly.aof": "600",
        "graph/run.sh": "700",
        "new": "700",
        "new/by-a-child": "600",
    }


@pytest.mark.usefixtures("umask")
def test_make_private_keeps_traversal_permission(tmp_path: Path) -> None:
    """Where Postgres runs as a user of its own, and its folder is inside."""
    tmp_path.chmod(0o711)
    processes.make_private(tmp_path)
    assert tmp_path.stat().st_mode & 0o777 == 0o711


@pytest.mark.usefixtures("umask")
def test_make_private_rejects_another_users_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: tmp_path.stat().st_uid + 1)
    with pytest.raises(ServerFailed, match=r"belongs to user \d+.*chown.*PARLEY_STATE"):
        processes.make_private(tmp_path)
