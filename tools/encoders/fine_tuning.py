"""Fine-tunes a published encoder to label words, or whole texts. The environment: the head of training.py."""

import json
import random
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple, override

import numpy as np
import torch
from tokenizers import Tokenizer
from torch import Tensor
from torch.nn import functional

from ingestion.tagging.word_tagger import cut
from memory.encoders.transformer import PieceTable
from tools.build_pretrained import Checkpoint, piece_table, place_tensors, published, shipped
from tools.encoders.training import Example, allowed_labels

DEBERTA = ("cross-encoder/nli-deberta-v3-xsmall", "a150876415327c80daeff35ca6f68f5ed8cf5c24")
COMMON = 40_000  # of DeBERTa's 128,000 pieces, which are in the order of their frequency
REACH = 32  # pieces that are further apart count as this far
FROZEN = 2  # lowest layers
PIECES, LONGEST = 640, 128  # in a step, in an example
SLOWER, DROPOUT = 0.92, 0.1  # each layer learns so much slower than the one above


def _is_kept(place: int, piece: str) -> bool:
    """Besides the common ones: single Latin letters, signs and emoji."""
    sign = ord(piece[-1])
    return place < COMMON or (
        len(piece.lstrip("▁")) == 1 and (sign < 0x250 or 0x2000 <= sign < 0x2C00 or sign >= 0x1F300)
    )


def english(labels: int) -> Checkpoint:
    """DeBERTa-v3 (He et al. 2021) under BERT's names."""
    base = published(*DEBERTA).with_pieces(_is_kept)
    tensors = {name.replace("_proj", ""): each for name, each in base.tensors.items()}
    table = torch.tensor(tensors.pop("encoder.rel_embeddings.weight"))
    norm = (torch.tensor(tensors.pop(f"encoder.LayerNorm.{part}")) for part in ("weight", "bias"))
    near = table[len(table) // 2 - REACH : len(table) // 2 + REACH + 1]
    tensors["distances"] = functional.layer_norm(near, near.shape[1:], *norm, base.config["layer_norm_eps"]).numpy()
    return _with_head(base._replace(config=base.config | {"reach": REACH}, tensors=tensors), labels)


def multilingual(labels: int) -> Checkpoint:
    """The shipped multilingual encoder. Its pieces stay the same bytes, which git keeps once."""
    return _with_head(shipped("multilingual"), labels)


def _with_head(model: Checkpoint, labels: int) -> Checkpoint:
    """In the place of its own, one that says "outside" of every word."""
    tensors = {name: x for name, x in model.tensors.items() if x.dtype == np.float32 and "classifier" not in name}
    tensors["classifier.weight"] = (0.02 * torch.randn(labels, model.config["hidden_size"])).numpy()
    tensors["classifier.bias"] = np.array([4, *[0] * (labels - 1)], np.float32)
    return model._replace(tensors=tensors)


class Network:
    """(ids, mask), both (texts, pieces) -> scores (texts, pieces, labels). It reads the pieces' vectors as shipped."""

    def __init__(self, model: Checkpoint) -> None:
        self.weights = {name: torch.tensor(each) for name, each in model.tensors.items()}
        self._table = PieceTable(**piece_table(model.tensors["embeddings.word_embeddings.weight"]))
        self._model, self._config = model, model.config

    def __call__(self, ids: np.ndarray, mask: Tensor) -> Tensor:
        vectors = torch.tensor(self._table.of(ids.flatten().tolist())).unflatten(0, ids.shape)
        x = _thinned(self._normal(self._placed(vectors), "embeddings.LayerNorm"))
        for at in (f"encoder.layer.{layer}" for layer in range(self._config["num_hidden_layers"])):
            x = self._added(x, self._attention(x, f"{at}.attention.self", mask), f"{at}.attention.output")
            x = self._added(x, functional.gelu(self._linear(x, f"{at}.intermediate.dense")), f"{at}.output")
        return self._linear(x, "classifier")

    def _placed(self, vectors: Tensor) -> Tensor:
        places = place_tensors(self._model.tensors, self._config)["positions"]
        return vectors + torch.tensor(places[: vectors.shape[1]])

    def _attention(self, x: Tensor, at: str, mask: Tensor) -> Tensor:
        query, key, value = (self._by_head(x, f"{at}.{name}") for name in ("query", "key", "value"))
        shares = (self._scores(query, key, at) + 1e4 * (mask[:, None, None] - 1)).softmax(-1)
        return (shares @ value).transpose(1, 2).flatten(2)

    def _scores(self, query: Tensor, key: Tensor, at: str) -> Tensor:
        return query @ key.mT * key.shape[-1] ** -0.5

    def _by_head(self, rows: Tensor, name: str) -> Tensor:
        split = self._linear(rows, name).unflatten(-1, (self._config["num_attention_heads"], -1))
        return split.transpose(-2, -3).contiguous()

    def _added(self, x: Tensor, inner: Tensor, at: str) -> Tensor:
        return self._normal(x + _thinned(self._linear(inner, f"{at}.dense")), f"{at}.LayerNorm")

    def _linear(self, x: Tensor, name: str) -> Tensor:
        return functional.linear(x, self.weights[f"{name}.weight"], self.weights[f"{name}.bias"])

    def _normal(self, x: Tensor, name: str) -> Tensor:
        weight, bias = self.weights[f"{name}.weight"], self.weights[f"{name}.bias"]
        return functional.layer_norm(x, weight.shape, weight, bias, self._config["layer_norm_eps"])


class DisentangledNetwork(Network):
    """DeBERTa's, as `tools.build_pretrained.DisentangledLayers`."""

    @override
    def _placed(self, vectors: Tensor) -> Tensor:
        return vectors

    @override
    def _scores(self, query: Tensor, key: Tensor, at: str) -> Tensor:
        def met(own: Tensor, name: str, places: Tensor) -> Tensor:
            scores = torch.einsum("bhld,hrd->bhlr", own, self._by_head(self.weights["distances"], f"{at}.{name}"))
            return scores.gather(3, places.expand(*own.shape[:2], -1, -1))

        apart = (torch.arange(key.shape[2])[:, None] - torch.arange(key.shape[2])).clamp(-REACH, REACH) + REACH
        scores = query @ key.mT + met(query, "key", apart) + met(key, "query", apart.T).mT
        return scores * (3 * key.shape[-1]) ** -0.5


def _thinned(x: Tensor) -> Tensor:
    """Dropout that is the same for all pieces of a text: to draw it for each takes long on a processor."""
    return x * functional.dropout(torch.ones_like(x[:, :1]), DROPOUT)


class Row(NamedTuple):
    """`firsts`: the first piece of each word. `allowed`: (words, labels)."""

    ids: list[int]
    firsts: list[int]
    allowed: np.ndarray


def tagged(examples: Sequence[Example], labels: Sequence[str], tokenizer: Any) -> Iterator[Row]:
    """As `ingestion.tagging.word_tagger` reads them."""
    for example in examples:
        ids, words, firsts = cut(example.text, tokenizer)
        if words and len(ids) <= LONGEST:
            yield Row(ids, firsts, allowed_labels(example, words, labels))


def _batches(rows: Sequence[Row], chance: random.Random) -> list[list[Row]]:
    """Rows of like length together, the longest last."""
    batches: list[list[Row]] = [[]]
    for row in sorted(rows, key=lambda row: (len(row.ids), chance.random())):
        if (len(batches[-1]) + 1) * len(row.ids) > PIECES:
            batches.append([])
        batches[-1].append(row)
    return chance.sample(batches, len(batches))


def _loss(network: Network, batch: Sequence[Row]) -> Tensor:
    """Of all labels that are allowed together."""
    ids = np.array([row.ids + [0] * (len(batch[-1].ids) - len(row.ids)) for row in batch])
    scores = network(ids, torch.tensor([[at < len(row.ids) for at in range(ids.shape[1])] for row in batch]).float())
    by_word = torch.cat([scores[at, row.firsts] for at, row in enumerate(batch)]).log_softmax(-1)
    return -by_word.masked_fill(~torch.tensor(np.vstack([row.allowed for row in batch])), -1e4).logsumexp(-1).mean()


def _groups(network: Network, layers: int, rate: float) -> Iterator[dict[str, Any]]:
    rates = {f"encoder.layer.{at}.": rate * SLOWER ** (layers - 1 - at) for at in range(FROZEN, layers)}
    for prefix, own in (rates | {"classifier.": 5 * rate}).items():
        learned = [each.requires_grad_() for name, each in network.weights.items() if name.startswith(prefix)]
        yield {"params": learned, "base": own}


def train(model: Checkpoint, rows: Callable[[int, Any], Iterable[Row]], epochs: int, rate: float) -> Checkpoint:
    """`rows(epoch, tokenizer)` may differ from epoch to epoch. `rate`: of the top layer; it warms up, then falls."""
    network = DisentangledNetwork(model) if "distances" in model.tensors else Network(model)
    tokenizer = Tokenizer.from_str(json.dumps(model.tokenizer))
    groups = list(_groups(network, model.config["num_hidden_layers"], rate))
    optimiser = torch.optim.AdamW(groups, rate, betas=(0.9, 0.99), eps=1e-6, fused=True)
    for epoch in range(epochs):
        batches = _batches(list(rows(epoch, tokenizer)), random.Random(epoch))
        began, losses = time.monotonic(), list[float]()
        for number, batch in enumerate(batches, start=1):
            done = (epoch + number / len(batches)) / epochs
            for group in optimiser.param_groups:
                group["lr"] = group["base"] * min(done / 0.05, (1 - done) / 0.95)
            loss = _loss(network, batch)
            optimiser.zero_grad()
            loss.backward()
            torch.nn.utils.clip_grad_norm_([each for group in groups for each in group["params"]], 1.0, foreach=True)
            optimiser.step()
            losses.append(loss.item())
            if number % 50 == 0:
                told = f"loss {np.mean(losses[-50:]):.3f}, {time.monotonic() - began:.0f} s"
                print(f"epoch {epoch}, step {number} of {len(batches)}: {told}", flush=True)
    return model._replace(tensors={name: each.detach().numpy() for name, each in network.weights.items()})


def resumed(model: Checkpoint, file: Path) -> Checkpoint:
    """With the weights that an earlier run left in the file."""
    with np.load(file) as kept:
        return model._replace(tensors=model.tensors | dict(kept))
