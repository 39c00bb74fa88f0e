"""The NegMAS baseline. NegMAS is AGPL-licensed, so it runs in a separate process and environment."""

import json
import subprocess
import sys
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path

from parley.settings import REPOSITORY
from scenarios.simulation.games import Deal, Game

_SCRIPT = REPOSITORY / "tools" / "peers" / "negmas_offers.py"
_NEGMAS = "negmas==0.16.0"


def run_alternating_offers(game: Game, negmas: subprocess.Popen[str]) -> tuple[Deal | None, int]:
    """Negotiate a game by alternating offers, in a process from `start_negmas`.

    Returns:
        The deal, or None without agreement, and the number of offers made.

    Raises:
        ValueError: The process exited without a result.
    """
    assert negmas.stdin is not None and negmas.stdout is not None
    points = game.points.copy()
    for person, (issue, value) in game.dealbreakers.items():
        points[person, issue, value] = -1.0
    print(json.dumps(points.tolist()), file=negmas.stdin, flush=True)
    if not (line := negmas.stdout.readline()):
        raise ValueError("NegMAS exited without a result. Delete its environment and try again.")
    answer = json.loads(line)
    return answer["deal"] and tuple(answer["deal"]), answer["offers"]


@contextmanager
def start_negmas(environment: Path | None) -> Generator[subprocess.Popen[str] | None]:
    """Run NegMAS for the duration of the block, installing it first if necessary.

    Args:
        environment: The virtual environment's folder. None starts nothing and yields None.
    """
    if environment is None:
        yield None
        return
    python = install_negmas(environment)
    command = [python, "-I", _SCRIPT]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        yield process


def install_negmas(environment: Path) -> Path:
    """Create a virtual environment with NegMAS unless it exists, and return its Python interpreter.

    Raises:
        ValueError: The installation failed, or Parley is not running from a source checkout.
    """
    if not _SCRIPT.exists():
        raise ValueError("The NegMAS baseline is only available in a source checkout of Parley.")
    python = environment / "bin" / "python"
    if not any(environment.glob("lib/*/site-packages/negmas")):
        print(f"Installing {_NEGMAS} (AGPL) into {environment}", file=sys.stderr)
        for command in (
            [sys.executable, "-m", "venv", environment],
            [python, "-m", "pip", "install", "-q", "--no-compile", _NEGMAS],
        ):
            if subprocess.run(command, stdout=subprocess.DEVNULL).returncode:
                raise ValueError(f"{_NEGMAS} cannot be installed into {environment}: run without NegMAS")
    return python
