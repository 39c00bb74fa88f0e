"""The embedding cache."""

import asyncio
from collections.abc import Sequence

import pytest

from memory.encoders.caching import CachingEmbedder
from parley.errors import RetrievalError


class LengthEmbedder:
    model = "lengths"
    dimension = 1
    unavailable = False

    def __init__(self) -> None:
        self.texts: list[str] = []
        self.calls = 0

    async def embed(self, texts: Sequence[str]) -> list[list[float]]:
        await asyncio.sleep(0)
        if self.unavailable:
            raise RetrievalError("unavailable", retryable=True)
        self.texts += texts
        self.calls += 1
        return [[float(len(text))] for text in texts]


async def test_concurrent_calls_share_work_and_oldest_is_evicted() -> None:
    cache = CachingEmbedder(inner := LengthEmbedder(), capacity=2)
    vectors = await asyncio.gather(cache.embed(["a", "bb", "a"]), cache.embed(["ccc", "bb"]))
    assert vectors == [[[1], [2], [1]], [[3], [2]]]
    await cache.embed(["ccc", "a"])
    assert inner.texts == ["a", "bb", "ccc", "a"]
    await cache.clear()
    await cache.embed(["ccc"])
    assert inner.texts[4:] == ["ccc"]


async def test_failures_are_not_cached() -> None:
    cache = CachingEmbedder(inner := LengthEmbedder())
    inner.unavailable = True
    with pytest.raises(RetrievalError):
        await cache.embed(["a"])
    inner.unavailable = False
    assert await cache.embed(["a"]) == [[1]]


PASSAGES = [f"{n} {'word ' * 200}" for n in range(30)]


async def test_a_large_batch_is_embedded_once() -> None:
    cache = CachingEmbedder(inner := LengthEmbedder())
    for texts in (PASSAGES[:1], PASSAGES, PASSAGES):
        assert await cache.embed(texts) == [[len(text)] for text in texts]
    assert inner.texts == PASSAGES


async def test_no_question_waits_for_a_large_batch() -> None:
    cache = CachingEmbedder(inner := LengthEmbedder())
    await asyncio.gather(cache.embed([*PASSAGES, "Why?"]), cache.embed(["Why?"]))
    assert inner.texts.count("Why?") == 2


async def test_a_batch_that_outlasts_an_erasure_is_not_kept() -> None:
    cache = CachingEmbedder(inner := LengthEmbedder())
    await asyncio.gather(cache.embed(PASSAGES), cache.clear())
    await cache.embed(PASSAGES)
    assert inner.texts == 2 * PASSAGES


async def test_concurrent_questions_share_one_model_call() -> None:
    cache = CachingEmbedder(inner := LengthEmbedder())
    assert await asyncio.gather(*(cache.embed([text]) for text in ("a", "bb", "ccc"))) == [[[1]], [[2]], [[3]]]
    assert inner.calls == 1
