"""The values and limits that answer a question about a number or a date, and their units."""

from collections.abc import Iterable
from datetime import date
from fractions import Fraction
from typing import Annotated, Literal, Self

from pydantic import Field

from parley.bands import Rounding, round_to_scale
from parley.records import Value

DATE = "date"
"""The unit of a date, whose amount is its `date.toordinal()`."""

MAX_NUMBER = 1e12

Quantity = (
    Annotated[float, Field(ge=-MAX_NUMBER, le=MAX_NUMBER)]
    | Annotated[date, Field(ge=date(1970, 1, 1), le=date(2199, 12, 31))]
)
FigureRole = Literal["value", "at_least", "at_most"]

_ROUNDINGS: dict[FigureRole, Rounding] = {"value": "nearest", "at_least": "up", "at_most": "down"}
_DAYS_AHEAD: dict[Rounding, int] = {"down": 0, "nearest": 3, "up": 6}
_MULTIPLES = {"hour": ("minute", 60), "week": ("day", 7), "year": ("month", 12)}
_NUMBER_WORDS: dict[FigureRole, str] = {"value": "", "at_least": "at least ", "at_most": "at most "}
_DATE_WORDS: dict[FigureRole, str] = {"value": "", "at_least": "not before ", "at_most": "not after "}


class FigureAnswer(Value):
    """A person's answer by hand: numbers in the issue's unit, or dates."""

    value: Quantity | None = Field(default=None, description="What they would choose. It is a vote like any other.")
    at_least: Quantity | None = Field(default=None, description="A hard limit.")
    at_most: Quantity | None = Field(default=None, description="A hard limit.")
    show_limits: bool = Field(default=False, description="In a public poll, show the limits and count them exactly.")

    def list_given(self) -> list[tuple[FigureRole, float | date]]:
        """Return what is filled in, in the order in which it must ascend."""
        fields: dict[FigureRole, float | date | None] = {
            "at_least": self.at_least,
            "value": self.value,
            "at_most": self.at_most,
        }
        return [(role, quantity) for role, quantity in fields.items() if quantity is not None]


class Figure(Value):
    """One value or hard limit for the issue with the name `issue`.

    Attributes:
        amount: None if there is a limit, but its amount is not known.
        unit: As it was stated, such as "EUR per month", "weeks" or `DATE`.
        evidence_id: The journal ID of the entry, passage or vote that states it.
        is_public: It may be shown and counted exactly.
        is_certain: False for a limit that may not apply. It moves no result, but its person is asked.
        is_share: It is what one person pays, even if the issue asks for the group's total.
    """

    issue: str
    role: FigureRole
    amount: float | None = Field(default=None, allow_inf_nan=False)
    unit: str = ""
    evidence_id: str = ""
    is_public: bool = False
    is_certain: bool = True
    is_share: bool = False

    def seal(self) -> Self:
        """Round a secret amount to the fixed scale, or a secret date to a Monday. A limit only gets stricter."""
        if self.is_public or self.amount is None:
            return self
        rounding = _ROUNDINGS[self.role]
        if self.unit != DATE:
            return self.replace(amount=round_to_scale(self.amount, rounding))
        day = date.fromordinal(int(self.amount) + _DAYS_AHEAD[rounding])
        return self.replace(amount=day.toordinal() - day.weekday())

    def convert(self, unit: str) -> Self:
        """Return it in another unit, or without an amount if there is no exact factor.

        It is sealed first, so that asking in another unit gives no finer scale.
        """
        factor, amount = find_factor(self.unit, unit), self.seal().amount
        if factor is None or amount is None:
            return self.replace(amount=None, unit=unit)
        hundredths = Fraction(str(amount)) * factor * 100
        if factor != 1:
            hundredths = -(-hundredths // 1) if self.role == "at_least" else hundredths // 1
        converted = self.replace(amount=float(hundredths / 100), unit=unit)
        return converted.seal() if hundredths % 100 else converted

    def allows(self, amount: float) -> bool:
        """Return whether a result in the figure's unit is known to keep it. A value allows any."""
        if self.role == "value":
            return True
        if self.amount is None:
            return False
        return amount >= self.amount if self.role == "at_least" else amount <= self.amount

    def describe(self) -> str:
        """Return it in words, such as "at most 30 EUR". Empty without an amount."""
        if self.amount is None:
            return ""
        words = _DATE_WORDS if self.unit == DATE else _NUMBER_WORDS
        return words[self.role] + format_amount(self.amount, self.unit)


class Median(Value):
    """The count of one issue. It depends on secret figures only as they are sealed.

    Attributes:
        amount: The result. None if nobody has a value, or if the limits leave no room.
        values: How many people have a value.
        moved_by: Whose limits kept the plain median from being the result.
        is_blocked: Those limits leave no room.
        is_rounded: A secret value was counted, or a secret limit moved or blocked the result.
    """

    issue: str
    amount: float | None = None
    values: int = 0
    moved_by: Literal["question", "people"] | None = None
    is_blocked: bool = False
    is_rounded: bool = False


def find_factor(unit: str, target: str) -> Fraction | None:
    """Return how many of `target` make one `unit`. Currencies are never converted, nor weeks into months."""
    (base, size), (target_base, target_size) = _reduce_unit(unit), _reduce_unit(target)
    return size / target_size if base == target_base else None


def _reduce_unit(unit: str) -> tuple[tuple[str, str], Fraction]:
    """A rate per day is none per week, since nobody knows on how many days it applies."""
    counted, _, period = unit.casefold().partition(" per ")
    counted = counted.removesuffix("s")
    base, size = _MULTIPLES.get(counted, (counted, 1))
    if period == "year":
        return (base, "month"), Fraction(size, 12)
    return (base, period), Fraction(size)


def to_amount(quantity: float | date) -> float:
    """Return a number as it is, and a date as its ordinal."""
    return quantity.toordinal() if isinstance(quantity, date) else quantity


def to_quantity(amount: float, unit: str) -> float | date:
    """Undo `to_amount`."""
    return date.fromordinal(int(amount)) if unit == DATE else amount


def format_amount(amount: float, unit: str) -> str:
    """Write "12.50 EUR", "1 week" or "Mon 1 Mar 2027"."""
    if unit == DATE:
        day = date.fromordinal(int(amount))
        return f"{day:%a} {day.day} {day:%b %Y}"
    number, counted = f"{amount:.15g}", unit.partition(" ")[0]
    if is_money(unit) and len(number.partition(".")[2]) == 1:
        number += "0"
    if amount == 1 and any(find_factor(counted, each) for each in _MULTIPLES):
        unit = unit.replace(counted, counted.removesuffix("s"), 1)
    return f"{number} {unit}".strip()


def is_money(unit: str) -> bool:
    """Return whether a unit begins with what looks like an ISO 4217 code."""
    code = unit.partition(" ")[0]
    return len(code) == 3 and code.isupper()


def describe_figures(figures: Iterable[Figure]) -> str:
    """Write "20 EUR, at most 30 EUR"."""
    ordered = sorted(figures, key=lambda each: each.role != "value")
    return ", ".join(dict.fromkeys(each.describe() for each in ordered if each.amount is not None))
