"""Carry an LLM's reading of a question from its preview to its room, so that the question is read once.

The caller keeps the reading, so every replica can use it and nothing is left to erase. It is sealed, because it says
which of the project's rules apply.
"""

from contextlib import suppress
from typing import override

from cryptography.fernet import Fernet, InvalidToken

from negotiation.questions.interface import ParsedQuestion, ParseRequest, QuestionParser
from parley.errors import RequestError
from parley.identity import derive_id
from parley.settings import Settings
from serving.auth.encryption import build_cipher

_LIFETIME_S = 3600


class ReusingParser(QuestionParser):
    """Parses a question, unless it was given the reading of an equal request from the last hour.

    Attributes:
        reading: The sealed result. None if no LLM has read the question, or if a cluster has no shared key.
    """

    def __init__(self, parser: QuestionParser, settings: Settings, reading: str | None = None) -> None:
        self._parser = parser
        self._settings = settings
        self.reading = reading

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        """Return the sealed reading if it fits the request. Otherwise parse the question, and seal that."""
        if self.reading:
            with suppress(InvalidToken, ValueError, RequestError):
                return ParsedQuestion.model_validate_json(
                    self._build_cipher(request).decrypt(self.reading, _LIFETIME_S)
                )

        parsed = await self._parser.parse(request)
        if parsed.parsed_by == "model":
            with suppress(RequestError):
                self.reading = self._build_cipher(request).encrypt(parsed.model_dump_json().encode()).decode()
        return parsed

    def _build_cipher(self, request: ParseRequest) -> Fernet:
        """Derive a cipher from all that the LLM reads, so that no other request can open the reading."""
        content_hash = derive_id("reading", request.today, request.model_dump_json(exclude={"asked_at"}))
        return build_cipher(self._settings, f"reading {content_hash}")
