"""The tagger's network in torch, the same as tools/encoders/files.py writes it, and its loss."""

import math
from collections.abc import Iterable, Sequence
from typing import Any

import numpy as np
import torch
import torch.nn.functional as functional

from ingestion.tagging.word_features import TABLE
from memory.encoders.embedding import FOLDER as BASE
from memory.encoders.embedding import read_manifest, read_tensors
from tools.build_embedder import EPSILON, HEAD_WIDTH, HEADS, WIDTH

IMPOSSIBLE = -1e4
NUMBERS = torch.bfloat16 if torch.cpu._is_amx_tile_supported() else torch.float32
"""A core with AMX multiplies 16-bit numbers nine times as fast; others only imitate them."""

Params = dict[str, np.ndarray]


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
    """Scores of each label for each wordpiece."""

    def __init__(self, params: Params, words: np.ndarray, dropout: float) -> None:
        super().__init__()
        self.words = torch.nn.Embedding.from_pretrained(torch.tensor(words), freeze=True)
        held = {name.replace(".", "/"): torch.nn.Parameter(torch.tensor(each)) for name, each in params.items()}
        self.held = torch.nn.ParameterDict(held)
        self.layers, self.dropout = layers_of(params), dropout

    def params(self) -> Params:
        return {name.replace("/", "."): each.detach().numpy().copy() for name, each in self.held.items()}

    def forward(self, batch: dict[str, torch.Tensor]) -> torch.Tensor:
        """(batch, pieces, labels)."""
        held = {name.replace("/", "."): each.to(NUMBERS) for name, each in self.held.items()}
        rows, length = batch["ids"].shape
        table = torch.cat([torch.zeros_like(held["features"][:1]), held["features"][1:]])
        x = self.words(batch["ids"]).to(NUMBERS) + held["embeddings.positions"][:length]
        x = x + functional.embedding(batch["rows"], table).sum(2)
        x = self._drop(normalise(held, "embeddings.LayerNorm", x)).view(rows * length, WIDTH)
        hidden = ((1 - batch["mask"]) * -1e4).to(NUMBERS)[:, None, None, :]
        for layer in range(self.layers):
            x = self._block(held, f"encoder.layer.{layer}", x, hidden)
        x = self._drop(x.float())
        return (x @ self.held["head/weight"] + self.held["head/bias"]).view(rows, length, -1)

    def _drop(self, x: torch.Tensor) -> torch.Tensor:
        return functional.dropout(x, self.dropout, self.training)

    def _block(self, held: dict[str, torch.Tensor], at: str, x: torch.Tensor, hidden: torch.Tensor) -> torch.Tensor:
        rows, length = hidden.shape[0], hidden.shape[-1]

        def heads(name: str) -> torch.Tensor:
            return linear(held, f"{at}.attention.self.{name}", x).view(rows, length, HEADS, HEAD_WIDTH).transpose(1, 2)

        logits = heads("query") @ heads("key").transpose(2, 3) / math.sqrt(HEAD_WIDTH)
        mixed = (torch.softmax(logits + hidden, -1) @ heads("value")).transpose(1, 2).reshape(rows * length, WIDTH)
        x = normalise(held, f"{at}.attention.output.LayerNorm", x + linear(held, f"{at}.attention.output.dense", mixed))
        inner = functional.gelu(linear(held, f"{at}.intermediate.dense", x))
        return normalise(held, f"{at}.output.LayerNorm", x + self._drop(linear(held, f"{at}.output.dense", inner)))


class Product(torch.autograd.Function):
    """x @ weight by numpy: on an EPYC its OpenBLAS makes 90 GFLOPS where torch's MKL makes 65."""

    @staticmethod
    def forward(kept: Any, x: torch.Tensor, weight: torch.Tensor) -> torch.Tensor:
        kept.x, kept.weight = x.detach().numpy(), weight.detach().numpy()
        return torch.from_numpy(kept.x @ kept.weight)

    @staticmethod
    def backward(kept: Any, slope: torch.Tensor) -> tuple[torch.Tensor, torch.Tensor]:
        return torch.from_numpy(slope.numpy() @ kept.weight.T), torch.from_numpy(kept.x.T @ slope.numpy())


def linear(held: dict[str, torch.Tensor], at: str, x: torch.Tensor) -> torch.Tensor:
    if x.dtype is torch.float32:
        return Product.apply(x, held[f"{at}.weight"]) + held[f"{at}.bias"]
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
