"""Build memories, and stand-ins for a memory store's clock and embedder."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

from actors.knowing.profile.memories import as_stored
from parley.ports import NewMemory
from parley.records import Memory

KAYAK = "The kayak is in the boathouse."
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


def make_messages(count: int) -> list[Memory]:
    """Return Ana's chat with Ben, with a message every hour from `NOW`. Number 10 is `KAYAK`."""
    messages = []
    for number in range(count):
        new = make_memory(
            f"event-{number}",
            KAYAK if number == 10 else "schön 👍\nok",
            domain="message",
            source="document",
            whose="other" if number % 2 else "own",
            speaker="Ben" if number % 2 else None,
            created_at=NOW + timedelta(hours=number),
            extra={"part": 0, "thread": "Boats", "sha256": "f" * 64, "start": 10 * number, "end": 10 * number + 9},
        )
        messages.append(as_stored("ana", new))
    return messages
