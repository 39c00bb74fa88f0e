"""Which of some sentences answers a question: deepset/roberta-base-squad2, pruned and fine-tuned on people's notes.

It sees the question's words beside the sentences', which no nearness of two vectors does, and has learned that a text
about the right thing may still not answer. Made by tools/train_reader.py; docs/decisions/answers-without-a-model.md.
"""

import asyncio
import os
import threading
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from typing import Any, NamedTuple

from memory.encoders.tokenizer import whole
from memory.encoders.transformer import PRETRAINED, Floats, Transformer

FOLDER = PRETRAINED / "reader"

_QUESTION, _LONGEST = 64, 512  # pieces
_BEGIN, _END = 0, 2  # <s>, </s>
_LOADING = threading.Lock()
_THREADS = ThreadPoolExecutor(os.cpu_count(), "reader", os.nice, (3,))
"""Many questions must not take the embedder's threads. Short steps go first; files and views come after a reading."""


class ShippedReader:
    """A `parley.ports.Reader`: about half a millisecond a word. Loaded by a process's first question.

    `threads` compute one reading: two take two thirds of the time. With them a process can no longer be forked.
    """

    def __init__(self, *, threads: int = 1) -> None:
        self._threads = threads

    async def read(self, question: str, sentences: Sequence[str]) -> list[float]:
        if not sentences:
            return []
        return await asyncio.get_running_loop().run_in_executor(_THREADS, scores, question, sentences, self._threads)


class Row(NamedTuple):
    """A question and its sentences as one text, and where in it each sentence stands."""

    pieces: list[int]
    sentences: list[slice]


def row_of(question: str, sentences: Sequence[str], tokenizer: Any) -> Row:
    """Where they do not fit, the longest sentences lose their ends."""
    texts = (question.rstrip("?!. ") + "?", *(f" {each}" for each in sentences))
    asked, *said = (tokenizer.encode(whole(each), add_special_tokens=False).ids for each in texts)
    row, places = [_BEGIN, *asked[-_QUESTION:], _END, _END], list[slice]()
    while len(row) + sum(map(len, said)) >= _LONGEST:
        longest: list[int] = max(said, key=len)
        longest.pop()
    for pieces in said:
        places.append(slice(len(row), len(row) + len(pieces)))
        row += pieces
    return Row([*row, _END], places)


def scores(question: str, sentences: Sequence[str], threads: int = 1) -> list[float]:
    """Log odds of each against "none answers": of its likeliest start of an answer, and its likeliest end."""
    with _LOADING:
        reader = network(threads)
    row = row_of(question, sentences, reader.tokenizer)
    found = logits(reader, row)
    return [float(found[at].max(axis=0).sum()) for at in row.sentences]


def logits(reader: Transformer, row: Row) -> Floats:
    """(pieces, 2): that an answer starts at a piece, and that it ends there, over the same of "none answers"."""
    [states] = reader.states([row.pieces])
    return (states - states[0]) @ reader.head["qa_outputs.weight"].T


@cache
def network(threads: int) -> Transformer:
    return Transformer(FOLDER, threads=threads)
