"""What goes into and comes out of reading a plan."""

from collections.abc import Callable

from pydantic import Field

from negotiation.parsing.interface import ParseRequest
from parley.options import Candidate
from parley.records import Value
from parley.schedule import Period


class PlanReading(Value):
    """What a plan's text says.

    Attributes:
        items: What people would do, eat, use or pay for.
        dates: When the whole plan takes place.
        total: What the whole plan costs.
        period: When its work is done.
        sentences: The numbers of the sentences that describe each item, the dates and the total, by ID.
        unread: The sentences that none of these covers.
    """

    items: tuple[Candidate, ...] = ()
    dates: Candidate | None = None
    total: Candidate | None = None
    period: Period | None = None
    sentences: dict[str, tuple[int, ...]] = Field(default_factory=dict)
    unread: tuple[str, ...] = ()


type RestoreItem = Callable[[ParseRequest, Candidate], Candidate]
"""Returns an LLM's item with the price and the date that its text has."""
