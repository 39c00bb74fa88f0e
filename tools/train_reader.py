"""Makes the reader and fits the cascade around it: `python -m tools.train_reader`. Two hours on two cores.

Needs torch, onnx and safetensors beside this repository's packages. Learns from the open half of `bench answers` with
a teacher, then from `reader/people/` without; prints what each stage gives on the styles that are held out.
"""

import argparse
import asyncio
import os
import random
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from tempfile import TemporaryDirectory

from tokenizers import Tokenizer

from actors.chat.finding import cascade
from actors.matching.similarity import Meaning
from memory.encoders.embedding import ShippedEmbedder
from memory.encoders.foreign import is_foreign
from memory.encoders.reader import FOLDER, logits, row_of
from memory.encoders.transformer import Transformer
from tools.build_pretrained import build, published
from tools.reader import stages
from tools.reader.network import Lesson, Network, fine_tune, importance, prune

BASE = ("deepset/roberta-base-squad2", "adc3b06f79f797d1c575d5479d6f5efe54a9e3b4")
KEPT = 0.5  # of its layers' weights
SAMPLE = 200  # questions by which it is pruned


def lesson(example: stages.Example, tokenizer: Tokenizer) -> Lesson:
    """The places that the stages before take for the answer, and the right one where they missed it."""
    ranking, right = example.ranking, example.right
    read = cascade.contenders(ranking)
    if any(right) and not any(right[at] for at in read):
        read = [*read[: max(1, len(read) - 1)], right.index(True)]
    row = row_of(ranking.question, cascade.as_read(ranking, sorted(read)), tokenizer)
    return Lesson(row, [*(right[at] for at in sorted(read)), not any(right)])


def _teaches(example: stages.Example) -> bool:
    easy = example.notes == "others" and example.ranking.likely.max() < 0.15
    best = example.ranking.places[example.ranking.order[0]].sentence
    return not (easy or example.style in stages.HELD_OUT or best.foreign or is_foreign(example.ranking.question))


def first_lessons(found: Sequence[stages.Example], teacher: Transformer) -> list[Lesson]:
    some = [lesson(each, teacher.tokenizer) for each in filter(_teaches, found) if each.style not in stages.OUR_STYLES]
    with ThreadPoolExecutor(os.cpu_count()) as threads:
        return list(threads.map(lambda each: each._replace(taught=logits(teacher, each.row)), some))


def further_lessons(found: Sequence[stages.Example], tokenizer: Tokenizer) -> list[Lesson]:
    """What a twin would read; and the plain questions again, which else it learns to doubt."""
    return [
        lesson(each, tokenizer)
        for each in filter(_teaches, found)
        if each.style.startswith("plain") or (each.style in stages.OUR_STYLES and cascade.worth_reading(each.ranking))
    ]


def make_reader(found: Sequence[stages.Example]) -> None:
    base = published(*BASE)
    with TemporaryDirectory() as folder:
        build(base, Path(folder))
        teacher = Transformer(Path(folder))
    network, taught = Network(base.tensors), first_lessons(found, teacher)
    sample = random.Random(1).sample(taught, SAMPLE)
    prune(network, importance(network, sample), [each.row for each in sample], KEPT)
    fine_tune(network, taught)
    fine_tune(network, further_lessons(found, teacher.tokenizer))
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
