"""Runs the Dockerfile's steps without Docker: `python -m tools.rehearse_image FOLDER`.

A new virtual environment replaces the base image. Steps that would change the system are listed and skipped.
"""

import shlex
import shutil
import subprocess
import venv
from pathlib import Path

import typer

from parley.settings import REPOSITORY

_PYTHON_COMMANDS = ("pip ", "python ", "parley ")


def parse_dockerfile() -> list[tuple[str, str]]:
    """Return the instructions with their arguments, in order, with each command of a RUN separately."""
    lines = (REPOSITORY / "Dockerfile").read_text().replace("\\\n", " ").splitlines()
    parts = (line.partition(" ") for line in lines if line[:1].isupper())
    return [(instruction, command.strip()) for instruction, _, rest in parts for command in rest.split("&&")]


def run_copy(argument: str, workdir: Path) -> None:
    """Copy files from the repository into `workdir`, as a COPY instruction with this argument would."""
    *sources, target = argument.split()
    for source in map(REPOSITORY.joinpath, sources):
        if source.is_dir():
            shutil.copytree(source, workdir / target, ignore=shutil.ignore_patterns("__pycache__"))
        else:
            shutil.copy(source, workdir / target)


def rehearse(folder: Path) -> None:
    """Build the image's contents in a new folder.

    Raises:
        CalledProcessError: A step failed.
    """
    python = folder / "python"
    workdir = folder / "parley"
    workdir.mkdir(parents=True)
    venv.create(python, with_pip=True)

    for instruction, argument in parse_dockerfile():
        runs = instruction == "RUN" and argument.startswith(_PYTHON_COMMANDS)
        print("run     " if runs or instruction == "COPY" else "skipped ", instruction, argument, flush=True)
        if instruction == "COPY":
            run_copy(argument, workdir)
        elif runs:
            program, *arguments = (word.replace("/usr/local", str(python)) for word in shlex.split(argument))
            subprocess.run([python / "bin" / program, *arguments], cwd=workdir, check=True)
    print(f"To start it: cd {workdir} && {python}/bin/python -m serve_app")


def main(folder: Path) -> None:
    """Run the Dockerfile's steps in FOLDER, which must not exist yet."""
    if folder.exists():
        raise typer.BadParameter(f"{folder} already exists.")
    rehearse(folder.resolve())


if __name__ == "__main__":
    typer.run(main)
