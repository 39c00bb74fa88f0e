"""Run a `parley` command on a state folder without the seconds that a new interpreter needs for its imports."""

import os
from contextlib import redirect_stderr
from io import StringIO
from pathlib import Path
from unittest.mock import patch

from parley.testing.server import JUNE, server_environment
from tests.cli import run_cli


def run_on_state(state: Path, *arguments: str) -> tuple[object, str]:
    """Return the command's exit code and its error output."""
    umask = os.umask(0o077)
    try:
        with (
            patch.dict(os.environ, server_environment(state, JUNE, {}), clear=True),
            redirect_stderr(StringIO()) as log,
        ):
            return run_cli(arguments), log.getvalue()
    finally:
        os.umask(umask)  # Preparing a state folder changes it, and later tests must not inherit that.
