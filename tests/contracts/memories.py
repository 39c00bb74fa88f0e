"""Build memories, and stand-ins for a memory store's clock and embedder."""

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from parley.ports import NewMemory

NOW = datetime(2026, 6, 1, 9, 0, tzinfo=UTC)


class MovingClock:
    def __init__(self) -> None:
        self.at = NOW

    def now(self) -> datetime:
        return self.at


class ConstantEmbedder:
    """Returns the same vector for every text, under any model name."""

    def __init__(self, model: str, dimension: int) -> None:
        self.model = model
        self.dimension = dimension

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        return [[1.0] + [0.0] * (self.dimension - 1) for _ in texts]


def make_memory(journal_id: str, text: str, **changes: Any) -> NewMemory:
    given = {
        "journal_id": journal_id,
        "text": text,
        "whose": "own",
        "domain": "chat",
        "source": "chat",
        "importance": 0.5,
        "created_at": NOW,
        "transaction_id": "t1",
    }
    return NewMemory.model_validate({**given, **changes})


def texts(memories: Sequence[Any]) -> list[str]:
    return [memory.text for memory in memories]
