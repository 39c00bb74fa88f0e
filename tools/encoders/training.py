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

import math
import random
import sys
import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import numpy as np
import torch
import torch.nn.functional as functional

from ingestion.tagging.sequence_tagger import Cutter, Cutting, Window
from ingestion.tagging.word_features import SLOTS, TABLE, words_of
from memory.encoders.embedding import FOLDER as BASE
from memory.encoders.embedding import read_manifest, read_tensors
from tools.build_embedder import EPSILON, HEAD_WIDTH, HEADS, WIDTH

LENGTHS = (16, 24, 32, 48, 64, 96, 128)  # wordpieces a row is padded to
IMPOSSIBLE = -1e4
MASK = 103  # [MASK] of the vocabulary

Params = dict[str, np.ndarray]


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
    frozen_layers: int = 0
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
    at = {label: number for number, label in enumerate(labels)}
    while words:
        window = cutter.window(0, words)
        if len(window.ids) <= LENGTHS[-1]:
            break
        words = words[: len(words) * LENGTHS[-1] // len(window.ids)]
    if not words:
        return None
    allowed = np.zeros((len(words), len(labels)), bool)
    named = np.zeros(len(window.ids), bool)
    bounds = [*window.firsts, len(window.ids) - 1]
    for number, word in enumerate(words):
        span = next((each for each in example.spans if each[0] <= word.start and word.end <= each[1]), None)
        if span is not None:
            before = number and words[number - 1].start >= span[0]
            allowed[number, at[f"{'I' if before else 'B'}-{span[2]}"]] = True
            named[bounds[number] : bounds[number + 1]] = True
            continue
        maybe = set(example.open)
        for start, end, types in example.unsure:
            if start <= word.start and word.end <= end:
                maybe |= types
        allowed[number, 0] = True
        for each in maybe:
            allowed[number, [at[f"B-{each}"], at[f"I-{each}"]]] = True
    return Row(window, allowed, named)


# --- the network, the same as tools/encoders/files.py writes it ---


def start_params(labels: Sequence[str], seed: int) -> tuple[Params, np.ndarray]:
    """What is trained, and the word vectors, which are not."""
    manifest = read_manifest(BASE)
    params = {name: np.array(tensor) for name, tensor in read_tensors(BASE / "weights.bin", manifest)}
    words = params.pop("embeddings.words")
    chance = np.random.default_rng(seed)
    params["features"] = np.zeros((TABLE, WIDTH), np.float32)
    params["head.weight"] = chance.normal(0, 0.02, (WIDTH, len(labels))).astype(np.float32)
    params["head.bias"] = np.zeros(len(labels), np.float32)
    params["transitions"] = np.zeros((len(labels), len(labels)), np.float32)
    params["starts"] = np.zeros(len(labels), np.float32)
    return params, words


def layers_of(names: Iterable[str]) -> int:
    return len({name.split(".")[2] for name in names if name.startswith("encoder.layer.")})


def with_layers(params: Params, kept: Sequence[int]) -> Params:
    """A shallower network: of the blocks only those, in their order."""
    fewer = {name: each for name, each in params.items() if not name.startswith("encoder.layer.")}
    for place, layer in enumerate(kept):
        at = f"encoder.layer.{layer}."
        fewer |= {
            f"encoder.layer.{place}.{name.removeprefix(at)}": each
            for name, each in params.items()
            if name.startswith(at)
        }
    return fewer


class Network(torch.nn.Module):
    """Scores of each label for each wordpiece. Learns in 16-bit numbers, which a core with AMX multiplies nine times as
    fast; what is kept and added up has 32."""

    def __init__(self, params: Params, words: np.ndarray, recipe: "Recipe") -> None:
        super().__init__()
        self.words = torch.nn.Embedding.from_pretrained(torch.tensor(words), freeze=True)
        held = {name.replace(".", "/"): torch.nn.Parameter(torch.tensor(each)) for name, each in params.items()}
        self.held = torch.nn.ParameterDict(held)
        self.layers, self.recipe = layers_of(params), recipe

    def params(self) -> Params:
        return {name.replace("/", "."): each.detach().numpy().copy() for name, each in self.held.items()}

    def forward(self, batch: dict[str, torch.Tensor]) -> torch.Tensor:
        """(batch, pieces, labels)."""
        held = {name.replace("/", "."): each.to(torch.bfloat16) for name, each in self.held.items()}
        rows, length = batch["ids"].shape
        table = torch.cat([torch.zeros_like(held["features"][:1]), held["features"][1:]])
        x = self.words(batch["ids"]).to(torch.bfloat16) + held["embeddings.positions"][:length]
        x = x + table[batch["rows"]].sum(2)
        x = self._drop(normalise(held, "embeddings.LayerNorm", x)).view(rows * length, WIDTH)
        hidden = ((1 - batch["mask"]) * -1e4).to(torch.bfloat16)[:, None, None, :]
        for layer in range(self.layers):
            x = self._block(held, f"encoder.layer.{layer}", x, hidden)
            x = x.detach() if layer < self.recipe.frozen_layers else x
        x = self._drop(x.float())
        return (x @ self.held["head/weight"] + self.held["head/bias"]).view(rows, length, -1)

    def _drop(self, x: torch.Tensor) -> torch.Tensor:
        return functional.dropout(x, self.recipe.dropout, self.training)

    def _block(self, held: dict[str, torch.Tensor], at: str, x: torch.Tensor, hidden: torch.Tensor) -> torch.Tensor:
        rows, length = hidden.shape[0], hidden.shape[-1]

        def heads(name: str) -> torch.Tensor:
            return linear(held, f"{at}.attention.self.{name}", x).view(rows, length, HEADS, HEAD_WIDTH).transpose(1, 2)

        logits = heads("query") @ heads("key").transpose(2, 3) / math.sqrt(HEAD_WIDTH)
        mixed = (torch.softmax(logits + hidden, -1) @ heads("value")).transpose(1, 2).reshape(rows * length, WIDTH)
        x = normalise(held, f"{at}.attention.output.LayerNorm", x + linear(held, f"{at}.attention.output.dense", mixed))
        inner = functional.gelu(linear(held, f"{at}.intermediate.dense", x))
        return normalise(held, f"{at}.output.LayerNorm", x + self._drop(linear(held, f"{at}.output.dense", inner)))


def linear(held: dict[str, torch.Tensor], at: str, x: torch.Tensor) -> torch.Tensor:
    return torch.addmm(held[f"{at}.bias"], x, held[f"{at}.weight"])


def normalise(held: dict[str, torch.Tensor], at: str, x: torch.Tensor) -> torch.Tensor:
    return functional.layer_norm(x, (WIDTH,), held[f"{at}.weight"], held[f"{at}.bias"], EPSILON)


# --- the loss ---


def grammar(labels: Sequence[str]) -> tuple[np.ndarray, np.ndarray]:
    """IMPOSSIBLE where I-X would follow something else than B-X or I-X; the second for the beginning."""
    size = len(labels)
    transitions, starts = np.zeros((size, size), np.float32), np.zeros(size, np.float32)
    for after, label in enumerate(labels):
        if label.startswith("I-"):
            starts[after] = IMPOSSIBLE
            for before, other in enumerate(labels):
                if other[2:] != label[2:] or other == "O":
                    transitions[before, after] = IMPOSSIBLE
    return transitions, starts


def log_sum_of_paths(
    by_word: torch.Tensor, live: torch.Tensor, starts: torch.Tensor, transitions: torch.Tensor
) -> torch.Tensor:
    """(batch, words, labels), (batch, words) -> (batch,)."""
    score = by_word[:, 0] + starts
    for word in range(1, int(live.sum(1).max())):
        new = torch.logsumexp(score[:, :, None] + transitions[None], dim=1) + by_word[:, word]
        score = torch.where(live[:, word, None], new, score)
    return torch.logsumexp(score, dim=1)


def loss(network: Network, batch: dict[str, torch.Tensor], rules: tuple[torch.Tensor, torch.Tensor]) -> torch.Tensor:
    """How much likelier all paths are than those that the examples allow, a word."""
    found = network(batch)
    by_word = torch.gather(found, 1, batch["firsts"][:, :, None].expand(-1, -1, found.shape[2]))
    allowed = by_word + torch.where(batch["allowed"], 0.0, IMPOSSIBLE * 100)
    live = batch["live"]
    sums = log_sum_of_paths(
        torch.cat([by_word, allowed]),
        torch.cat([live, live]),
        network.held["starts"] + rules[1],
        network.held["transitions"] + rules[0],
    )
    return (sums[: len(live)] - sums[len(live) :]).sum() / live.sum().clamp(min=1)


# --- the loop ---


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
    network, cutter = Network(params, words, recipe), Cutter(recipe.cutting)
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
        self._optimiser = torch.optim.AdamW(groups, lr=recipe.rate, betas=(0.9, 0.999))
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
        value.backward()  # pyright: ignore[reportUnknownMemberType]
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
    """Always `pieces // length` rows, so that few shapes are compiled; missing ones are empty."""
    count = (recipe.pieces if recipe else 1_024) // length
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
