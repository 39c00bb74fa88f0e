"""Ask people for a number or a date, and read their answers."""

from collections.abc import Mapping, Sequence

from pydantic import Field

from parley.errors import RequestError
from parley.figures import Figure, FigureAnswer, describe_figures, find_factor, to_quantity
from parley.questions.number import NumberIssue
from parley.records import Value
from parley.text.units import normalise_unit, read_quantity


class NumberField(Value):
    """What a ballot shows for a number or a date."""

    issue: NumberIssue
    answer: FigureAnswer = Field(description="What the person answered.")
    suggested: str = Field(description="What their twin answers for them, rounded where it is secret.")


def fill_field(issue: NumberIssue, own: Sequence[Figure], twins: Sequence[Figure]) -> NumberField:
    """Build the field from a person's figures and their twin's, on any issues."""
    answer = FigureAnswer()
    for figure in own:
        if (figure.issue, figure.unit) == (issue.name, issue.unit) and figure.amount is not None:
            answer = answer.replace(**{figure.role: to_quantity(figure.amount, issue.unit)})
            if figure.role != "value":
                answer = answer.replace(show_limits=figure.is_public)
    suggested = describe_figures(each for each in twins if each.issue == issue.name and each.is_certain)
    return NumberField(issue=issue, answer=answer, suggested=suggested)


def read_answers(issues: Sequence[NumberIssue], answers: Mapping[str, FigureAnswer | str]) -> list[Figure]:
    """Convert answers, by issue name. A text has the form "20, at least 10, at most 30", or a part of it.

    Raises:
        RequestError: An issue is not among `issues` (409), or an answer does not fit it (422).
    """
    by_name, figures = {issue.name: issue for issue in issues}, list[Figure]()
    for name, answer in answers.items():
        if name not in by_name:
            raise RequestError(f"Your ballot asks for no number or date called {name!r}.", 409, "Reload the ballot.")
        if isinstance(answer, str):
            answer = _read_text(answer, by_name[name])
        figures += by_name[name].read_answer(answer)
    return figures


def _read_text(text: str, issue: NumberIssue) -> FigureAnswer:
    unreadable = RequestError(f"{text!r} is not a valid answer.", 422, f"Write it like {issue.example}.")
    fields = {}
    for part in text.split(","):
        role, words = "value", part.split()
        if " ".join(words[:2]).casefold() in ("at least", "at most"):
            role, words = f"at_{words[1].casefold()}", words[2:]
        unit = normalise_unit(" ".join(words[1:])) or issue.unit
        is_misplaced = role in fields or (role == "value" and fields)  # as in "at most 1,200"
        if is_misplaced or not words or find_factor(unit, issue.unit) != 1:
            raise unreadable
        try:
            fields[role] = read_quantity(words[0])
        except ValueError:
            raise unreadable from None
    return FigureAnswer.model_validate(fields)
