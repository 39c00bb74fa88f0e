"""An earlier commit of this repository, unpacked to be run with the packages that are installed now."""

import compileall
import io
import subprocess
import tarfile
import tempfile
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path

from parley.settings import REPOSITORY


@contextmanager
def checked_out(commit: str) -> Generator[Path]:
    """Its folder, byte-compiled like ours, removed afterwards. Raises ValueError for an unknown commit."""
    archive = subprocess.run(["git", "archive", commit], cwd=REPOSITORY, capture_output=True)
    if archive.returncode:
        raise ValueError(f"git has no commit {commit} here: fetch the whole history, or give --beside none")
    with tempfile.TemporaryDirectory(prefix="parley-commit-") as folder:
        with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
            files.extractall(folder, filter="data")
        compileall.compile_dir(folder, quiet=2)
        yield Path(folder).resolve()
