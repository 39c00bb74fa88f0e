"""How much, how long or by when? Everybody gives their own number or date, and the room takes the median."""

from collections.abc import Collection
from datetime import date
from typing import Annotated, Literal, override
from zoneinfo import ZoneInfo

from pydantic import AfterValidator

from parley.attributes import Price, RoomRules
from parley.context import ContextRule, ContextStatus, ProjectBudget, ProjectExclusion, ProjectFact
from parley.errors import RequestError
from parley.figures import (
    DATE,
    Figure,
    FigureAnswer,
    Quantity,
    describe_figures,
    format_amount,
    is_money,
    to_amount,
    to_quantity,
)
from parley.options import Candidate
from parley.questions.base import BaseIssue
from parley.text.units import normalise_unit

Payer = Literal["each", "group", "others"]
"""Who gives the money or the hours: each participant, all of them in equal shares, or somebody else."""

_PAYERS: dict[Payer | None, str] = {"each": "from each of you", "group": "shared equally", "others": "paid by others"}


class NumberIssue(BaseIssue):
    """A number or a date. It has no candidate until a round has counted, and then only the result.

    Attributes:
        unit: Such as "EUR per month", "weeks" or "date".
        at_least: The lowest result that the question allows.
        paid_by: If None, a person whose spending limit is below the result is asked whether it applies.
    """

    judges_candidates = False
    is_swappable = False
    is_debatable = False
    counting_note = "The rule was the median, within the hard limits."

    kind: Literal["number"] = "number"
    unit: Annotated[str, AfterValidator(normalise_unit)] = ""
    at_least: Quantity | None = None
    at_most: Quantity | None = None
    paid_by: Payer | None = None

    @property
    def bounds(self) -> list[Figure]:
        """The range of the question."""
        return self._build_figures(FigureAnswer(at_least=self.at_least, at_most=self.at_most, show_limits=True))

    @property
    def example(self) -> str:
        """Valid answers to `ask_opinion`."""
        value, limit = ("2030-03-01", "2030-04-15") if self.unit == DATE else ("20", "30")
        return f"“{value}”, or with a hard limit “{value}, at most {limit}”"

    def read_answer(self, answer: FigureAnswer) -> list[Figure]:
        """Return the figures of an answer by hand. Raises RequestError (422) unless it fits the question."""
        figures = self._build_figures(answer)
        if not figures:
            raise RequestError(f"The answer to {self.name!r} is empty.", 422, "Give a value or a limit.")
        if answer.value is not None and not all(each.allows(to_amount(answer.value)) for each in self.bounds):
            advice = f"Give one that is {describe_figures(self.bounds)}."
            raise RequestError(f"The value is outside the range of {self.name!r}.", 422, advice)
        return figures

    def _build_figures(self, answer: FigureAnswer) -> list[Figure]:
        figures = list[Figure]()
        for role, quantity in answer.list_given():
            if isinstance(quantity, date) != (self.unit == DATE):
                advice = 'Give dates such as 2030-03-01 if its unit is "date", and numbers otherwise.'
                raise RequestError(f"{quantity} does not fit the unit of {self.name!r}.", 422, advice)
            amount, is_public = to_amount(quantity), role == "value" or answer.show_limits
            figures.append(Figure(issue=self.name, role=role, amount=amount, unit=self.unit, is_public=is_public))
        amounts = [to_amount(quantity) for _, quantity in answer.list_given()]
        if amounts != sorted(amounts):
            advice = "Put the lower limit below the upper one, and any value between them."
            raise RequestError(f"“{describe_figures(figures)}” contradicts itself.", 422, advice)
        return figures

    def build_candidate(self, amount: float, *, is_rounded: bool = False) -> Candidate:
        """Return the candidate for a result. Its ID is the plain number or the ISO date.

        If it `is_rounded`, its label says so, since a notification or the decision log shows nothing else.
        """
        id = str(to_quantity(amount, self.unit)).removesuffix(".0")
        label = format_amount(amount, self.unit)
        return Candidate(id=id, label=f"{label} (rounded)" if is_rounded else label)

    def read_candidate(self, result: Candidate) -> float:
        """Undo `build_candidate`."""
        return date.fromisoformat(result.id).toordinal() if self.unit == DATE else float(result.id)

    def count_people(self, participants: Collection[str]) -> int:
        """Return how many of the participants share a total: at least 1."""
        return sum(map(self.concerns, participants)) or 1

    def read_price(self, limit: Price) -> Figure:
        """Return a spending limit as a secret figure. Without a currency, it is in that of the issue."""
        unit = limit.currency or self.unit.partition(" ")[0]
        if limit.per not in (None, "person", "group"):
            unit += f" per {limit.per}"
        is_share = limit.per not in (None, "group")
        return Figure(issue=self.name, role="at_most", amount=float(limit.amount), unit=unit, is_share=is_share)

    def convert(self, figure: Figure, people: int) -> Figure:
        """Return a figure as it counts: sealed, in the issue's unit, and for all `people` if they share a total."""
        converted = figure.convert(self.unit)
        if converted.amount is None or not (figure.is_share and self.paid_by == "group"):
            return converted
        return converted.replace(amount=round(converted.amount * people, 6), is_share=False)

    def read_rule(self, rule: ContextRule, people: int) -> list[Figure]:
        """Return the limits that a rule of the project sets for a group of this size."""
        if self.name not in rule.issues:
            return []
        if not isinstance(rule.value, ProjectBudget):
            return [self.convert(each, people) for each in rule.bounds if each.issue == self.name]
        if not is_money(self.unit) or self.paid_by == "others":
            return []
        limit = self.read_price(rule.value.limit).replace(is_public=True, is_certain=self.paid_by is not None)
        if self.paid_by == "each" and not limit.is_share:
            limit = limit.replace(amount=float(rule.value.limit.amount * 100 // people / 100))
        return [self.convert(limit, people)]

    def find_excluded(self, rule: ContextRule) -> range:
        """Return the ordinals of the dates that a rule of the project excludes."""
        days = rule.value
        if self.unit != DATE or self.name not in rule.issues or not isinstance(days, ProjectExclusion) or days.options:
            return range(0)
        return range((days.first_day or date.min).toordinal(), (days.last_day or date.max).toordinal() + 1)

    def check_rule(self, rule: ContextRule, result: Candidate, people: int) -> ContextStatus | None:
        """Return whether a result is known to keep a rule, or None if the rule says nothing about it."""
        limits = self.read_rule(rule, people)
        if limits or self.find_excluded(rule):
            return "met" if all(each.allows(self.read_candidate(result)) for each in limits) else "unknown"
        if self.name not in rule.issues or isinstance(rule.value, ProjectBudget | ProjectExclusion | ProjectFact):
            return None
        return "unknown"

    @override
    def check(self, participants: Collection[str]) -> None:
        super().check(participants)
        self._build_figures(FigureAnswer(at_least=self.at_least, at_most=self.at_most))

    @override
    def is_open(self, rules: RoomRules) -> bool:
        return False

    @override
    def normalise(self, proposed: Candidate, timezone: str) -> Candidate | None:
        return None

    @override
    def list_subjects(self) -> tuple[Candidate, ...]:
        """A twin must not judge the result: its veto would show on which side of it the exact limit lies."""
        return ()

    @override
    def list_ballot_rows(self, person: str, participants: Collection[str]) -> dict[str, Candidate]:
        return {}

    @override
    def describe(self, zone: ZoneInfo) -> str:
        return f"the median of everybody's own answer: {self._describe_answer()}"

    @override
    def ask_opinion(self, question: str | None) -> str:
        return f"{super().ask_opinion(question)} Give {self._describe_answer()}. Write it like {self.example}."

    @override
    def list_answers(self) -> tuple[str, ...]:
        return ()

    def _describe_answer(self) -> str:
        what = {DATE: "a date", "": "a number"}.get(self.unit, f"a number in {self.unit}")
        return ", ".join(filter(None, (what, _PAYERS.get(self.paid_by), describe_figures(self.bounds))))
