"""Embedding similarity, with a cache that all twins of a process share."""

from collections import OrderedDict
from collections.abc import Iterable, Sequence
from functools import lru_cache

import numpy as np
from numpy.typing import NDArray

from parley.ports import Embedder

type Vector = NDArray[np.float32]

CACHED_VECTORS = 32_000
"""About 60 MB at 384 dimensions."""


class SimilarityService:
    """Embeds and compares texts. Both methods raise `RetrievalError` if the embedder is unavailable."""

    def __init__(self, embedder: Embedder) -> None:
        self._embedder = embedder

    async def embed_texts(self, texts: Iterable[str]) -> dict[str, Vector]:
        """Return the unit vector of each distinct text, in order."""
        cache = _get_cache(self._embedder)  # taken once, so that nothing enters the new cache after an erasure
        wanted = list(dict.fromkeys(texts))
        found = {text: cache[text] for text in wanted if text in cache}
        if missing := [text for text in wanted if text not in found]:
            rows = await self._embedder.embed(missing)
            found |= {text: np.asarray(row, dtype=np.float32) for text, row in zip(missing, rows, strict=True)}

        for text, vector in found.items():
            cache[text] = vector
            cache.move_to_end(text)
        while len(cache) > CACHED_VECTORS:
            cache.popitem(last=False)
        return {text: found[text] for text in wanted}

    async def compare(self, rows: Sequence[str], columns: Sequence[str]) -> Vector:
        """Return cosine similarities from -1 to 1, shape (rows, columns)."""
        if not rows or not columns:
            return np.zeros((len(rows), len(columns)), dtype=np.float32)
        vectors = await self.embed_texts([*rows, *columns])
        return np.stack([vectors[text] for text in rows]) @ np.stack([vectors[text] for text in columns]).T


@lru_cache(maxsize=16)
def _get_cache(embedder: Embedder) -> OrderedDict[str, Vector]:
    """Return an embedder's cached vectors by text, least recently used first.

    It lives in an `lru_cache`, so that `clear_caches` drops the texts.
    """
    return OrderedDict()
