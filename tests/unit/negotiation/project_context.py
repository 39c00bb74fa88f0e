"""A project with context entries, which a scripted LLM reads."""

from collections.abc import Sequence

from negotiation.context.reader import ContextReader
from parley.context import ContextSource
from parley.errors import LlmError
from parley.rooms.config import RoomConfig
from tests.unit.negotiation.scripted_parsing import Json, ScriptedModel


class Project:
    """Entries, as text or typed values, and the model's answers in order. A further call fails."""

    def __init__(self, *entries: str | Json, answers: Sequence[Json | LlmError] | None = None) -> None:
        self.reader = ContextReader(None if answers is None else ScriptedModel(*answers))
        fields = ({"quote": x} if isinstance(x, str) else {"quote": x["type"], "value": x} for x in entries)
        self.sources = [ContextSource.model_validate({"source": str(at), **x}) for at, x in enumerate(fields)]

    async def load_room_sources(self, config: RoomConfig) -> list[ContextSource]:
        return self.sources

    async def load_decisions(self, config: RoomConfig) -> list[ContextSource]:
        return [source for source in self.sources if source.origin == "result"]
