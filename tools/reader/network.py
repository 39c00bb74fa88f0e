"""The reader in torch: cut to half its size, then fine-tuned to tell which sentence answers, or that none does.

Pruning as in Kwon et al. 2022, "A fast post-training pruning framework for transformers": heads and neurons go by their
Fisher information, and least squares lets those that stay stand in for them.
"""

import random
from collections.abc import Callable, Sequence
from typing import NamedTuple

import torch
from torch import Tensor
from torch.nn import functional

from memory.encoders.reader import Row
from memory.encoders.transformer import Floats

LAYERS, WIDTH, HEAD = 6, 768, 64
FROZEN = 2  # lowest layers
BATCH, RATE = 8, 8e-5
_FED_BY = {
    "attention.output.dense": ("attention.self.query", "attention.self.key", "attention.self.value"),
    "output.dense": ("intermediate.dense",),
}
"""The map that ends each half of a layer, and those whose rows are its columns."""

_HALVES = [(f"encoder.layer.{layer}", half) for layer in range(LAYERS) for half in _FED_BY]

type Tap = Callable[[tuple[str, str], Tensor], Tensor]


class Lesson(NamedTuple):
    """`right`: for each sentence of the row, and last for "none answers"."""

    row: Row
    right: Sequence[bool]


class Network:
    """RoBERTa under the publisher's names. Rows are laid end to end, so nothing is computed for padding."""

    def __init__(self, source: dict[str, Floats]) -> None:
        self.weights = {name: torch.tensor(tensor) for name, tensor in source.items()}
        self.weights["qa_outputs.weight"] *= 0.3  # far too sure outside Wikipedia

    def embedded(self, rows: Sequence[Row]) -> Tensor:
        words, places, kinds = (
            self.weights[f"embeddings.{each}_embeddings.weight"] for each in ("word", "position", "token_type")
        )
        x = torch.cat([words[row.pieces] + places[2 : 2 + len(row.pieces)] for row in rows])
        return self._normal(x + kinds[0], "embeddings.LayerNorm")

    def inner(self, x: Tensor, rows: Sequence[Row], layer: str, half: str) -> Tensor:
        """What the heads or the neurons give, (pieces, units)."""
        fed = [self.linear(x, f"{layer}.{name}") for name in _FED_BY[half]]
        if len(fed) == 1:
            return functional.gelu(fed[0])
        lengths = [len(row.pieces) for row in rows]
        apart = zip(*(each.view(1, len(x), -1, HEAD).transpose(1, 2).split(lengths, 2) for each in fed), strict=True)
        mixed = [functional.scaled_dot_product_attention(*each)[0].transpose(0, 1) for each in apart]
        return torch.cat(mixed).flatten(1)

    def outer(self, x: Tensor, inner: Tensor, layer: str, half: str) -> Tensor:
        return self._normal(x + self.linear(inner, f"{layer}.{half}"), f"{layer}.{half.replace('dense', 'LayerNorm')}")

    def scores(self, rows: Sequence[Row], tap: Tap = lambda _, inner: inner) -> list[Tensor]:
        """As `memory.encoders.reader.scores`, and a 0 for "none answers"."""
        x = self.embedded(rows)
        for half in _HALVES:
            x = self.outer(x, tap(half, self.inner(x, rows, *half)), *half)
        logits = (x @ self.weights["qa_outputs.weight"].T).split([len(row.pieces) for row in rows])
        return [
            torch.stack([(each[at] - each[0]).amax(0).sum() for at in (*row.sentences, slice(1))])
            for row, each in zip(rows, logits, strict=True)
        ]

    def linear(self, x: Tensor, name: str) -> Tensor:
        return functional.linear(x, self.weights[f"{name}.weight"], self.weights[f"{name}.bias"])

    def _normal(self, x: Tensor, name: str) -> Tensor:
        return functional.layer_norm(x, (WIDTH,), self.weights[f"{name}.weight"], self.weights[f"{name}.bias"])


def _loss(scores: Sequence[Tensor], lessons: Sequence[Lesson]) -> Tensor:
    both = zip(scores, lessons, strict=True)
    return -torch.stack([each.log_softmax(0)[torch.tensor(lesson.right)].logsumexp(0) for each, lesson in both]).mean()


def importance(network: Network, lessons: Sequence[Lesson]) -> list[Tensor]:
    """For each half of a layer: how much the loss hangs on each head or neuron, for each weight that it costs."""
    found: list[list[Tensor]] = []
    inners: dict[tuple[str, str], Tensor] = {}
    for lesson in lessons:
        inners.clear()
        scores = network.scores([lesson.row], lambda half, inner: inners.setdefault(half, inner.requires_grad_()))
        slopes = torch.autograd.grad(_loss(scores, [lesson]), list(inners.values()))
        effects = [(x - x.mean(0)).detach() * slope for x, slope in zip(inners.values(), slopes, strict=True)]
        effects = [each.view(len(each), -1, HEAD).sum(2) if each.shape[1] == WIDTH else each for each in effects]
        squares = [each.square().sum(0) for each in effects]
        total = sum(each.sum() for each in squares)  # no single question decides
        found.append([each / total / _cost(each) for each in squares])
    return [sum(each) for each in zip(*found, strict=True)]


def _cost(units: Tensor) -> int:
    """Rows of weights that one of these takes: a head's, or a neuron's."""
    return 4 * HEAD if len(units) == WIDTH // HEAD else 2


@torch.no_grad()
def prune(network: Network, worth: Sequence[Tensor], rows: Sequence[Row], share: float) -> None:
    """Leaves about `share` of the layers' weights."""
    least = torch.cat([each.repeat_interleave(_cost(each)) for each in worth]).quantile(1 - share)
    x, weights = network.embedded(rows), network.weights
    for (layer, half), units in zip(_HALVES, worth, strict=True):
        inner, name = network.inner(x, rows, layer, half), f"{layer}.{half}"
        size = inner.shape[1] // len(units)
        count = max(1, round(int((units >= least).sum()) * size / HEAD)) * HEAD // size
        kept = (units.topk(count).indices.sort().values[:, None] * size + torch.arange(size)).flatten()
        wanted, inner = network.linear(inner, name), inner[:, kept]
        matrix, centred = weights[f"{name}.weight"][:, kept], inner - inner.mean(0)
        gram = centred.T @ centred
        gram += 0.1 * gram.diag().mean() * torch.eye(len(gram))
        matrix += torch.linalg.solve(gram, centred.T @ (wanted - inner @ matrix.T)).T
        weights |= {f"{name}.weight": matrix.contiguous(), f"{name}.bias": wanted.mean(0) - matrix @ inner.mean(0)}
        for fed in (f"{layer}.{each}.{part}" for each in _FED_BY[half] for part in ("weight", "bias")):
            weights[fed] = weights[fed][kept]
        x = network.outer(x, inner, layer, half)


def fine_tune(network: Network, lessons: Sequence[Lesson]) -> None:
    """One pass; the rate warms up, holds and falls."""
    learning = (*(f"encoder.layer.{layer}." for layer in range(FROZEN, LAYERS)), "qa_outputs.weight")
    learned = [each.requires_grad_() for name, each in network.weights.items() if name.startswith(learning)]
    optimiser = torch.optim.AdamW(learned, RATE, betas=(0.9, 0.99), fused=True)
    lessons, losses = random.Random(0).sample(lessons, len(lessons)), list[float]()
    for start in range(0, len(lessons), BATCH):
        batch, done = lessons[start : start + BATCH], start / len(lessons)
        optimiser.param_groups[0]["lr"] = RATE * min(0.05 + 20 * done, 1, 1.4 * (1 - done))
        loss = _loss(network.scores([each.row for each in batch]), batch)
        optimiser.zero_grad()
        loss.backward()
        torch.nn.utils.clip_grad_norm_(learned, 1.0)
        optimiser.step()
        losses.append(loss.item())
        if len(losses) % 40 == 0:
            print(f"fine-tuning, {done:.0%}: loss {sum(losses[-40:]) / 40:.3f}", flush=True)
