"""Words tagged by a transformer that tools/encoders/fine_tuning.py has taught."""

from collections.abc import Iterator, Sequence
from itertools import batched
from pathlib import Path
from typing import Any

import numpy as np

from ingestion.tagging.word_features import WordSpan, words_of
from memory.encoders.tokenizer import whole
from memory.encoders.transformer import Floats, Transformer

_LONGEST = 256  # words of a text that are read
_OF_A_WORD = 8  # pieces: the rest of an address or of a long number tells nothing
_TOGETHER = 256  # texts


def cut(text: str, tokenizer: Any) -> tuple[list[int], list[WordSpan], list[int]]:
    """The pieces that are read, the words that they reach, and the place of each word's first piece."""
    pieces = tokenizer.encode(whole(text))
    ends = np.array([end for _, end in pieces.offsets[:-1]])  # the last piece closes the text, and stands nowhere
    words = [word for word in words_of(text)[:_LONGEST] if word.start < ends[-1]]
    firsts = np.searchsorted(ends, [word.start for word in words], "right").tolist()
    kept = sorted({0, len(ends), *(min(first + at, len(ends)) for first in firsts for at in range(-1, _OF_A_WORD))})
    return [pieces.ids[at] for at in kept], words, np.searchsorted(kept, firsts).tolist()


class WordTagger:
    """Takes half a second to load. Raises RetrievalError as `Transformer` does."""

    def __init__(self, folder: Path) -> None:
        self._network = Transformer(folder)

    def odds(self, texts: Sequence[str]) -> Iterator[tuple[list[WordSpan], Floats]]:
        """The words of each text, with how likely each label is for each of them: (words, labels)."""
        weight, bias = self._network.head["classifier.weight"], self._network.head["classifier.bias"]
        for some in batched(texts, _TOGETHER):
            rows = [cut(text, self._network.tokenizer) for text in some]
            for (_, words, firsts), states in zip(rows, self._network.states([row[0] for row in rows]), strict=True):
                scores = states[firsts] @ weight.T + bias
                odds = np.exp(scores - scores.max(axis=1, keepdims=True))
                yield words, (odds / odds.sum(axis=1, keepdims=True)).astype(np.float32)
