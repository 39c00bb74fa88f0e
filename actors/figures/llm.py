"""An LLM finds a person's figures in their evidence. Code checks each against the words that it cites."""

from collections.abc import Sequence
from datetime import date

from pydantic import Field

from actors.figures.typed import list_typed_limits
from actors.matching.llm.context import (
    DATA_ONLY,
    PromptEvidence,
    ask_model,
    number_items,
    select_evidence,
    select_project_notes,
)
from parley.figures import Figure, FigureRole, describe_figures, find_factor, to_amount
from parley.matching import MatchRequest
from parley.ports import ChatModel
from parley.profile.money import PriceLimit
from parley.questions.number import NumberIssue
from parley.records import Value
from parley.text.quantities import is_written
from parley.text.units import normalise_unit, read_quantity
from parley.text.words import fold_text

SYSTEM_PROMPT = f"""\
A group decides a number or a date: the median of its members' own values, within everybody's hard limits. Report \
what ONE person's `evidence` states for each of the `issues`. {DATA_ONLY}

- "value": what they want the group to choose. At most one for each issue: the latest. Of a range that they merely \
prefer, take its lower end.
- "at_least", "at_most": a hard limit, beyond which they cannot or will not go. It is inclusive: "before 15 May" is at \
most 14 May. A wish or a soft limit is none, and a limit is not also a value.
Never estimate, calculate or convert. If they state no figure for this very matter, report none: they will be asked. \
Leave out other people's figures, what no longer holds, and mere facts about them, such as their income or age.
`paid_by` says who gives the money or the hours: "each" member, the "group" in equal shares, or "others". A limit on \
the person's own spending or time applies only if they give it, and for this purpose. It never bounds what the group \
charges its customers. Being busy on a day does not bound a deadline.
If a hard constraint bears on the result but gives no figure, report a limit whose `amount` is null."""

_OWN_WORDS = ("constraint", "entry", "words", "because", "passage", "said_in_this_room", "values_in_own_words", "gave")


class DraftFigure(Value):
    """A value or a limit."""

    issue: int
    evidence: int
    quote: str = Field(description="the few words of that evidence that state it, copied exactly")
    role: FigureRole
    amount: str | None = Field(description='the number in the quote, like "1200.5", or the date as YYYY-MM-DD')
    unit: str = Field(
        description="the quote's own unit, spelled like the issue's if it is the same. Otherwise in English: "
        '"days", "GBP per year". Never "per person". For a date: "date"'
    )
    is_share: bool = Field(default=False, description="it is one person's part, not the group's total")


class StatedFigures(Value):
    """All that the person states."""

    figures: tuple[DraftFigure, ...]


async def read_figures(model: ChatModel, request: MatchRequest, issues: Sequence[NumberIssue]) -> list[Figure]:
    """Make one call, or none if nothing is known. Typed limits hold whatever it says. Raises LlmError."""
    evidence, numbered = number_items(_list_evidence(request)), number_items(issues)
    if not evidence:
        return []
    data = {
        "person": request.profile.name,
        "evidence": {number: each.fields for number, each in evidence.items()},
        "project_notes": select_project_notes(request),
        "question": request.question,
        "issues": {number: each.model_dump(include={"name", "unit", "paid_by"}) for number, each in numbered.items()},
    }
    answer = await ask_model(model, SYSTEM_PROMPT, request, data, StatedFigures)
    figures = list[Figure]()
    for number, issue in numbered.items():
        drafts = [each for each in answer.figures if each.issue == number and each.evidence in evidence]
        checked = (_check_figure(each, evidence[each.evidence], issue) for each in drafts)
        figures += _add_typed_limits(list(filter(None, checked)), request, issue)
    return figures


def _list_evidence(request: MatchRequest) -> list[PromptEvidence]:
    """Of an earlier choice, only what the person picked or typed is theirs."""
    evidence = []
    for each in select_evidence(request, ()):
        ids = (each.entry.id,) if each.entry else each.ids
        if each.is_summary or not ids:
            continue
        fields, decision = dict(each.fields), request.profile.decisions.get(ids[0])
        if decision and decision.figures:
            fields.pop("rated", None)
            fields["gave"] = f"{decision.figures[0].issue}: {describe_figures(decision.figures)}"
        elif decision and decision.polarity > 0:
            fields["gave"] = decision.best.label
        evidence.append(each._replace(ids=ids, fields=fields))
    return evidence


def _check_figure(draft: DraftFigure, cited: PromptEvidence, issue: NumberIssue) -> Figure | None:
    """A value that fails is dropped. A limit only loses its amount, so that its person is asked."""
    if cited.entry and isinstance(cited.entry.value, PriceLimit) and issue.paid_by == "others":
        return None
    figure = Figure(issue=issue.name, role=draft.role, evidence_id=cited.ids[0], is_share=draft.is_share)
    unit = normalise_unit(draft.unit)
    quantity = _verify_quantity(draft, unit, cited)
    if quantity is not None and find_factor(unit, issue.unit):
        return figure.replace(amount=to_amount(quantity), unit=unit)
    return None if draft.role == "value" else figure


def _verify_quantity(draft: DraftFigure, unit: str, cited: PromptEvidence) -> float | date | None:
    try:
        quantity = read_quantity(draft.amount or "")
    except ValueError:
        return None
    words = " ".join(str(cited.fields.get(name, "")) for name in _OWN_WORDS)
    quote, source = (" ".join(fold_text(each).split()) for each in (draft.quote, words))
    if quote and quote in source and all(is_written(quantity, unit, each) for each in (draft.quote, words)):
        return quantity
    return None


def _add_typed_limits(read: Sequence[Figure], request: MatchRequest, issue: NumberIssue) -> list[Figure]:
    """The LLM only settles whether a doubtful one applies, by citing it."""
    typed = {each.evidence_id: each for each in list_typed_limits(request, issue)}
    cited = {each.evidence_id for each in read if each.role == "at_most"}
    limits = [each.replace(is_certain=True) for id, each in typed.items() if each.is_certain or id in cited]
    return [*(each for each in read if each.role != "at_most" or each.evidence_id not in typed), *limits]
