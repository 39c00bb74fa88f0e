"""Makes the reader and fits the cascade around it: `python -m tools.train_reader`. A quarter of an hour on one core.

Needs torch, onnx and safetensors beside this repository's packages. Learns from the open half of `bench answers`, and
prints what each stage gives on the styles that are held out.
"""

import argparse
import asyncio
import json
import random
from collections.abc import Iterator, Sequence

from tokenizers import Tokenizer

from actors.chat.finding import cascade
from actors.matching.similarity import Meaning
from memory.encoders.embedding import ShippedEmbedder
from memory.encoders.reader import FOLDER, row_of
from tools.build_pretrained import build, published
from tools.reader import stages
from tools.reader.network import Lesson, Network, fine_tune, importance, prune

BASE = ("deepset/tinyroberta-squad2", "12b287c9df677e28b07f0a023850dba68c997dbf")
KEPT = 0.5  # of its layers' weights
SAMPLE = 96  # questions by which it is pruned


def lessons(found: Sequence[stages.Example], tokenizer: Tokenizer) -> Iterator[Lesson]:
    """The places that the stages before take for the answer, and the right one where they missed it."""
    for each in found:
        ranking, right = each.ranking, each.right
        easy = each.notes == "others" and ranking.likely.max() < 0.15
        if each.style in stages.HELD_OUT or easy or not cascade.is_english(ranking):
            continue
        read = cascade.contenders(ranking)
        if any(right) and not any(right[at] for at in read):
            read = [*read[: max(1, len(read) - 1)], right.index(True)]
        row = row_of(ranking.question, cascade.as_read(ranking, sorted(read)), tokenizer)
        yield Lesson(row, [*(right[at] for at in sorted(read)), not any(right)])


def make_reader(found: Sequence[stages.Example]) -> None:
    base = published(*BASE)
    network, taught = Network(base.tensors), list(lessons(found, Tokenizer.from_str(json.dumps(base.tokenizer))))
    sample = random.Random(1).sample(taught, SAMPLE)
    prune(network, importance(network, sample), [each.row for each in sample], KEPT)
    fine_tune(network, taught)
    tensors = {name: each.detach().numpy() for name, each in network.weights.items()}
    build(base._replace(tensors=tensors), FOLDER)


async def main() -> None:
    parser = argparse.ArgumentParser(description="Make the reader and fit the cascade that finds answers.")
    parser.add_argument("--keep-reader", action="store_true", help="only fit the cascade: three minutes")
    options, meaning = parser.parse_args(), Meaning(ShippedEmbedder())
    nets, found = await stages.before_reading(await stages.examples(meaning), meaning)
    if not options.keep_reader:
        make_reader(found)
    stages.save(nets | {"reading": stages.after_reading(found)})


if __name__ == "__main__":
    asyncio.run(main())
