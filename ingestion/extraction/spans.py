"""Character ranges of a text, and edits that keep every character in its position."""

import re
from bisect import bisect_left
from collections.abc import Iterable, Sequence
from functools import lru_cache

type CharSpan = tuple[int, int]
"""The characters [start, end) of a text."""

_TYPOGRAPHY = str.maketrans("\u2019\u2018\u201c\u201d\u201e\u00ab\u00bb\u2011\u2013\u00a0\u0130", '\'\'"""""-- I')
_MARKUP = re.compile(r"[*`]+|(?<!\w)_+|(?<!_)_+(?!\w)|</?[a-zA-Z]+(?: [^<>\n]{0,80})?/?>")


@lru_cache(maxsize=8)  # Several readers take each text in turn.
def flatten(text: str) -> str:
    """Replace typographic marks with ASCII and markup with spaces, preserving the length."""
    return _MARKUP.sub(lambda mark: " " * len(mark[0]), text.translate(_TYPOGRAPHY))


def merge_spans(spans: Iterable[CharSpan]) -> list[CharSpan]:
    """Sort the spans and join those that touch or overlap."""
    merged: list[CharSpan] = []
    for start, end in sorted(spans):
        if merged and start <= merged[-1][1]:
            merged[-1] = (merged[-1][0], max(end, merged[-1][1]))
        else:
            merged.append((start, end))
    return merged


def overlaps(spans: Sequence[CharSpan], start: int, end: int) -> bool:
    """Check whether any of the sorted, disjoint `spans` reaches into [start, end)."""
    last = bisect_left(spans, (end, 0)) - 1
    return last >= 0 and spans[last][1] > start
