"""Span decoding: from the tagger's label probabilities to the things that a sentence wants or not (pure).

The best path alone is silent where the tagger is torn between "dislike" and "refuse", or about where a thing begins,
although it is sure that something is not wanted. So kinds of one side are added up before anything is decided.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, pairwise

import numpy as np

from ingestion.tagging.decoding import Floats
from ingestion.tagging.word_features import WordSpan

KINDS = (
    "like", "dislike", "refuse", "require", "interest", "skill", "unskilled", "relation", "available", "unavailable",
    "over", "fact",
)  # fmt: skip
LABELS = ("O", *(f"{mark}-{kind}" for kind in KINDS for mark in "BI"))
"""Of both taggers, in the order of their outputs: a word is outside, or begins a thing, or is inside one."""
SIDES = (("like", "interest", "require"), ("dislike", "refuse"))
"""Kinds that differ only in how hard they are."""
SOFTER = {"require": "like", "refuse": "dislike"}
HARD = 0.65  # how likely a kind that may veto has to be by itself
_MARKED = 0.25  # how likely a word has to be of any kind
_APART = 9  # how much likelier a new thing has to be where no word stands between it and the last
_EDGE = 0.5  # of the likeliest word of a thing, what its other words have to reach


@dataclass(frozen=True, slots=True)
class TaggedSpan:
    """Chars [start, end) of a text are a `kind` of tools/preference_sentences; `score`, 0..1, is that of its side."""

    kind: str
    start: int
    end: int
    score: float
    mocked: bool = False  # it is praised, and the praise is ironic


def spans_of(words: Sequence[WordSpan], odds: Floats) -> Iterator[TaggedSpan]:
    """`odds`: (words, `LABELS`)."""
    begins, inside, marked = odds[:, 1::2], odds[:, 2::2], 1 - odds[:, 0]
    for is_marked, group in groupby(range(len(words)), lambda at: bool(marked[at] >= _MARKED)):
        run = list(group)
        apart = [at for at in run[1:] if words[at - 1].end < words[at].start]  # "£40" is one thing
        cuts = [at for at in apart if begins[at].sum() > _APART * inside[at].sum()] if is_marked else None
        for first, end in pairwise([run[0], *cuts, run[-1] + 1]) if cuts is not None else ():
            kept = first + np.flatnonzero(marked[first:end] >= _EDGE * marked[first:end].max())
            kind, score = _kind(dict(zip(KINDS, (begins + inside)[kept].mean(axis=0).tolist(), strict=True)))
            yield TaggedSpan(kind, words[int(kept[0])].start, words[int(kept[-1])].end, score)


def _kind(likely: dict[str, float]) -> tuple[str, float]:
    sides = [*SIDES, *((kind,) for kind in likely)]
    score, side = max((sum(likely[kind] for kind in side), side) for side in sides)
    kind = max(side, key=likely.__getitem__)
    return (SOFTER.get(kind, kind) if likely[kind] < HARD else kind), score
