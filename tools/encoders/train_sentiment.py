"""Fits actors/knowledge/sentiment.npz on tools/preference_sentences: `python -m tools.encoders.train_sentiment`.

Every marked wish is an example of its side; a word of a line without marks is one of neither. Some files, each by a
writer of its own, are kept out and measured on.
"""

import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from random import Random

import numpy as np
from numpy.typing import NDArray

from actors.matching.words import STOP_WORDS
from actors.voting.cues.sentiment import FILE, ROWS, SentimentTarget, features, tokens
from parley.language.locale import WEEKDAYS
from scenarios.benchmarks.preferences.marked_sentences import Line, read_lines

_SENTENCES = Path(__file__).parents[1] / "preference_sentences"
_KEPT_OUT = ("running_03", "running_09", "english_voices", "german_chats")
_AGAINST, _NEITHER, _WANTED = range(3)
_SIDES = dict.fromkeys(("dislike", "refuse", "unskilled", "unavailable", "over"), _AGAINST)
_SIDES |= dict.fromkeys(("like", "require", "interest", "skill", "available"), _WANTED)
_EPOCHS, _RATE, _DROPOUT = 4, 0.15, 0.25

type Example = tuple[NDArray[np.intp], int]


def examples(lines: Sequence[Line], chance: Random) -> Iterator[Example]:
    """Often between sentences that say nothing, as in a paragraph."""
    idle = [tokens(each.text) for each in lines if not each.spans]
    for line in lines:
        for target, side in _targets(line, chance):
            before, after = (chance.choice(idle) if chance.random() < 0.3 else [] for _ in range(2))
            left = [*(tokens(line.before) or before), *target.left]
            yield np.array(features(SentimentTarget(left, [*target.right, *after], target.aspect))), side


def _targets(line: Line, chance: Random) -> Iterator[tuple[SentimentTarget, int]]:
    """An option seldom has all the words of a wish: of a thing, one is the target."""
    for start, end, kind in line.spans:
        left, named, right = map(tokens, (line.text[:start], line.text[start:end], line.text[end:]))
        if kind.endswith("available"):
            yield SentimentTarget(left, right, "time"), _SIDES[kind]
        elif kind in _SIDES and (at := _a_word(named, chance)) is not None:
            yield SentimentTarget(left + named[:at], named[at + 1 :] + right, "thing"), _SIDES[kind]
    said = [] if line.spans else tokens(line.text)
    day = next((at for at, word in enumerate(said) if len(word) > 5 and word.removesuffix("s") in WEEKDAYS), None)
    if (at := _a_word(said, chance) if day is None else day) is not None:
        yield SentimentTarget(said[:at], said[at + 1 :], "thing" if day is None else "time"), _NEITHER


def _a_word(said: Sequence[str], chance: Random) -> int | None:
    return chance.choice([at for at, word in enumerate(said) if len(word) > 3 and word not in STOP_WORDS] or [None])


def _chances(weights: NDArray[np.float64], rows: NDArray[np.intp]) -> NDArray[np.float64]:
    odds = np.exp(weights[rows].sum(axis=0) / len(rows) ** 0.25)
    return odds / odds.sum()


def fit(taught: Sequence[Example]) -> NDArray[np.float64]:
    """By AdaGrad with dropout; (ROWS, 3)."""
    weights, squares, chance = np.zeros((ROWS, 3)), np.full((ROWS, 1), 1.0), np.random.default_rng(0)
    for at in np.concatenate([chance.permutation(len(taught)) for _ in range(_EPOCHS)]):
        rows, side = taught[at]
        rows = rows[chance.random(len(rows)) > _DROPOUT]
        error = _chances(weights, rows)
        error[side] -= 1
        squares[rows] += error @ error
        weights[rows] -= _RATE * error / np.sqrt(squares[rows])
    return weights


def main() -> None:
    files = {file.stem: read_lines(_SENTENCES, files=file.name) for file in sorted(_SENTENCES.glob("*.txt"))}
    taught, unseen = (
        list(
            examples([line for name, lines in files.items() if (name in _KEPT_OUT) == out for line in lines], Random(0))
        )
        for out in (False, True)
    )
    weights = np.round(fit(taught) * 64) / 64
    np.savez_compressed(FILE, weights=weights.astype(np.float16))
    leaning = np.array([_chances(weights, rows) @ [-1, 0, 1] for rows, _ in unseen])
    sides = np.array([side - _NEITHER for _, side in unseen])
    for least in (0, 0.25, 0.5):
        told, wish = abs(leaning) >= least, sides != 0
        sys.stdout.write(
            f"from {least}: {told[wish].mean():.0%} of {wish.sum()} wishes get a side, "
            f"{(np.sign(leaning) == sides)[told & wish].mean():.0%} the right one; "
            f"{told[~wish].mean():.0%} of other words get one\n"
        )


if __name__ == "__main__":
    main()
