"""Our asynchronous embedder behind the blocking interface that Mem0 calls, one text at a time."""

import asyncio
from collections.abc import Generator, Mapping
from contextlib import contextmanager
from typing import Any, override

from memory.retrieval.vector_collection import PgVector
from parley.ports import Embedder


class BlockingEmbedder:
    """Lets worker threads use an embedder that runs on `loop`."""

    def __init__(self, embedder: Embedder, loop: asyncio.AbstractEventLoop) -> None:
        self._embedder, self._loop = embedder, loop
        self._batches: dict[int, Mapping[str, list[float]]] = {}

    def embed(self, text: str) -> list[float]:
        """Return a text's unit vector. Never call it on the loop's own thread. Raises `RetrievalError`."""
        for batch in self._batches.copy().values():
            if text in batch:
                return batch[text]
        return asyncio.run_coroutine_threadsafe(self._embedder.embed([text]), self._loop).result()[0]

    @contextmanager
    def cache_batch(self, vectors: Mapping[str, list[float]]) -> Generator[None]:
        """Reuse these vectors, by text, until the block ends. Embedding a batch is faster than embedding each text."""
        self._batches[id(vectors)] = vectors
        try:
            yield
        finally:
            del self._batches[id(vectors)]


def build_embedder_config(embedder: BlockingEmbedder) -> dict[str, Any]:
    """Return the `embedder` section of Mem0's configuration. Mem0 takes a custom model through LangChain."""
    from langchain.embeddings import Embeddings  # This import takes seconds.

    class ParleyEmbeddings(Embeddings):
        @override
        def embed_query(self, text: str) -> list[float]:
            return PgVector(embedder.embed(text))

        @override
        def embed_documents(self, texts: list[str]) -> list[list[float]]:
            return [self.embed_query(text) for text in texts]

    return {"provider": "langchain", "config": {"model": ParleyEmbeddings()}}
