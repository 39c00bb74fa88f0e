"""Options, output and the server connection that the commands share."""

import sys
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, Annotated

from rich.console import Console
from rich.status import Status
from rich.table import Table
from rich.text import Text
from typer import Option, confirm

from parley.text.controls import CONTROL, strip_control_characters

if TYPE_CHECKING:
    from parley.client import Client
    from parley.cost import PricedCost
    from parley.settings import Settings

Json = Annotated[bool, Option("--json", help="Print the result as JSON.")]
Url = Annotated[str | None, Option(help="Server address. Default: the local server, which is started if necessary.")]

_TIMEOUT_S = 1800  # A dry run of an import responds only after it has parsed every file.


def report(as_json: bool, result: object, *lines: str | Table) -> None:
    """Print a command's result to stdout.

    Args:
        as_json: Whether to print `result` instead of `lines`.
        result: Anything that Pydantic can serialise.
        *lines: The human-readable form. Strings are printed as they are, without markup or wrapping.
    """
    if as_json:
        from pydantic_core import to_json

        encoded = to_json(result, indent=2, inf_nan_mode="null").decode()
        print(CONTROL.sub(lambda control: f"\\u{ord(control[0]):04x}", encoded))  # JSON itself escapes only some.
        return

    for line in lines:
        if isinstance(line, str):
            print(strip_control_characters(line), flush=True)
        else:
            Console().print(line)


def show_aside(text: str) -> None:
    """Print to stderr what is not the command's result."""
    print(strip_control_characters(text), file=sys.stderr, flush=True)


def show_and_confirm(lines: Iterable[str], question: str) -> None:
    """Print lines and a question to stderr, and end the command unless the answer is yes."""
    for line in lines:
        show_aside(line)
    confirm(question, abort=True, err=True)


def show_spinner(text: str) -> Status:
    """Return a context manager that shows `text` on stderr until its block ends, if that is a terminal."""
    return Console(stderr=True).status(text)


def build_text(text: str) -> Text:
    """Wrap text for Rich, so that it is never read as markup or escape sequences."""
    return Text(strip_control_characters(text))


def build_table(columns: Sequence[str], rows: Iterable[Iterable[object]]) -> Table:
    """Build a table whose cells are plain text, never markup. An ID stays on one line, so that it can be copied."""
    table = Table()
    for column in columns:
        table.add_column(build_text(column), overflow="fold", no_wrap=column == "ID")
    for row in rows:
        table.add_row(*(build_text(str(cell)) for cell in row))
    return table


def read_settings(**overrides: object) -> Settings:
    """Load the settings, importing Pydantic only now. Raises ServerFailed if the state folder has another format."""
    from memory.stored_format import require_format
    from parley.settings import load_settings

    settings = load_settings(**overrides)
    require_format(settings.folder / "postgres")
    return settings


def open_client(url: str | None) -> Client:
    """Create an API client that authenticates with PARLEY_TOKEN, if that is set.

    Args:
        url: The server's address. None uses the local server and starts it if it is not running.
    """
    from parley.client import Client, Timeouts
    from serving.runtime import lifecycle
    from serving.runtime.record import find_server

    settings = read_settings()
    if url is None:
        if (server := find_server(settings)) is None:
            print("Starting the server. Stop it with `parley stop`.", file=sys.stderr)
            server = lifecycle.start_server(settings)
        url = server.url

    token = settings.token.get_secret_value() if settings.token else None
    return Client(url, token=token, timeouts=Timeouts(request_s=_TIMEOUT_S))


def describe_costs(*costs: PricedCost | None) -> Iterator[str]:
    """Yield a line with the total tokens and, if it is known, their price. Yield nothing if no LLM was used."""
    used = [cost for cost in costs if cost and cost.tokens]
    if not used:
        return

    bound = "at most " if any(cost.is_rounded for cost in used) else ""
    line = f"LLM usage: {bound}{sum(cost.tokens for cost in used):,} tokens"
    prices = [cost.dollars for cost in used if cost.dollars is not None]
    if len(prices) == len(used):
        line += ", less than US$0.01" if 0 < sum(prices) < 0.01 else f", roughly US${sum(prices):.2f}"
    yield f"{line}."
