"""`parley.testing` as a stranger uses it: in a process and a folder of their own."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from parley.settings import REPOSITORY

pytestmark = pytest.mark.own_process("It checks what a fresh interpreter imports, and what another pytest prints.")

RUN_EXAMPLES = """
import doctest, sys
import parley
assert "parley.testing" not in sys.modules

import parley.testing.server
from parley.testing.scripted import model
results = doctest.testmod(model)
assert results.attempted and not results.failed
assert not {"pytest", "hypothesis", "playwright", "tests", "evals"} & sys.modules.keys()
"""

FAILING_CONTRACT = """
from types import SimpleNamespace
from parley.testing.parsers import check_document

def test_file():
    check_document(SimpleNamespace(text="Leek" + chr(0)), b"")
"""


def run_python(folder: Path, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    environment = os.environ | {"PYTHONPATH": str(REPOSITORY)} | variables
    return subprocess.run([sys.executable, *arguments], cwd=folder, env=environment, capture_output=True, text=True)


def test_the_examples_need_no_test_tool_and_ignore_the_users_own_llm(tmp_path: Path) -> None:
    own_llm = {"PARLEY_MODEL__NAME": "own", "PARLEY_MODEL__BASE_URL": "http://127.0.0.1:1/v1"}
    result = run_python(tmp_path, "-c", RUN_EXAMPLES, **own_llm)
    assert result.returncode == 0, result.stdout + result.stderr


def test_a_failed_assertion_of_a_contract_shows_its_values(tmp_path: Path) -> None:
    (tmp_path / "test_plugin.py").write_text(FAILING_CONTRACT)
    result = run_python(tmp_path, "-m", "pytest", PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
    assert r"assert b'\x00' not in b'Leek\x00'" in result.stdout
