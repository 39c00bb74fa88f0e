"""The installer on a machine without Python 3.14. It downloads from the real package registries."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from parley.settings import REPOSITORY

pytestmark = pytest.mark.own_process("The installer is a shell script.")


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """What the installer needs of the repository."""
    shutil.copytree(REPOSITORY / "tools", tmp_path / "tools")
    shutil.copy(REPOSITORY / "requirements.lock", tmp_path)
    return tmp_path


def create_venv(clone: Path, *, without: list[str]) -> subprocess.CompletedProcess[str]:
    """Run the script while the named programs fail."""
    broken = clone / "broken"
    broken.mkdir()
    for program in without:
        (broken / program).write_text("#!/bin/sh\nexit 127\n")
        (broken / program).chmod(0o755)

    environment = os.environ | {"PATH": f"{broken}:{REPOSITORY}/.venv/bin:{os.environ['PATH']}"}
    return subprocess.run(["tools/create_venv.sh"], cwd=clone, env=environment, capture_output=True, text=True)


def test_python_comes_from_conda_forge_if_uv_fails(clone: Path) -> None:
    leftover = clone / ".python/of-an-interrupted-download"
    leftover.mkdir(parents=True)
    (clone / ".venv/bin").mkdir(parents=True)
    (clone / ".venv/bin/python").symlink_to("a-python-that-is-gone")

    result = create_venv(clone, without=["python3.14", "uv"])

    assert result.returncode == 0, result.stderr
    assert (clone / ".venv/bin/python").resolve() == clone / ".python/bin/python3.14"
    assert (clone / ".venv/bin/uv").exists()
    assert not leftover.exists()


def test_a_system_package_is_the_last_resort(clone: Path) -> None:
    result = create_venv(clone, without=["python3.14", "uv", "python3"])

    assert result.returncode == 1
    assert "apt-get install python3-venv" in result.stderr
