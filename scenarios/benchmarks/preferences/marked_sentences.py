"""Sentences in which the words that name a wish are marked, one a line: to train a tagger on, or to measure a reader.

    # style: group chat
    what should I bring? ||| idk but I can't get enough of {like|spicy ramen}

Before `|||` stands what was said right before. A set whose first line begins with `FOR_MEASURING` is never trained on.
"""

import re
from dataclasses import dataclass
from pathlib import Path

from ingestion.statements.spans import KINDS

FOR_MEASURING = "# for measuring only"
MARK = re.compile(r"\{(\w+)\|([^{}]*)\}")


@dataclass(frozen=True)
class Line:
    """`spans`: (start, end, type) in characters of `text`."""

    style: str
    before: str
    text: str
    spans: tuple[tuple[int, int, str], ...]

    @property
    def is_german(self) -> bool:
        return "German" in self.style


def read_lines(folder: Path, *, to_measure: bool = False, files: str = "*.txt") -> list[Line]:
    """Every example of the folder. Raises ValueError where a line has a type that is not known.

    A set that is for measuring is refused with a ValueError too, unless it is read `to_measure`.
    """
    lines: list[Line] = []
    for file in sorted(folder.glob(files)):
        written = file.read_text("utf-8")
        if written.startswith(FOR_MEASURING) and not to_measure:
            raise ValueError(f"{file.name} is for measuring only: give the training another folder")
        lines += _lines(written, file.stem)
    return lines


def _lines(written: str, style: str) -> list[Line]:
    lines: list[Line] = []
    for line in written.splitlines():
        if line.startswith("# style:"):
            style = line.removeprefix("# style:").strip()
        elif line.strip() and not line.startswith("# "):
            lines.append(read_line(line, style))
    return lines


def read_line(written: str, style: str) -> Line:
    before, _, marked = written.rpartition(" ||| ")
    text, spans, at = "", list[tuple[int, int, str]](), 0
    for mark in MARK.finditer(marked):
        if mark[1] not in KINDS:
            raise ValueError(f"{mark[1]!r} is no type of wish: {written!r}")
        text += marked[at : mark.start()]
        spans.append((len(text), len(text) + len(mark[2]), mark[1]))
        text += mark[2]
        at = mark.end()
    return Line(style, before, text + marked[at:], tuple(spans))
