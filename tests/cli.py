"""Run the `parley` command in the test process."""

from collections.abc import Sequence

import pytest

import evals.cli
from serving.cli import main


def run_cli(arguments: Sequence[str]) -> object:
    """Return the command's exit code. Use `capsys` for its output."""
    with pytest.raises(SystemExit) as raised:
        main(arguments)
    return raised.value.code


def run_evals(arguments: Sequence[str]) -> object:
    """Return the exit code of `python -m evals`."""
    with pytest.raises(SystemExit) as raised:
        evals.cli.main(arguments)
    return raised.value.code
