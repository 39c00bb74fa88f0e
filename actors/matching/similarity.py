"""Semantic similarity for pure code: the texts it asks for are embedded between two runs of it."""

import asyncio
from collections import OrderedDict
from collections.abc import Callable, Iterable
from typing import Protocol

import numpy as np
from numpy.typing import NDArray

from actors.matching.judgements import PROBE, Judgements
from memory.encoders.foreign import is_foreign, without_accent
from parley.ports import Embedder

_KEPT = 8_000  # vectors, about 12 MB at 384 numbers of 4 bytes
_ROUNDS = 6


class Similarity(Protocol):
    """Cosine of two texts, -1..1."""

    def __call__(self, a: str, b: str, /) -> float: ...


class Meaning:
    """Runs a pure judgement again until every text it compares has its vector.

    The judgement stays synchronous and free of stores, and the embedder is asked in batches.
    """

    def __init__(self, embedder: Embedder) -> None:
        self._embedder = embedder
        self._vectors: OrderedDict[str, NDArray[np.float32]] = OrderedDict()
        self._foreign: dict[str, NDArray[np.float32]] = {}  # of those, without what only tells their language

    async def judge[T](self, judgement: Callable[[Similarity], T]) -> T:
        """The judgement's result. Raises RetrievalError when the embedder is away.

        It is worked out in a thread, so that a twin answers while it judges: a judgement is pure, and what it shares
        with others are caches whose entries never change.
        """
        for _ in range(_ROUNDS):
            missing: dict[str, None] = {}
            result = await asyncio.to_thread(judgement, self._similarity(missing))
            if not missing:
                return result
            await self._embed(list(missing))
        return await asyncio.to_thread(judgement, self._similarity({}))

    async def vectors(self, texts: Iterable[str]) -> dict[str, NDArray[np.float32]]:
        """Each text's vector, of length 1. Raises RetrievalError when the embedder is away."""
        wanted = list(dict.fromkeys(texts))
        for text in filter(self._vectors.__contains__, wanted):
            self._vectors.move_to_end(text)  # or making room for the others could drop it
        if missing := [text for text in wanted if text not in self._vectors]:
            await self._embed(missing)
        return {text: self._vectors[text] for text in wanted if text in self._vectors}

    async def judgements(self) -> Judgements | None:
        """What examples teach about this embedder's vectors; None where there are none for it."""
        return Judgements.for_embedder((await self.vectors([PROBE]))[PROBE])

    def _similarity(self, missing: dict[str, None]) -> Similarity:
        vectors, foreign = self._vectors, self._foreign

        def similarity(a: str, b: str, /) -> float:
            left, right = vectors.get(a), vectors.get(b)
            if left is None or right is None:
                missing.update({text: None for text, vector in ((a, left), (b, right)) if vector is None})
                return 0.0
            return float(foreign.get(a, left) @ foreign.get(b, right))

        return similarity

    async def _embed(self, texts: list[str]) -> None:
        foreign = set(filter(is_foreign, texts))
        shipped = bool(foreign) and await self.judgements() is not None
        for text, vector in zip(texts, await self._embedder.embed(texts), strict=True):
            if shipped and text in foreign:
                self._foreign[text] = without_accent(np.asarray(vector, dtype=np.float32))
            self._vectors[text] = np.asarray(vector, dtype=np.float32)
        while len(self._vectors) > _KEPT:
            self._foreign.pop(self._vectors.popitem(last=False)[0], None)
