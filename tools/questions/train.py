"""Trains the tagger of questions on invented ones (grammar.py) and on marked*.txt. Needs torch; minutes on one core.

python -m tools.questions.train --cache /tmp/questions
"""

import argparse
import shelve
from collections import Counter
from collections.abc import Sequence
from itertools import pairwise
from random import Random

import numpy as np
import torch
from torch import Tensor, nn
from torch.nn.functional import cross_entropy, dropout, dropout1d
from torch.nn.utils.rnn import pad_sequence

from memory.encoders.foreign import is_foreign
from memory.encoders.transformer import PRETRAINED, Transformer
from negotiation.framing.reader.tagger import GOES_ON, KINDS, TAGS, WEIGHTS, features, forms
from tools.questions.grammar import BOOKS, NO_KIND, Example, Grammar, parsed

WIDTH, BATCH, VOCABULARY = 192, 24, 900
type Row = tuple[Tensor, ...]
"""Features, words, tags, kinds."""


class Network(nn.Module):
    """As `Tagger` computes it."""

    def __init__(self, inputs: int) -> None:
        super().__init__()
        self.narrow, self.words = nn.Linear(inputs, WIDTH), nn.Embedding(VOCABULARY, WIDTH)
        nn.init.normal_(self.words.weight, std=0.1)
        self.onward, self.backward = (nn.ModuleList(nn.LSTM(WIDTH, WIDTH // 2) for _ in range(2)) for _ in range(2))
        self.gist, self.tags, self.kinds = (nn.Linear(WIDTH, size) for size in (WIDTH, len(TAGS), len(KINDS)))
        self.steps = nn.Parameter(torch.tensor([[-50.0 * (a not in GOES_ON.get(b, TAGS)) for b in TAGS] for a in TAGS]))

    def both_ways(self, layer: int, x: Tensor, mask: Tensor) -> Tensor:
        turned = ((mask.sum(0) - 1 - torch.arange(len(x))[:, None]) % len(x))[..., None]
        back = self.backward[layer](x.take_along_dim(turned, 0))[0].take_along_dim(turned, 0)
        return dropout(torch.cat([self.onward[layer](x)[0], back], -1), 0.15)

    def loss(self, rows: Sequence[Row]) -> Tensor:
        """Tensors are (words, questions, ...). Some words are hidden, so that their place has to tell."""
        given, words, tags, kinds = zip(*rows, strict=True)
        words, tags = pad_sequence(words), pad_sequence(tags, padding_value=-1)
        mask = tags >= 0
        x = pad_sequence(given).float()
        x = self.narrow(x * dropout(torch.ones_like(x[0]), 0.15)) + self.words(words * (torch.rand(words.shape) > 0.2))
        x = self.both_ways(0, dropout1d(x, 0.02), mask)
        x = x + self.both_ways(1, x + self.gist(x.masked_fill(~mask[..., None], -1).amax(0)), mask)
        kinds = pad_sequence(kinds, padding_value=NO_KIND).flatten()
        of_kinds = cross_entropy(self.kinds(x).flatten(0, 1), kinds, reduction="sum")
        return (self.surprise(self.tags(x), tags.clamp(min=0), mask) + of_kinds * 0.7) / len(rows)

    def surprise(self, scores: Tensor, tags: Tensor, mask: Tensor) -> Tensor:
        """The CRF's negative log-likelihood."""
        before = torch.cat([torch.zeros_like(tags[:1]), tags[:-1]])
        right = (scores.gather(2, tags[..., None])[..., 0] + self.steps[before, tags])[mask].sum()
        every = self.steps[0] + scores[0]
        for row, there in zip(scores[1:], mask[1:], strict=True):
            every = torch.where(there[:, None], (every[..., None] + self.steps).logsumexp(1) + row, every)
        return every.logsumexp(1).sum() - right


def examples(invented: int) -> list[Example]:
    """A marked question comes twice as it is, and twice with other items or among other sentences."""
    english, german = Grammar("english"), Grammar("german")
    found = [(english if seed % 9 < 5 else german).invent(Random(seed)) for seed in range(invented)]
    for line in (line for file in sorted(BOOKS.glob("marked*.txt")) for line in file.read_text("utf-8").splitlines()):
        grammar = german if is_foreign(line) else english
        found += [parsed(line)] * 2 + [grammar.vary(Random(f"{line}{seed}"), line) for seed in range(2)]
    return [each for each in found if all(TAGS[a] in GOES_ON.get(TAGS[b], TAGS) for a, b in pairwise([0, *each.tags]))]


def encoded(found: Sequence[Example], vocabulary: Sequence[str], cache: str) -> list[Row]:
    encoder, rows = Transformer(PRETRAINED / "multilingual", "lower"), []
    ids = {word: id for id, word in enumerate(vocabulary)}
    with shelve.open(cache) as known:
        for text, tags, kinds in found:
            if text not in known:
                known[text] = features(text, encoder).astype(np.float16)
            rows.append(tuple(map(torch.tensor, (known[text], [ids.get(w, 0) for w in forms(text)], tags, kinds))))
            if len(rows) % 2000 == 0:
                print(f"encoded {len(rows)} of {len(found)}", flush=True)
    return rows


def trained(rows: list[Row], epochs: int, start: dict[str, Tensor]) -> Network:
    network, chance, starts = Network(rows[0][0].shape[1]), Random(0), range(0, len(rows), BATCH)
    torch.set_flush_denormal(True)  # not earlier: loading the encoder undoes it
    network.load_state_dict(start, strict=bool(start))
    optimiser = torch.optim.AdamW(network.parameters(), weight_decay=0.05, fused=True)
    schedule = torch.optim.lr_scheduler.OneCycleLR(optimiser, 3e-3, total_steps=epochs * len(starts), pct_start=0.1)
    for epoch in range(epochs):
        rows.sort(key=lambda row: len(row[0]) + 4 * chance.random())
        total = 0.0
        for at in chance.sample(starts, len(starts)):
            optimiser.zero_grad()
            (loss := network.loss(rows[at : at + BATCH])).backward()
            nn.utils.clip_grad_norm_(network.parameters(), 5)
            optimiser.step()
            schedule.step()
            total += loss.item()
        print(f"epoch {epoch + 1} of {epochs}: loss {total / len(starts):.2f}", flush=True)
    return network


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cache", required=True, help="a file in which the encoder's vectors are kept between runs")
    parser.add_argument("--invented", type=int, default=9000)
    parser.add_argument("--epochs", type=int, default=5)
    parser.add_argument("--start", help="weights to go on from")
    parser.add_argument("--into", default=WEIGHTS)
    arguments = parser.parse_args()
    torch.manual_seed(0)
    found = examples(arguments.invented)
    counts = Counter(word for each in found for word in forms(each.text))
    vocabulary = ["", *(word for word, _ in counts.most_common(VOCABULARY - 1))]
    start = dict(np.load(arguments.start)) if arguments.start else {}
    vocabulary = list(start.pop("vocabulary", vocabulary))
    tensors = {name: torch.tensor(each) for name, each in start.items()}
    network = trained(encoded(found, vocabulary, arguments.cache), arguments.epochs, tensors)
    weights = {name: tensor.half().numpy() for name, tensor in network.state_dict().items()}
    np.savez_compressed(arguments.into, vocabulary=vocabulary, **weights)


if __name__ == "__main__":
    main()
