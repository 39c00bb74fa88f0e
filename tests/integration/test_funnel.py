"""`parley serve --share` with a fake Tailscale client: what it advises, and how long the funnel lasts."""

import os
import signal
import subprocess
import sys
from pathlib import Path
from unittest.mock import patch

import pytest

from parley.settings import Settings
from parley.system.processes import ProcessId
from parley.testing.server import JUNE, SINGLE_PROCESS, server_environment
from parley.testing.waiting import wait_for
from serving.runtime.record import find_supervisor
from tests.cli import run_cli
from tests.fakes.tailscale import install_tailscale, read_funnel_pid

pytestmark = pytest.mark.own_process("Tailscale's client is a program, and the server's supervisor starts it.")

OPEN_FUNNEL = """
from serving.runtime import funnel
funnel._REOPEN_AFTER_S = 0
funnel.open_funnel("1")
print(flush=True)
input()
"""


@pytest.mark.parametrize(
    ("state", "advice"),
    [
        ("missing", "https://tailscale.com/download"),
        ("not running", "not running"),
        ("logged out", "`tailscale up`"),
        ("not enabled", "`tailscale funnel text:hello`"),
        ("port taken", "`tailscale serve --https=443 off`"),
        ("not operator", "sudo tailscale set --operator=$USER"),
    ],
)
def test_each_failure_says_what_to_do_and_leaves_no_server(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], state: str, advice: str
) -> None:
    path = {"PATH": str(tmp_path)} if state == "missing" else install_tailscale(tmp_path, state)
    environment = server_environment(tmp_path / "state", JUNE, SINGLE_PROCESS | path)
    with patch.dict(os.environ, environment, clear=True):
        assert run_cli(["serve", "--share"]) == 2
    assert advice in " ".join(capsys.readouterr().err.split())
    assert find_supervisor(Settings(state=tmp_path / "state")) is None


def test_the_funnel_is_reopened_and_ends_with_a_killed_server(tmp_path: Path) -> None:
    environment = os.environ | install_tailscale(tmp_path)
    pipe = subprocess.PIPE
    with subprocess.Popen([sys.executable, "-c", OPEN_FUNNEL], env=environment, stdin=pipe, stdout=pipe) as server:
        assert server.stdout
        server.stdout.readline()
        first = read_funnel_pid(tmp_path)
        os.kill(first, signal.SIGTERM)
        wait_for(lambda: read_funnel_pid(tmp_path) != first, "the funnel is open again")
        second = ProcessId.find(read_funnel_pid(tmp_path))
        assert second

        server.kill()
        wait_for(lambda: not second.running, "the funnel has ended")
