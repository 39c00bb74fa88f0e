"""What goes into and comes out of reading a plan."""

from collections import Counter
from collections.abc import Callable, Mapping
from typing import Protocol

from pydantic import AwareDatetime, Field

from negotiation.parsing.interface import ParseRequest
from parley.attributes import Price
from parley.identity import derive_id
from parley.options import Candidate
from parley.questions.request import OptionRequest
from parley.records import Value
from parley.schedule import Period


class ItemRequest(OptionRequest):
    """One item of a plan."""

    owner: str | None = Field(default=None, max_length=200, description="The ID or name of who does the work.")
    hours: float | None = Field(default=None, gt=0, le=10_000, description="How long the work takes in all.")
    weekly_hours: float | None = Field(default=None, gt=0, le=168, description="Instead of `hours`: a rate.")

    @property
    def digest(self) -> str:
        """A hash of all of its fields."""
        return derive_id("item", self.model_dump_json()).hex[:12]

    def to_option(self, id: str) -> OptionRequest:
        """Return what the parser gets of it, under this ID."""
        return OptionRequest(**self.model_dump(include=set(OptionRequest.model_fields))).replace(id=id)


class PlanRequest(Value):
    """A plan as it was submitted. The typed dates and price take precedence over the text."""

    title: str
    text: str = ""
    items: tuple[ItemRequest, ...] = ()
    start: AwareDatetime | None = None
    end: AwareDatetime | None = None
    period: Period | None = None
    price: Price | None = None


class PlanReading(Value):
    """What a plan's text says.

    Attributes:
        items: What people would do, eat, use or pay for.
        dates: When the whole plan takes place.
        total: What the whole plan costs.
        period: When its work is done.
        sentences: The numbers of the sentences that describe each item, the dates and the total, by ID.
        unread: The sentences that none of these covers.
        rejected: The number of LLM results that code refused or corrected, by reason.
    """

    items: tuple[Candidate, ...] = ()
    dates: Candidate | None = None
    total: Candidate | None = None
    period: Period | None = None
    sentences: dict[str, tuple[int, ...]] = Field(default_factory=dict)
    unread: tuple[str, ...] = ()
    rejected: dict[str, int] = Field(default_factory=dict)


class ItemVerifier(Protocol):
    """Compares an LLM's items with their text, and counts the corrections by reason in `rejected`."""

    rejected: Counter[str]

    def restore(self, candidate: Candidate) -> Candidate:
        """Return the item with its written price and date."""
        ...


type VerifierFactory = Callable[[ParseRequest, Mapping[str, int]], ItemVerifier]
"""Creates a verifier from the text and the counts so far."""
