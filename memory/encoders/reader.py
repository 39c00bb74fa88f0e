"""Which of some sentences answers a question: extractive question answering, by deepset/tinyroberta-squad2.

It sees the question's words beside the sentences', which no nearness of two vectors does, and has learned that a text
about the right thing may still not answer. It learned on Wikipedia; a linear head over its last layer takes it to what
people write (tools/train_reader.py). Figures: docs/decisions/answers-without-a-model.md.
"""

import asyncio
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache

import numpy as np

from memory.encoders.foreign import is_foreign
from memory.encoders.tokenizer import whole
from memory.encoders.transformer import PRETRAINED, Floats, Transformer

HEAD = PRETRAINED / "reader_head.npy"
SCORES = 9
"""Of a sentence's features the first so many are scores; the rest are states of the last layer."""

_QUESTION, _LONGEST = 64, 512  # pieces
_BEGIN, _END = 0, 2  # <s>, </s>
_ONE_AT_A_TIME = ThreadPoolExecutor(1, "reader")  # many questions at once must not take the embedder's threads


class ShippedReader:
    """A `parley.ports.Reader`: about 1 ms a word. Loaded by a process's first question: half a second, 130 MB."""

    async def read(self, question: str, sentences: Sequence[str]) -> list[float]:
        if not sentences:
            return []
        seen = await asyncio.get_running_loop().run_in_executor(_ONE_AT_A_TIME, features, question, sentences)
        return (seen @ _head()).tolist()


def features(question: str, sentences: Sequence[str]) -> Floats:
    """What the head weighs of each sentence, (sentences, SCORES + 3 * 768). They are read as one text."""
    asked = _pieces(question.rstrip("?!. ") + "?")[-_QUESTION:]
    row, places = [_BEGIN, *asked, _END, _END], list[slice]()
    said = [_pieces(f" {sentence}") for sentence in sentences]
    while len(row) + sum(map(len, said)) >= _LONGEST:
        max(said, key=len).pop()
    for pieces in said:
        places.append(slice(len(row), len(row) + len(pieces)))
        row += pieces
    [states] = _network().states([[*row, _END]])
    logits = (states - states[0]) @ _network().head["qa_outputs.weight"].T  # of start and end, over "no answer"
    spans = [(np.maximum.accumulate(logits[at, 0]) + logits[at, 1]).max() for at in places]
    rows: list[Floats] = []
    for sentence, at, span in zip(sentences, places, spans, strict=True):
        scores = np.array([span, max(spans), max(span - max(spans), -3), logits[at, 0].max()])
        foreign = is_foreign(question) or is_foreign(sentence)
        start = states[at][logits[at, 0].argmax()]
        rows.append(np.concatenate([scores, scores * foreign, [foreign], start, states[at].mean(axis=0), states[0]]))
    return np.array(rows, np.float32)


def _pieces(text: str) -> list[int]:
    return _network().tokenizer.encode(whole(text), add_special_tokens=False).ids


@cache
def _network() -> Transformer:
    return Transformer(PRETRAINED / "reader")


@cache
def _head() -> Floats:
    return np.load(HEAD)
