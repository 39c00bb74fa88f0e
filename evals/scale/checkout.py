"""Runs Python in one of the checkouts under comparison."""

import os
import subprocess
from pathlib import Path

from evals.temporary_server import Installation

_NOT_INHERITED = ("PARLEY_", "PYTHONPATH", "OPENAI_", "ANTHROPIC_", "GEMINI_", "GOOGLE_API_KEY", "MEM0_")


def build_environment() -> dict[str, str]:
    """Return this process's environment without Parley's settings and without an LLM."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(_NOT_INHERITED)}  # noqa: TID251
    return inherited | {"PARLEY_ENV_FILE": ""}


def run_python(checkout: Installation, *arguments: str | Path) -> None:
    """Run its interpreter in its folder, with default settings and no LLM. Raises ValueError if that fails."""
    command = [checkout.python, *arguments]
    result = subprocess.run(command, cwd=checkout.folder, env=build_environment(), capture_output=True, text=True)
    if result.returncode:
        raise ValueError(f"`{' '.join(map(str, command))}` failed in {checkout.folder}: {result.stderr.strip()[-500:]}")
