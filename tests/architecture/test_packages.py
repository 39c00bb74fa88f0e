"""Module names, import cycles, and what our package names resolve to."""

import subprocess
import sys
from collections.abc import Iterator
from graphlib import TopologicalSorter
from pathlib import Path

import grimp
import pytest

from parley.settings import REPOSITORY
from serving.runtime.packages import PACKAGES

pytestmark = pytest.mark.core

VAGUE_NAMES = {"utils", "util", "helpers", "helper", "manager", "managers", "common", "misc", "tools"}


def list_modules() -> Iterator[Path]:
    """Yield every module that the wheel contains."""
    for package in PACKAGES:
        folder = REPOSITORY / package
        yield from folder.rglob("*.py") if folder.is_dir() else [REPOSITORY / f"{package}.py"]


def test_modules_are_named_after_what_they_hold() -> None:
    parts = {part for file in list_modules() for part in file.relative_to(REPOSITORY).with_suffix("").parts}
    assert len(parts) > 100
    assert parts & VAGUE_NAMES == set()


def test_no_module_imports_itself_through_others() -> None:
    """Imports inside functions and under `TYPE_CHECKING` count too."""
    folders = [package for package in PACKAGES if (REPOSITORY / package).is_dir()]
    graph = grimp.build_graph(*folders, cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    TopologicalSorter(imports).prepare()  # raises CycleError, which lists the modules


@pytest.mark.own_process("Only a new interpreter has yet to import Parley.")
def test_a_folder_that_shadows_one_of_our_packages_is_refused_by_name(tmp_path: Path) -> None:
    (tmp_path / "memory").mkdir()
    (tmp_path / "memory" / "__init__.py").touch()
    # As Ray's workers do: the current folder comes first on the path.
    code = (
        f"import sys; sys.path[:0] = ['', {str(REPOSITORY)!r}]; "
        "from serving.runtime.packages import check_packages; check_packages('driver')"
    )
    result = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, capture_output=True, text=True)
    assert result.returncode != 0
    assert "ServerFailed" in result.stderr
    assert f"memory is imported from {tmp_path}" in result.stderr
    assert "Start from the repository's folder" in result.stderr


@pytest.mark.own_process("Only a new interpreter has yet to import Parley.")
def test_no_package_is_shadowed_by_default(tmp_path: Path) -> None:
    ours = f"import sys; sys.path[:0] = ['', {str(REPOSITORY)!r}]"
    code = f"{ours}; from serving.runtime.packages import find_shadowed_packages as find; print(find())"
    result = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, capture_output=True, text=True)
    assert result.stdout.strip() == "{}", result.stderr
