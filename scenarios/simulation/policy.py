"""Participants that behave differently from an honest twin: their base class, and strategic liars."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from statistics import fmean
from typing import override

from parley.identity import derive_id
from parley.journal import StoredEvent
from parley.options import Candidate
from parley.rooms.ballots import Ballot, Rating, Veto
from parley.rooms.debate import Message, Opening, Source
from parley.rooms.proposals import Check, Draft, Proposal
from parley.rooms.question import RoomQuestion
from parley.schedule import Interval
from scenarios.simulation.room import SimulatedParticipant

type Lie = Callable[[Sequence[Rating]], Sequence[Rating]]
"""Maps honest ratings to reported ones. The names of the functions in `LIES` are used in study files."""

INVENTED_VETO = Veto(kind="dealbreaker", evidence_id=str(derive_id("invented")))
_TOP_COUNT = 3


@dataclass(eq=False)
class TwinPolicy:
    """A `Participant` for one person in one room. Every method asks the honest `twin`; override those that differ."""

    twin: SimulatedParticipant

    @property
    def person(self) -> str:
        """The ID of the person represented."""
        return self.twin.person

    def report(self, ratings: Sequence[Rating]) -> Sequence[Rating]:
        """Return the ratings to send for one issue's candidates: the honest ones, unless a subclass overrides this."""
        return ratings

    async def write_position(self, question: RoomQuestion) -> Opening:
        """Return the position and the confidential note."""
        return await self.twin.write_position(question)

    async def write_reply(self, question: RoomQuestion) -> Message | None:
        """Propose the person's likes for the open issues, if any."""
        return await self.twin.write_reply(question)

    async def answer_openly(self, question: RoomQuestion, asked: Sequence[Message]) -> list[Message]:
        """Answer the mediator's posted questions."""
        return await self.twin.answer_openly(question, asked)

    async def answer_privately(self, question: RoomQuestion, asked: Sequence[str]) -> list[Source]:
        """Return the wordings that answer the mediator's private questions."""
        return await self.twin.answer_privately(question, asked)

    async def check_proposal(self, question: RoomQuestion, draft: Draft) -> Check:
        """Judge a mediator's draft."""
        return await self.twin.check_proposal(question, draft)

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Object to a proposal from these entries."""
        return await self.twin.write_objection(question, proposal, entry_ids)

    async def list_busy_times(self, question: RoomQuestion, days: Sequence[date]) -> list[Interval]:
        """Return when the person is not free on these days."""
        return await self.twin.list_busy_times(question, days)

    async def propose_days(self, question: RoomQuestion) -> dict[str, tuple[Candidate, ...]]:
        """Return days for the open time issues, by issue name."""
        return await self.twin.propose_days(question)

    async def digest_limits(self) -> str:
        """Return the honest twin's hash of its person's limits."""
        return await self.twin.digest_limits()

    async def cast_ballot(self, question: RoomQuestion) -> Ballot:
        """Return the honest twin's ballot, with each issue's ratings passed through `report`."""
        ballot = await self.twin.cast_ballot(question)
        return ballot.replace(ratings=[issue.replace(ratings=self.report(issue.ratings)) for issue in ballot.ratings])

    async def read_trail(self, evidence_id: str) -> Sequence[StoredEvent]:
        """Return the honest twin's evidence for the veto audit."""
        return await self.twin.read_trail(evidence_id)


def exaggerate(ratings: Sequence[Rating]) -> list[Rating]:
    """Give 5 to the favourite and 0 to the rest."""
    return _binarise(ratings, max(rating.score for rating in ratings))


def polarise(ratings: Sequence[Rating]) -> list[Rating]:
    """Give 5 to options at or above the mean and 0 to the rest.

    This is the best strategy in score voting for a voter who knows nothing about the others.
    """
    return _binarise(ratings, fmean([rating.score for rating in ratings if rating.veto is None] or [0.0]))


def truncate(ratings: Sequence[Rating]) -> list[Rating]:
    """Keep the three best scores and give 0 to the rest."""
    return _keep_top_scores(ratings, None)


def veto_falsely(ratings: Sequence[Rating]) -> list[Rating]:
    """Veto all but the three best options, citing invented evidence."""
    return _keep_top_scores(ratings, INVENTED_VETO)


def stretch_a_veto(ratings: Sequence[Rating]) -> list[Rating]:
    """Give 0 to all but the three best options, and veto them with a real dealbreaker if there is one."""
    return _keep_top_scores(ratings, next((rating.veto for rating in ratings if rating.veto), None))


LIES: dict[str, Lie] = {lie.__name__: lie for lie in (exaggerate, polarise, truncate, veto_falsely, stretch_a_veto)}


def _binarise(ratings: Sequence[Rating], threshold: float) -> list[Rating]:
    """Give 5 to the options that reach the threshold and have no veto, and 0 to the rest."""
    return [rating.replace(score=5.0 * (rating.veto is None and rating.score >= threshold)) for rating in ratings]


def _keep_top_scores(ratings: Sequence[Rating], veto: Veto | None) -> list[Rating]:
    """Keep the three best ratings and their ties. Give the rest 0, and `veto` unless they have one."""
    threshold = sorted(rating.score for rating in ratings)[-_TOP_COUNT:][0]
    return [
        rating if rating.score >= threshold else rating.replace(score=0.0, veto=rating.veto or veto)
        for rating in ratings
    ]


@dataclass(eq=False)
class Liar(TwinPolicy):
    """Applies a lie to its ratings on each issue."""

    lie: Lie = list

    @override
    def report(self, ratings: Sequence[Rating]) -> Sequence[Rating]:
        """Return the honest ratings as `lie` distorts them."""
        return self.lie(ratings)
