"""The two versions under comparison: the working tree, and the baseline commit in its own environment."""

import io
import os
import subprocess
import tarfile
from dataclasses import dataclass
from pathlib import Path

from parley.settings import REPOSITORY
from scenarios.temporary_server import Installation

BASELINE = "2dde97e"
_NOT_INHERITED = ("PARLEY_", "PYTHONPATH", "OPENAI_", "GEMINI_", "GOOGLE_API_KEY", "MEM0_")


@dataclass(frozen=True, kw_only=True)
class Checkout(Installation):
    """A version of Parley, with its name in reports."""

    name: str

    @property
    def is_baseline(self) -> bool:
        """Whether this is the baseline commit, whose commands and limits differ."""
        return self.name == BASELINE

    def run(self, *command: str | Path) -> None:
        """Run a command in the source folder, with default settings and no LLM. Raises ValueError if it fails."""
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(_NOT_INHERITED)}  # noqa: TID251
        result = subprocess.run(
            command, cwd=self.folder, env=inherited | {"PARLEY_ENV_FILE": ""}, capture_output=True, text=True
        )
        if result.returncode:
            raise ValueError(f"`{' '.join(map(str, command))}` failed in {self.folder}: {result.stderr.strip()[-500:]}")


CURRENT = Checkout(name="now")


def install_baseline(repository: Path = REPOSITORY) -> Checkout:
    """Install the baseline commit from its own lock file into `out/bench/`, unless an earlier run has done so.

    Raises:
        ValueError: The commit is not in the local history, or the installation failed.
    """
    folder = repository / "out" / "bench" / BASELINE
    baseline = Checkout(
        name=BASELINE,
        folder=folder,
        python=folder / ".venv" / "bin" / "python",
        start_command="up",
        stop_command="down",
        info_file="house.json",
    )
    if (folder / ".venv" / ".ready").exists():
        return baseline
    archive = subprocess.run(["git", "archive", BASELINE], cwd=repository, capture_output=True)
    if archive.returncode:
        raise ValueError(
            f"The baseline commit {BASELINE} is not in {repository}. Use a full clone (`git fetch --unshallow`), "
            "or pass --no-baseline."
        )
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extractall(folder, filter="data")
    baseline.run("make", ".venv/.ready")
    return baseline
