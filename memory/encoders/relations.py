"""How what a person wrote bears on an option: nli-deberta-v3-xsmall, fine-tuned as a cross-encoder on such pairs.

It has learned that a limit for a password manager says nothing of a hall's price, which no match of words can tell.
English only. Made by tools/relations/train.py; docs/decisions/vetoes-in-doubt.md.
"""

import logging
from functools import cache, lru_cache
from typing import Any, NamedTuple

import numpy as np

from memory.encoders.tokenizer import whole
from memory.encoders.transformer import PRETRAINED, Floats, Transformer
from parley.errors import RetrievalError

log = logging.getLogger(__name__)

FOLDER = PRETRAINED / "relations"
LABELS = "NRAF"
"""No bearing, rules out, against, for."""
DEARER = " $$"
"""Ends an option whose price is above the sum that the note names: code compares numbers, the network does not."""

_NOTE, _OPTION = 88, 36  # pieces


class Pair(NamedTuple):
    """`note`: a person's own words. `option`: "issue: what it is", "task: what they would do" or "time: when"."""

    note: str
    option: str


def pieces_of(pair: Pair, tokenizer: Any) -> list[int] | None:
    """A premise and a hypothesis. None for a pair that is too long: what would be cut off may be what matters."""
    note, option = (tokenizer.encode(whole(each)).ids for each in (pair.note, f"{pair.option} suits me"))
    return [*note, *option[1:]] if len(note) <= _NOTE and len(option) <= _OPTION else None


def chances(pair: Pair) -> Floats | None:
    """Of the `LABELS`. None for a pair that is too long, and where the network's files are damaged. About 12 ms."""
    if not _is_whole() or (pieces := pieces_of(pair, network().tokenizer)) is None:
        return None
    [states], head = network().states([pieces]), network().head
    odds = np.exp(head["classifier.weight"] @ states[0] + head["classifier.bias"])
    return odds / odds.sum()


@lru_cache(maxsize=20_000)
def rules_out(pair: Pair) -> float | None:
    """The chance that the note rules the option out; None as of `chances`."""
    return None if (found := chances(pair)) is None else float(found[LABELS.index("R")])


@cache
def network() -> Transformer:
    return Transformer(FOLDER)


@cache
def _is_whole() -> bool:
    """A twin that failed here would be absent from its room, and its vetoes with it."""
    try:
        network()
    except RetrievalError:
        log.exception("vetoes stand unchecked")
        return False
    return True
