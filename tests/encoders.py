"""The shipped embedder, loaded once for all tests of a worker."""

from functools import cache

from memory.encoders.embedding import ShippedEmbedder

shipped_embedder = cache(ShippedEmbedder)
