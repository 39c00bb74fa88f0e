# ruff: noqa: E501, RUF001  long patterns with typographic punctuation
"""Parse plain text and Markdown into blocks, such as headings, list items and paragraphs.

All results are character offsets into the unchanged text.
"""

import re
from collections.abc import Iterator, Sequence
from copy import replace
from enum import StrEnum
from functools import lru_cache

from parley.records import Value
from parley.text.locale import join_locales, join_month_prefixes, load_locales


class BlockKind(StrEnum):
    """The structural role of a block of text."""

    HEADING = "heading"
    ITEM = "item"  # of a list
    ENTRY = "entry"  # "Key: value"
    ROW = "row"  # of a table
    PARAGRAPH = "paragraph"
    QUOTE = "quote"  # "> ..."
    CODE = "code"


class Block(Value):
    """A structural unit at characters [start, end), without markers and surrounding white space.

    Attributes:
        line: The offset of its first line, including the marker.
        level: A heading's depth from 1, or an item's indent in spaces. An item that heads a nested list has its indent
            plus `NESTED_HEADING_LEVEL`.
    """

    kind: BlockKind
    start: int
    end: int
    line: int
    level: int = 0

    def as_heading(self, level: int) -> Block:
        """Return a heading of this depth over the same characters."""
        return Block(kind=BlockKind.HEADING, start=self.start, end=self.end, line=self.line, level=level)


FENCE = re.compile(r"^\s*(?:```|~~~)")
RULE = re.compile(r"^\s*(?:[-*_=~]\s*){3,}$")
UNDERLINE = re.compile(r"^\s*(?:={3,}|-{3,})\s*$")
HASHES = re.compile(r"^\s*(#{1,6})\s+")
ITEM = re.compile(
    r"^(\s*)(?:[-*+•‣◦·▪●○–—»→]|\d{1,2}[.)](?! *"
    + join_month_prefixes(load_locales())
    + r"[a-zä]{0,6}\.? *(?:\d{2,4}\b|[,(:;|–-]|$))|\(?[a-z]\)|[oO](?=\s))\s*(?:\[[ xX]?\]\s*)?(?<=[\s\]])(?=\S)"
)
QUOTE = re.compile(r"^\s*>+\s?")
ROW = re.compile(r"^\s*\|.*\|\s*$")
ENTRY = re.compile(
    r"^[\s*_\"']*(?:\[?\d[\d:., /-]*\]?[\s-]*)?[^\W\d_](?:[\w '’/&(),-]|\.(?! )|(?<=\b\w\w)\. ){0,58}[*_]*:(?=[*_]*\s+\S)"
)
LABEL_ALONE = re.compile(r"^(?!.*\b(?:wrote|schrieb)\b)[\s*_]*[^\W\d_][\w '’/&(),-]{0,58}[*_]*:[*_\s]*$")
BOLD_ALONE = re.compile(r"^\s*(\*\*|__)(?P<title>[^*_]{2,60})\1:?\s*$")
CAPITALS = re.compile(r"^\s*[^\Wa-z\d_][^a-z]{2,50}$")
CONNECTOR = re.compile(rf"(?:,|\b{join_locales(lambda locale: locale.connectors)})\s*$", re.I)
NESTED_HEADING_LEVEL = 100  # added to the indent of an item that heads a nested list
WRAP_WIDTH = 56  # a line shorter than this was probably ended on purpose
_MAX_WRAP_SLACK = 30  # and so was a line this much shorter than the next
_LOG_DATE = re.compile(
    r"[ \t]*[\[(]?(?:\d{4}[-/.]\d{1,2}[-/.]\d{1,2}|\d{1,2}\.\d{1,2}\.(?:\d\d){1,2}|\d{1,2}/\d{1,2}/\d{4})[\])]?(?:[ \t]*[:;|–—-][ \t]*|[ \t]+)(?=[^\W\d_]|[\"'„“@#(*_]|\d+ )"
)
"""The date that a line of a log begins with: "2026-08-21 I'm done with it."."""


def _is_log(text: str) -> bool:
    """Whether most lines of a text begin with a date of their own."""
    lines = [line for line in text.splitlines() if line.strip()]
    dated = sum(_LOG_DATE.match(line) is not None for line in lines)
    return dated >= 2 and dated * 2 >= len(lines)


@lru_cache(maxsize=8)  # Several readers take each text in turn.
def split_blocks(text: str) -> Sequence[Block]:
    """Split plain text or Markdown into blocks, in order. Hard-wrapped lines are joined."""
    found: list[Block] = []
    fenced = False
    lines = list(_find_lines(text))
    is_log = _is_log(text)

    for number, (start, end) in enumerate(lines):
        line = text[start:end]
        if FENCE.match(line):
            fenced = not fenced
            continue

        if fenced:
            _append_block(found, text, BlockKind.CODE, start, end, start)
        elif not line.strip(" \t\r\f\ufeff\xa0"):
            found.append(_BREAK)
        elif _is_heading_mark(text, lines, number):
            if found and found[-1] is not _BREAK:
                found[-1] = found[-1].as_heading(1)
        elif RULE.match(line):
            found.append(_BREAK)
        elif is_log and (dated := _LOG_DATE.match(line)) is not None:
            kind = BlockKind.ENTRY if ENTRY.match(line[dated.end() :]) else BlockKind.PARAGRAPH
            _append_block(found, text, kind, start + dated.end(), end, start)
        else:
            _read_line(found, text, start, end)

    return [
        _promote_to_heading(block, found, number, text) for number, block in enumerate(found) if block is not _BREAK
    ]


def _promote_to_heading(block: Block, found: list[Block], number: int, text: str) -> Block:
    """Return the block as a heading if it introduces a list, as a question or an item ending in a colon.

    Otherwise return it unchanged. `number` is its index in `found`.
    """
    below = found[number + 1] if number + 1 < len(found) else _BREAK
    words = text[block.start : block.end]
    if below is _BREAK or block.kind not in (BlockKind.ITEM, BlockKind.PARAGRAPH) or "\n" in words:
        return block

    is_question = words.endswith("?") and block.end - block.start < 100
    if block.kind is BlockKind.ITEM:
        has_sublist = below.kind is BlockKind.ITEM and below.level > block.level
        title = has_sublist and (is_question or words.endswith(":"))
        return block.as_heading(NESTED_HEADING_LEVEL + block.level) if title else block

    has_answers = below.kind in (BlockKind.ITEM, BlockKind.ENTRY) or text[below.start : below.start + 1] in "[(☐☑☒"
    return block.as_heading(6) if is_question and has_answers else block


_DATE_COLUMN = re.compile(r"(?:(?:\w{2,3} )?\d{1,2} [^\W\d]{3}|\d{4}-\d\d-\d\d)(?: {2}|\t)")  # the date column of a log
# The start of a diary's next entry.
_DAY_FIRST = re.compile(rf"\d{{1,2}}\.? {join_month_prefixes(load_locales())}[^\W\d]*(?: \d{{4}})?[.:] ")
_BREAK = Block(kind=BlockKind.PARAGRAPH, start=-1, end=-1, line=-1)


def _is_heading_mark(text: str, lines: list[tuple[int, int]], number: int) -> bool:
    """Return whether the line with this index is a row of === or --- that makes the short line above a heading."""
    if number == 0 or not UNDERLINE.match(text[slice(*lines[number])]):
        return False
    above = text[slice(*lines[number - 1])]
    alone = number == 1 or not text[slice(*lines[number - 2])].strip()
    return bool(above.strip()) and alone and len(above) < 90 and not ITEM.match(above)


def _read_line(found: list[Block], text: str, start: int, end: int) -> None:
    """Add the line at [start, end) to `found`: as a block of its kind, or as the continuation of the last one."""
    line = text[start:end].replace("\ufeff", " ")

    if mark := HASHES.match(line):
        _append_block(found, text, BlockKind.HEADING, start + mark.end(), end, start, len(mark[1]))
    elif mark := QUOTE.match(line):
        _append_block(found, text, BlockKind.QUOTE, start + mark.end(), end, start)
    elif ROW.match(line):
        _append_block(found, text, BlockKind.ROW, start, end, start)
    elif BOLD_ALONE.match(line) or LABEL_ALONE.match(line) or _is_in_capitals(line):
        _append_block(found, text, BlockKind.HEADING, start, end, start, 6)
    elif (mark := ITEM.match(line)) and not _is_continuation(found, text, line):
        _append_block(found, text, BlockKind.ITEM, start + mark.end(), end, start, len(mark[1].expandtabs(4)))
    elif ENTRY.match(line):
        _append_block(found, text, BlockKind.ENTRY, start, end, start)
    elif _is_continuation(found, text, line):
        found[-1] = replace(found[-1], end=start + len(line.rstrip()))
    else:
        _append_block(found, text, BlockKind.PARAGRAPH, start, end, start)


def _is_in_capitals(line: str) -> bool:
    """Return whether a line is like "TRAVEL PLANS". Scripts without letter case never are."""
    return CAPITALS.match(line) is not None and line.replace("ß", "SS").isupper()


def _is_continuation(found: list[Block], text: str, line: str) -> bool:
    """Return whether a line continues a hard-wrapped previous line."""
    if not found or found[-1] is _BREAK or found[-1].kind in (BlockKind.HEADING, BlockKind.ROW, BlockKind.QUOTE):
        return False
    if ITEM.match(line) and not line.lstrip().startswith(("–", "—", "-")):
        return False

    before = text[max(found[-1].line, text.rfind("\n", found[-1].line, found[-1].end) + 1) : found[-1].end]
    if ITEM.match(line) or _DATE_COLUMN.match(line) or (before.endswith((".", "!", "?")) and _DAY_FIRST.match(line)):
        return False

    stripped = line.strip()
    answered = "? " in before and not CONNECTOR.search(before)
    if (found[-1].kind is BlockKind.ENTRY or answered) and stripped[:1].isupper() and "? " in stripped:
        return False  # the next question of a form

    if CONNECTOR.search(before):
        return True
    if found[-1].kind is BlockKind.ITEM and line[:1] in " \t":
        return True
    if len(before) + _MAX_WRAP_SLACK < len(stripped):
        return False
    if stripped[:1].islower() and not re.match(r"i\b", stripped):
        return len(before) > 30
    return len(before.rstrip()) >= WRAP_WIDTH


def _append_block(
    found: list[Block], text: str, kind: BlockKind, start: int, end: int, line: int, level: int = 0
) -> None:
    """Append a block for [start, end) to `found`, without its surrounding white space, unless it is blank.

    `line` is the offset at which its line starts, and `level` a heading's depth or an item's indent.
    """
    while start < end and (text[start].isspace() or text[start] == "\ufeff"):
        start += 1
    while end > start and text[end - 1].isspace():
        end -= 1
    if start < end:
        found.append(Block(kind=kind, start=start, end=end, line=line, level=level))


def _find_lines(text: str) -> Iterator[tuple[int, int]]:
    """Yield the [start, end) offsets of each line, including its line feed or form feed."""
    position = 0
    for line in re.split(r"(?<=\n)|(?<=\f)", text):
        yield position, position + len(line)
        position += len(line)
