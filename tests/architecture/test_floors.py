"""What import-linter cannot hold: single modules, names, and what a package name resolves to."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from parley.settings import REPOSITORY
from serving.runtime.packages import PACKAGES

NAMES_OF_NOTHING = {"utils", "util", "helpers", "helper", "manager", "managers", "common", "misc", "tools"}


def our_files() -> Iterator[Path]:
    """Every module of the packages we ship, and the front door."""
    for package in PACKAGES:
        folder = REPOSITORY / package
        yield from folder.rglob("*.py") if folder.is_dir() else [REPOSITORY / f"{package}.py"]


def test_modules_are_named_after_what_they_hold() -> None:
    parts = {part for file in our_files() for part in file.relative_to(REPOSITORY).with_suffix("").parts}
    assert len(parts) > 100 and parts & NAMES_OF_NOTHING == set()


def test_a_folder_that_shadows_one_of_our_packages_is_refused_by_name(tmp_path: Path) -> None:
    (tmp_path / "memory").mkdir()
    (tmp_path / "memory" / "__init__.py").touch()
    # As Ray's workers do: the current folder comes first on the path.
    code = (
        f"import sys; sys.path[:0] = ['', {str(REPOSITORY)!r}]; "
        "from serving.runtime.packages import check_packages; check_packages('driver')"
    )
    ran = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, capture_output=True, text=True)
    assert ran.returncode != 0
    assert "ServerFailed" in ran.stderr
    assert f"memory is imported from {tmp_path}" in ran.stderr
    assert "Start from the repository's folder" in ran.stderr


def test_without_a_shadow_our_packages_are_the_repositorys_own(tmp_path: Path) -> None:
    ours = f"import sys; sys.path[:0] = ['', {str(REPOSITORY)!r}]"
    code = f"{ours}; from serving.runtime.packages import find_shadowed_packages as find; print(find())"
    ran = subprocess.run([sys.executable, "-c", code], cwd=tmp_path, capture_output=True, text=True)
    assert ran.stdout.strip() == "{}", ran.stderr
