"""Trains the tagger of wishes: which words of a sentence name what its writer wants, refuses, can, or is.

    OMP_NUM_THREADS=1 taskset -c 1 python -m tools.train_statements --held-out --into ingestion/tagging/statement_model

The sentences are ours (tools/preference_sentences, one example a line):

    # style: group chat
    what should I bring? ||| idk but I can't get enough of {like|spicy ramen}

About a tenth of them, by whole styles, is kept back with `--held-out` and tells how a style is read that was never
seen; what is shipped was trained so (eight epochs of two minutes on a core that others used too). Each epoch
reads the sentences as other people might have written them: other objects of the same kind in the same frames, other
names, without capitals, apostrophes or the final mark. The owner of a text is written as `@me` where a text speaks
of them by name (ingestion/statements/tagger.py does the same). The environment: the head of tools/encoders/training.py.
"""

import argparse
import random
import re
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path

from ingestion.statements.tagger import BEFORE, NEEDY, OWNER, RUN, SEPARATOR
from ingestion.tagging.sequence_tagger import Tagger
from scenarios.benchmarks.preferences.marked_sentences import TYPES, Line, read_lines
from tools.encoders.files import Provenance, export, shipped
from tools.encoders.stories import Stories, in_runs
from tools.encoders.training import Example, Recipe, Trained, bio, train

FOLDER = Path(__file__).parent / "preference_sentences"
HELD_OUT = frozenset(
    {
        "diary", "planning an offsite", "food", "German minutes of a club", "formal English handover note",
        "German mail, planning a trip or a party", "formal English minutes", "splitting tasks",
    }
)  # fmt: skip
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
_HE_SHE = re.compile(r"\b(?:[Hh]e|[Ss]he)\b|^(?:Her|His)\b")
_ER_SIE = re.compile(r"\b(?:[Ee]r|[Ss]ie)\b")


def kind_of(words: str) -> str:
    """What an object looks like, so that it is only put where such a one stood."""
    first = words.split()[0]
    shape = "the" if first.lower() in ("the", "a", "an", "my") else "ing" if first.lower().endswith("ing") else "noun"
    number = "s" if words.endswith("s") else ""
    return f"{shape}{number}"


class Variations:
    """The same lines as other people might have written them.

    An epoch has all `fresh` lines, a `share` of the others (more of those that say nothing), and `stories`.
    """

    def __init__(self, lines: Sequence[Line], seed: int, share: float, fresh: Sequence[Line], stories: int) -> None:
        self._lines, self._share, self._fresh = lines, share, frozenset(fresh)
        self._told = stories
        self._stories = Stories(FOLDER / "stories.grammar", lines)
        self._seed = seed
        self._objects: dict[tuple[bool, str, str], list[str]] = defaultdict(list)
        self._befores = [line.text for line in lines]
        for line in lines:
            for start, end, kind in line.spans:
                words = line.text[start:end]
                self._objects[line.is_german, kind, kind_of(words)].append(words)

    def epoch(self, number: int) -> list[Example]:
        chance = random.Random(self._seed * 1_000 + number)
        lines = [
            self._varied(line, chance)
            for line in self._lines
            if line in self._fresh or chance.random() < self._share * (1 if line.spans else 1.25)
        ]
        lines += [otherwise_written(self._stories.told(chance), chance) for _ in range(self._told)]
        return [as_example(line, chance) for line in in_runs(lines, RUN, chance)]

    def _varied(self, line: Line, chance: random.Random) -> Line:
        line = owned(line, chance)
        if chance.random() < 0.25:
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


def as_example(line: Line, chance: random.Random) -> Example:
    before = line.before[-BEFORE:]
    lead = f"{before} {SEPARATOR} " if before else f"{SEPARATOR} "
    spans = tuple((start + len(lead), end + len(lead), kind) for start, end, kind in line.spans)
    return Example(lead + line.text, spans)


def measure(tagger: Tagger, lines: Sequence[Line], least: float) -> tuple[float, float]:
    """Precision and recall of tags of at least that score: the type is right and the words overlap."""
    chance = random.Random(0)
    right = found = wanted = 0
    examples = [as_example(owned(line, chance), chance) for line in lines]
    for example, tags in zip(examples, tagger.tag([each.text for each in examples]), strict=True):
        inside = [tag for tag in tags if tag.score >= least and tag.start >= example.text.index(SEPARATOR)]
        found += len(inside)
        wanted += len(example.spans)
        right += sum(
            any(kind == tag.label and start < tag.end and tag.start < end for start, end, kind in example.spans)
            for tag in inside
        )
    return right / max(1, found), right / max(1, wanted)


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--into", type=Path, default=Path("ingestion/tagging/statement_model"))
    parser.add_argument("--sentences", type=Path, default=FOLDER)
    parser.add_argument("--epochs", type=int, default=8)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--start", type=Path, help="train this folder's weights further")
    parser.add_argument("--held-out", action="store_true", help="keep some styles back and print how they are read")
    parser.add_argument("--share", type=float, default=1.0, help="of the lines that an epoch reads")
    parser.add_argument("--fresh", help="files that every epoch reads whole, as a pattern: 'running_*'")
    parser.add_argument("--stories", type=int, default=5_000, help="lines an epoch that stories.grammar makes")
    parser.add_argument("--frozen", type=int, default=0, help="lowest layers that stay as they are")
    return parser.parse_args()


def main() -> None:
    given = arguments()
    lines = read_lines(given.sentences)
    kept = [line for line in lines if not (given.held_out and line.style in HELD_OUT)]
    back = [line for line in lines if given.held_out and line.style in HELD_OUT]
    print(f"{len(lines)} lines, {len(back)} held out, {sum(not line.spans for line in kept)} say nothing", flush=True)

    def report(trained: Trained, epoch: int) -> None:
        if back and (epoch % 2 == 1 or epoch == given.epochs - 1):
            export(trained, given.into, Provenance("wishes"))
            tagger = Tagger(given.into)
            for least in (0.0, 0.5, 0.7, 0.9):
                precision, recall = measure(tagger, back, least)
                print(f"  epoch {epoch} score >= {least}: precision {precision:.3f} recall {recall:.3f}", flush=True)

    recipe = Recipe(
        epochs=given.epochs,
        pieces=768,
        rate=1.5e-4,
        head_rate=8e-4,
        average=0.995,
        masked_names=0.06,
        seed=given.seed,
        frozen_layers=given.frozen,
    )
    start = shipped(given.start) if given.start else None
    fresh = read_lines(given.sentences, files=given.fresh) if given.fresh else []
    trained = train(
        Variations(kept, given.seed, given.share, fresh, given.stories).epoch, bio(TYPES), recipe, report, start
    )
    origin = ("tools/preference_sentences: sentences written for this, ours",)
    export(trained, given.into, Provenance("wishes", origin, {"sentences": float(len(kept))}))


if __name__ == "__main__":
    main()
