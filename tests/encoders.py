"""The shipped embedder, loaded once for all tests of a worker."""

from collections.abc import Sequence
from functools import cache

from memory.encoders.embedding import LocalEmbedder

shipped_embedder = cache(LocalEmbedder)
_VECTORS: dict[str, list[float]] = {}


class RememberingEmbedder(LocalEmbedder):
    """Computes a text once for all tests of a worker, from any thread. For tests that are not about the embedder."""

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        new = [text for text in dict.fromkeys(texts) if text not in _VECTORS]
        _VECTORS.update(zip(new, await super().embed(new), strict=True))
        return [list(_VECTORS[text]) for text in texts]


remembering_embedder = cache(RememberingEmbedder)
