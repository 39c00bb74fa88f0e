"""Cut a text into sentences, each with the label or heading that it stands under."""

import re
from collections.abc import Iterator
from copy import replace
from typing import NamedTuple

from ingestion.extraction.spans import flatten
from ingestion.parsers.blocks import Block, BlockKind, split_blocks
from offline.extraction.fields import FormField, find_field, is_field
from offline.extraction.predicates import BUSY, DISLIKE, FREE, LIKE, SKILLED, is_lead_in
from offline.extraction.sentences import read_sentence
from offline.extraction.unread import blank_quoted, blank_spans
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
from parley.profile.extraction import SourceText
from parley.text.quotation import FIRST_PERSON
from parley.text.sentences import split_sentences
from parley.text.words import split_words

_NOT_ASSERTED = re.compile(
    r'"(?=[^"]{0,600}\b(?:I|[Mm]y)\b)[^"]{1,600}(?<! )"|~~[^~]{1,600}~~|https?://\S+|(?<!\S)\(\d\)'
    r"|(?<!\w)'I\b(?:[^'\n]|\b'\b){1,600}'|%%[^%]{1,2000}%%"
)
_CHECKBOX = re.compile(r"\[[ xX✓]?\]|\([ xX]\)|[☐☑☒]")
_NEXT_LABEL = re.compile(r"[,;|] (?P<label>[\w ]{1,30}): ")
_RETRACTIONS = ("just kidding", "only joking", "jk", "kidding", "not", "said no one ever", "yeah right", "as if")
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
        label: What stands before it on its line. It is a part of what is said.
        heading: The title of its section.
    """

    start: int
    end: int
    text: str
    label: str = ""
    heading: str = ""


def split_segments(source: SourceText) -> Iterator[LayoutSegment]:
    """Split a source's `own_text` into sentences and form fields, without quotations, code, tables and checkboxes."""
    text = source.own_text
    whole = flatten(blank_quoted(source) if source.quoted else text)
    flat = blank_spans(whole, (match.span() for match in _NOT_ASSERTED.finditer(whole)))

    heading = ""
    blocks = split_blocks(text)
    for block in blocks:
        line = flat[block.start : block.end].strip()
        if block.kind in (BlockKind.QUOTE, BlockKind.CODE, BlockKind.ROW) or _CHECKBOX.search(
            flat, block.line, block.end
        ):
            continue

        if len(blocks) > 1 and (block.kind is BlockKind.HEADING or line.endswith(":") or is_field(line)):
            title = line.strip(": ")[-_MAX_LABEL_CHARS:]
            heading = heading if title.lower() in SEVERITIES else title
            if title.startswith(("I ", "I'")):
                yield LayoutSegment(block.start, block.end, title)
        else:
            yield from _split_sentences(flat, block, heading)
            if flat.startswith(("\n\n", "\r\n\r\n"), block.end) and not flat.startswith(("-", "•"), block.end + 2):
                heading = ""


def skips_words(sentence: str) -> bool:
    """Return whether a sentence has more than its segment: a quotation, a link, struck words, or an overlong end."""
    return len(sentence) > _MAX_SENTENCE_CHARS or _NOT_ASSERTED.search(flatten(sentence)) is not None


def _split_fields(flat: str, start: int, end: int) -> Iterator[tuple[int, int]]:
    """Yield the range of each field in a line such as "Likes: jazz; allergies: nuts", or else the whole range."""
    if is_field(flat[start:end].partition(": ")[0][:_MAX_LABEL_CHARS]):
        for match in _NEXT_LABEL.finditer(flat, start, end):
            if is_field(match["label"]):
                yield start, match.start()
                start = match.start("label")
    yield start, end


def _split_sentences(flat: str, block: Block, heading: str) -> Iterator[LayoutSegment]:
    """Yield a block's sentences with their labels, except for those that are taken back as a joke.

    An unknown label ends the block, because it may name a speaker or introduce an example.
    """
    sentences = split_sentences(flat, block.start, block.end)
    spans = [span for sentence in sentences for span in _split_fields(flat, *sentence)]
    texts = [" ".join(flat[start:end][:_MAX_SENTENCE_CHARS].split()) for start, end in spans]

    for index, ((start, end), text) in enumerate(zip(spans, texts, strict=True)):
        label, colon, value = text.partition(": ")
        if not colon or len(label) > _MAX_LABEL_CHARS:
            label = ""
            value = text
        elif label.lower() in SEVERITIES or is_lead_in(label):
            label = ""

        following = " ".join(texts[index + 1 : index + 2])
        if " ".join(split_words(following)) not in _RETRACTIONS and not text.endswith(" /s"):
            yield LayoutSegment(start, end, value, label, heading)
        if label and not (is_field(label) or FIRST_PERSON.search(label)):
            return
        heading = text if is_field(text) else ""  # "Any allergies? Nuts."
