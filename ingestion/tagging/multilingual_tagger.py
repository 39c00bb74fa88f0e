"""Words tagged in any language of the shipped multilingual encoder, by a BiLSTM over three of its layers.

The encoder is not trained further, so what was learned from English and German carries over to the other languages.
tools/encoders/recurrent.py trains it.
"""

from collections.abc import Iterator, Sequence
from itertools import batched
from pathlib import Path

import numpy as np

from ingestion.tagging.word_features import CONTINUED, WordSpan, features_of, words_of
from memory.encoders.sessions import open_session
from memory.encoders.tokenizer import whole
from memory.encoders.transformer import PRETRAINED, Floats, Transformer

_LONGEST = 256  # pieces of a text that are read
_TOGETHER = 256  # texts


class WordStates:
    """Takes half a second to load, and 200 MB. Raises RetrievalError as `Transformer` does."""

    def __init__(self) -> None:
        self._encoder = Transformer(PRETRAINED / "multilingual", "depths")
        self._encoder.tokenizer.enable_truncation(_LONGEST)

    def of(self, texts: Sequence[str]) -> Iterator[tuple[list[WordSpan], Floats]]:
        """The words of each text (it has some), and a row for each: the mean of its pieces, and how it is written."""
        for some in batched(texts, _TOGETHER):
            cut = [self._encoder.tokenizer.encode(whole(text)) for text in some]
            for text, pieces, states in zip(some, cut, self._encoder.states([each.ids for each in cut]), strict=True):
                words, places = words_of(text), np.array(pieces.offsets)
                spans = np.array([(word.start, word.end) for word in words])
                shares = ((spans[:, :1] < places[:, 1]) & (places[:, 0] < spans[:, 1:])).astype(np.float32)
                looks = np.eye(CONTINUED, dtype=np.float32)[np.array(features_of(words))].sum(axis=1)
                means = shares / shares.sum(axis=1, keepdims=True).clip(1) @ states
                yield words, np.hstack([means, looks]).astype(np.float32)


class MultilingualTagger:
    def __init__(self, network: Path) -> None:
        self._states, self._session = WordStates(), open_session(network, {})

    def odds(self, texts: Sequence[str]) -> Iterator[tuple[list[WordSpan], Floats]]:
        """The words of each text, with how likely each label is for each of them: (words, labels)."""
        for words, states in self._states.of(texts):
            yield words, self._session.run(["odds"], {"states": states[:, None]})[0][:, 0]
