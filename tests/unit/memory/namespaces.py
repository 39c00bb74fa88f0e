"""A namespace in memory, with scripted cosines."""

from collections.abc import Sequence
from unittest.mock import AsyncMock

from memory.retrieval.index import SearchIndex
from memory.retrieval.namespace import Namespace
from memory.retrieval.volatile_index import VolatileIndex
from parley.records import Memory


async def build_namespace(person: str, memories: Sequence[Memory], index: SearchIndex | None = None) -> Namespace:
    """Index these memories. Mem0 returns those that have a score, which is their cosine."""
    index = index or VolatileIndex()
    await index.write(person, memories)
    memory_store = AsyncMock(search=AsyncMock(return_value=[memory for memory in memories if memory.score]))
    return Namespace(person, index, memory_store, AsyncMock(embed=AsyncMock(return_value=[[1.0]])))
