"""What a room finds about a plan, as its journal stores it. Readers get `parley.rooms.public`."""

from typing import Literal

from parley.records import Value


class Blocker(Value):
    """People's objections keep the item with the ID `item` from being accepted. It does not say whose, or how many."""

    item: str
    cause: Literal["limit", "unavailable", "opposed"]


class Suggestion(Value):
    """An LLM's change to the item with the ID `item` or, without one, an addition to the plan.

    Attributes:
        sources: The IDs of the quotes and of the project context that call for it.
    """

    item: str | None = None
    text: str
    sources: tuple[str, ...] = ()


class PlanAdvice(Value):
    """How to revise a plan. `digest` hashes all that the LLM read, so that it is not asked the same twice."""

    digest: str
    suggestions: tuple[Suggestion, ...]
