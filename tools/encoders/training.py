"""Trains the shipped sentence encoder to tag words, and writes the folder that `ingestion.tagging` reads.

Needs torch and onnx, in an environment of their own beside this repository's packages:

    python -m venv /somewhere && /somewhere/bin/pip install torch onnx safetensors numpy onnxruntime tokenizers \
        pydantic pydantic-settings
    cd <repository> && /somewhere/bin/python -m tools.train_entities --data ... --into ingestion/tagging/entity_model

What a trainer writes (tools/train_entities.py is one):

    labels = bio(["LIKE", "DISLIKE"])                   # O, B-LIKE, I-LIKE ...
    example = Example("I love figs.", ((7, 11, "LIKE"),))     # characters of the text
    trained = train(lambda epoch: examples, labels, Recipe(epochs=6), report=lambda trained, epoch: None)
    export(trained, folder, Provenance("likes", trained_on=("...",), figures={}))    # tools/encoders/files.py
    Tagger(folder).tag(["I love figs."])

`Example.open`: types that the example's annotators did not look for. Where such an example says nothing, the word may
be one of them or nothing; the loss adds up all that is allowed (a conditional random field with partial labels).
The same seed, examples and machine give the same weights. One core with AMX trains about
4,000 wordpieces a second.
"""

import random
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from typing import Any

import numpy as np
import torch

from ingestion.tagging.sequence_tagger import Cutter, Cutting, Window
from ingestion.tagging.word_features import SLOTS, WordSpan, words_of
from tools.encoders.network import Network, Params, grammar, loss, start_params

LENGTHS = (*range(8, 48, 2), 48, 56, 64, 80, 96, 128)  # wordpieces a row is padded to
MASK = 103  # [MASK] of the vocabulary


@dataclass(frozen=True)
class Example:
    """`spans`: (start, end, type) in characters, none overlapping. `open`: types nobody looked for.

    `unsure`: (start, end, types): words there are one of the types, or nothing.
    """

    text: str
    spans: tuple[tuple[int, int, str], ...] = ()
    open: frozenset[str] = frozenset()
    unsure: tuple[tuple[int, int, frozenset[str]], ...] = ()


@dataclass(frozen=True)
class Recipe:
    epochs: int = 5
    pieces: int = 1_024  # in one step
    rate: float = 1.5e-4
    head_rate: float = 2e-3
    warm: float = 0.1  # part of the steps in which the rate rises
    decay: float = 0.01
    dropout: float = 0.1
    blind: float = 0.1  # how often a row is read without what its capitals tell
    masked: float = 0.03  # wordpieces hidden at random
    masked_names: float = 0.1  # the same for those of a span
    average: float = 0.998  # of the weights' running mean, which is what is exported
    seed: int = 1
    cutting: Cutting = field(default_factory=Cutting)


def bio(types: Sequence[str]) -> tuple[str, ...]:
    return ("O", *(f"{mark}-{each}" for each in types for mark in "BI"))


@dataclass(frozen=True)
class Row:
    window: Window
    allowed: np.ndarray  # (words, labels) bool
    named: np.ndarray  # (pieces,) bool: inside a span


def encode(example: Example, labels: Sequence[str], cutter: Cutter) -> Row | None:
    """The example as one window, cut where it is too long; None when it has no words."""
    words = words_of(example.text)
    while words:
        window = cutter.window(0, words)
        if len(window.ids) <= LENGTHS[-1]:
            break
        words = words[: len(words) * LENGTHS[-1] // len(window.ids)]
    if not words:
        return None
    allowed = allowed_labels(example, words, labels)
    named = np.zeros(len(window.ids), bool)
    for is_named, (first, end) in zip(~allowed[:, 0], pairwise([*window.firsts, len(window.ids) - 1]), strict=True):
        named[first:end] = is_named
    return Row(window, allowed, named)


def allowed_labels(example: Example, words: Sequence[WordSpan], labels: Sequence[str]) -> np.ndarray:
    """Which labels each word may have, (words, labels)."""
    at = {label: number for number, label in enumerate(labels)}
    allowed = np.zeros((len(words), len(labels)), bool)
    for number, word in enumerate(words):
        span = next((each for each in example.spans if each[0] <= word.start and word.end <= each[1]), None)
        if span is not None:
            before = number and words[number - 1].start >= span[0]
            allowed[number, at[f"{'I' if before else 'B'}-{span[2]}"]] = True
            continue
        maybe = set(example.open)
        for start, end, types in example.unsure:
            if start <= word.start and word.end <= end:
                maybe |= types
        allowed[number, 0] = True
        for each in maybe:
            allowed[number, [at[f"B-{each}"], at[f"I-{each}"]]] = True
    return allowed


@dataclass(frozen=True)
class Trained:
    params: Params
    words: np.ndarray
    labels: tuple[str, ...]
    cutting: Cutting = field(default_factory=Cutting)


NEW = ("head", "features", "transitions", "starts")
"""What is new learns faster than what is only tuned."""


def train(
    examples: Callable[[int], Sequence[Example]],
    labels: Sequence[str],
    recipe: Recipe,
    report: Callable[[Trained, int], object],
    start: Trained | None = None,
) -> Trained:
    """`examples(epoch)` may differ from epoch to epoch; `report` sees the running mean after each."""
    torch.manual_seed(recipe.seed)
    chance, dice = random.Random(recipe.seed), np.random.default_rng(recipe.seed)
    params, words = (start.params, start.words) if start else start_params(labels, recipe.seed)
    network, cutter = Network(params, words, recipe.dropout), Cutter(recipe.cutting)
    learner = Learner(network, recipe)
    rules = tuple(map(torch.tensor, grammar(labels)))
    for epoch in range(recipe.epochs):
        batches = make_batches(examples(epoch), labels, cutter, recipe, chance, dice)
        began, losses = time.monotonic(), list[float]()
        for number, batch in enumerate(batches):
            part = min(1.0, (epoch + number / len(batches)) / recipe.epochs)
            losses.append(learner.step({name: torch.tensor(each) for name, each in batch.items()}, rules, part))
            if number % 100 == 99:
                pace = (time.monotonic() - began) / (number + 1)
                print(
                    f"  {number + 1}/{len(batches)} loss {np.mean(losses[-100:]):.4f} {pace:.2f} s a step", flush=True
                )
        seconds = time.monotonic() - began
        print(f"epoch {epoch}: loss {np.mean(losses):.4f}, {seconds:.0f} s", file=sys.stderr, flush=True)
        report(Trained(learner.mean(), words, tuple(labels), recipe.cutting), epoch)
    return Trained(learner.mean(), words, tuple(labels), recipe.cutting)


class Learner:
    """AdamW on a network, and the running mean of its weights."""

    def __init__(self, network: Network, recipe: Recipe) -> None:
        self._network, self._recipe = network, recipe
        groups = [
            {"params": [each], "base": recipe.head_rate if name.startswith(NEW) else recipe.rate,
             "weight_decay": recipe.decay if each.ndim == 2 else 0.0}
            for name, each in network.held.items()
        ]  # fmt: skip
        self._optimiser = torch.optim.AdamW(groups, lr=recipe.rate, betas=(0.9, 0.999), fused=True)
        self._mean = {name: each.detach().clone() for name, each in network.held.items()}
        self._done = 0

    def step(self, batch: dict[str, torch.Tensor], rules: tuple[torch.Tensor, ...], part: float) -> float:
        """One step, `part` of the way through the training; returns the loss."""
        warm = self._recipe.warm
        rate = max(0.01, min(part / warm, (1 - part) / (1 - warm)) if warm else 1 - part)
        for group in self._optimiser.param_groups:
            group["lr"] = group["base"] * rate
        value = loss(self._network, batch, (rules[0], rules[1]))
        self._optimiser.zero_grad()
        value.backward()
        torch.nn.utils.clip_grad_norm_(self._network.held.parameters(), 1.0)
        self._optimiser.step()
        keep = min(self._recipe.average, (1 + self._done) / (10 + self._done))
        with torch.no_grad():
            for name, each in self._network.held.items():
                self._mean[name].lerp_(each, 1 - keep)
        self._done += 1
        return float(value.detach())

    def mean(self) -> Params:
        return {name.replace("/", "."): each.numpy().copy() for name, each in self._mean.items()}


def resume(file: Path, labels: Sequence[str]) -> Trained:
    """Weights as `numpy.savez` kept them; what is new since then begins as it does in a new training."""
    params, words = start_params(labels, 1)
    kept = np.load(file)
    return Trained({name: fitted(kept[name], each) for name, each in params.items()}, words, tuple(labels))


def fitted(kept: np.ndarray, new: np.ndarray) -> np.ndarray:
    """The kept rows, then the new ones."""
    return kept if kept.shape == new.shape else np.concatenate([kept, new[len(kept) :]])


def make_batches(
    examples: Sequence[Example], labels: Sequence[str], cutter: Cutter, recipe: Recipe, chance: random.Random, dice: Any
) -> list[Params]:
    """Rows of like length together, `recipe.pieces` in each, in an order of chance."""
    rows = [row for row in (encode(example, labels, cutter) for example in examples) if row is not None]
    chance.shuffle(rows)
    by_length: dict[int, list[Row]] = {}
    batches: list[Params] = []
    for row in rows:
        length = next(each for each in LENGTHS if len(row.window.ids) <= each)
        waiting = by_length.setdefault(length, [])
        waiting.append(row)
        if len(waiting) == recipe.pieces // length:
            batches.append(collate(waiting, length, len(labels), recipe, dice))
            by_length[length] = []
    for length, waiting in by_length.items():
        if waiting:
            batches.append(collate(waiting, length, len(labels), recipe, dice))
    chance.shuffle(batches)
    return batches


def collate(rows: Sequence[Row], length: int, labels: int, recipe: Recipe | None, dice: Any) -> Params:
    """The rows as arrays, padded to `length` pieces; with a recipe some pieces and features are hidden."""
    count = len(rows)
    batch = {
        "ids": np.zeros((count, length), np.int64),
        "rows": np.zeros((count, length, SLOTS), np.int64),
        "mask": np.zeros((count, length), np.float32),
        "firsts": np.zeros((count, length), np.int64),
        "live": np.zeros((count, length), bool),
        "allowed": np.ones((count, length, labels), bool),
    }
    batch["mask"][:, 0] = 1
    for place, row in enumerate(rows):
        size, words = len(row.window.ids), len(row.window.words)
        ids = np.array(row.window.ids, np.int32)
        features = np.array(row.window.rows, np.int32)
        if recipe is not None:
            hide = dice.random(size) < np.where(row.named, recipe.masked_names, recipe.masked)
            hide[[0, -1]] = False
            ids = np.where(hide, MASK, ids)
            if dice.random() < recipe.blind:
                features[:, [0, 2]] = 0
            if dice.random() < recipe.blind:
                features[:, 4] = 0
        batch["ids"][place, :size] = ids
        batch["rows"][place, :size] = features
        batch["mask"][place, :size] = 1
        batch["firsts"][place, :words] = row.window.firsts
        batch["live"][place, :words] = True
        batch["allowed"][place, :words] = row.allowed
    return batch
