"""The base class for participants that behave differently from an honest twin."""

from collections.abc import Sequence
from dataclasses import dataclass

from parley.debate import Speech, Turn

from parley.ballots import Ballot, CountedBallot, IssueRatings, Rating, SealedCandidates
from parley.journal import Episode
from parley.options import Option
from parley.proposals import Proposal
from scenarios.simulation.room import SimulatedParticipant


@dataclass(eq=False)
class TwinPolicy:
    """Acts for one person in one room. Every method asks the honest `twin`; override those that should differ."""

    twin: SimulatedParticipant

    @property
    def person(self) -> str:
        """The ID of the person represented."""
        return self.twin.person

    def report(self, ratings: Sequence[Rating]) -> Sequence[Rating]:
        """Turn the honest ratings on one issue's candidates, or on a ballot's options, into those to send."""
        return ratings

    async def propose_candidates(self, proposal: Proposal) -> SealedCandidates:
        """Return candidates for the open issues."""
        return await self.twin.propose_candidates(proposal)

    async def take_position(self, proposal: Proposal) -> Ballot:
        """Return the position from which the room builds its options."""
        position = await self.twin.take_position(proposal)
        reported = (IssueRatings(issue=x.issue, ratings=tuple(self.report(x.ratings))) for x in position.ratings)
        return position.replace(ratings=tuple(reported))

    async def vote(self, proposal: Proposal, options: Sequence[Option]) -> CountedBallot:
        """Return a sealed ballot with one rating per option.

        Args:
            proposal: The room's question and its issues.
            options: The complete answers to vote on. Each has one choice for every issue.
        """
        ballot = await self.twin.vote(proposal, options)
        return ballot.replace(ratings=tuple(self.report(ballot.ratings)))

    async def speak(self, turn: Turn) -> Speech:
        """Debate as the honest twin would if the reported ballot were its own."""
        return await self.twin.speak(turn)

    async def read_trail(self, evidence_id: str) -> Sequence[Episode]:
        """Return the honest twin's evidence for the veto audit."""
        return await self.twin.read_trail(evidence_id)
