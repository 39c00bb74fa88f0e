"""Boxes that people tick: "[x] riverside", "Mon [ ] Tue [x]", "slow ( ) steady (x)", "☑ by train"."""

import re

from ingestion.statements.grammar.availability import leaning, listed_times
from ingestion.statements.grammar.lexicon import Attitude, likes
from ingestion.statements.grammar.noted import Noted, objects, said_in
from ingestion.statements.grammar.passage import Passage
from ingestion.statements.structure.sections import FACTS, MIXED
from parley.language.temporal.phrases import begins_with_time

BOX = re.compile(r"\[(?P<square>[ xX✓✔_]?)\]|\((?P<round>[ xX✓✔]?)\)|(?P<sign>[☐☑☒])")
LONGEST = 120  # chars of what stands at a box


def is_ticked(box: re.Match[str]) -> bool:
    mark = box["square"] if box["square"] is not None else box["round"]
    return box["sign"] in ("☑", "☒") if box["sign"] else mark not in ("", " ", "_")


def ticked(line: Passage) -> list[Passage] | None:
    """What stands at each ticked box of a line, in order; None where there are no boxes."""
    boxes = list(BOX.finditer(line.flat, line.start, line.end))
    if not boxes or all(box.group() == "()" for box in boxes):
        return None
    first = not line.flat[line.start : boxes[0].start()].strip(" -*•·;+")
    found: list[Passage] = []
    for number, box in enumerate(boxes):
        if first:
            label = line.part(box.end(), boxes[number + 1].start() if number + 1 < len(boxes) else line.end)
        else:
            label = line.part(boxes[number - 1].end() if number else line.start, box.start())
        if is_ticked(box) and (bare := _bare(label)).text:
            found.append(bare)
    return found


def _bare(label: Passage) -> Passage:
    """Without space and marks around it, and up to the end of its first sentence."""
    flat, start, end = label.flat, label.start, min(label.end, label.start + LONGEST)
    end = next((first.end for first in label.part(start, end).sentences()), end)
    while start < end and not flat[start].isalnum() and flat[start] not in "€£$₹¥":
        start += 1
    while end > start and not (flat[end - 1].isalnum() or flat[end - 1] in ")€£$₹¥"):
        end -= 1
    return label.part(start, end)


def read_ticked(line: Passage, attitude: Attitude | None) -> list[Noted] | None:
    """What is ticked in a line, or in its value; None where it has no boxes, or one that belongs to no choice."""
    labels = ticked(line)
    if labels is None or (attitude in (None, MIXED) and len(BOX.findall(line.text)) < 2):
        return None
    found: list[Noted] = []
    for label in labels:
        lean = attitude.polarity if attitude is not None and attitude.polarity else 1
        if times := listed_times(label.text, lean, 0.85):
            found += said_in(label, times)
        else:
            wanted = likes(0.6) if attitude is None or attitude in (MIXED, FACTS) else attitude
            found += said_in(label, objects(label.words, wanted, whole=True))
    return found


def _offers_a_time(label: Passage) -> bool:
    begins = any(map(begins_with_time, (label.text, label.text.rpartition(": ")[2])))
    return begins or leaning(label.norm, label.language) is not None


def read_ticked_times(line: Passage, section: Attitude | None) -> list[Noted]:
    """ "[x] Saturday" is a time they have, or lack if its heading says so; "[x] book a van for Friday" is done."""
    lean = section.polarity if section is not None and section.axis == "availability" else 1
    found: list[Noted] = []
    for label in filter(_offers_a_time, ticked(line.part(line.line)) or ()):
        said = line.part(line.start, label.end)
        found += said_in(said, listed_times(label.text, lean, 0.85))
    return found
