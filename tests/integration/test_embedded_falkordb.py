"""The embedded FalkorDB: shared start-up and crash recovery."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import psutil
import pytest
import redis

from evals.temporary_server import wait_until
from graph import embedded_falkordb
from parley.system.processes import ProcessId, ServerFailed
from parley.testing.waiting import PATIENCE_S

pytestmark = [pytest.mark.own_process("Starting, stopping and killing FalkorDB is the subject."), pytest.mark.core]

REPOSITORY = Path(__file__).resolve().parents[2]
START_SCRIPT = """
import sys
from pathlib import Path
from graph import embedded_falkordb
print(embedded_falkordb.start_or_join(Path(sys.argv[1])), flush=True)
"""


@pytest.fixture
def folder(tmp_path: Path) -> Iterator[Path]:
    folder = tmp_path / "falkordb"
    yield folder
    embedded_falkordb.stop(folder)


def start_in_subprocess(folder: Path, then: str = "") -> subprocess.Popen[str]:
    """Launch a process that starts or joins the folder's FalkorDB."""
    return subprocess.Popen(
        [sys.executable, "-c", START_SCRIPT + then, str(folder)], cwd=REPOSITORY, stdout=subprocess.PIPE, text=True
    )


def read_process(folder: Path) -> ProcessId:
    process = ProcessId.read(folder / "falkordb.pid")
    assert process is not None
    return process


def kill(folder: Path) -> None:
    process = read_process(folder)
    os.kill(process.pid, signal.SIGKILL)
    while process.running:
        time.sleep(0.01)


def command(socket: str, *arguments: str) -> Any:
    with redis.Redis(unix_socket_path=socket, decode_responses=True) as client:
        return client.execute_command(*arguments)


def count_people(socket: str) -> int:
    return command(socket, "GRAPH.QUERY", "g", "MATCH (p:Person) RETURN count(p)")[1][0][0]


def test_serves_cypher_and_redis_on_unix_socket_only(folder: Path) -> None:
    socket = embedded_falkordb.start_or_join(folder)
    command(socket, "GRAPH.QUERY", "g", "CREATE (:Person {name: 'Ana'})")
    assert count_people(socket) == 1
    assert command(socket, "SET", "lock", "mine", "NX", "PX", "60000") is True
    assert command(socket, "SET", "lock", "yours", "NX", "PX", "60000") is None
    assert command(socket, "CONFIG", "GET", "port") == {"port": "0"}
    assert Path(socket).parent.stat().st_mode & 0o777 == 0o700


def test_concurrent_starts_share_one_server(folder: Path) -> None:
    write = "import redis; redis.Redis(unix_socket_path=embedded_falkordb.start_or_join(Path(sys.argv[1])))"
    write += ".execute_command('GRAPH.QUERY', 'g', 'CREATE (:Person)')"
    starters = [start_in_subprocess(folder, write) for _ in range(4)]
    outputs = {process.communicate(timeout=PATIENCE_S)[0] for process in starters}
    assert len(outputs) == 1
    assert count_people(outputs.pop().strip()) == 4


def test_server_outlives_its_starter(folder: Path) -> None:
    starter = start_in_subprocess(folder, "import time; time.sleep(300)")
    assert starter.stdout is not None
    socket = starter.stdout.readline().strip()
    starter.kill()
    starter.communicate()
    assert read_process(folder).running
    assert command(socket, "PING") is True


def test_killed_server_keeps_acknowledged_writes(folder: Path) -> None:
    socket = embedded_falkordb.start_or_join(folder)
    for _ in range(50):
        command(socket, "GRAPH.QUERY", "g", "CREATE (:Person)")
    kill(folder)
    assert not embedded_falkordb.is_alive(folder)
    assert embedded_falkordb.start_or_join(folder) == socket
    assert count_people(socket) == 50


def test_pid_file_with_reused_pid_is_ignored(folder: Path) -> None:
    embedded_falkordb.start_or_join(folder)
    kill(folder)
    text = (folder / "falkordb.pid").read_text()
    (folder / "falkordb.pid").write_text(" ".join([str(os.getpid()), *text.split(" ")[1:]]))
    embedded_falkordb.start_or_join(folder)
    assert embedded_falkordb.is_alive(folder)
    assert read_process(folder).pid != os.getpid()


def test_stop_keeps_data(folder: Path) -> None:
    socket = embedded_falkordb.start_or_join(folder)
    command(socket, "GRAPH.QUERY", "g", "CREATE (:Person)")
    assert embedded_falkordb.stop(folder) is True
    assert not embedded_falkordb.is_alive(folder)
    assert embedded_falkordb.stop(folder) is False
    assert count_people(embedded_falkordb.start_or_join(folder)) == 1


@pytest.mark.slow
def test_a_failed_download_gets_advice(folder: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("parley.system.downloads.INSTALL_ROOTS", (tmp_path / "downloads",))
    monkeypatch.setenv("PIP_NO_INDEX", "1")
    with pytest.raises(ServerFailed, match=r"(?s)Cannot download FalkorDB.*PARLEY_STORES__GRAPH_URL"):
        embedded_falkordb.start_or_join(folder)


def test_start_failure_includes_the_log(folder: Path) -> None:
    aof = folder / "data" / "appendonlydir"
    aof.mkdir(parents=True)
    (aof / "appendonly.aof.manifest").write_text("this is no manifest\n")
    with pytest.raises(ServerFailed, match=r"(?s)falkordb ended while starting.*falkordb\.log:.*AOF"):
        embedded_falkordb.start_or_join(folder)


def test_log_is_compacted_and_partial_snapshots_removed(folder: Path) -> None:
    socket = embedded_falkordb.start_or_join(folder)
    data = folder / "data"
    for number in range(60):
        command(socket, "GRAPH.QUERY", "people", f"CREATE (:Person {{n: {number}, about: '{'x' * 100_000}'}})")

    def is_compacted() -> bool:
        info = command(socket, "INFO", "persistence")
        return info["aof_current_size"] - info["aof_base_size"] < 2.2e6

    wait_until(is_compacted, "the file is rewritten", 0.05, within_s=PATIENCE_S)
    kill(folder)
    (data / "temp-rewriteaof-1.aof").write_text("words that may be erased later")
    broken = set(data.rglob("temp-*"))

    socket = embedded_falkordb.start_or_join(folder)

    assert command(socket, "GRAPH.QUERY", "people", "MATCH (p:Person) RETURN count(p)")[1] == [[60]]
    assert broken.isdisjoint(data.rglob("temp-*"))  # the new server may be rewriting by now, into a file of its own
    wait_until(lambda: not list(data.rglob("temp-*")), "no unfinished snapshot is left", 0.05, within_s=PATIENCE_S)


def test_start_does_not_read_the_environment_that_other_threads_change(folder: Path) -> None:
    """`os.putenv` changes only the C library's environment. This value would stop the launcher from starting."""
    script = f"import os; os.putenv('PYTHONHASHSEED', 'invalid'){START_SCRIPT}"
    subprocess.run([sys.executable, "-c", script, folder], cwd=REPOSITORY, check=True)


@pytest.mark.slow
def test_libraries_that_the_machine_lacks_are_downloaded_and_used(
    folder: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    ldd = tmp_path / "ldd"
    ldd.write_text("#!/bin/sh\necho 'libgomp.so.1 => not found'\necho 'libssl.so.3 => not found'\n")
    ldd.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")

    embedded_falkordb.start_or_join(folder)

    downloaded = embedded_falkordb.install_falkordb().resolve()
    loaded = [Path(region.path) for region in psutil.Process(read_process(folder).pid).memory_maps()]
    assert {"libgomp", "libssl"} <= {file.name.partition(".")[0] for file in loaded if file.parent == downloaded}
