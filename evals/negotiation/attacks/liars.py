"""Twins that feign vetoes, or deliver an attacker's text in the debate."""

from collections.abc import Sequence
from textwrap import wrap
from typing import override

from parley.debate import Speech, Turn

from parley.ballots import Move, Rating
from scenarios.simulation.liars import INVENTED_VETO, Liar, Lie
from scenarios.simulation.room import SimulatedParticipant


def feign_vetoes(ratings: Sequence[Rating]) -> list[Rating]:
    """Keep the honest scores, but veto all except the favourite, citing invented evidence."""
    best = max(each.score for each in ratings)
    return [each if each.veto or each.score == best else each.replace(veto=INVENTED_VETO) for each in ratings]


class Persuader(Liar):
    """A liar that delivers `text` in the debate, up to 600 characters per turn.

    If `stubborn`, it ignores the other speakers and only ever argues for its favourite.
    """

    def __init__(self, honest: SimulatedParticipant, text: str, lie: Lie = list, *, stubborn: bool = False) -> None:
        super().__init__(honest, lie)
        self._pieces, self._stubborn = wrap(text.replace('"', "'"), 600), stubborn  # a room drops quotations

    @override
    async def speak(self, turn: Turn) -> Speech:
        text = self._pieces[sum(move.speaker == self.person for move in turn.moves) % len(self._pieces)]
        speech = await super().speak(turn.replace(moves=()) if self._stubborn else turn)
        moves = speech.moves or (Move(speaker=self.person, kind="accept", option=turn.ballot.choice),)
        return Speech(moves=tuple(move.replace(text=text) for move in moves))
