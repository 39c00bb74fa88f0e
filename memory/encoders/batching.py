"""Batching and pooling for a sentence encoder."""

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor

import numpy as np
from numpy.typing import NDArray

type FloatArray = NDArray[np.float32]

_MAX_BATCH_TOKENS = 512  # including padding; larger batches leave the CPU cache and run at half the speed
_MAX_BATCH_PADDING = 12  # beyond this, starting another batch is cheaper


def encode_and_pool(
    rows: Sequence[list[int]], forward: Callable[[list[list[int]]], FloatArray], threads: int = 1
) -> FloatArray:
    """Run an encoder in batches of similar length, and average each text's token vectors.

    Args:
        rows: The token IDs of each text.
        forward: Maps unpadded rows to hidden states of shape (rows, longest row, dimension).
        threads: How many batches run at once.

    Returns:
        Unit vectors in the order of `rows`, shape (rows, dimension).
    """
    vectors: dict[int, FloatArray] = {}

    def encode(batch: list[int]) -> None:
        for index, states in zip(batch, forward([rows[index] for index in batch]), strict=True):
            vectors[index] = states[: len(rows[index])].mean(axis=0)

    batches = list(_batch_by_length([len(row) for row in rows]))
    if len(batches) == 1:
        encode(batches[0])
    else:
        with ThreadPoolExecutor(threads, "embedder") as pool:
            list(pool.map(encode, batches))
    matrix = np.stack([vectors[index] for index in range(len(rows))])
    return matrix / np.linalg.norm(matrix, axis=1, keepdims=True)


def _batch_by_length(lengths: Sequence[int]) -> Iterator[list[int]]:
    batch: list[int] = []
    for index in sorted(range(len(lengths)), key=lambda index: lengths[index]):
        padding = sum(lengths[index] - lengths[other] for other in batch)
        if batch and (lengths[index] * (len(batch) + 1) > _MAX_BATCH_TOKENS or padding > _MAX_BATCH_PADDING):
            yield batch
            batch = []
        batch.append(index)
    if batch:
        yield batch
