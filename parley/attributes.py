"""Prices and the other typed values that entries and facts share, and the rules of a room."""

from decimal import Decimal
from typing import Annotated, Literal

from pydantic import AfterValidator, Field, StringConstraints

from parley.records import Value

MAX_AMOUNT = Decimal(10**12)
_MAX_DECIMALS = 6


def _round_amount(amount: Decimal) -> Decimal:
    """Round an amount to at most six decimals. Written out, 1e-999999999 would take a gigabyte."""
    return round(amount, _MAX_DECIMALS) if int(amount.as_tuple().exponent) < -_MAX_DECIMALS else amount


Amount = Annotated[Decimal, Field(ge=0, le=int(MAX_AMOUNT)), AfterValidator(_round_amount)]

Phrase = Annotated[str, StringConstraints(strip_whitespace=True, min_length=1, max_length=300)]

Currency = Annotated[str, StringConstraints(pattern="^[A-Z]{3}$"), Field(json_schema_extra={"x-currency": True})]
"""An ISO 4217 code."""

Category = Literal["food", "drink", "activity", "place", "travel", "lodging", "task", "time", "item", "other"]
"""What kind of thing an option or a preference is."""

Topic = Literal["food", "place"]
"""What a room counts as being about. `place` is a place or an activity."""

TOPICS: tuple[Topic, ...] = ("food", "place")


PriceUnit = Literal["person", "household", "group", "night", "day", "hour", "week", "month", "year"]
"""What an amount pays for. `person`, `household` and `group` are for the whole occasion; the periods are per person."""

PAID_ONCE: tuple[PriceUnit, ...] = ("person", "household", "group")

DietName = Literal["vegetarian", "vegan", "pescatarian", "halal", "kosher", "gluten_free", "dairy_free", "alcohol_free"]

AccessFeature = Literal["step_free", "limited_walking", "hearing", "vision", "quiet", "assistance_animal"]


class Price(Value):
    """What an option costs.

    Attributes:
        per: None if the option does not say.
        nights: The length of the stay, if stated.
    """

    amount: Amount
    currency: Currency | None = None
    per: PriceUnit | None = None
    nights: int | None = Field(default=None, ge=1, le=366)

    @property
    def description(self) -> str:
        """The price in words, such as "30 EUR per person"."""
        amount = f"{self.amount:.2f}".removesuffix(".00")
        return " ".join(filter(None, (amount, self.currency, self.per and f"per {self.per}")))


class RoomRules(Value):
    """Rules that the result of a room must keep.

    Attributes:
        max_tasks_each: The most tasks that one person may be given.
        min_tasks_each: The fewest tasks that each person must be given.
        options_closed: Not even a deadlock lets the debate add options to the listed ones.
    """

    max_tasks_each: int | None = Field(default=None, ge=1)
    min_tasks_each: int | None = Field(default=None, ge=1)
    options_closed: bool = False


LimitStatus = Literal["met", "violated", "unknown"]
