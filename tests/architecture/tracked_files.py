"""The files that Git tracks, which the repository's rules apply to."""

import subprocess
from pathlib import Path

from parley.settings import REPOSITORY


def list_tracked_files() -> list[Path]:
    listed = subprocess.run(["git", "ls-files", "-z"], cwd=REPOSITORY, capture_output=True, text=True, check=True)
    return [REPOSITORY / name for name in listed.stdout.split("\0") if name and (REPOSITORY / name).is_file()]
