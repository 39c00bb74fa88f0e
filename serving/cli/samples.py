"""Commands that add and remove a sample project."""

import shlex
from typing import Annotated

from typer import Argument, Typer

from serving.cli.console import Json, Url, open_client, report, show_spinner
from serving.cli.names import find_person
from serving.cli.twins import save_person

app = Typer(help="Try Parley with three invented colleagues.", no_args_is_help=True)

You = Annotated[str, Argument(metavar="NAME", help="Your name or ID.")]


@app.command("add")
def add_sample(person: You, url: Url = None, as_json: Json = False) -> None:
    """Add a sample project, and a twin for you if you have none. This calls no LLM."""
    with open_client(url) as client, show_spinner("Adding the sample…"):
        owner, _ = save_person(client, person)
        sample = client.add_sample(owner.uid)
        page = client.get_me().page
        is_only = sum(client.get_project(id).title == sample.title for id in client.get_me().projects) == 1

    def write_command(*words: str) -> str:
        return "  " + shlex.join(["parley", *words, *(["--url", url] if url else [])])

    twin = sample.twins[0]
    lines = [
        f"Added a sample project for {owner.name}, with {', '.join(twin.name for twin in sample.twins)}.",
        "Talk to a twin:",
        write_command("chat", twin.name if is_only else twin.uid, twin.question),
        "Ask the group:",
        write_command("decide", sample.question, "--project", sample.title if is_only else sample.project),
        "Remove it all:",
        write_command("sample", "remove", person),
        f"On the page: {page.url}#/projects/{sample.project}",
        page.notice,
    ]
    report(as_json, sample, *filter(None, lines))


@app.command("remove")
def remove_sample(person: You, url: Url = None, as_json: Json = False) -> None:
    """Erase your sample project with its people, rooms and messages. Your own twin stays."""
    with open_client(url) as client, show_spinner("Removing the sample…"):
        receipt = client.erase_sample(find_person(client, person))
    report(as_json, receipt, "The sample is removed. Your own twin stays.")
