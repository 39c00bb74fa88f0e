"""The command with which a person chooses how their twin represents them in a project."""

import sys
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Annotated, Literal

from rich.table import Table
from typer import Argument, Option, Typer

from serving.cli.console import Json, Url, build_table, open_client, report

if TYPE_CHECKING:
    from parley.client import Client, models

app = Typer()

_Mode = Literal["speak_for_me", "show_me_first", "only_vote"]
_CHOICES = """\
speak_for_me (recommended): the twin argues from the list below, and its ballot is public unless a poll is secret. \
Members, planners and a room's guests read that. It covers later entries too.
show_me_first (until you choose): it drafts a position for you to send, and its ballot is secret.
only_vote: it says nothing."""


@app.command("mode", rich_help_panel="Twins and decisions")
def choose_mode(
    person: Annotated[str, Argument(help="The person's ID, such as ana.")],
    project: Annotated[str, Argument(help="The project's ID.")],
    mode: Annotated[_Mode | None, Argument(help="If omitted, it stays as it is.")] = None,
    tick: Annotated[list[str] | None, Option(help="The ID of an entry that may be repeated. Repeatable.")] = None,
    untick: Annotated[list[str] | None, Option(help="The ID of one that may not. Repeatable.")] = None,
    release: Annotated[bool, Option("--release", help="Tick all whose sensitivity is unknown.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show or choose how a twin represents its person in a project, and which words it may repeat."""
    with open_client(url) as client:
        overview = client.get_disclosure(person, project)
        released = [each.id for each in overview.unknown] if release else []
        entries: dict[str, Literal["quoted", "counts"]] = dict.fromkeys([*released, *(tick or ())], "quoted")
        for id in untick or ():
            entries[id] = "counts"
        if mode or entries:
            overview = client.change_disclosure(person, project, mode=mode, entries=entries)
    report(as_json, overview, _CHOICES, *_describe_list(overview))


def ask_to_choose(client: "Client", project: str, people: Sequence[str]) -> None:
    """Say on stderr who has not chosen a mode in a project. With sign-in, only the caller's own mode is known."""
    from parley.client import Problem

    undecided = []
    for person in people:
        try:
            if client.get_disclosure(person, project, review=False).settings.mode is None:
                undecided.append(person)
        except Problem as problem:
            if problem.status != 403:
                raise
    if undecided:
        question = f"May the twins of {', '.join(undecided)} speak for them? We recommend it."
        print(f"{question} To see what that covers, and choose: parley mode PERSON {project}", file=sys.stderr)


def _describe_list(overview: "models.DisclosureOut") -> Iterator[str | Table]:
    unknown, rows = {each.id: each.text for each in overview.unknown}, []
    for entry in overview.entries:
        if entry.listed:
            rows.append((entry.words, "yes", entry.id))
        if entry.id in unknown:
            rows.append((unknown[entry.id], "after --release", entry.id))
        elif entry.words and not entry.listed:
            rows.append((entry.words, "no", entry.id))
    yield build_table(["Words", "Covered", "ID"], rows)
    if overview.fallback:
        yield f"Warning: the LLM has not judged this list: {overview.fallback.reason}"
    yield f"Mode: {overview.settings.mode or 'not chosen yet. Add one to this command'}."
