"""Read a request for advice as a room reads its question."""

from collections.abc import Sequence
from dataclasses import dataclass

from negotiation.shared.parsing.interface import ParseRequest
from negotiation.shared.parsing.job import build_parser
from offline.questions.parser import parse_question
from parley.errors import RequestError
from parley.issues import Issue
from parley.ports import ChatModel
from parley.rooms.question import RoomQuestion


@dataclass(frozen=True)
class AdviceReader:
    """Implements a twin's `RequestReader`. It sees nothing of the person. `model` is None in offline mode."""

    model: ChatModel | None

    async def parse_options(self, asked: RoomQuestion, labels: Sequence[str]) -> tuple[Issue, Sequence[str]]:
        """Return the options with their times, prices and goal, and what to search a large profile for."""
        parsed = await build_parser(self.model).parse_options(asked.question, labels, asked.asked_at, asked.timezone)
        return parsed.issues[0], parsed.searches

    async def find_issues(self, asked: RoomQuestion) -> Sequence[Issue]:
        """Return the issues that the offline parser finds in a question, or none if it cannot read it."""
        request = ParseRequest(question=asked.question, asked_at=asked.asked_at, timezone=asked.timezone)
        try:
            return parse_question(request).issues
        except RequestError:
            return ()
