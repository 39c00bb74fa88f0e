"""Read a request for advice as a room reads its question."""

from collections.abc import Sequence
from dataclasses import dataclass

from negotiation.shared.parsing.interface import QuestionParser
from parley.issues import Issue
from parley.rooms.question import RoomQuestion


@dataclass(frozen=True)
class AdviceReader:
    """Implements a twin's `RequestReader`. It sees nothing of the person."""

    parser: QuestionParser

    async def parse_options(self, asked: RoomQuestion, labels: Sequence[str]) -> tuple[Issue, Sequence[str]]:
        """Return the options with their times, prices and goal, and what to search a large profile for."""
        parsed = await self.parser.parse_options(asked.text, labels, asked.asked_at, asked.timezone)
        return parsed.issues[0], parsed.searches
