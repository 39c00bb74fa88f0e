"""Trains memory/encoders/relations.py: how what a person wrote bears on an option.

    python -m tools.relations.train

The examples are ours (tools/relations/pairs, whose README tells the labels). Every `--out`th note is kept out and
measured on. It takes an hour on two cores. The environment: the head of tools/encoders/training.py.
"""

import argparse
import random
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple
from zlib import crc32

import numpy as np
import torch

from memory.encoders import relations
from memory.encoders.foreign import is_foreign
from memory.encoders.relations import DEARER, LABELS, Pair, pieces_of
from memory.recall.word_vectors import content
from scenarios.benchmarks.preferences.marked_sentences import read_lines
from tools.build_pretrained import Checkpoint, build, published
from tools.encoders import fine_tuning
from tools.train_statements import FOLDER as SENTENCES
from tools.train_statements import WHOLE

FOLDER = Path(__file__).parent / "pairs"
_INFERENCES, _HEAD = [2, 0, 0, 1], 0.3  # for each label the row of the published head; how sure it begins
_SIDES = {"refuse": "R", "dislike": "A", "unskilled": "A", "like": "F", "interest": "F", "skill": "F"}
_IDLE, _CROSSED, _OUTRIGHT = 0.06, 0.27, 0.4  # such pairs that are drawn for each example, anew in each epoch
_PLAIN_NAMES = ("option", "choice", "what", "plan")


class Labelled(NamedTuple):
    pair: Pair
    label: int


def read_pairs(folder: Path) -> Iterator[Labelled]:
    """Raises ValueError for an option without a label."""
    for file in sorted(folder.glob("*.txt")):
        note = ""
        for line in file.read_text("utf-8").splitlines():
            if line.startswith("> "):
                note = line[2:]
            elif line.strip() and not line.startswith("#"):
                yield from (Labelled(Pair(note, each[2:]), LABELS.index(each[0])) for each in line.split(" | "))


def varied(pair: Pair, chance: random.Random) -> Pair:
    """As others might have written it. An issue's name is often of no help; of money, times and tasks it is needed."""
    note, (issue, _, option) = pair.note, pair.option.partition(": ")
    if issue not in ("task", "time") and not option.endswith(DEARER) and chance.random() < 0.1:
        issue = chance.choice(_PLAIN_NAMES)
    if chance.random() < 0.15:
        note = note.lower().rstrip(".")
    if chance.random() < 0.15:
        option = option[:1].upper() + option[1:]
    return Pair(note, f"{issue}: {option}")


def beside_the_point(examples: Sequence[Labelled], chance: random.Random) -> Iterator[Labelled]:
    """Most of what people write bears on nothing: lines without a wish, beside an option with one of their words."""
    having = defaultdict[str, list[str]](list)
    for option in (each.pair.option.removesuffix(DEARER) for each in examples):
        for word in content(option.partition(": ")[2]):
            having[word.stem].append(option)
    idle = [each.text for each in read_lines(SENTENCES, files=WHOLE) if not each.spans and not is_foreign(each.text)]
    for note in chance.sample(idle, round(_IDLE * len(examples))):
        if shared := [word for word in content(note) if word.stem in having]:
            yield Labelled(Pair(note, chance.choice(having[max(shared, key=lambda word: word.rarity).stem])), 0)


def outright(examples: Sequence[Labelled], chance: random.Random) -> Iterator[Labelled]:
    """The writers of look-alikes gave few plain cases: the tagger's lines, beside the very thing that they name."""
    issues = defaultdict[str, list[str]](list)
    for issue, _, option in (each.pair.option.partition(": ") for each in examples):
        for word in content(option) if issue not in ("task", "time") else ():
            issues[word.stem].append(issue)
    lines = [each for each in read_lines(SENTENCES) if each.spans and not each.before and not is_foreign(each.text)]
    for line in chance.sample(lines, round(_OUTRIGHT * len(examples))):
        start, end, kind = chance.choice(line.spans)
        if kind in _SIDES and (named := content(thing := line.text[start:end])) and not re.search(r"\d", thing):
            issue = "task" if "skill" in kind else chance.choice(issues[named[-1].stem] or _PLAIN_NAMES)
            yield Labelled(Pair(line.text, f"{issue}: {thing}"), LABELS.index(_SIDES[kind]))


def crossed(examples: Sequence[Labelled], chance: random.Random) -> Iterator[Labelled]:
    """Strong words say nothing of another matter: notes beside options of issues that no note bears on with theirs."""
    issues, akin = defaultdict[str, set[str]](set), defaultdict[str, set[str]](set)
    for (note, option), _ in (each for each in examples if each.label):
        issues[note].add(option.partition(": ")[0])
    for together in issues.values():
        for issue in together:
            akin[issue] |= together if len(together) > 2 else {issue}
    for (note, _), _ in chance.choices([each for each in examples if each.label], k=round(_CROSSED * len(examples))):
        option = chance.choice(examples).pair.option.removesuffix(DEARER)
        if not any(option.partition(": ")[0] in akin[issue] for issue in issues[note]):
            yield Labelled(Pair(note, option), 0)


def rows(examples: Sequence[Labelled], epoch: int, tokenizer: Any) -> Iterator[fine_tuning.Row]:
    chance, allowed = random.Random(epoch), np.eye(len(LABELS), dtype=bool)
    for pair, label in (
        *examples,
        *(x for draw in (beside_the_point, outright, crossed) for x in draw(examples, chance)),
    ):
        if pieces := pieces_of(varied(pair, chance), tokenizer):
            yield fine_tuning.Row(pieces, [0], allowed[[label]])


def untrained() -> Checkpoint:
    """Its head begins as the published one, made linear: what contradicts rules out, what is entailed is favoured."""
    head = published(*fine_tuning.DEBERTA).tensors
    weight = _HEAD * (head["classifier.weight"] @ head["pooler.dense.weight"])[_INFERENCES]
    model = fine_tuning.english(len(LABELS))
    own = {"classifier.weight": weight, "classifier.bias": np.zeros(len(LABELS), np.float32)}
    return model._replace(tensors=model.tensors | own)


def report(examples: Sequence[Labelled]) -> None:
    confusion = np.zeros((len(LABELS), len(LABELS)), int)
    for pair, label in examples:
        if (read := relations.chances(pair)) is not None:
            confusion[label, np.argmax(read)] += 1
    print(f"right: {confusion.trace() / confusion.sum():.3f}; rows are the labels {LABELS}\n{confusion}")


def main() -> None:
    parser = argparse.ArgumentParser(description="Train how a person's words bear on an option.")
    parser.add_argument("--pairs", type=Path, default=FOLDER)
    parser.add_argument("--epochs", type=int, default=3)
    parser.add_argument("--rate", type=float, default=1e-4, help="the top layer's learning rate")
    parser.add_argument("--out", type=int, default=20)
    given = parser.parse_args()
    torch.set_flush_denormal(True)
    torch.manual_seed(0)
    taught, kept_out = list[Labelled](), list[Labelled]()
    for each in read_pairs(given.pairs):
        (taught if crc32(each.pair.note.encode()) % given.out else kept_out).append(each)
    print(f"{len(taught)} pairs, {len(kept_out)} kept out", flush=True)
    trained = fine_tuning.train(untrained(), lambda *at: rows(taught, *at), given.epochs, given.rate)
    build(trained, relations.FOLDER)
    report(kept_out)


if __name__ == "__main__":
    main()
