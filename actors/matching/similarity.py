"""Semantic similarity for pure code: the texts it asks for are embedded between two runs of it."""

import asyncio
from collections import OrderedDict
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context
from functools import lru_cache
from typing import NamedTuple, Protocol

import numpy as np

from actors.matching.judgements import PROBE, Judgements, Vector
from memory.encoders.foreign import is_foreign, without_accent
from parley.ports import Embedder

KEPT = 32_000
"""Vectors that all twins of a process keep together: about 60 MB at 384 numbers of 4 bytes."""

_ROUNDS = 6
_IN_TURN = ThreadPoolExecutor(1, "in turn")


class Similarity(Protocol):
    """Cosine of two texts, -1..1."""

    def __call__(self, a: str, b: str, /) -> float: ...


class _Embedded(NamedTuple):
    """`compared`: without what only tells its language."""

    vector: Vector
    compared: Vector


type _Kept = OrderedDict[str, _Embedded]


@lru_cache(maxsize=16)
def _kept(embedder: Embedder) -> _Kept:
    """Least recently used first. Held by an `lru_cache`, so that `clear_caches` drops the texts."""
    return OrderedDict()


class Meaning:
    """Runs a pure judgement again until every text it compares has its vector.

    The judgement stays synchronous and free of stores, and the embedder is asked in batches.
    `in_turn`: all such of a process share one thread. Python's threads divide a core evenly, so the many judgements of
    rooms would else leave next to nothing to an answer that somebody waits for.
    """

    def __init__(self, embedder: Embedder, *, in_turn: bool = False) -> None:
        self._embedder, self._threads = embedder, _IN_TURN if in_turn else None

    async def worked_out[*A, T](self, work: Callable[[*A], T], *args: *A) -> T:
        """Pure work that compares no texts, in the thread of a judgement."""
        context = copy_context()
        return await asyncio.get_running_loop().run_in_executor(self._threads, lambda: context.run(work, *args))

    async def judge[T](self, judgement: Callable[[Similarity], T]) -> T:
        """The judgement's result. Raises RetrievalError when the embedder is away.

        It is worked out in a thread, so that a twin answers while it judges: a judgement is pure, and what it shares
        with others are caches whose entries never change.
        """
        kept = _kept(self._embedder)  # taken once: after an erasure, nothing goes into the new one
        used: dict[str, _Embedded] = {}  # its own, whatever others push out meanwhile
        for _ in range(_ROUNDS):
            missing: dict[str, None] = {}
            result = await self.worked_out(judgement, _similarity(kept, used, missing))
            if not missing:
                _keep(kept, used)
                return result
            used |= await self._embedded(kept, missing)
        return await self.worked_out(judgement, _similarity(kept, used, {}))

    async def vectors(self, texts: Iterable[str]) -> dict[str, Vector]:
        """Each text's vector, of length 1. Raises RetrievalError when the embedder is away."""
        return {text: each.vector for text, each in (await self._embedded(_kept(self._embedder), texts)).items()}

    async def judgements(self) -> Judgements | None:
        """What examples teach about this embedder's vectors; None where there are none for it."""
        return Judgements.for_embedder((await self.vectors([PROBE]))[PROBE])

    async def _embedded(self, kept: _Kept, texts: Iterable[str]) -> dict[str, _Embedded]:
        wanted = list(dict.fromkeys(texts))
        found = {text: kept[text] for text in wanted if text in kept}
        if new := [text for text in wanted if text not in found]:
            foreign = set(filter(is_foreign, new))
            shipped = bool(foreign) and await self.judgements() is not None
            for text, numbers in zip(new, await self._embedder.embed(new), strict=True):
                vector = np.asarray(numbers, dtype=np.float32)
                found[text] = _Embedded(vector, without_accent(vector) if shipped and text in foreign else vector)
        _keep(kept, found)
        return {text: found[text] for text in wanted}


def _similarity(kept: _Kept, used: dict[str, _Embedded], missing: dict[str, None]) -> Similarity:
    def compared(text: str) -> Vector | None:
        if (found := used.get(text) or kept.get(text)) is None:
            missing[text] = None
            return None
        used[text] = found
        return found.compared

    def similarity(a: str, b: str, /) -> float:
        left, right = compared(a), compared(b)
        return 0.0 if left is None or right is None else float(left @ right)

    return similarity


def _keep(kept: _Kept, used: dict[str, _Embedded]) -> None:
    for text, each in used.items():
        kept[text] = each
        kept.move_to_end(text)
    while len(kept) > KEPT:
        kept.popitem(last=False)
