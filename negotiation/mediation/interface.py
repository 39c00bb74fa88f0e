"""The interface of a mediator."""

from typing import Protocol

from pydantic import Field

from parley.ballots import Ballot
from parley.debate import DebateView, Speech
from parley.options import Option


class MediationRequest(DebateView):
    """The debate, and the sealed positions by person ID, without those of twins that found no place in it.

    A position that is `secret` may be used in arithmetic, but must not be put into words or shown to an LLM.

    Attributes:
        ruled_out: The options of the last ballot that somebody has vetoed.
        has_only_searched: Its earlier proposals rest on nobody's words, so it drafts anew instead of revising one.
        slate: Only before the first ballot of a room with an LLM: how many candidates to propose, by issue name.
    """

    positions: dict[str, Ballot]
    ruled_out: tuple[Option, ...] = ()
    has_only_searched: bool = False
    slate: dict[str, int] = Field(default_factory=dict)


class Mediator(Protocol):
    """Drafts compromises, with an LLM or offline. It has no vote, and the room checks its moves."""

    async def draft(self, request: MediationRequest) -> Speech:
        """Return `propose` moves with first drafts, `amend` moves that answer objections, or none."""
        ...
