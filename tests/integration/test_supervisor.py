"""No Ray process outlives the driver or the supervisor, however they die."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from parley.settings import REPOSITORY, Settings
from parley.system.processes import ProcessId, list_process_tree, read_command_line
from parley.testing.server import JUNE, server_environment
from parley.testing.waiting import wait_for
from serving.runtime.lifecycle import stop_server
from serving.runtime.record import RAY_PID_FILE

pytestmark = pytest.mark.own_process("It kills Ray's driver and the supervisor.")


def test_ray_is_replaced_with_its_driver_and_exits_with_the_supervisor(tmp_path: Path) -> None:
    def wait_for_head(other_than: ProcessId | None) -> ProcessId:
        return wait_for(lambda: (head := ProcessId.read(tmp_path / RAY_PID_FILE)) != other_than and head, "Ray starts")

    environment = server_environment(tmp_path, JUNE, {"PARLEY_RAY__ADDRESS": "local"})
    with subprocess.Popen([sys.executable, "-m", "serve_app"], cwd=REPOSITORY, env=environment) as supervisor:
        try:
            first = wait_for_head(None)
            os.kill(os.getsid(first.pid), signal.SIGKILL)
            second = wait_for_head(first)
            assert not first.running
            wait_for(
                lambda: any("/raylet/raylet" in read_command_line(pid) for pid in list_process_tree(second.pid)),
                "a raylet starts",
            )
            services = list_process_tree(supervisor.pid)
            supervisor.kill()
            wait_for(lambda: not any(map(ProcessId.find, services)), "Ray exits")
        finally:
            stop_server(Settings(state=tmp_path))
