"""Typed attributes of options, the rules of a room, and the result of checking a limit."""

from decimal import Decimal
from typing import Annotated, Literal, override

from pydantic import AfterValidator, Field, StringConstraints

from parley.records import Value
from parley.schedule import Recurrence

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

TOPIC_BY_CATEGORY: dict[str, Topic] = {
    "food": "food",
    "drink": "food",
    "activity": "place",
    "place": "place",
    "travel": "place",
    "lodging": "place",
}

PriceUnit = Literal["person", "group", "night", "day", "hour", "week", "month", "year"]
"""What an amount pays for. `person` and `group` are for the whole occasion; the periods are per person."""

DietName = Literal["vegetarian", "vegan", "pescatarian", "halal", "kosher", "gluten_free", "dairy_free", "alcohol_free"]

AccessFeature = Literal["step_free", "limited_walking", "hearing", "vision", "quiet", "assistance_animal"]

NonChoice = Literal["abstention", "none"]
"""An answer that chooses nothing: it leaves the decision to the others, or refuses all options."""


class Price(Value):
    """What an option costs.

    Attributes:
        per: None if the option does not say.
        nights: The length of the stay, if stated.
        disputed: Only in rooms from before 0.5: code found the amount, but the LLM did not. It never causes a veto.
    """

    amount: Amount
    currency: Currency | None = None
    per: PriceUnit | None = None
    nights: int | None = Field(default=None, ge=1, le=366)
    disputed: bool = False

    @property
    def description(self) -> str:
        """The price in words, such as "30 EUR per person"."""
        amount = f"{self.amount:.2f}".removesuffix(".00")
        return " ".join(filter(None, (amount, self.currency, self.per and f"per {self.per}")))


class OptionAttributes(Value):
    """What is stated about an option. Whatever is missing is unknown, not absent.

    Attributes:
        categories: What the option involves. A restaurant is `food` and `place`; a bare date is only `time`.
        prices: One price in each unit in which it was stated. They are alternatives, and are not added up.
        recurrence: The time of an option that has no single date, such as "Tuesday evenings". With a `first_day`
            it is a series, whose every occurrence is checked against calendars.
        contains: Ingredients and features, such as "peanut" or "flying".
        free_from: What the option is stated not to contain.
        diets: Whether it suits each diet that is mentioned.
        access: Whether it provides each access feature that is mentioned.
        stands_for: Set for an answer such as "Abstain" or "None of these", which is never the winner.
    """

    categories: tuple[Category, ...] = ()
    prices: tuple[Price, ...] = Field(default=(), max_length=8)
    recurrence: Recurrence | None = None
    contains: tuple[Phrase, ...] = Field(default=(), max_length=64)  # also the items of a plan
    free_from: tuple[Phrase, ...] = Field(default=(), max_length=50)
    diets: dict[DietName, bool] = Field(default_factory=dict)
    access: dict[AccessFeature, bool] = Field(default_factory=dict)
    stands_for: NonChoice | None = None

    @override
    def __hash__(self) -> int:
        """Hash all but the dictionaries, which cannot be hashed, and `stands_for`. Candidates are used as keys."""
        return hash((self.categories, self.prices, self.recurrence, self.contains, self.free_from))


class RoomRules(Value):
    """Rules that the result of a room must keep.

    Attributes:
        max_tasks_each: The most tasks that one person may be given.
        min_tasks_each: The fewest tasks that each person must be given.
        other_options_welcome: Twins may propose options beside the listed ones.
        options_closed: Not even a deadlock lets the debate add options to the listed ones.
    """

    max_tasks_each: int | None = Field(default=None, ge=1)
    min_tasks_each: int | None = Field(default=None, ge=1)
    other_options_welcome: bool = False
    options_closed: bool = False


LimitStatus = Literal["met", "violated", "unknown"]


class LimitCheck(Value):
    """Whether one option keeps one hard limit.

    A limit that does not concern the option is `met`.

    Attributes:
        evidence_id: The journal ID of the profile entry, appointment or memory.
        status: The result.
        reason: One line that follows the person's name, such as "is allergic to peanut".
        question: If `unknown`, what to ask the person. "Yes" means that the option works for them.
    """

    evidence_id: str
    status: LimitStatus
    reason: str = ""
    question: str = ""

    @property
    def severity(self) -> int:
        """0 if the limit is met, 1 if that is unknown, and 2 if it is violated."""
        return ("met", "unknown", "violated").index(self.status)
