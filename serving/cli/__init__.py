"""The `parley` command.

Commands import their implementation when they run, so `--help` does not load Ray, the stores or even Pydantic.
"""

import atexit
import gc
import sys
from collections.abc import Sequence

import typer

from parley.system.processes import reduce_garbage_collection
from serving.cli import debates, experiments, imports, messages, neo4j, plan, samples, server, twins, votes
from serving.cli.console import show_aside

app = typer.Typer(
    help="Digital twins that negotiate for the people they represent.",
    epilog="Exit codes: 0 success, 1 a check or an import failed, 2 the command could not run.",
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    context_settings={"help_option_names": ["-h", "--help"]},
)
for commands in (twins, plan, debates, votes, messages, imports, server, experiments):
    app.add_typer(commands.app)
app.add_typer(samples.app, name="sample", rich_help_panel=twins.PANEL)
app.add_typer(neo4j.app, name="neo4j", rich_help_panel=server.PANEL)


def main(arguments: Sequence[str] | None = None) -> None:
    """Run the `parley` command and exit."""
    reduce_garbage_collection()
    atexit.register(gc.freeze)  # otherwise the exit waits while all imported modules are collected
    run_program(app, "parley", arguments)


def run_program(program: typer.Typer, name: str, arguments: Sequence[str] | None) -> None:
    """Run a command and exit. Errors that the user can fix are printed without a traceback.

    Args:
        arguments: The command line without the program name. None uses `sys.argv`.
    """
    try:
        program(arguments, prog_name=name)
    except Exception as error:
        if (message := _describe_error(error)) is None:
            raise
        show_aside(f"Error: {message}")
        sys.exit(2)


def _describe_error(error: Exception) -> str | None:
    """Return the message for an expected error, or None for a bug."""
    from pydantic import ValidationError

    from parley.client import ClientError, Problem
    from parley.errors import RequestError, ServerError
    from parley.invalid_input import describe_invalid_input
    from parley.system.processes import ServerFailed

    if isinstance(error, Problem):
        advice = error.what_to_do
        if error.status == 401:
            advice = "Set PARLEY_TOKEN to a valid access token: `export PARLEY_TOKEN=$(parley token 'Your Name')`."
        return f"{error.detail} {advice}".strip() or str(error)
    if isinstance(error, ValidationError):
        return describe_invalid_input(error)
    if isinstance(error, ClientError | ServerFailed | ServerError | RequestError | ValueError | OSError):
        return "\n".join([str(error), *getattr(error, "__notes__", ())])
    return None
