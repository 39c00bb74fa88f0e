"""Which words of a question are an option, a fact about one, a task, an open ask.

A BiLSTM-CRF (Lample et al., 2016) over the lower layers of the shipped multilingual encoder, trained by
tools/questions/train.py. It only points at words: dates and amounts are read by `parley.language`.
"""

import re
import threading
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

import numpy as np

from memory.encoders.tokenizer import whole
from memory.encoders.transformer import PRETRAINED, Floats, Transformer
from negotiation.framing.asks import Wanted

WEIGHTS = Path(__file__).with_name("tagger.npz")
WORD = re.compile(r"\w+|\n|\S")
TAGS = ("other", "first", "next", "item", "fact", "ahead", "of all", "again", "seats", "aside", "ask", "asking")
"""An item begins with `first` (of its list) or `next` and goes on with `item`; an ask without a list likewise. Facts
are about the item before them, the one `ahead`, or all. `again` names an item once more; `aside` is a time of no
concern."""
KINDS = ("one", "some", "time", "task", "whether")
GOES_ON = {"item": ("first", "next", "item"), "asking": ("ask", "asking")}

_WINDOW = 500  # pieces
_loading = threading.Lock()


class MarkedSpan(NamedTuple):
    """Characters [start, end). `kinds`: how likely each of KINDS is, summed over its words."""

    tag: str
    start: int
    end: int
    kinds: Floats

    @property
    def is_item(self) -> bool:
        return self.tag in ("first", "next")

    @property
    def kind(self) -> Wanted:
        return KINDS[int(self.kinds.argmax())]

    def words(self, question: str) -> str:
        return " ".join(question[self.start : self.end].split())


def marks_in(question: str) -> list[MarkedSpan]:
    """In order. The first call loads the network, which takes a second. Raises RetrievalError for damaged files."""
    words = list(WORD.finditer(question))
    if not words:
        return []
    with _loading:
        tagger = _shipped()
    marks: list[MarkedSpan] = []
    before = "other"
    for word, tag, kinds in zip(words, *tagger.tagged(question), strict=True):
        if marks and (tag in GOES_ON or (tag == before and tag not in ("other", "first", "next", "ask"))):
            marks[-1] = marks[-1]._replace(end=word.end(), kinds=marks[-1].kinds + kinds)
        elif tag != "other":
            marks.append(MarkedSpan(tag, *word.span(), kinds))
        before = tag
    return marks


def forms(text: str) -> list[str]:
    """Its words as the vocabulary has them."""
    return [re.sub(r"\d", "0", word.lower()) for word in WORD.findall(text)]


def features(text: str, encoder: Transformer) -> Floats:
    """(words, 384 + 6): the mean of a word's pieces, and how it is written."""
    words = list(WORD.finditer(text))
    pieces = encoder.tokenizer.encode(whole(text).replace("\n", ";"))
    rows = [pieces.ids[at : at + _WINDOW] for at in range(0, len(pieces.ids), _WINDOW)]
    spans, places = np.array([word.span() for word in words]), np.array(pieces.offsets)
    shares = (spans[:, :1] < places[:, 1]) & (places[:, 0] < spans[:, 1:])
    meant = shares @ np.concatenate(encoder.states(rows)) / np.maximum(shares.sum(axis=1, keepdims=True), 1)
    return np.hstack([meant, [_looks(word[0], text[: word.start()]) for word in words]]).astype(np.float32)


def _looks(word: str, before: str) -> tuple[bool, ...]:
    in_brackets, repeated = before.rfind("(") > before.rfind(")"), len(word) > 3 and word.lower() in before.lower()
    return word[0].isupper(), word[0].isdigit(), word.isalnum(), before.endswith(" "), in_brackets, repeated


class QuestionTagger:
    def __init__(self, weights: Mapping[str, Floats], vocabulary: Sequence[str]) -> None:
        self._weights, self._encoder = weights, Transformer(PRETRAINED / "multilingual", "lower")
        self._ids = {word: id for id, word in enumerate(vocabulary)}

    def tagged(self, text: str) -> tuple[list[str], Floats]:
        """The tag of each word, and how likely each kind is there: (words, kinds)."""
        known = self._weights["words.weight"][[self._ids.get(word, 0) for word in forms(text)]]
        x = self._both_ways(0, self._linear("narrow", features(text, self._encoder)) + known)
        x = x + self._both_ways(1, x + self._linear("gist", x.max(axis=0)))
        odds = np.exp(self._linear("kinds", x))
        odds /= odds.sum(axis=1, keepdims=True)
        return self._best_path(self._linear("tags", x)), odds

    def _linear(self, name: str, x: Floats) -> Floats:
        return x @ self._weights[f"{name}.weight"].T + self._weights[f"{name}.bias"]

    def _both_ways(self, layer: int, x: Floats) -> Floats:
        return np.hstack([self._lstm(f"onward.{layer}", x), self._lstm(f"backward.{layer}", x[::-1])[::-1]])

    def _lstm(self, name: str, x: Floats) -> Floats:
        """Gates in torch's order."""
        of_word, of_state, *biases = (
            self._weights[f"{name}.{part}_l0"] for part in ("weight_ih", "weight_hh", "bias_ih", "bias_hh")
        )
        states = np.zeros((len(x) + 1, of_state.shape[1]), np.float32)
        cell = states[0]
        for at, heard in enumerate(x @ of_word.T + sum(biases)):
            gates = (heard + of_state @ states[at]).reshape(4, -1)
            take, keep, _, tell = (1 + np.tanh(gates / 2)) / 2
            cell = keep * cell + take * np.tanh(gates[2])
            states[at + 1] = tell * np.tanh(cell)
        return states[1:]

    def _best_path(self, scores: Floats) -> list[str]:
        """Viterbi, as if an `other` stood before the first word."""
        steps = self._weights["steps"]
        best = [steps[0] + scores[0]]
        for row in scores[1:]:
            best.append((best[-1][:, None] + steps).max(axis=0) + row)
        path = [int(best.pop().argmax())]
        while best:
            path.append(int((best.pop() + steps[:, path[-1]]).argmax()))
        return [TAGS[tag] for tag in reversed(path)]


@cache
def _shipped() -> QuestionTagger:
    with np.load(WEIGHTS) as stored:
        weights = {name: stored[name].astype(np.float32) for name in stored if name != "vocabulary"}
        return QuestionTagger(weights, stored["vocabulary"].tolist())
