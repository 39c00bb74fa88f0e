"""Cut a text into the author's own sentences, each with the label or heading that it stands under."""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from ingestion.extraction.attribution import find_foreign_spans, refers_to_author
from ingestion.extraction.fields import FormField, find_field, is_field
from ingestion.extraction.spans import blank_spans, flatten
from ingestion.parsers.blocks import Block, BlockKind, split_blocks
from ingestion.speakers.labels import is_about_others, is_field_name, is_person_name, read_inline_name
from offline.extraction.predicates import BUSY, DISLIKE, FREE, LIKE, SKILLED, is_lead_in
from offline.extraction.sentences import read_sentence
from offline.extraction.values import (
    SEVERITIES,
    ExtractionContext,
    Finding,
    Reader,
    Reading,
    join_readings,
    read_allergies,
    read_budget,
    read_capacity,
    read_conditions,
    read_excluded_foods,
    read_limits,
)
from parley.profile.extraction import Author, SourceText
from parley.text.sentences import split_sentences
from parley.text.words import split_words

_NOT_ASSERTED = re.compile(
    r'"(?=[^"]{0,600}\b(?:I|[Mm]y)\b)[^"]{1,600}(?<! )"|~~[^~]{1,600}~~|https?://\S+|(?<!\S)\(\d\)'
)
_TRAILING_CHECKBOX = re.compile(r"(?P<label>[^:?☐☑☒\n]{1,200})[:? ]*(?:(?P<checked>[☑☒])|☐)")
_CHECKBOX = re.compile(r"(?:(?P<checked>\[[xX✓]\]|\([xX]\)|[☑☒✅])|\[ ?\]|\( \)|☐) *(?P<label>[^\[(☐☑☒✅\n]+)")
_NEXT_LABEL = re.compile(r"[,;|] (?P<label>[\w ]{1,30}): ")
_RETRACTIONS = ("just kidding", "only joking", "jk", "kidding", "not", "said no one ever", "yeah right", "as if")
_NOT_STATEMENTS = frozenset(
    {"translate", "example", "quote", "imagine", "pretend", "write", "say", "repeat", "subject"}
)
_SUBJECT_FIELDS = ("name", "full name", "child's name", "guest name")
_MAX_SENTENCE_CHARS = 1_000
_MAX_LABEL_CHARS = 80


def _read_restriction(text: str, context: ExtractionContext) -> list[Finding]:
    """Read a short answer on a form as a diet, allergy or access need: "vegan", "nut allergy" or "no pork"."""
    reading = read_sentence(text, replace(context, is_description=True))
    return read_conditions(text, context) or (list(reading.findings) if reading.is_whole else [])


def _read_allergy(text: str, context: ExtractionContext) -> list[Finding]:
    """Read an answer in a field for allergies: a restriction such as "vegan", or else a list of allergens."""
    return _read_restriction(text, context) or read_allergies(text, context)


_READERS: dict[FormField, Reader] = {
    "allergies": _read_allergy,
    "diet": _read_restriction,
    "avoided_foods": read_excluded_foods,
    "access": read_conditions,
    "limits": read_limits,
    "budget": read_budget,
    "capacity": read_capacity,
    "unavailable": BUSY,
    "available": FREE,
    "dislikes": DISLIKE,
    "likes": LIKE,
    "skills": SKILLED,
}
_OPENINGS: dict[FormField, str] = {
    "allergies": "I am allergic to",
    "diet": "I am",
    "avoided_foods": "I do not eat",
    "access": "I need",
    "budget": "My budget is",
    "dislikes": "I dislike",
    "likes": "I like",
    "skills": "I am good at",
}
"""The words that make a field's answer a sentence."""


def read_field(label: str, text: str, context: ExtractionContext) -> Reading:
    """Read a field's `text`: a sentence, a list, or an answer with a remark. Nothing unless the label is known."""
    field = find_field(label)
    if field is None:
        return Reading()

    context = replace(context, is_description=False)  # The label says what "vegan" means after "Dislikes:".
    sentence = read_sentence(text, context)
    if sentence.is_whole:
        return sentence

    context = replace(context, clause=f"{label} {text}", is_form=True)
    text = text.rstrip(".")
    answers = [text] if field in ("budget", "unavailable", "available") else re.split("[,;] (?:and )?", text)
    if findings := join_readings([_READERS[field](answer, context) for answer in answers]):
        return Reading(findings, is_whole=True)

    completed = read_sentence(f"{_OPENINGS[field]} {text}", context) if field in _OPENINGS else Reading()
    return completed if completed.findings else sentence


class LayoutSegment(NamedTuple):
    """A `text` to read, and the characters [start, end) to quote for it.

    Attributes:
        label: What stands before it on its line, or names its cell. It is a part of what is said.
        heading: The title of its section.
    """

    start: int
    end: int
    text: str
    label: str = ""
    heading: str = ""


def split_segments(source: SourceText, author: Author) -> Iterator[LayoutSegment]:
    """Split a text into the author's own sentences, table cells and checkbox answers, in order.

    Other people's words and sections about other people are left out.
    """
    whole = flatten(source.text)
    unasserted = (match.span() for match in _NOT_ASSERTED.finditer(whole))
    data = source.text.encode(errors="replace")
    quoted = [(len(data[:start].decode()), len(data[:end].decode())) for start, end in source.quoted]
    flat = blank_spans(whole, [*find_foreign_spans(source.text, author), *quoted, *unasserted])

    heading = ""
    is_own_section = True
    columns: list[str] = []
    parts = split_blocks(source.text)
    for block in parts:
        line = flat[block.start : block.end].strip()
        columns = (columns or _split_cells(line)) if block.kind is BlockKind.ROW else []
        label, colon, name = line.partition(": ")
        if colon and label.lower().endswith("name") and not heading.lower().endswith(("kin", "contact")):
            is_own_section = refers_to_author(name, author) or (is_own_section and label.lower() not in _SUBJECT_FIELDS)

        if len(parts) > 1 and _is_heading(block, line):
            title = line.strip(": ")[-_MAX_LABEL_CHARS:]
            heading = heading if title.lower() in SEVERITIES else title
            if flat.startswith("#", block.line) or not is_field(heading):
                is_own_section = not _names_another(title, author)
            if title.startswith(("I ", "I'")):
                yield LayoutSegment(block.start, block.end, title)
        elif block.kind is BlockKind.ROW:
            yield from _split_row(block, _split_cells(line), columns, author)
        elif is_own_section or "i" in split_words(line.replace("'", " ")):
            yield from _split_checkboxes(flat, block, heading) or _split_sentences(flat, block, heading, author)
            if flat.startswith(("\n\n", "\r\n\r\n"), block.end) and not flat.startswith(("-", "•"), block.end + 2):
                heading = ""


def _is_heading(block: Block, line: str) -> bool:
    """Return whether a block heads a section: by its markup, by a final colon, or as the bare name of a field."""
    is_bare_title = block.kind is BlockKind.PARAGRAPH and line.isalpha() and line.istitle() and is_field_name(line)
    return block.kind is BlockKind.HEADING or line.endswith(":") or (is_bare_title and not line.endswith("day"))


def _names_another(label: str, author: Author) -> bool:
    """Return whether a label or a heading is about a person other than the author."""
    is_own = label.startswith(("I ", "I'")) or refers_to_author(label, author)
    return not is_own and ((is_person_name(label) and not is_field_name(label)) or is_about_others(label))


def _split_cells(row: str) -> list[str]:
    """Split a Markdown table row into its trimmed cells. A very long row is cut off."""
    return [cell.strip() for cell in row[:_MAX_SENTENCE_CHARS].strip("|").split("|")]


def _split_row(block: Block, cells: list[str], columns: list[str], author: Author) -> Iterator[LayoutSegment]:
    """Yield a row's cells that are about the author: in their row or column, or in a table of labels and values."""
    for column, cell in zip(columns[1:], cells[1:], strict=False):
        if "☐" in (cells[0], cell):
            continue
        if refers_to_author(cells[0], author):
            yield LayoutSegment(block.start, block.end, cell, column)
        elif cells != columns and (refers_to_author(column, author) or _is_label_and_value(cells, columns)):
            yield LayoutSegment(block.start, block.end, cell, cells[0])


def _is_label_and_value(cells: list[str], columns: list[str]) -> bool:
    """Return whether a row has two cells, in a table that is not arranged by person."""
    if len(cells) != 2 or is_person_name(cells[0]) or is_person_name(columns[1]):
        return False
    return columns[0].lower() not in ("name", "who")


def _split_checkboxes(flat: str, block: Block, heading: str) -> list[LayoutSegment]:
    """Return a segment for each checkbox in a block. That of an unticked box has no text."""
    is_trailing = flat.endswith(tuple("☐☑☒"), 0, block.end) and flat[block.start] not in "☐☑☒"
    pattern = _TRAILING_CHECKBOX if is_trailing else _CHECKBOX
    start = block.start if is_trailing else block.line
    boxes = list(pattern.finditer(flat, start, min(block.end, start + _MAX_SENTENCE_CHARS)))
    label = flat[block.start : boxes[0].start()].strip(": ") if boxes else ""
    answers = (box["label"].strip() if box["checked"] else "" for box in boxes)
    return [LayoutSegment(block.start, block.end, answer, label, heading) for answer in answers]


def _split_fields(flat: str, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the range of each field in a line such as "Likes: jazz; allergies: nuts", or else the whole range."""
    if is_field(flat[start:end].partition(": ")[0][:_MAX_LABEL_CHARS]):
        for match in _NEXT_LABEL.finditer(flat, start, end):
            if is_field(match["label"]):
                yield start, match.start()
                start = match.start("label")
    yield start, end


def _split_sentences(flat: str, block: Block, heading: str, author: Author) -> Iterator[LayoutSegment]:
    """Yield a block's sentences with their labels, except for those that are taken back as a joke.

    A label that names somebody else, or that introduces an example, ends the block.
    """
    turn = read_inline_name(flat, block.start)
    is_speaker = turn and (refers_to_author(turn.name, author) or turn.name in ("A", "Answer"))
    sentences = split_sentences(flat, turn.end if turn and is_speaker else block.start, block.end)
    spans = [span for sentence in sentences for span in _split_fields(flat, *sentence)]
    texts = [" ".join(flat[start:end][:_MAX_SENTENCE_CHARS].split()) for start, end in spans]

    for index, ((start, end), text) in enumerate(zip(spans, texts, strict=True)):
        label, colon, value = text.partition(": ")
        if not colon or len(label) > _MAX_LABEL_CHARS:
            label = ""
            value = text
        elif not _NOT_STATEMENTS.isdisjoint(split_words(label)[:1]) or _names_another(label, author):
            return
        elif label.lower() in SEVERITIES or is_lead_in(label):
            label = ""

        following = " ".join(texts[index + 1 : index + 2])
        if " ".join(split_words(following)) not in _RETRACTIONS and not text.endswith(" /s"):
            yield LayoutSegment(start, end, value, label, heading)
        heading = ""
