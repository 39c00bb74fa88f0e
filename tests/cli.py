"""Run the `parley` command in the test process."""

from collections.abc import Sequence

import pytest

from serving.cli import main


def run_cli(arguments: Sequence[str]) -> object:
    """Return the command's exit code. Use `capsys` for its output."""
    with pytest.raises(SystemExit) as raised:
        main(arguments)
    return raised.value.code
