"""The version of Parley that runs a study."""

import subprocess
from functools import cache
from importlib.metadata import version
from shutil import which

from parley.settings import REPOSITORY


@cache
def read_version() -> dict[str, str | None]:
    """Return the version as `parley`, and the `commit`, which ends in "-dirty" if tracked files were changed.

    The commit is None unless Parley runs from a Git checkout.
    """
    command = ["git", "describe", "--always", "--dirty", "--abbrev=12", "--exclude=*"]
    is_checkout = (REPOSITORY / ".git").exists() and which("git")
    commit = subprocess.run(command, cwd=REPOSITORY, capture_output=True, text=True).stdout if is_checkout else ""
    return {"parley": version("parley"), "commit": commit.strip() or None}
