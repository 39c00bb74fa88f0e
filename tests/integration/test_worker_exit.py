"""A worker keeps its connections between jobs, and closes them when its process ends."""

import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.own_process("The end of a worker's process is the subject.")

WORKER = """
import sys
from parley.llm.cause import current_cause
from parley.settings import Settings
from serving.workers.pool import run_task

async def step(adapters):
    return await adapters.registry.list_people(["nobody"])

settings = Settings(state=sys.argv[1], stores={"postgres_url": sys.argv[2]})
run_task(settings, current_cause(), step, ())
"""


def test_a_worker_ends_without_pending_tasks(tmp_path: Path, fresh_database: str) -> None:
    command = [sys.executable, "-c", WORKER, str(tmp_path), fresh_database]
    worker = subprocess.run(command, capture_output=True, text=True, check=False)

    logged = worker.stderr + "".join(file.read_text() for file in tmp_path.rglob("*.log"))
    assert worker.returncode == 0, logged
    assert "Task was destroyed" not in logged
    assert "Traceback" not in logged
