"""Trains the taggers of wishes: which words of a sentence name what its writer wants, refuses, can, or is.

    python -m tools.train_statements --cache FOLDER

It writes the gate, the tagger of other languages and that of English: two hours on two cores.
The sentences are ours (tools/preference_sentences, one example a line):

    # style: group chat
    what should I bring? ||| idk but I can't get enough of {like|spicy ramen}

Whole styles are kept out for measuring, in scenarios/benchmarks/preferences/sets. Each epoch
reads the sentences as other people might have written them: other objects of the same kind in the same frames, other
names, without capitals, apostrophes or the final mark. The owner of a text is written as `@me` where a text speaks
of them by name (ingestion/statements/tagger.py does the same). The environment: the head of tools/encoders/training.py.
"""

import argparse
import random
import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import numpy as np
import torch

from ingestion.statements.grammar.english import plain
from ingestion.statements.spans import LABELS
from ingestion.statements.tagger import BEFORE, ENGLISH, GATE, MODEL, MULTILINGUAL, NEEDY, OWNER, RUN, SEPARATOR
from ingestion.tagging.gate import buckets
from memory.encoders.foreign import is_foreign
from scenarios.benchmarks.preferences.marked_sentences import Line, read_lines
from tools.build_pretrained import Checkpoint, build
from tools.encoders import fine_tuning, gate
from tools.encoders.stories import Stories, in_runs
from tools.encoders.training import Example

FOLDER = Path(__file__).parent / "preference_sentences"
WHOLE = "documents_*.txt"
"""Whole documents, in which half says nothing, as in people's files. Their writers marked no relations."""
_CARRIED = 0.15  # of the English lines, what an epoch of the multilingual tagger reads
STORIES = 1_200  # lines an epoch that stories.grammar makes; with 5,000 any scrap became a wish
NAMES = (
    "Mia", "Tom", "Sam", "Priya", "Lena", "Jonas", "Ben", "Carla", "Diego", "Emeka", "Farah", "Greta", "Hugo",
    "Ines", "Jakob", "Kira", "Liam", "Maya", "Nils", "Olga", "Pablo", "Rosa", "Sven", "Tariq", "Uma", "Vera",
    "Wiebke", "Yara", "Zoe", "Anton", "Bea", "Clara", "Dennis", "Ella", "Finn", "Hannah", "Igor", "Julia", "Karl",
    "Lotte", "Noah",
)  # fmt: skip
BIO = "third-person bio about the owner"
NO_NAMES = (
    "In", "As", "Her", "His", "She", "He", "The", "Once", "An", "Er", "Sie", "Ihr", "Ihre", "Sein", "Seine",
    "Der", "Die", "Das", "Von", "Als", "Zu", "Im", "Oft", "Ob",
)  # fmt: skip
"""With which a bio's sentence may begin."""
_NAME = re.compile(r"(?:[A-Z]\w+ )?([A-Z]\w+)(?='s | [a-z])")
_FULL_NAME = re.compile(r"[A-Z]\w+ [A-Z]\w+(?= [a-z])")  # a single word with a capital may be any German noun
_UNABLE = re.compile(r"can'?t|cannot|never|experience|beginner|new to|no (?:good|head|sense)|\w (?:at|with) ")
_HE_SHE = re.compile(r"\b(?:[Hh]e|[Ss]he)\b|^(?:Her|His)\b")
_ER_SIE = re.compile(r"\b(?:[Ee]r|[Ss]ie)\b")


def kind_of(words: str) -> str:
    """What an object looks like, so that it is only put where such a one stood."""
    first = words.split()[0]
    shape = "the" if first.lower() in ("the", "a", "an", "my") else "ing" if first.lower().endswith("ing") else "noun"
    number = "s" if words.endswith("s") else ""
    return f"{shape}{number}"


class Variations:
    """The same lines as other people might have written them, anew in each epoch."""

    def __init__(self, lines: Sequence[Line], whole: Sequence[Line], fresh: Sequence[Line], seed: int, share: float):
        self._stories = Stories(FOLDER / "stories.grammar", lines)
        self._lines, self._share, self._fresh = lines, share, fresh
        self._seed, self._whole = seed, whole
        self._objects: dict[tuple[bool, str, str], list[str]] = defaultdict(list)
        self._befores = [line.text for line in lines]
        for line in (each for each in (*lines, *whole, *fresh) if each.is_german or not is_foreign(each.text)):
            for start, end, kind in line.spans:
                words = line.text[start:end]
                self._objects[line.is_german, kind, kind_of(words)].append(words)

    def english(self, number: int) -> list[Example]:
        """All `fresh` lines, a `share` of the single ones and of those of other `whole` documents, and stories."""
        chance = random.Random(self._seed * 1_000 + number)
        some = chance.sample(self._lines, round(self._share * len(self._lines)))
        lines = [self._varied(line, chance) for line in some]
        lines += [otherwise_written(self._stories.told(chance), chance) for _ in range(STORIES)]
        known = chance.sample(self._whole, round(self._share * len(self._whole)))
        fresh = [self._varied(line, chance) for line in (*known, *self._fresh)]
        return [*english_runs(lines, chance), *map(partly_marked, english_runs(fresh, chance))]

    def foreign(self, number: int) -> list[Example]:
        """All lines that are not English, and a `share` of those that are: what is learned carries over."""
        chance = random.Random(self._seed * 1_000 + number)

        def runs(lines: Sequence[Line]) -> Iterator[Example]:
            taught = (
                line for line in lines if is_foreign(line.text) or line.is_german or chance.random() < self._share
            )
            return map(as_example, in_runs([self._varied(line, chance) for line in taught], RUN, chance))

        return [*runs(self._lines), *map(partly_marked, runs(self._whole))]

    def _varied(self, line: Line, chance: random.Random) -> Line:
        line = owned(line, chance)
        if chance.random() < 0.15 and (line.is_german or not is_foreign(line.text)):
            line = self._other_objects(line, chance)
        if chance.random() < 0.4:
            line = other_names(line, chance)
        if not line.before and len(line.text) < NEEDY and chance.random() < 0.08:
            line = Line(line.style, chance.choice(self._befores), line.text, line.spans)
        return otherwise_written(line, chance)

    def _other_objects(self, line: Line, chance: random.Random) -> Line:
        swaps: list[tuple[int, int, str]] = []
        for start, end, kind in line.spans:
            words = line.text[start:end]
            pool = self._objects[line.is_german, kind, kind_of(words)]
            swaps.append((start, end, chance.choice(pool) if chance.random() < 0.7 else words))
        return swapped(line, swaps)


def swapped(line: Line, swaps: Sequence[tuple[int, int, str]]) -> Line:
    """The line with other words in some places; a swap covers a span wholly or lies outside of all."""
    text, at = "", 0
    moved: dict[tuple[int, int], tuple[int, int]] = {}
    for start, end, words in sorted(swaps):
        text += line.text[at:start]
        moved[start, end] = (len(text), len(text) + len(words))
        text += words
        at = end
    text += line.text[at:]

    def place(old: int) -> int:
        shift = sum((new[1] - new[0]) - (end - start) for (start, end), new in moved.items() if end <= old)
        return old + shift

    spans = tuple((*moved.get((start, end), (place(start), place(end))), kind) for start, end, kind in line.spans)
    return Line(line.style, line.before, text, spans)


def outside(line: Line, start: int, end: int) -> bool:
    return all(end <= first or last <= start for first, last, _ in line.spans)


def other_names(line: Line, chance: random.Random) -> Line:
    known = set(NAMES)
    found = [m for m in re.finditer(r"\b[A-Z][a-z]+\b", line.text) if m.group() in known]
    return swapped(
        line, [(m.start(), m.end(), chance.choice(NAMES)) for m in found if outside(line, m.start(), m.end())]
    )


def owned(line: Line, chance: random.Random) -> Line:
    """A bio's owner as `@me`, as the reader writes the owner's name; not always in lines that say nothing."""
    if not line.style.endswith(BIO) or (not line.spans and chance.random() < 0.5):
        return line
    swaps: list[tuple[int, int, str]] = []
    first = (_FULL_NAME if line.is_german else _NAME).match(line.text)
    if line.spans and first and first.group().split()[0] not in NO_NAMES:
        swaps.append((first.start(), first.end(), OWNER))
    swaps += [
        (found.start(), found.end(), OWNER + ("'s" if found.group() in ("Her", "His") else ""))
        for found in (_ER_SIE if line.is_german else _HE_SHE).finditer(line.text)
    ]
    return swapped(line, [swap for swap in swaps if outside(line, swap[0], swap[1])])


def otherwise_written(line: Line, chance: random.Random) -> Line:
    text = line.text
    if chance.random() < 0.15:
        text = text.lower() if len(text.lower()) == len(text) else text
    if chance.random() < 0.2 and text[-1:] in ".!" and outside(line, len(text) - 1, len(text)):
        text = text[:-1]
    line = Line(line.style, line.before, text, line.spans)
    if chance.random() < 0.1:
        marks = [m for m in re.finditer("['\u2019]", text) if outside(line, m.start(), m.end())]
        line = swapped(line, [(m.start(), m.end(), "") for m in marks])
    return line


def as_example(line: Line) -> Example:
    before = line.before[-BEFORE:]
    lead = f"{before} {SEPARATOR} " if before else f"{SEPARATOR} "
    spans = tuple((start + len(lead), end + len(lead), kind) for start, end, kind in line.spans)
    return Example(plain(lead + line.text), spans)


def english_runs(lines: Sequence[Line], chance: random.Random) -> list[Example]:
    return [as_example(run) for run in in_runs([line for line in lines if not is_foreign(line.text)], RUN, chance)]


def partly_marked(example: Example) -> Example:
    """The writers of whole documents marked no relations, and a lack of skill as a fact."""
    lacks = [span for span in example.spans if span[2] == "fact" and _UNABLE.search(example.text, *span[:2])]
    unsure = tuple((start, end, frozenset({"unskilled"})) for start, end, _ in lacks)
    return Example(example.text, tuple(sorted({*example.spans} - {*lacks})), frozenset({"relation"}), unsure)


def with_stories(lines: Sequence[Line], chance: random.Random) -> list[Line]:
    stories = Stories(FOLDER / "stories.grammar", lines)
    return [*lines, *(stories.told(chance) for _ in range(2 * STORIES))]


def train_gate(lines: Sequence[Line], whole: Sequence[Line], given: argparse.Namespace) -> None:
    chance = random.Random(given.seed)
    every = [owned(line, chance) for line in (*with_stories(lines, chance), *whole)]
    examples = ((buckets(line.text), bool(line.spans)) for line in every)
    np.save(given.into / GATE, gate.fitted(examples, chance).astype(np.float16))


def train_multilingual(lines: Sequence[Line], whole: Sequence[Line], given: argparse.Namespace) -> None:
    _fine_tune(
        MULTILINGUAL, fine_tuning.multilingual, Variations(lines, whole, [], given.seed, _CARRIED).foreign, given
    )


def train_english(lines: Sequence[Line], whole: Sequence[Line], given: argparse.Namespace) -> None:
    fresh = read_lines(given.sentences, files=given.fresh)
    new = set(fresh)
    lines = [line for line in lines if not is_foreign(line.text)]
    variations = Variations(lines, [line for line in whole if line not in new], fresh, given.seed, given.share)
    _fine_tune(ENGLISH, fine_tuning.english, variations.english, given)


def _fine_tune(
    name: str,
    untrained: Callable[[int], Checkpoint],
    examples: Callable[[int], Sequence[Example]],
    given: argparse.Namespace,
) -> None:
    torch.manual_seed(given.seed)
    model = untrained(len(LABELS))
    start = fine_tuning.resumed(model, given.start) if given.start else model
    trained = fine_tuning.train(
        start, lambda epoch, tokenizer: fine_tuning.tagged(examples(epoch), LABELS, tokenizer), given.epochs, given.rate
    )
    np.savez(given.cache / f"{name}.npz", **trained.tensors)
    build(trained, given.into / name)


PARTS = {"gate": train_gate, "multilingual": train_multilingual, "english": train_english}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--cache", type=Path, required=True, help="a folder for the weights in full")
    parser.add_argument("--into", type=Path, default=MODEL)
    parser.add_argument("--sentences", type=Path, default=FOLDER)
    parser.add_argument("--only", nargs="+", choices=PARTS, default=list(PARTS))
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--start", type=Path, help="go on from the weights that an earlier run left in the cache")
    parser.add_argument("--epochs", type=int, default=4)
    parser.add_argument("--rate", type=float, default=2e-4, help="the top layer's learning rate")
    parser.add_argument("--share", type=float, default=1.0, help="English: of the other lines, what an epoch reads")
    parser.add_argument("--fresh", default=WHOLE, help="English: the documents that every epoch reads, as a pattern")
    given = parser.parse_args()
    torch.set_flush_denormal(True)
    for folder in (given.into, given.cache):
        folder.mkdir(parents=True, exist_ok=True)
    whole = read_lines(given.sentences, files=WHOLE)
    known = set(whole)
    lines = [line for line in read_lines(given.sentences) if line not in known]
    for part in given.only:
        print(f"{part}: {len(lines)} single lines, {len(whole)} of whole documents", flush=True)
        PARTS[part](lines, whole, given)


if __name__ == "__main__":
    main()
