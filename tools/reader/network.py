"""The reader in torch: cut to half its size, then fine-tuned to tell which sentence answers, or that none does.

Pruning as in Kwon et al. 2022, "A fast post-training pruning framework for transformers": heads and neurons go by their
Fisher information, and least squares lets those that stay stand in for them. While it learns, the whole network is its
teacher (Hinton et al. 2015): that gives back what was cut, and keeps what our few thousand questions do not ask.
"""

import random
from collections.abc import Callable, Sequence
from typing import NamedTuple

import torch
from torch import Tensor
from torch.nn import functional

from memory.encoders.reader import Row
from memory.encoders.transformer import Floats

LAYERS, WIDTH, HEAD = 12, 768, 64
FROZEN = 2  # lowest layers
BATCH, RATE = 8, 5e-5
SOFTER = 0.3  # of the published logits, which are far too sure outside Wikipedia
TAUGHT = 2.0  # weight of the teacher's loss beside the labels'
_FED_BY = {
    "attention.output.dense": ("attention.self.query", "attention.self.key", "attention.self.value"),
    "output.dense": ("intermediate.dense",),
}
"""The map that ends each half of a layer, and those whose rows are its columns."""

_HALVES = [(f"encoder.layer.{layer}", half) for layer in range(LAYERS) for half in _FED_BY]

type Tap = Callable[[tuple[str, str], Tensor], Tensor]


class Lesson(NamedTuple):
    """`right`: for each sentence of the row, and last for "none answers". `taught`: a teacher's `logits`."""

    row: Row
    right: Sequence[bool]
    taught: Floats | None = None


class Network:
    """RoBERTa under the publisher's names. Rows are laid end to end, so nothing is computed for padding."""

    def __init__(self, source: dict[str, Floats]) -> None:
        self.weights = {name: torch.tensor(tensor) for name, tensor in source.items()}
        self.weights["qa_outputs.weight"] *= SOFTER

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

    def logits(self, rows: Sequence[Row], tap: Tap = lambda _, inner: inner) -> Sequence[Tensor]:
        """Of each row, (pieces, 2): that an answer starts there, and that it ends there."""
        x = self.embedded(rows)
        for half in _HALVES:
            x = self.outer(x, tap(half, self.inner(x, rows, *half)), *half)
        return (x @ self.weights["qa_outputs.weight"].T).split([len(row.pieces) for row in rows])

    def linear(self, x: Tensor, name: str) -> Tensor:
        return functional.linear(x, self.weights[f"{name}.weight"], self.weights[f"{name}.bias"])

    def _normal(self, x: Tensor, name: str) -> Tensor:
        return functional.layer_norm(x, (WIDTH,), self.weights[f"{name}.weight"], self.weights[f"{name}.bias"])


def _loss(logits: Tensor, lesson: Lesson) -> Tensor:
    """Of the sentences' scores, as `memory.encoders.reader.scores` has them; "none answers" has 0."""
    scores = torch.stack([(logits[at] - logits[0]).amax(0).sum() for at in (*lesson.row.sentences, slice(1))])
    return -scores.log_softmax(0)[torch.tensor(lesson.right)].logsumexp(0)


def _divergence(logits: Tensor, lesson: Lesson) -> Tensor | float:
    if lesson.taught is None:
        return 0.0
    taught = (SOFTER * torch.tensor(lesson.taught)).softmax(0)
    return functional.kl_div(logits.log_softmax(0), taught, reduction="sum")


def importance(network: Network, lessons: Sequence[Lesson]) -> list[Tensor]:
    """For each half of a layer: how much the loss hangs on each head or neuron, for each weight that it costs."""
    found: list[list[Tensor]] = []
    inners: dict[tuple[str, str], Tensor] = {}
    for lesson in lessons:
        inners.clear()
        [logits] = network.logits([lesson.row], lambda half, inner: inners.setdefault(half, inner.requires_grad_()))
        slopes = torch.autograd.grad(_loss(logits, lesson), list(inners.values()))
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
    """Leaves about `share` of the layers' weights. Each half also makes up for what was lost below it."""
    least = torch.cat([each.repeat_interleave(_cost(each)) for each in worth]).quantile(1 - share)
    whole = x = network.embedded(rows)
    for (layer, half), units in zip(_HALVES, worth, strict=True):
        inner, name, weights = network.inner(whole, rows, layer, half), f"{layer}.{half}", network.weights
        wanted, whole = whole + network.linear(inner, name) - x, network.outer(whole, inner, layer, half)
        size = inner.shape[1] // len(units)
        count = max(1, round(int((units >= least).sum()) * size / HEAD)) * HEAD // size
        kept = (units.topk(count).indices.sort().values[:, None] * size + torch.arange(size)).flatten()
        for fed in (f"{layer}.{each}.{part}" for each in _FED_BY[half] for part in ("weight", "bias")):
            weights[fed] = weights[fed][kept]
        inner = network.inner(x, rows, layer, half)
        matrix = _least_squares(inner, wanted, weights[f"{name}.weight"][:, kept])
        weights |= {f"{name}.weight": matrix, f"{name}.bias": wanted.mean(0) - matrix @ inner.mean(0)}
        x = network.outer(x, inner, layer, half)


def _least_squares(given: Tensor, wanted: Tensor, matrix: Tensor) -> Tensor:
    """Ridge regression that is drawn towards `matrix`, not towards 0."""
    centred = given - given.mean(0)
    gram = centred.T @ centred
    gram += 0.1 * gram.diag().mean() * torch.eye(len(gram))
    return (matrix + torch.linalg.solve(gram, centred.T @ (wanted - given @ matrix.T)).T).contiguous()


def fine_tune(network: Network, lessons: Sequence[Lesson]) -> None:
    """One pass; the rate warms up, holds and falls."""
    learning = (*(f"encoder.layer.{layer}." for layer in range(FROZEN, LAYERS)), "qa_outputs.weight")
    learned = [each.requires_grad_() for name, each in network.weights.items() if name.startswith(learning)]
    optimiser = torch.optim.AdamW(learned, RATE, betas=(0.9, 0.99), fused=True)
    lessons, losses = random.Random(0).sample(lessons, len(lessons)), list[float]()
    for start in range(0, len(lessons), BATCH):
        batch, done = lessons[start : start + BATCH], start / len(lessons)
        optimiser.param_groups[0]["lr"] = RATE * min(0.05 + 20 * done, 1, 1.4 * (1 - done))
        both = zip(network.logits([each.row for each in batch]), batch, strict=True)
        loss = torch.stack([_loss(*each) + TAUGHT * _divergence(*each) for each in both]).mean()
        optimiser.zero_grad()
        loss.backward()
        torch.nn.utils.clip_grad_norm_(learned, 1.0)
        optimiser.step()
        losses.append(loss.item())
        if len(losses) % 40 == 0:
            print(f"fine-tuning, {done:.0%}: loss {sum(losses[-40:]) / 40:.3f}", flush=True)
