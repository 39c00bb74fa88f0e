"""Trains the network of `ingestion.tagging.multilingual_tagger`. The environment: the head of training.py."""

import shelve
from collections import defaultdict
from collections.abc import Sequence
from itertools import batched
from pathlib import Path
from random import Random

import numpy as np
import torch
from torch import Tensor, nn
from torch.nn.functional import cross_entropy, dropout

from ingestion.tagging.multilingual_tagger import WordStates
from ingestion.tagging.word_features import words_of
from tools.encoders.training import Example

WIDTH, WORDS, RATE = 192, 512, 3e-3  # `WORDS` in one step
type Row = tuple[Tensor, Tensor]
"""States (words, inputs) and labels (words,)."""


class Network(nn.Module):
    """(words, texts, inputs) -> (words, texts, labels). Dropout is the same for all words of a text."""

    def __init__(self, inputs: int, labels: int) -> None:
        super().__init__()
        self.narrow, self.norm, self.head = nn.Linear(inputs, WIDTH), nn.LayerNorm(WIDTH), nn.Linear(WIDTH, labels)
        self.layers = nn.ModuleList(nn.LSTM(WIDTH, WIDTH // 2, bidirectional=True) for _ in range(2))

    def forward(self, states: Tensor) -> Tensor:
        x = self.layers[0](self._thinned(self.norm(self.narrow(self._thinned(states, 0.2))), 0.1))[0]
        return self.head(self._thinned(x + self.layers[1](self._thinned(x, 0.15))[0], 0.15))

    def _thinned(self, x: Tensor, share: float) -> Tensor:
        return x * dropout(torch.ones_like(x[0]), share) if self.training else x


def encoded(examples: Sequence[Example], labels: Sequence[str], cache: Path) -> list[Row]:
    """`cache`: a file in which the encoder's states are kept between runs."""
    with shelve.open(cache) as known:
        new = sorted({each.text for each in examples} - set(known), key=len)
        for number, (text, (_, states)) in enumerate(zip(new, WordStates().of(new), strict=True), start=1):
            known[text] = states.astype(np.float16)
            if number % 2_000 == 0:
                print(f"encoded {number} of {len(new)}", flush=True)
        return [(torch.from_numpy(known[each.text]), _labelled(each, labels)) for each in examples]


def _labelled(example: Example, labels: Sequence[str]) -> Tensor:
    words = words_of(example.text)
    found = [0] * len(words)
    for start, end, kind in example.spans:
        for number, at in enumerate(at for at, word in enumerate(words) if start < word.end and word.start < end):
            found[at] = labels.index(f"{'I' if number else 'B'}-{kind}")
    return torch.tensor(found)


def _batches(rows: Sequence[Row], chance: Random) -> list[Sequence[Row]]:
    """Texts of equally many words together: nothing is padded."""
    by_length: dict[int, list[Row]] = defaultdict(list)
    for row in chance.sample(rows, len(rows)):
        by_length[len(row[1])].append(row)
    batches = [batch for length, alike in by_length.items() for batch in batched(alike, max(1, WORDS // length))]
    return chance.sample(batches, len(batches))


def train(rows: Sequence[Row], labels: int, epochs: int, seed: int) -> Network:
    torch.manual_seed(seed)
    network, chance = Network(rows[0][0].shape[1], labels), Random(seed)
    optimiser = torch.optim.AdamW(network.parameters(), weight_decay=0.1, fused=True)
    steps = len(_batches(rows, chance))
    schedule = torch.optim.lr_scheduler.OneCycleLR(optimiser, RATE, epochs * steps, pct_start=0.1)
    for epoch in range(epochs):
        total = 0.0
        for batch in _batches(rows, chance):
            states, right = (torch.stack(column, 1) for column in zip(*batch, strict=True))
            loss = cross_entropy(network(states.float()).flatten(0, 1), right.flatten(), reduction="sum") / WORDS
            optimiser.zero_grad()
            loss.backward()
            nn.utils.clip_grad_norm_(network.parameters(), 1.0)
            optimiser.step()
            schedule.step()
            total += loss.item()
        print(f"epoch {epoch}: loss {total / steps:.4f}", flush=True)
    return network


def export(network: Network, file: Path) -> None:
    torch.onnx.export(
        nn.Sequential(network, nn.Softmax(-1)).eval(),
        (torch.zeros(3, 1, network.narrow.in_features),),
        file,
        input_names=["states"],
        output_names=["odds"],
        dynamic_axes={"states": {0: "words"}, "odds": {0: "words"}},
        dynamo=False,
    )
