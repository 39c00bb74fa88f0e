"""Commands that manage a local Neo4j server."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from typer import Exit, Option, Typer

from serving.cli.console import Json, report

if TYPE_CHECKING:
    from graph.local_neo4j import Neo4jLogin

app = Typer(help="Run a local Neo4j (needs Java 25 and Maven).", no_args_is_help=True)

Folder = Annotated[Path, Option(resolve_path=True, help="Where Neo4j's libraries and data are stored.")]
_FOLDER = Path(".neo4j")


@app.command()
def fetch(folder: Folder = _FOLDER, as_json: Json = False) -> None:
    """Download Neo4j from Maven Central."""
    from graph import local_neo4j

    libraries = local_neo4j.fetch(folder)
    report(as_json, {"libraries": libraries}, f"Neo4j's libraries are in {libraries}.")


@app.command()
def start(folder: Folder = _FOLDER, as_json: Json = False) -> None:
    """Start Neo4j and print the settings to put in .env."""
    from graph import local_neo4j

    _report_settings(local_neo4j.start(folder / "home", local_neo4j.fetch(folder)), folder, as_json)


@app.command()
def status(folder: Folder = _FOLDER, as_json: Json = False) -> None:
    """Print the settings of the running Neo4j. Exit with 1 if it is not running."""
    from graph import local_neo4j

    if (login := local_neo4j.find_running(folder / "home")) is None:
        report(as_json, None, "Neo4j is not running.")
        raise Exit(1)
    _report_settings(login, folder, as_json)


@app.command()
def stop(folder: Folder = _FOLDER, as_json: Json = False) -> None:
    """Stop Neo4j."""
    from graph import local_neo4j

    stopped = local_neo4j.shut_down(folder / "home")
    report(as_json, {"stopped": stopped}, "Neo4j is stopped." if stopped else "Neo4j was not running.")


@app.command()
def empty(folder: Folder = _FOLDER, as_json: Json = False) -> None:
    """Delete the graph's files."""
    from graph import local_neo4j

    local_neo4j.reset(folder / "home", local_neo4j.fetch(folder))
    report(as_json, {"emptied": folder}, "Neo4j is empty. Fill it again with `parley rebuild`.")


def _report_settings(login: Neo4jLogin, folder: Path, as_json: bool) -> None:
    """Print the environment variables that connect Parley to this Neo4j."""
    from graph import local_neo4j

    settings = {
        "PARLEY_STORES__GRAPH_URL": login.url,
        "PARLEY_STORES__GRAPH_USER": login.user,
        "PARLEY_STORES__GRAPH_PASSWORD": login.password,
        "PARLEY_ERASURE__EMPTY_GRAPH": local_neo4j.build_reset_command(folder),
    }
    report(as_json, settings, *(f'{name}="{value}"' for name, value in settings.items()))
