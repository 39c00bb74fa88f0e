"""Commands that get a project's brief, and put a question to its twins."""

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING, Annotated

from typer import Argument, Option, Typer

from serving.cli.console import Json, Url, open_client, report
from serving.cli.twins import PANEL, describe_fallbacks

if TYPE_CHECKING:
    from parley.client import models

app = Typer()

Project = Annotated[str, Argument(help="The project's ID.")]


@app.command("brief", rich_help_panel=PANEL)
def show_brief(
    project: Project,
    topic: Annotated[str, Argument(help="What is being planned. Default: the whole project.")] = "",
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Show what is decided and open, where members agree and differ, and their skills and hours."""
    with open_client(url) as client:
        brief = client.get_brief(project, topic=topic)
    parts = []
    for section in brief.sections:
        parts.append("\n".join([section.title, *_list_items(section.items), section.note]).strip())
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
    with open_client(url) as client:
        inquiry = client.ask_twins(project, question=question, people=person or [])
    report(as_json, inquiry, *_list_items(inquiry.items), *describe_fallbacks(inquiry))


def _list_items(items: "Iterable[models.ReportItem]") -> Iterator[str]:
    """Line breaks are removed, so that nobody's words can pose as another item."""
    for item in items:
        yield f"- {' '.join(item.text.split())}"
        yield from (f"    {' '.join(each.split())}" for each in item.details)
