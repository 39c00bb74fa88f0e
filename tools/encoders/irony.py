"""Fits the detector of irony (ingestion/tagging/irony.py), in seconds: `python -m tools.encoders.irony`.

The lines of tools/irony_sentences are ours: `ironic` or `sincere` | the praise | what follows.
Their sincere ones are hard on purpose; plain ones are taken from the taggers' sentences. One writer's file is first
kept out and measured on.
"""

import sys
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from pathlib import Path
from random import Random
from typing import NamedTuple

import numpy as np

from ingestion.statements.grammar.english import plain
from ingestion.statements.tagger import IRONY, MODEL, PRAISE
from ingestion.tagging.irony import IRONIC, features
from scenarios.benchmarks.preferences.marked_sentences import read_lines
from tools.encoders.gate import fitted

_TOOLS = Path(__file__).parents[1]
_KEPT_OUT = "mixed"
_PLAIN, _ALONE = 3_000, 0.25  # likings that are taught beside the lines; of them, with nothing after


class Praise(NamedTuple):
    features: list[int]
    ironic: bool


def written(files: Iterable[Path]) -> Iterator[Praise]:
    for file in files:
        for line in file.read_text("utf-8").splitlines():
            label, praise, after = (plain(each.strip()) for each in line.split("|"))
            yield Praise(features(praise, after), label == "ironic")


def likings(chance: Random) -> list[Praise]:
    """In no order."""
    found = [
        Praise(features(plain(line.text), "" if chance.random() < _ALONE else plain(after.text)), False)
        for line, after in pairwise(read_lines(_TOOLS / "preference_sentences"))
        if any(kind in PRAISE for _, _, kind in line.spans)
    ]
    return chance.sample(found, len(found))


def _suspected(weights: np.ndarray, examples: Sequence[Praise], *, ironic: bool) -> float:
    return float(np.mean([weights[each.features].sum() > IRONIC for each in examples if each.ironic == ironic]))


def main() -> None:
    files, usual = sorted((_TOOLS / "irony_sentences").glob("*.txt")), likings(Random(0))
    taught = [*written(each for each in files if each.stem != _KEPT_OUT), *usual[:_PLAIN]]
    unseen = list(written(each for each in files if each.stem == _KEPT_OUT))
    weights = fitted(taught, Random(0))
    sys.stdout.write(
        f"taken for irony: {_suspected(weights, unseen, ironic=True):.0%} of irony, "
        f"{_suspected(weights, unseen, ironic=False):.0%} of hard sincere lines, "
        f"{_suspected(weights, usual[_PLAIN:], ironic=False):.1%} of plain ones\n"
    )
    np.save(MODEL / IRONY, fitted([*taught, *unseen], Random(0)).astype(np.float16))


if __name__ == "__main__":
    main()
