"""What the house imports can be forked from; and where it could not, the fork server knows."""

import subprocess
import sys

import pytest

from parley.settings import REPOSITORY


def complaint(code: str) -> str:
    script = f"from serving.house.fork_server import PRELOADED, preload\n{code}"
    environment = {"OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1"}
    ran = subprocess.run([sys.executable, "-c", script], cwd=REPOSITORY, env=environment, capture_output=True)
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
