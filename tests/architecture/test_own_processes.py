"""tests/own_processes.py and tests/suites.py, in a test run of their own."""

import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

import pytest

from parley.settings import REPOSITORY
from tests.suites import PARTS, find_part

pytestmark = pytest.mark.core

CONFTEST = """
import subprocess
import pytest

@pytest.fixture(scope="session")
def shared():
    subprocess.run(["true"])

@pytest.fixture(scope="module")
def per_file():
    subprocess.run(["true"])
"""
TESTS = """
import multiprocessing
import subprocess
import pytest

@pytest.fixture(scope="session")
def not_shared():
    subprocess.run(["true"])

def test_bad_program():
    subprocess.run("true", shell=True)

def test_bad_child():
    child = multiprocessing.get_context("forkserver").Process(target=int)
    child.start()
    child.join()

def test_bad_first_use(per_file): ...
def test_bad_second_use(per_file): ...
def test_bad_fixture_of_one_file(not_shared): ...

@pytest.mark.own_process(" ")
def test_bad_reason(per_file): ...

@pytest.mark.own_process("It must.")
def test_good_reason(per_file):
    subprocess.run(["true"])

def test_good_library():
    import library

def test_good_sharing(shared): ...
def test_good_in_memory(): ...
"""


@pytest.mark.own_process("It runs pytest.")
def test_a_process_needs_a_shared_fixture_or_a_reason(tmp_path: Path) -> None:
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_it.py").write_text(TESTS)
    (tmp_path / "library.py").write_text("import subprocess; subprocess.run(['true'])")
    options = ["--disable-plugin-autoload", "-p", "tests.own_processes", "--junit-xml=report.xml"]
    command = [sys.executable, "-m", "pytest", *options]
    subprocess.run(command, cwd=tmp_path, env={"PYTHONPATH": str(REPOSITORY), "PATH": "/usr/bin:/bin"})

    cases = {case.get("name"): case for case in ElementTree.parse(tmp_path / "report.xml").iter("testcase")}
    refused = {name for name, case in cases.items() if "own_process" in case.findtext("failure", "")}
    passed = {name for name, case in cases.items() if len(case) == 0}
    assert (len(refused), len(passed)) == (6, 4)
    assert refused == {name for name in cases if name.startswith("test_bad")}


def test_every_test_file_is_in_a_part_and_no_part_is_empty() -> None:
    files = [*REPOSITORY.glob("tests/**/test_*.py"), *REPOSITORY.glob("plugins/*/tests/test_*.py")]
    assert {find_part(file.relative_to(REPOSITORY)) for file in files} == set(PARTS)
