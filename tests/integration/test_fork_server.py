"""What the house imports can be forked from; and where it could not, the fork server knows."""

import subprocess
import sys

import pytest

from parley.settings import REPOSITORY

ONE_THREAD = {"OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1"}


def complaint(code: str) -> str:
    script = f"from serving.house.fork_server import PRELOADED, preload\n{code}"
    ran = subprocess.run([sys.executable, "-c", script], cwd=REPOSITORY, env=ONE_THREAD, capture_output=True)
    return ran.stderr.decode() if ran.returncode else ""


def test_nothing_that_is_preloaded_keeps_workers_from_being_forked() -> None:
    assert complaint("for stage in PRELOADED: preload(stage)") == ""


@pytest.mark.parametrize(
    ("before", "told"),
    [
        ("import ray; ray.NodeID.from_random()", "seeded Ray's ids"),
        ("from threading import *; Thread(target=Event().wait, daemon=True).start()", "started a thread"),
    ],
)
def test_a_process_whose_forks_would_not_be_sound_forks_none(before: str, told: str) -> None:
    assert told in complaint(f"{before}; preload([])")


AWAITING = """
import os, socket, time
from serving.house import fork_server

def last_stage():
    time.sleep(0.3)  # a fork that did not wait would speak first
    print("the last stage", flush=True)
    {then}

fork_server.await_preloading()  # without a server nobody waits
fork_server.PRELOADED, server = ((), ("__main__:last_stage",)), os.getpid()
listener = socket.create_server(("127.0.0.1", 0))
asker = socket.create_connection(listener.getsockname())
fork_server._serve(listener)
fork_server.await_preloading()
print("the fork", flush=True)
if os.getppid() == server:
    os.kill(server, 9)
"""


@pytest.mark.parametrize("then", ["pass", "os._exit(1)"])
def test_a_fork_that_awaits_the_preloading_goes_on_when_that_is_done_or_its_server_dead(then: str) -> None:
    command = [sys.executable, "-c", AWAITING.format(then=then)]
    ran = subprocess.run(command, cwd=REPOSITORY, env=ONE_THREAD, capture_output=True, text=True, timeout=120)
    assert ran.stdout.splitlines() == ["the last stage", "the fork"], ran.stderr
