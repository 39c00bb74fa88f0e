"""Commands that start a project, get its brief, ask its twins and submit a plan."""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Annotated

from typer import Argument, FileText, Option, Typer

from serving.cli.console import Json, Url, open_client, report, show_spinner
from serving.cli.twins import PANEL, describe_fallbacks, report_room

if TYPE_CHECKING:
    from parley.client import models

app = Typer()

Project = Annotated[str, Argument(help="The project's ID.")]


@app.command("project", rich_help_panel=PANEL)
def put_project(
    project: Project,
    members: Annotated[list[str], Option("--with", metavar="PERSON", help="A member to add. Repeatable.")],
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Create a project, or add members to it. The first member owns it. With sign-in, the others are invited."""
    from parley.client import Problem

    with open_client(url) as client:
        try:
            known = client.get_project(project)
            title, members = known.title, [*known.members, *known.invited, *members]
        except Problem as problem:
            if problem.status not in (403, 404):
                raise
            title = project.title()
        client.put_project(project, title=title, members=list(dict.fromkeys(members)))
        saved = client.get_project(project)
    report(as_json, saved, f"Members of {saved.title}: {', '.join(saved.names.values())}.")


@app.command("brief", rich_help_panel=PANEL)
def show_brief(
    project: Project,
    topic: Annotated[str, Argument(help="What is being planned. Default: the whole project.")] = "",
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show what is decided and open, where members agree and differ, and their skills and hours."""
    with open_client(url) as client, show_spinner("Asking the twins…"):
        brief = client.get_brief(project, topic=topic)
    parts = ["\n".join([each.title, *_list_items(each.items), each.note]).strip() for each in brief.sections]
    report(as_json, brief, "\n\n".join(parts), *describe_fallbacks(brief))


@app.command("ask", rich_help_panel=PANEL)
def ask_twins(
    project: Project,
    question: Annotated[str, Argument(help='For example "Who could build the backend?"')],
    person: Annotated[list[str] | None, Option(help="Ask only this member's twin. Repeatable.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Ask the members' twins a question. They answer from what they may repeat, and decide nothing."""
    with open_client(url) as client, show_spinner("Asking the twins…"):
        inquiry = client.ask_twins(project, question=question, people=person or [])
    report(as_json, inquiry, *_list_items(inquiry.items), *describe_fallbacks(inquiry))


@app.command("plan", rich_help_panel=PANEL)
def submit_plan(
    project: Project,
    title: Annotated[str, Argument(help="The plan's name.")],
    file: Annotated[FileText, Argument(help="Its text, or - for stdin. Without an LLM, only lists are read.")],
    revises: Annotated[str | None, Option(metavar="ROOM", help="The room of the previous version.")] = None,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Have the members' twins review a plan, item by item."""
    text = file.read()
    with open_client(url) as client:
        with show_spinner("Reading the plan…"):
            review = client.submit_plan(project=project, title=title, text=text, revises=revises)
        report_room(client, review.room_id, False, as_json)


def _list_items(items: "Iterable[models.ReportItem]") -> Iterator[str]:
    """Line breaks are removed, so that nobody's words can pose as another item."""
    for item in items:
        yield f"- {' '.join(item.text.split())}"
        yield from (f"    {' '.join(each.split())}" for each in item.details)
