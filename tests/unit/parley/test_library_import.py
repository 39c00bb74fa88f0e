"""`from parley import Twin, decide`, in a fresh interpreter in a user's folder."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from parley.settings import REPOSITORY

pytestmark = pytest.mark.own_process("Only a fresh interpreter shows what an import does.")


def run_script(code: str, folder: Path) -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"PYTHONPATH": str(REPOSITORY)}
    return subprocess.run([sys.executable, "-c", code], cwd=folder, env=environment, capture_output=True, text=True)


def test_importing_parley_offers_the_library_without_loading_it(tmp_path: Path) -> None:
    code = "import sys, parley; print('Twin' in dir(parley), hasattr(parley, 'Twim'), 'scenarios' in sys.modules)"
    assert run_script(code, tmp_path).stdout == "True False False\n"


@pytest.mark.parametrize("name", ["graph.py", "memory.py", "scenarios.py", "actors/__init__.py"])
def test_a_module_that_hides_one_of_ours_is_named_and_not_run(tmp_path: Path, name: str) -> None:
    module = tmp_path / name
    module.parent.mkdir(exist_ok=True)
    module.write_text("print('It ran.')")

    result = run_script("from parley import Twin", tmp_path)

    assert f"ImportError: {module} hides Parley's own package" in result.stderr
    assert result.stdout == ""


@pytest.mark.slow
def test_a_folder_of_data_hides_nothing(tmp_path: Path) -> None:
    (tmp_path / "memory").mkdir()
    assert run_script("from parley import decide; print(decide.__name__)", tmp_path).stdout == "decide\n"


def test_the_client_alone_says_how_to_get_the_library(tmp_path: Path) -> None:
    (tmp_path / "parley").mkdir()
    shutil.copy(REPOSITORY / "parley/__init__.py", tmp_path / "parley")
    assert "HTTP client" in run_script("from parley import Twin", tmp_path).stderr
