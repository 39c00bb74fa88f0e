"""Run a real server for a test, with its embedded databases in a folder of its own.

    from parley.client import Client

    with ScriptedEndpoint() as llm, running_server(tmp_path, **llm.environment, **SINGLE_PROCESS) as server:
        with Client(server.url) as api:
            api.put_person("ana", name="Ana")

The server listens on a free port, and its clock stands still. It gets neither your `.env` nor your own settings and
keys, so it cannot reach your data or spend your money.
"""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Generator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import psutil

from parley.settings import REPOSITORY, Settings
from parley.system.processes import ProcessId, list_process_tree, read_command_line
from parley.testing.forked_server import CAN_FORK, fork_server
from parley.testing.waiting import wait_for
from serving.runtime.lifecycle import MAX_START_S, StartProgress, measure_memory, stop_server

JUNE = "2026-06-01T09:00:00+01:00"
"""The time at which a server's clock stands by default. It is a Monday."""

SINGLE_PROCESS = {"PARLEY_RAY__ADDRESS": "none"}
"""The same routes, twins, rooms and stores without Ray: for tests that are not about processes."""
RUNTIME = {} if os.environ.get("PARLEY_TEST_RAY") == "1" else SINGLE_PROCESS
"""For servers whose tests pass either way: one process, unless PARLEY_TEST_RAY is 1."""
NO_ENTITIES = {"PARLEY_INGESTION__ENTITIES": "false"}
"""Entity extraction only costs time outside the ingestion tests."""
NO_COMPACTION = {"PARLEY_ERASURE__REWRITE_AFTER_S": "86400"}
"""Rewriting the stores' files after an erasure only matters to tests that search them."""

_NOT_INHERITED = ("PARLEY_", "OPENAI_", "ANTHROPIC_", "GEMINI_", "GOOGLE_API_KEY")


@dataclass
class RunningServer:
    """A server's state folder, base URL, supervisor pid and fixed clock."""

    state: Path
    url: str
    pid: int
    now: str = JUNE

    def descendants(self, prefix: str) -> list[int]:
        """Return the pids of the server's processes whose command line starts with `prefix`."""
        return [pid for pid in list_process_tree(self.pid) if read_command_line(pid).startswith(prefix)]

    def find_raylet(self) -> psutil.Process:
        """Return Ray's node manager, on a server that runs on Ray."""
        [pid] = [pid for pid in list_process_tree(self.pid) if "/raylet/raylet" in read_command_line(pid)]
        return psutil.Process(pid)

    def list_processes(self) -> list[int]:
        """Return the pids of the supervisor, the embedded stores and all their descendants."""
        roots = (self.pid, self.store_process("postgres").pid, self.store_process("graph").pid)
        return [pid for root in roots for pid in list_process_tree(root)]

    def kill_all(self) -> None:
        """Kill all processes at once with SIGKILL, and wait until they are gone."""
        processes = [process for process in map(ProcessId.find, self.list_processes()) if process]
        for process in processes:
            process.stop(signal.SIGKILL, within_s=0)
        wait_for(lambda: not any(process.running for process in processes), "the killed processes are gone")

    def wait_while_loading(self, is_done: Callable[[], bool], what: str) -> None:
        """Wait for as long as the server loads code, however slowly, as `parley serve` does. Fail once it stalls."""
        progress = StartProgress(time.monotonic())

        def poll() -> bool:
            reason = progress.check(time.monotonic(), measure_memory(self.pid))
            assert reason is None, f"the server {reason}: {what}"
            return is_done()

        wait_for(poll, what, MAX_START_S)

    def store_process(self, name: str) -> ProcessId:
        """Return the process of the embedded store "postgres" or "graph"."""
        [pid_file] = (self.state / name).glob("*.pid")
        found = ProcessId.read(pid_file)
        assert found is not None, f"{pid_file} names no process"
        return found


@contextmanager
def running_server(state: Path, now: str = JUNE, **settings: str) -> Generator[RunningServer]:
    """Run a server for the duration of the block, and then stop all its processes.

    With `SINGLE_PROCESS` it may be forked by `multiprocessing`, so a script needs `if __name__ == "__main__"`.

    Args:
        state: The folder for its data and logs. A later server in the same folder goes on from them.
        now: The time at which its clock stands, in ISO 8601.
        settings: Environment variables, as `parley settings` lists them.
    """
    environment = server_environment(state, now, settings)
    try:
        if CAN_FORK and SINGLE_PROCESS.items() <= environment.items():
            server = fork_server(Settings(state=state), environment)
            yield RunningServer(state, server.url, server.identity.pid, now)
        else:
            yield start_server(state, now, **settings)
    finally:
        stop_server(Settings(state=state))


def start_server(state: Path, now: str = JUNE, **settings: str) -> RunningServer:
    """Start or find the server of a state folder with `parley serve`. The caller must stop it."""
    command = [sys.executable, "-m", "serving", "serve"]
    environment = server_environment(state, now, settings)
    result = subprocess.run(command, cwd=REPOSITORY, env=environment, capture_output=True, text=True)
    assert result.returncode == 0, f"`parley serve` failed: {result.stderr or result.stdout}"

    info = json.loads((state / "server.json").read_text())
    return RunningServer(state, info["url"], info["pid"], now)


def server_environment(state: Path, now: str, settings: Mapping[str, str]) -> dict[str, str]:
    """Return all environment variables of a test's server. The arguments are those of `running_server`."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(_NOT_INHERITED)}
    inherited["PARLEY_ENV_FILE"] = ""
    inherited["PARLEY_STORES__RECONCILE"] = "17 0 1 * *"  # at its start, and not in the middle of a test
    inherited["PARLEY_INGESTION__PLAN_WATCH"] = "17 0 1 * *"
    inherited["PARLEY_INGESTION__VALUES_DELAY_S"] = "86400"  # not while another test counts LLM calls
    if os.environ.get("PARLEY_TEST_RAY") == "0":  # faster during development
        inherited |= SINGLE_PROCESS
    return inherited | {"PARLEY_STATE": str(state), "PARLEY_NOW": now, "PARLEY_SERVE__PORT": "0", **settings}
