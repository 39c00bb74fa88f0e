"""A namespace in memory, with scripted cosines."""

from collections.abc import Sequence
from unittest.mock import AsyncMock

from memory.retrieval.index import SearchIndex
from memory.retrieval.namespace import Namespace
from parley.records import Memory
from scenarios.library.in_memory.index import InMemoryIndex


async def build_namespace(person: str, memories: Sequence[Memory], index: SearchIndex | None = None) -> Namespace:
    """Index these memories. The search by meaning finds those that have a score, which is their cosine."""
    index = index or InMemoryIndex()
    await index.write(person, memories)
    numbers = await index.find_events(person, {memory.metadata["journal_id"] for memory in memories})
    nearest = [([numbers[memory.id]], memory.score) for memory in memories if memory.score]

    scripted = AsyncMock(wraps=index, find_nearest=AsyncMock(side_effect=lambda *_: list(nearest)))
    memory_store = AsyncMock(find_nearest=AsyncMock(return_value=[]))
    return Namespace(person, scripted, memory_store, AsyncMock(embed=AsyncMock(return_value=[[1.0]])))
