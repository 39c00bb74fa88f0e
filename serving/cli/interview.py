"""The command with which a twin interviews its person."""

from typing import TYPE_CHECKING, Annotated

from typer import Argument, Typer, prompt

from serving.cli.console import Json, Url, open_client, report, show_spinner
from serving.cli.twins import PANEL, Person

if TYPE_CHECKING:
    from parley.client import models

app = Typer()


@app.command("interview", rich_help_panel=PANEL)
def hold_interview(
    person: Person, project: Annotated[str, Argument(help="The project's ID.")], url: Url = None, as_json: Json = False
) -> None:
    """Answer up to eight questions about a project. Stop with Ctrl-C, and run it again to resume.

    With --json, it only prints the next step.
    """
    with open_client(url) as client:
        with show_spinner("Your twin is thinking…"):
            interview = client.start_interview(person, project)
        if as_json:
            report(as_json, interview)
            return
        _print_notes(interview)
        while interview.step:
            step = interview.step
            _print(f"\nStep {interview.done + 1} of {interview.total}: {step.question}")
            answer, words = _read_answer(step)
            with show_spinner("Your twin is thinking…"):
                interview = client.answer_interview(person, project, step=step.id, answer=answer, words=words or None)
            _print_notes(interview)
    if interview.status == "finished":
        _print("That was all.")
    else:
        _print("There is nothing to rate. Without an LLM, a twin asks only about the options of rooms and shortlists.")


def _read_answer(step: "models.InterviewStep") -> tuple[str | None, str]:
    """Return the chosen answer, if any, and the person's words."""
    if not step.answers:
        return None, _ask("Your answer (Enter skips)")
    if step.option:
        _print(f"Option: {step.option}")
    if step.prediction:
        guess = step.prediction
        _print(f"Your twin thinks that you are {guess.answer} it ({guess.confidence:.0%} sure). {guess.explanation}")
    answers = {str(number): answer for number, answer in enumerate(step.answers, 1)}
    _print(*(f"  {number}. {answer}" for number, answer in answers.items()))
    while True:
        number = _ask(f"A number from 1 to {len(answers)} (Enter skips)")
        if not number:
            return None, ""
        if number in answers:
            return answers[number], _ask("Why? (optional)")


def _print_notes(interview: "models.InterviewOut") -> None:
    _print(*interview.recorded)
    _print(*(f"Offline mode was used: {fallback.reason}" for fallback in interview.fallbacks))


def _ask(label: str) -> str:
    return prompt(label, default="", show_default=False).strip()


def _print(*lines: str) -> None:
    report(False, None, *lines)
