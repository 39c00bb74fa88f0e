"""The interface of a mediator."""

from typing import Protocol

from parley.ballots import SealedPosition
from parley.debate import DebateView, Speech


class MediationRequest(DebateView):
    """The debate, and the sealed positions by person ID: everybody's, or those of a large room's representatives.

    A position that is `secret` may be used in arithmetic, but must not be put into words or shown to an LLM.
    """

    positions: dict[str, SealedPosition]
    timeout_s: float | None = None


class Mediator(Protocol):
    """Drafts compromises, with an LLM or offline. It has no vote, and the room checks its moves."""

    async def draft(self, request: MediationRequest) -> Speech:
        """Return a `propose` move with a first draft, an `amend` move that answers objections, or no move."""
        ...
