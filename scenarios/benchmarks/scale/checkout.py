"""Temporary checkouts: an earlier commit as a baseline, and a fresh clone to time the first run."""

import compileall
import io
import os
import subprocess
import tarfile
import tempfile
import time
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path

from parley.settings import REPOSITORY

_NOT_INHERITED = ("PARLEY_", "PYTHONPATH", "OPENAI_", "GEMINI_", "GOOGLE_API_KEY", "MEM0_", "RAY_")
_CACHES = ("PIP_CACHE_DIR", "UV_CACHE_DIR", "CONDA_PKGS_DIRS")


@contextmanager
def check_out(commit: str) -> Generator[Path]:
    """Extract and byte-compile a commit in a temporary folder, to be run with the installed dependencies.

    Raises:
        ValueError: The commit is not in the local history.
    """
    archive = subprocess.run(["git", "archive", commit], cwd=REPOSITORY, capture_output=True)
    if archive.returncode:
        raise ValueError(f"git has no commit {commit} here: fetch the whole history, or give --beside none")
    with tempfile.TemporaryDirectory(prefix="parley-commit-") as folder:
        with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            files.extractall(folder, filter="data")
        compileall.compile_dir(folder, quiet=2)
        yield Path(folder).resolve()


def time_first_demo() -> float:
    """Return the seconds that `git clone` and `make demo` take with empty package caches.

    Raises:
        ValueError: A command failed, for example without network access.
    """
    with tempfile.TemporaryDirectory(prefix="parley-clone-") as folder:
        clone, inherited = Path(folder, "parley"), os.environ.items()  # noqa: TID251
        environment = {name: value for name, value in inherited if not name.startswith(_NOT_INHERITED)}
        environment |= {name: str(Path(folder, name)) for name in _CACHES}
        started = time.perf_counter()
        for command in (["git", "clone", "--quiet", REPOSITORY, clone], ["make", "-C", clone, "demo"]):
            result = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True)
            if result.returncode:
                raise ValueError(f"`{command[0]}` failed for a fresh clone: {result.stderr.strip()[-300:]}")
        return time.perf_counter() - started
