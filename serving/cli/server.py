"""Commands that start, stop, check and back up the local server."""

import asyncio
import importlib.metadata
import logging
import sys
import webbrowser
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from typer import Argument, Exit, Option, Typer, prompt

from serving.cli.console import Json, read_settings, report
from serving.cli.names import choose_person, is_id

if TYPE_CHECKING:
    from memory.postgres import Postgres
    from parley.settings import Settings

PANEL = "Server"
_UNENCRYPTED = "Connections are not encrypted, so share it only on a network that you trust."
_NOT_RUNNING = "The server is not running. Start it with `parley serve`."
app = Typer()
command = partial(app.command, rich_help_panel=PANEL)


@command()
def serve(
    browser: Annotated[bool, Option(help="Open the web page when run from a terminal.")] = True,
    share: Annotated[
        bool,
        Option(
            "--share",
            help="Turn on sign-in, and get an HTTPS link through Tailscale Funnel, unless PARLEY_PUBLIC_URL is set.",
        ),
    ] = False,
    as_json: Json = False,
) -> None:
    """Start the server in the background and print its address."""
    from parley.llm.prices import describe_models
    from serving.auth.sessions import issue_sign_in_link
    from serving.runtime import lifecycle
    from serving.runtime.funnel import WHAT_TAILSCALE_SEES, find_funnel_url
    from serving.runtime.links import write_link_notice
    from serving.runtime.record import RAY_TOKEN_FILE, find_base_url, find_dashboard

    settings = read_settings(share=True) if share else read_settings()
    has_funnel = share and not settings.public_url
    if has_funnel:
        settings = read_settings(share=True, public_url=find_funnel_url())
    server = lifecycle.start_server(settings, has_funnel=has_funnel)
    auth = lifecycle.fetch_auth(server)
    url = find_base_url(settings) if auth.get("required") else server.url
    setup = issue_sign_in_link(settings, url, None) if auth.get("needs_setup") else None

    result: dict[str, object] = {"url": url, "state": settings.folder}
    if setup:
        result["setup_url"] = setup

    lines = [
        f"Parley is running at {url} (API reference: {url}/docs).",
        f"Data is stored in {settings.folder}. Stop the server with `parley stop`.",
    ]
    if notice := write_link_notice(settings, url):
        lines.insert(1, notice)
    if settings.has_model:
        lines.append(describe_models(settings))
    if dashboard := find_dashboard(settings):
        token_file = settings.folder / RAY_TOKEN_FILE
        result |= {"ray_dashboard": dashboard, "ray_token_file": token_file}
        lines.append(f"Ray's dashboard is at {dashboard}. It asks for the token in {token_file}.")
    if has_funnel:
        lines.append(WHAT_TAILSCALE_SEES)
    elif settings.share and settings.public_url and not settings.uses_tls:
        lines.append(_UNENCRYPTED)
    if setup:
        lines.append(f"Open this link to sign in as the operator. Do not pass it on:\n{setup}")
    report(as_json, result, *lines)

    if browser and not as_json and sys.stdout.isatty():
        with suppress(webbrowser.Error):  # Without a desktop, the default would be a text browser in this terminal.
            webbrowser.get(None if sys.platform == "darwin" else "xdg-open").open(setup or url)


@command()
def stop(as_json: Json = False) -> None:
    """Stop the server and its embedded databases. Data is kept."""
    from parley.settings import load_settings
    from serving.runtime import lifecycle

    stopped = lifecycle.stop_server(load_settings())  # also a server of an earlier format
    report(as_json, {"stopped": stopped}, "Parley is stopped." if stopped else "Nothing was running.")


@command()
def doctor(as_json: Json = False) -> None:
    """Check the installation, the stores and the LLM."""
    from serving.maintenance.doctor import run_checks

    logging.getLogger("parley.llm").addHandler(logging.NullHandler())  # The findings report its failures.
    findings = asyncio.run(run_checks(read_settings(), quiet=as_json))
    ok = all(finding.status != "failed" for finding in findings)
    report(as_json, {"ok": ok, "checks": findings})
    raise Exit(0 if ok else 1)


@command()
def download(as_json: Json = False) -> None:
    """Download the models and Postgres now instead of at the first start."""
    from parley.settings import load_settings
    from serving.runtime.downloads import download_dependencies

    download_dependencies(load_settings())
    report(as_json, {"ready": True}, "All downloads are complete.")


@command()
def stores(as_json: Json = False) -> None:
    """Print the addresses of the running server's embedded databases, for queries of your own."""
    from serving.runtime.embedded_servers import graph_folder, list_embedded_servers
    from serving.runtime.record import find_server

    settings = read_settings()
    if find_server(settings) is None:
        raise ValueError(_NOT_RUNNING)
    addresses = {
        folder.name: server.start_or_join(folder)
        for server, folder in list_embedded_servers(settings)
        if not (settings.stores.graph_url and folder == graph_folder(settings))  # It then only serves as Redis.
    }
    lines = [f"{name.upper()} = {address!r}" for name, address in addresses.items()]
    report(as_json, addresses, *lines or ["No store is embedded. Their addresses are in your settings."])


@command()
def sign_in(
    person: Annotated[str | None, Argument(help="A name or an ID. Default: pick a twin, and become operator.")] = None,
    as_json: Json = False,
) -> None:
    """Print a link that signs one browser in, within 15 minutes. Its person is notified when it is used."""
    from serving.auth.sessions import issue_sign_in_link
    from serving.runtime.links import write_link_notice
    from serving.runtime.record import find_base_url

    settings = read_settings()
    url = issue_sign_in_link(settings, find_base_url(settings), person and _find_account(settings, person))
    report(as_json, {"url": url}, url)
    if notice := write_link_notice(settings, url):
        print(notice, file=sys.stderr)


def _find_account(settings: Settings, typed: str) -> str:
    """Return an ID as it is, and look up a name in the database, which needs no token. Raises ValueError.

    An ID may be meant for somebody new, so it must not give a namesake's account away.
    """
    if is_id(typed):
        return typed

    from memory.journal.registry import Registry
    from parley.identity import is_sample

    async def load_names() -> dict[str, str]:
        async with _open_database(settings) as postgres:
            people = await Registry(postgres).list_people()
        return {person.uid: person.name for person in people if not is_sample(person.uid)}

    names = asyncio.run(load_names())
    uid = choose_person(typed, names, "Somebody new joins by an invitation link.")
    print(f"This is for {names[uid]} ({uid}).", file=sys.stderr)
    return uid


def _open_database(settings: Settings) -> Postgres:
    """Return the server's database, as a context manager. Raises ValueError if it is embedded and not running."""
    from memory.postgres import Postgres
    from serving.runtime.embedded_servers import postgres_source
    from serving.runtime.record import find_server

    if not settings.stores.postgres_url and find_server(settings) is None:
        raise ValueError(_NOT_RUNNING)
    return Postgres(postgres_source(settings))


@command()
def operators(
    remove: Annotated[str | None, Option(metavar="PERSON", help="Withdraw the role from this person.")] = None,
    as_json: Json = False,
) -> None:
    """List the people who became operators through `parley sign-in`."""
    from memory.accounts.sessions import SessionStore

    settings = read_settings()
    remove = remove and _find_account(settings, remove)

    async def update() -> list[str]:
        """Take the operator role from `remove`, if given, and list the operators. Raises ValueError if they lack it."""
        async with _open_database(settings) as postgres:
            sessions = SessionStore(postgres)
            if remove and not await sessions.remove_operator(remove):
                raise ValueError(f"{remove!r} is not an operator. Run `parley operators` to list their IDs.")
            return await sessions.list_operators()

    people = asyncio.run(update())
    report(as_json, {"operators": people}, "\n".join(people) or "There is no operator. Add one with `parley sign-in`.")


@command()
def token(
    name: Annotated[str, Argument(help="A person's name or ID, or an ID for a program.")],
    planner: Annotated[
        list[str] | None, Option(metavar="PROJECT", help="Grant the planner role in a project. Repeatable.")
    ] = None,
    operator: Annotated[bool, Option("--operator", help="Grant the operator role.")] = False,
    hours: Annotated[float, Option(help="How long the token is valid.")] = 24,
    as_json: Json = False,
) -> None:
    """Create an access token, for a server with built-in sign-in. Its person is notified when it is used."""
    from serving.auth.tokens import LOCAL_ISSUER, issue_local_token

    settings = read_settings()
    projects = planner or []
    if settings.auth.issuer not in (None, LOCAL_ISSUER):
        raise ValueError(f"This server only accepts tokens from {settings.auth.issuer}. Request one there.")
    if not (projects or operator):
        name = _find_account(settings, name)
    if not all(map(is_id, (name, *projects))):
        raise ValueError("Give a program and its projects by ID: up to 64 lower-case letters, digits and hyphens.")

    encoded = issue_local_token(settings.folder, name, projects, operator, hours, cluster_key=settings.cluster_key)
    report(as_json, {"token": encoded}, encoded)
    for project in projects:
        print(f"The owner of {project} has to admit the planner {name!r} on the project's page.", file=sys.stderr)


@command()
def backup(
    file: Annotated[Path, Argument(dir_okay=False, help="The archive to write, such as parley.tar.gz.")],
    recipient: Annotated[
        list[str] | None, Option(metavar="KEY", help="Encrypt it for this public key of age (age1...). Repeatable.")
    ] = None,
    as_json: Json = False,
) -> None:
    """Write all data to one archive. The server can keep running."""
    from serving.maintenance.backup import create_backup

    create_backup(read_settings(), file.resolve(), recipient or ())
    size = file.stat().st_size
    protection = "encrypted with age" if recipient else "unencrypted. To encrypt it, use --recipient"
    message = f"Wrote {file} ({size / 1e6:.1f} MB). It contains everyone's data and credentials, {protection}."
    report(as_json, {"file": file, "bytes": size}, message)


@command()
def restore(
    file: Annotated[Path, Argument(help="An archive from `parley backup`.")],
    identity: Annotated[
        Path | None, Option(metavar="FILE", help="The secret key of an encrypted archive, from `age-keygen`.")
    ] = None,
    as_json: Json = False,
) -> None:
    """Restore a backup into an empty state folder (PARLEY_STATE)."""
    from serving.maintenance.backup import restore_backup

    settings = read_settings()
    events = restore_backup(settings, file, identity)
    message = f"Restored {events} events into {settings.folder}. Start the server with `parley serve`."
    report(as_json, {"events": events, "state": settings.folder}, message)


@command()
def rebuild(as_json: Json = False) -> None:
    """Rebuild the Mem0 and graph projections from the journal."""
    from serving.maintenance.rebuild import rebuild_projections

    events = asyncio.run(rebuild_projections(read_settings()))
    report(as_json, {"events": events}, f"Rebuilt the projections from {events} journal events.")


@command()
def reset(
    yes: Annotated[bool, Option("--yes", help="Do not ask for confirmation.")] = False, as_json: Json = False
) -> None:
    """Stop the server and delete all of its data."""
    from serving.runtime import lifecycle

    settings = read_settings()
    warning = f"This deletes everyone's data in {settings.folder}.\nType 'delete everything' to continue"
    if not yes and prompt(warning, err=True) != "delete everything":
        raise ValueError("Not confirmed. Nothing was deleted.")
    lifecycle.reset_state(settings)
    report(as_json, {"deleted": settings.folder}, "Deleted all data.")


@command("settings")
def print_settings(as_json: Json = False) -> None:
    """Print every setting with its default, as a template for ~/.local/share/parley/.env, or a checkout's .env."""
    from parley.settings import render_env_example

    template = render_env_example()
    report(as_json, {"template": template}, template.removesuffix("\n"))


@command()
def version(as_json: Json = False) -> None:
    """Print the installed version."""
    installed = importlib.metadata.version("parley")
    report(as_json, {"version": installed}, f"parley {installed}")
