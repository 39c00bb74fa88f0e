"""Commands that ask a twin for advice, and rate it."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, Annotated

from typer import Argument, Option, Typer

from serving.cli.console import Json, Url, open_client, report, show_spinner
from serving.cli.twins import PANEL, Person, describe_fallbacks

if TYPE_CHECKING:
    from parley.client import models

app = Typer()


@app.command(rich_help_panel=PANEL)
def recommend(
    person: Person,
    question: Annotated[str, Argument(help='For example "What should I cook tonight?"')],
    option: Annotated[list[str] | None, Option(help="An option. Repeatable. Default: the twin proposes some.")] = None,
    project: Annotated[str | None, Option(help="A project whose context applies.")] = None,
    drop: Annotated[bool, Option("--drop", help="Rank which of the options to drop.")] = False,
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Ask a person's twin what it recommends, and why."""
    with open_client(url) as client, show_spinner("Your twin is thinking…"):
        advice = client.recommend(
            person=person, context=question, options=option or None, project=project, goal="give_up" if drop else None
        )
    lines = [advice.summary]
    lines += ["\n    ".join(filter(None, _describe(each))) for each in advice.recommendations]
    if advice.assumption:
        hint = " To reverse that, add --drop." if option and advice.goal == "take" else ""
        lines.append(advice.assumption + hint)
    if advice.needs_rating:
        lines.append(f"Rate them in this order, from 0 to 5: parley rate {advice.id} SCORE...")
    report(as_json, advice, *lines, *describe_fallbacks(advice))


@app.command(rich_help_panel=PANEL)
def rate(
    recommendation: Annotated[str, Argument(help="The ID that `parley recommend` printed.")],
    scores: Annotated[list[float], Argument(help="From 0 to 5, one for each option in the printed order.")],
    url: Url = None,
    as_json: Json = False,
) -> None:
    """Rate the options of a recommendation, so that the twin learns."""
    with open_client(url) as client:
        labels = [each.option for each in client.get_recommendation(recommendation).recommendations]
        if len(scores) != len(labels):
            raise ValueError(f"Give one score for each of these: {'; '.join(labels)}.")
        choice = client.choose(recommendation, ratings=dict(zip(labels, scores, strict=True)))
    report(as_json, choice, "Recorded your ratings.")


def _describe(advice: "models.Recommendation") -> Iterator[str]:
    yield f"{advice.option}: ruled out" if advice.status == "violated" else f"{advice.option}: {advice.score:.2g} of 5"
    yield from (advice.proposal, advice.explanation, advice.certainty)
    if advice.status == "unknown":
        yield f"To check: {' '.join(advice.unknowns)}"
    for each in advice.evidence:
        yield f"“{each.quote}” ({each.source_file or each.source})"
