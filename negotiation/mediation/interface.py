"""The interface of a mediator."""

from collections.abc import Mapping
from typing import Protocol

from parley.ballots import SealedPosition
from parley.debate import DebateView, Speech
from parley.events.room import SlateDrafted
from parley.options import Option
from parley.proposals import Proposal


class MediationRequest(DebateView):
    """The debate, and the sealed positions by person ID: everybody's, or those of a large room's representatives.

    A position that is `secret` may be used in arithmetic, but must not be put into words or shown to an LLM.
    """

    positions: dict[str, SealedPosition]
    ruled_out: tuple[Option, ...] = ()
    timeout_s: float | None = None


class Mediator(Protocol):
    """Drafts compromises, with an LLM or offline. It has no vote, and the room checks its moves."""

    async def draft(self, request: MediationRequest) -> Speech:
        """Return `propose` moves with first drafts, `amend` moves that answer objections, or none."""
        ...

    async def write_slate(self, proposal: Proposal, wanted: Mapping[str, int], timeout_s: float) -> SlateDrafted:
        """Return up to the `wanted` number of first candidates for each issue name. A failure is reported in it."""
        ...
