"""The commands for a project's decision log."""

from collections.abc import Iterator
from datetime import datetime, time
from typing import TYPE_CHECKING, Annotated

from typer import Argument, Option, Typer

from serving.cli.console import Json, Url, open_client, report

if TYPE_CHECKING:
    from parley.client import models
    from parley.decisions import ExplainedDecision

app = Typer()


@app.command("decisions", rich_help_panel="Twins and decisions")
def list_decisions(
    project: Annotated[str, Argument(help="The project's ID.")],
    query: Annotated[str, Argument(help="A topic. The best matches come first.")] = "",
    as_of: Annotated[datetime | None, Option(formats=["%Y-%m-%d"], help="What held at the end of this day.")] = None,
    history: Annotated[bool, Option("--history", help="Include those that no longer hold.")] = False,
    limit: Annotated[int, Option(help="The most to show.")] = 20,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """List what a project has decided, and why."""
    at = datetime.combine(as_of, time.max).astimezone() if as_of else None
    with open_client(url) as client:
        decisions = client.list_decisions(project, q=query, as_of=at, superseded=history, limit=limit)
    lines = [line for each in decisions for line in _describe_decision(each)]
    report(as_json, decisions, *(lines or ["No decisions."]))


def describe_warnings(room: "models.RoomState") -> Iterator[str]:
    """Yield what an open room warns of, and how its organiser says whether it replaces a related decision."""
    for number, warning in enumerate(room.understanding.decisions, 1):
        is_unanswered = warning.replaces is None and room.may_manage
        is_told = room.verdict is not None and warning.text in room.verdict.earlier_decisions
        if room.status in ("draft", "open") or (is_unanswered and not is_told):
            yield warning.text
        if is_unanswered:
            yield f"To answer for decision {number}: parley rooms supersede {room.room_id} {number} [--no]"


def _describe_decision(decision: "ExplainedDecision") -> Iterator[str]:
    yield f"{decision.valid_at.astimezone():%Y-%m-%d}  {decision.question}"
    yield f"  {decision.status}: {decision.result}"
    if decision.wording:
        yield f"  {decision.wording}"
    yield from (f"  - {item}" for item in decision.items)
    yield from (f"  Overturned: {each.item}" for each in decision.overturned)
    yield from (f"  Why: {reason}" for reason in decision.reasons)
    yield from (f"  Related: {each}" for each in decision.related)
    if decision.invalid_at:
        yield f"  {'Superseded' if decision.superseded_by else 'Ended'} on {decision.invalid_at.astimezone():%Y-%m-%d}."
    yield f"  ID: {decision.id}"
