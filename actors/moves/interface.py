"""The interface of a move policy: what a twin says when it is its turn."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from actors.moves.sources import Material
from parley.ballots import Rating
from parley.debate import Speech, Turn
from parley.options import Candidate
from parley.profile.assessment import is_in_force
from parley.profile.entries import ProfileEntry
from parley.questions import Issue


@dataclass(frozen=True)
class MoveRequest:
    """What a twin knows when it speaks.

    Attributes:
        turn: The debate, and the twin's own ballot.
        entries: The current profile entries that count in this room.
        nameable: The IDs of those that may be put into words.
        ratings: The twin's disclosed ratings, by issue name and candidate ID.
        suggest: Returns new candidates for an issue from the nameable entries, best first.
        material: What may be said under the person's name.
    """

    turn: Turn
    entries: Sequence[ProfileEntry]
    nameable: frozenset[str]
    ratings: Mapping[tuple[str, str], Rating]
    suggest: Callable[[Issue], Awaitable[Sequence[Candidate]]]
    material: Material = field(default_factory=Material)

    @property
    def person(self) -> str:
        """The ID of the person represented."""
        return self.turn.ballot.person

    @property
    def open_ratings(self) -> Mapping[tuple[str, str], Rating]:
        """The ratings on which a signed move may depend: none, if the ballot is secret."""
        return {} if self.turn.ballot.secret else self.ratings

    def applies(self, entry: ProfileEntry, candidate: Candidate) -> bool:
        """Return whether an entry is valid at the candidate's time."""
        return is_in_force(entry, candidate, self.turn.proposal.asked_at)


class MovePolicy(Protocol):
    """Chooses a twin's moves, with an LLM or offline. The twin and the room both check the result."""

    async def choose(self, request: MoveRequest) -> Speech:
        """Return the moves of one turn, or none if there is nothing new to say."""
        ...
