"""The base class for participants that behave differently from an honest twin."""

from collections.abc import Sequence
from dataclasses import dataclass

from parley.ballots import Ballot, Rating
from parley.journal import Episode
from parley.messages import Message
from parley.options import Candidate
from parley.proposals import Proposal
from parley.rooms.debate import Opening
from scenarios.simulation.room import SimulatedParticipant


@dataclass(eq=False)
class TwinPolicy:
    """A `Participant` for one person in one room. Every method asks the honest `twin`; override those that differ."""

    twin: SimulatedParticipant

    @property
    def person(self) -> str:
        """The ID of the person represented."""
        return self.twin.person

    def report(self, ratings: Sequence[Rating]) -> Sequence[Rating]:
        """Turn the honest ratings on one issue's candidates into those to send."""
        return ratings

    async def write_position(self, proposal: Proposal) -> Opening:
        """Return the position and the confidential note."""
        return await self.twin.write_position(proposal)

    async def write_reply(self, proposal: Proposal) -> Message | None:
        """Reply to the proposal's messages, if there is anything to add."""
        return await self.twin.write_reply(proposal)

    async def propose_days(self, proposal: Proposal) -> dict[str, tuple[Candidate, ...]]:
        """Return days for the open time issues, by issue name."""
        return await self.twin.propose_days(proposal)

    async def cast_ballot(self, proposal: Proposal, lines: Sequence[str] = ()) -> Ballot:
        """Return the ballot with the ratings of `report`. The mediator's proposal and `lines` are judged honestly."""
        ballot = await self.twin.cast_ballot(proposal, lines)
        return ballot.replace(ratings=[each.replace(ratings=self.report(each.ratings)) for each in ballot.ratings])

    async def read_trail(self, evidence_id: str) -> Sequence[Episode]:
        """Return the honest twin's evidence for the veto audit."""
        return await self.twin.read_trail(evidence_id)
