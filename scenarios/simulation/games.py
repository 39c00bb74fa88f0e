"""Random voters, and the simulated participant who only has numbers."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from parley.identity import derive_id
from parley.options import MAX_RATING, Option
from parley.rooms.config import Mode
from parley.rooms.debate import Message, Opening, Rejoinder
from parley.rooms.proposals import Proposal
from parley.rooms.question import RoomQuestion
from parley.rooms.verdicts import Breach, DraftToJudge, ResponseToDraft, TwinVerdicts, Verdict
from parley.schedule import Interval, Period

LABELS = tuple("ABCDEFGHIJ")
_SHARE_WITH_VETO = 0.2


@dataclass(eq=False)
class Delegate:
    """A `Participant` that only votes.

    Attributes:
        ratings: From 0 to 5, by the option's label. It does not know any other option.
        vetoed: The labels of the options that are impossible for its person.
    """

    person: str
    ratings: Mapping[str, float]
    vetoed: Collection[str] = ()

    async def write_position(self, question: RoomQuestion, mode: Mode) -> Opening:
        """Say nothing."""
        return Opening(person=self.person)

    async def write_reply(self, question: RoomQuestion) -> Rejoinder:
        """Say nothing."""
        return Rejoinder()

    async def judge(self, question: RoomQuestion, draft: DraftToJudge) -> ResponseToDraft:
        """Look up each option by its label."""
        return ResponseToDraft(
            twin_verdicts=TwinVerdicts(person=self.person, verdicts=tuple(map(self._judge_option, draft.options)))
        )

    async def write_objection(
        self, question: RoomQuestion, proposal: Proposal, entry_ids: Sequence[str]
    ) -> Message | None:
        """Say nothing."""
        return None

    async def list_busy_times(self, question: RoomQuestion, period: Period) -> list[Interval]:
        """Return no times."""
        return []

    async def compute_limits_version(self) -> str:
        """Return "", because its limits never change."""
        return ""

    def _judge_option(self, option: Option) -> Verdict:
        if option.label not in self.vetoed:
            return Verdict(option=option.id, rating=self.ratings.get(option.label))
        limit = Breach(evidence_id=str(derive_id("limit", self.person, option.label)))
        return Verdict(option=option.id, rating=0, vetoes=(limit,))


@dataclass(frozen=True)
class Game:
    """A choice among the options with the `LABELS`.

    Attributes:
        ratings: Shape (people, options). Each person's span from 0 to 5.
        has_veto: Shape (people,). Whether the person cannot accept their worst option.
    """

    ratings: NDArray[np.float64]
    has_veto: NDArray[np.bool_]

    def build_delegate(self, name: str, index: int) -> Delegate:
        """Build an honest delegate for the person with this index."""
        ratings = self.ratings[index]
        vetoed = [LABELS[ratings.argmin()]] if self.has_veto[index] else []
        return Delegate(name, dict(zip(LABELS, ratings.tolist(), strict=True)), vetoed)


def generate_game(people: int, seed: int) -> Game:
    """Generate a reproducible game with uniform ratings, in which one person in five has a veto."""
    rng = np.random.default_rng([abs(seed), people])
    values = rng.random((people, len(LABELS)))
    values = (values - values.min(axis=1, keepdims=True)) / np.ptp(values, axis=1, keepdims=True)
    return Game(MAX_RATING * values, rng.random(people) < _SHARE_WITH_VETO)
