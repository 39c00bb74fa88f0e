"""Commands that import files, connect sources and retry failed jobs."""

import json
import shlex
import sys
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

from typer import Argument, BadParameter, Exit, Option, Typer

from serving.cli.console import Json, Url, build_table, open_client, report

if TYPE_CHECKING:
    from parley.client import Client

app = Typer()
command = partial(app.command, rich_help_panel="Importing data")

Person = Annotated[str, Option(help="The ID of the person whose data it is.")]
PersonFilter = Annotated[str | None, Option(help="Only this person's jobs.")]


@command("import")
def import_files(
    paths: Annotated[list[Path], Argument(exists=True, readable=False, help="Files or folders.")],
    person: Person,
    project: Annotated[str | None, Option(help="Share the content with this project's members.")] = None,
    dry_run: Annotated[bool, Option("--dry-run", help="Report what the files contain and store nothing.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Import chats, mail, calendars and documents into a twin, and review what it learned."""
    from serving.cli.uploads import FileImport

    with open_client(url) as client:
        result = FileImport(client, person, project, dry_run)
        result.run(paths, interactive=_is_interactive(as_json))
    output = {
        "files": result.files,
        "left_out": result.skipped,
        "added": result.added,
        "reviews": result.reviews,
        "costs": result.costs,
    }
    report(as_json, output, *result.describe(_repeat_options(url)))
    raise Exit(0 if result.succeeded else 1)


@command()
def review_import(
    upload: Annotated[str | None, Argument(help="The import's ID.")] = None,
    person: Annotated[str | None, Option(help="Instead of an ID: this person's latest import.")] = None,
    me: Annotated[list[str] | None, Option(metavar="NAME", help="The speaker that you are. Repeatable.")] = None,
    not_me: Annotated[bool, Option("--not-me", help="You are none of the speakers.")] = False,
    where: Annotated[str | None, Option("--in", metavar="FILE", help="What --me or --not-me is about.")] = None,
    replace: Annotated[str | None, Option(metavar="PAIR", help="Replace the earlier of these two files.")] = None,
    keep: Annotated[str | None, Option(metavar="PAIR", help="Keep both, and restore what was removed.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show what an import changed, and answer its questions or correct an answer."""
    from serving.cli import import_review

    if me and not_me:
        raise BadParameter("Give either --me or --not-me.")
    with open_client(url) as client:
        if person and not upload:
            upload = next((each.upload_id for each in client.list_uploads(person, limit=1)), None)
        if not upload:
            raise BadParameter("Give an import's ID, or a --person who has imported something.")
        review = import_review.fetch_review(client, upload)
        if me or not_me:
            import_review.answer_speaker(client, review, me or [], where)
        if replace:
            import_review.answer_replacement(client, review, replace, replaces=True)
        if keep:
            import_review.answer_replacement(client, review, keep, replaces=False)
        if me or not_me or replace or keep:
            review = import_review.fetch_review(client, upload)
        elif _is_interactive(as_json):
            review = import_review.ask_questions(client, review)
    options = _repeat_options(url)
    undo = f"To undo: parley undo-import {upload}{options}"
    report(as_json, review, *import_review.describe_review(review, options), undo)


@command()
def undo_import(
    uploads: Annotated[list[str], Argument(help="The IDs that `parley import` printed.")],
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Erase an import and all that was learned from it. What it replaced counts again."""
    with open_client(url) as client:
        receipts = [client.erase_upload(upload) for upload in uploads]
    remains = dict.fromkeys(f"What remains: {each}" for receipt in receipts for each in receipt.remains)
    report(as_json, receipts, "The import is undone.", *remains)


def _is_interactive(as_json: bool) -> bool:
    return sys.stdin.isatty() and sys.stdout.isatty() and not as_json


def _repeat_options(url: str | None) -> str:
    return f" --url {shlex.quote(url)}" if url else ""


@command()
def connect(
    kind: Annotated[str, Argument(help="The connector, such as website, twitter or telegram.")],
    name: Annotated[str, Argument(help="The address, handle, chat or calendar ID.")],
    person: Person,
    fields: Annotated[list[str] | None, Argument(help="Connector options, each as KEY=VALUE.")] = None,
    every: Annotated[int | None, Option(metavar="SECONDS", help="Polling interval.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Import from an online source, now and at regular intervals."""
    options = dict(map(_parse_field, fields or ()))
    with open_client(url) as client:
        connection = client.connect(person, kind, name, wanted=options, every_s=every)
    review = f"Once it has been read: parley review-import --person {person}{_repeat_options(url)}"
    report(as_json, connection, f"Connected {kind} {name} for {person}.", review)


def _parse_field(field: str) -> tuple[str, object]:
    key, separator, value = field.partition("=")
    if not separator:
        raise BadParameter(f"{field!r} is not KEY=VALUE.")
    try:
        return key, json.loads(value)
    except ValueError:
        return key, value


@command()
def status(person: Person, url: Url = None, as_json: Json = False) -> None:
    """Show the progress of a person's imports, their LLM usage today, and whether the LLM holds them up."""
    from parley.llm.state import describe_trouble

    with open_client(url) as client:
        progress, server = client.get_ingestion_status(person), client.get_server()
        usage = list(_describe_usage(client, person)) if server.model else []
    rows = [
        (source, n.files, n.queued, n.reading, n.ingested, n.failed, f"{n.done:,} of {n.items:,}")
        for source, n in progress.sources.items()
    ]
    lines = [*describe_trouble(server.llm.status if server.llm else None, server.llm_budget), *usage]
    for connection in progress.connections:
        last_poll = f"polled at {connection.polled_at}" if connection.polled_at else "not polled yet"
        lines.append(f"{connection.kind} {connection.name}: {connection.reason or last_poll}")
    if progress.names_waiting:
        lines.append(f"Texts that wait for entity extraction: {progress.names_waiting:,}.")
    if progress.dead_letters:
        lines.append(f"{progress.dead_letters} failed: parley dead-letters --person {person}")
    columns = ["Source", "Files", "Queued", "Parsing", "Ingested", "Failed", "Items"]
    report(as_json, progress, build_table(columns, rows), *lines)


def _describe_usage(client: "Client", person: str) -> Iterator[str]:
    usage, rereading = client.get_person(person).usage, client.get_rereading(person)
    yield f"LLM usage today: {usage.today.tokens:,} of {usage.tokens_per_day:,} tokens."
    if not rereading.tokens_left_today:
        yield "Imports get no more of this budget until it renews at 00:00 UTC."
    if rereading.running:
        yield f"Files that the LLM will read again: {rereading.files:,}."


@command()
def dead_letters(person: PersonFilter = None, url: Url = None, as_json: Json = False) -> None:
    """List the jobs that failed permanently, with the reasons."""
    with open_client(url) as client:
        jobs = client.list_dead_letters(person=person)
    lines = [f"{job.id}  {job.person or '-'}: {job.name} ({job.code}): {job.reason}" for job in jobs]
    report(as_json, jobs, *lines, f"{len(jobs)} failed." + (" To retry: parley redrive ID" if jobs else ""))


@command()
def redrive(
    ids: Annotated[list[str] | None, Argument(help="IDs from `parley dead-letters`.")] = None,
    retry_all: Annotated[bool, Option("--all", help="Retry every failed job.")] = False,
    person: PersonFilter = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Queue failed jobs again."""
    if bool(ids) == retry_all:
        raise BadParameter("Give either IDs or --all.")
    with open_client(url) as client:
        results = [client.redrive(id=job) for job in ids] if ids else [client.redrive(person=person)]
    count = sum(result.redriven for result in results)
    report(as_json, {"redriven": count}, f"{count} queued again.")


@command()
def maintain(url: Url = None, as_json: Json = False) -> None:
    """Run the nightly trimming, summaries and entity extraction now."""
    tasks = ["trim", "summarise", "find_names"]
    with open_client(url) as client:
        for task in tasks:
            client.run_task(task)
    report(as_json, {"queued": tasks}, "Trimming, summaries and entity extraction are queued.")
