"""Read a request for advice as a room reads its question."""

from collections.abc import Sequence
from dataclasses import dataclass

from negotiation.questions.interface import QuestionParser
from parley.options import Option
from parley.rooms.question import RoomQuestion


@dataclass(frozen=True)
class AdviceReader:
    """Implements a twin's `RequestReader`. It sees nothing of the person."""

    parser: QuestionParser

    async def parse_options(self, question: RoomQuestion, labels: Sequence[str]) -> tuple[list[Option], Sequence[str]]:
        """Return the options with their facts, and what to search a large profile for."""
        parsed = await self.parser.parse_options(question.text, labels, question.asked_at, question.timezone)
        return parsed.options, parsed.searches
