"""Running text to train the tagger of wishes on: written lines put together, and small stories made of parts.

Writers hand in one sentence at a time; people name a thing in one sentence and judge it in the next.
"""

import random
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from pathlib import Path

from scenarios.benchmarks.preferences.marked_sentences import Line, read_line

_PART = re.compile(r"<(\w+)(?::(\w*))?>")
_BEGINNING = re.compile(r"((?:^|[a-z}][.?] )(?:\{\w+\|)?)([a-z])")
_OBJECTS = {
    "like": ("thing", "ding"), "dislike": ("thing", "ding"), "refuse": ("thing", "ding"), "skill": ("craft", "kunst"),
}  # fmt: skip


class Stories:
    """A context-free grammar (its file tells the form) whose things are the objects of written `lines`."""

    def __init__(self, grammar: Path, lines: Sequence[Line]) -> None:
        self._parts: dict[str, list[str]] = defaultdict(list)
        for name, ways in re.findall(r"^(\w+) = (.+)$", grammar.read_text("utf-8"), re.MULTILINE):
            self._parts[name] += ways.split(" / ")
        for line in lines:
            for start, end, kind in line.spans:
                if kind in _OBJECTS and re.fullmatch(r"[^\W\d]+(?: [^\W\d]+){0,2}", line.text[start:end]):
                    self._parts[_OBJECTS[kind][line.is_german]].append(line.text[start:end])

    def told(self, chance: random.Random) -> Line:
        language, thing = ("German", "<ding>") if chance.random() < 0.2 else ("English", "<thing>")

        def filled(part: re.Match[str]) -> str:
            way = chance.choice(self._parts[part[1]])
            return _PART.sub(filled, way.replace("THING", f"{{{part[2]}|{thing}}}" if part[2] else thing))

        text = _PART.sub(filled, f"<{language}>")
        return read_line(_BEGINNING.sub(lambda first: first[1] + first[2].upper(), text), f"{language} story")


def in_runs(lines: Sequence[Line], longest: int, chance: random.Random) -> Iterator[Line]:
    """Every line once, many after another of their language, up to `longest` chars."""
    run: Line | None = None
    for line in sorted(lines, key=lambda line: (line.is_german, chance.random())):
        if run and not line.before and len(run.text + line.text) < longest and chance.random() < 0.55:
            lead = run.text + (" " if run.text[-1:] in ".!?" else ". ")
            moved = tuple((start + len(lead), end + len(lead), kind) for start, end, kind in line.spans)
            run = Line(run.style, run.before, lead + line.text, run.spans + moved)
            continue
        if run:
            yield run
        run = line
    if run:
        yield run
