"""Carry an LLM's reading of a question from its preview to its room, so that the question is read once.

The caller keeps the reading, so every replica can use it and nothing is left to erase. It is sealed, because it says
which of the project's rules apply.
"""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import override

from cryptography.fernet import Fernet, InvalidToken

from negotiation.parsing.interface import ParsedQuestion, ParseRequest, QuestionParser
from parley.errors import RequestError
from parley.identity import derive_id
from parley.settings import Settings
from serving.auth.encryption import build_cipher

_LIFETIME_S = 3600
_MAX_READINGS = 2  # of a question, and of the plan that it submits


class ReusingParser(QuestionParser):
    """Parses a question, unless it was given the reading of an equal request from the last hour.

    Attributes:
        reading: The sealed results, between spaces. None if no LLM has read any, or if a cluster has no shared key.
    """

    def __init__(self, parser: QuestionParser, settings: Settings, reading: str | None = None) -> None:
        self._parser = parser
        self._settings = settings
        self.reading = reading

    @override
    async def parse(self, request: ParseRequest) -> ParsedQuestion:
        """Return the sealed reading if it fits the request. Otherwise parse the question, and seal that."""
        return await self.reuse(request, self._parser.parse)

    async def reuse(
        self, request: ParseRequest, read: Callable[[ParseRequest], Awaitable[ParsedQuestion]], key: str = ""
    ) -> ParsedQuestion:
        """Do the same with another way to `read` the request. `key` stands for all else that it depends on."""
        sealed = (self.reading or "").split()[:_MAX_READINGS]
        for token in sealed:
            with suppress(InvalidToken, ValueError, RequestError):
                unsealed = self._build_cipher(request, key).decrypt(token, _LIFETIME_S)
                return ParsedQuestion.model_validate_json(unsealed)

        parsed = await read(request)
        if parsed.parsed_by == "model":
            with suppress(RequestError):
                token = self._build_cipher(request, key).encrypt(parsed.model_dump_json().encode()).decode()
                self.reading = " ".join([*sealed, token])
        return parsed

    def _build_cipher(self, request: ParseRequest, key: str) -> Fernet:
        """Derive a cipher from all that the LLM reads, so that no other request can open the reading."""
        digest = derive_id("reading", key, request.today, request.model_dump_json(exclude={"asked_at"}))
        return build_cipher(self._settings, f"reading {digest}")
