"""Price limits, and how prices are compared with them."""

from collections.abc import Sequence
from decimal import Decimal
from typing import ClassVar, Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import MAX_AMOUNT, Amount, Category, Currency, LimitStatus, Price, PriceUnit
from parley.options import Candidate, convert_price
from parley.profile.base import CheckContext, Edge, ExtractedClaim, Finding, HardOrSoftLimit, make_key, parse_amount

TOO_EXPENSIVE = "finds it too expensive"
MAY_BE_TOO_EXPENSIVE = "may find it too expensive"


class PriceLimit(HardOrSoftLimit, title="Price limit"):
    """The most that the person will pay. Without a `category` it applies to everything that has a price."""

    _disclosure: ClassVar = "money"

    type: Literal["price_limit"] = "price_limit"
    amount: Amount = Field(title="At most")
    currency: Currency | None = None
    per: PriceUnit = "person"
    category: Category | None = Field(default=None, title="For")

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: there is one per unit and category."""
        return make_key(self.type, self.per, self.category)

    @property
    @override
    def binds_only_self(self) -> bool:
        """Always true: others may pay for what the person skips."""
        return True

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe it, as in "Pays at most 30 EUR per person", or as a wish if it is soft."""
        if self.soft:
            return f"Would rather not pay more than about {self.describe_amount()}"
        return f"Pays at most {self.describe_amount()}"

    @override
    def explain_score(self, weight: float) -> str:
        """Word the reason for a score: "would rather pay less" if `weight` is negative, else that the price is fine."""
        return "would rather pay less" if weight < 0 else "finds the price acceptable"

    def describe_amount(self) -> str:
        """Describe the amount and what it is for, such as "120 GBP per night for lodging"."""
        amount = f"{self.amount:.2f}".removesuffix(".00")
        purpose = self.category and f"for {self.category}"
        return " ".join(filter(None, [amount, self.currency, f"per {self.per}", purpose]))

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a dealbreaker edge for the graph against any higher price, or a neutral fact if it is soft."""
        return self._build_edge(f"more than {self.describe_amount()}", -1)

    @override
    def explain_conflict(self, *, certain: bool) -> str:
        """Word the reason for a veto without the amount: "finds it too expensive", or "may find" if not `certain`."""
        return TOO_EXPENSIVE if certain else MAY_BE_TOO_EXPENSIVE

    @override
    def check(self, candidate: Candidate, context: CheckContext) -> Finding | None:
        """Check a candidate's price. Return None if it has none, or may exceed a limit for another category."""
        finding = self.check_price(candidate, context.group_size)
        if finding == "met" or self._covers(candidate):
            return finding
        return None

    @override
    def check_together(self, parts: Sequence[Candidate], context: CheckContext) -> LimitStatus:
        """Check the total price of an option's parts against the limit.

        A sum above the limit is unknown, because the person may not pay for every part. A budget is no price.
        """
        parts = [part for part in parts if part.ceiling is None]
        prices = [part.attributes.prices[-1] for part in parts if part.attributes.prices and self._covers(part)]
        total = _sum_prices(prices, context.group_size)
        if total is None:
            return "met"

        finding = self._compare([total], Candidate(id="total", label="total"), context.group_size)
        return "unknown" if finding in ("violated", "disputed") else "met"

    def check_price(self, candidate: Candidate, group_size: int) -> Finding | None:
        """Compare a candidate's price with the limit, whatever their categories. Return None if it has no price.

        A price in the limit's own unit takes precedence. The result is unknown for another currency, for a unit that
        cannot be converted, for prices on both sides of the limit, and if a disputed price would change it.
        A price without a unit is taken at face value; if it would fit when shared, the violation is disputed.

        Args:
            group_size: How many people share a price for the group.
        """
        prices = _list_prices(candidate)
        people = max(1, group_size)
        if not prices:
            return None

        stated = [price for price in prices if not price.disputed]
        disputed = [price for price in prices if price.disputed]
        finding = self._compare(stated, candidate, people) if stated else "met"
        if disputed:
            readings = {finding, self._compare(disputed, candidate, people)}
            if len(readings) > 1 and readings != {"violated", "disputed"}:
                return "unknown"
        return finding

    def _covers(self, candidate: Candidate) -> bool:
        """Return whether the limit applies to the candidate's category."""
        return self.category is None or self.category in candidate.attributes.categories

    def _compare(self, prices: Sequence[Price], candidate: Candidate, people: int) -> Finding:
        """Check a candidate's alternative prices against the limit, in its unit. See `check_price` for the rules."""
        comparable = [
            price for price in prices if len({price.currency, self.currency} - {None}) < 2 or not price.amount
        ]
        comparable = [price for price in comparable if price.per == self.per] or comparable
        if not comparable:
            return "unknown"

        ranges = [convert_price(price, self.per, candidate, people) for price in comparable]
        if all(lowest > self.amount for lowest, _ in ranges):
            fits_if_shared = all(price.per is None and price.amount / people <= self.amount for price in comparable)
            return "disputed" if fits_if_shared and self.per == "person" else "violated"
        return "met" if all(highest <= self.amount for _, highest in ranges) else "unknown"


class MaxPrice(ExtractedClaim):
    """The most that they pay themselves."""

    kind: Literal["price"]
    amount: float
    currency: str | None = None
    per: PriceUnit = "person"
    category: Category | None = None

    def build_value(self, _: ZoneInfo) -> PriceLimit:
        """Convert this claim to a profile value, given the author's time zone."""
        amount = parse_amount(self.amount)
        currency = (self.currency or "").upper() or None
        return PriceLimit(amount=amount, currency=currency, per=self.per, category=self.category, soft=self.more.soft)


def _list_prices(candidate: Candidate) -> tuple[Price, ...]:
    """Return the prices in a candidate's attributes, or else its `price`, if any, without currency or unit."""
    if candidate.attributes.prices or candidate.price is None:
        return candidate.attributes.prices
    return (Price(amount=Decimal(str(candidate.price))),)


def _sum_prices(prices: Sequence[Price], people: int) -> Price | None:
    """Add up one person's share of two or more prices, if they have the same currency and unit."""
    total = Decimal(0)
    units: list[PriceUnit | None] = []
    for price in prices:
        if price.per == "group":
            total += price.amount / people
            units.append("person")
        else:
            total += price.amount
            units.append(price.per)

    currencies = {price.currency for price in prices}
    if len(prices) < 2 or len(currencies) > 1 or len({unit or "person" for unit in units}) > 1:
        return None
    return Price(amount=min(total, MAX_AMOUNT), currency=prices[0].currency, per=units[0], nights=prices[0].nights)
