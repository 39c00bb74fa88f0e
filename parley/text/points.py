"""Split Markdown into points of plain text, each of which can be read without the others."""

from functools import lru_cache
from itertools import zip_longest
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from parley.text.words import normalise_text, space_characters

_MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table").disable("reference")
_MAX_DEPTH = 20  # of emphasis, which the parser does not limit
_MAX_CHARS = 100_000  # of all points, each of which repeats its heading


class Point(NamedTuple):
    """A line, which is one cell, or a table's row with its `columns`. `number` is that of a list's item, as in "2."."""

    cells: tuple[str, ...]
    columns: tuple[str, ...] = ()
    heading: str = ""
    number: str = ""

    def describe(self) -> str:
        """Return it after its heading, with a row as in "Task: Hosting; Who: Ana"."""
        cells = [
            f"{column}: {cell}" if column else cell for column, cell in zip_longest(self.columns, self.cells) if cell
        ]
        return self.heading + ("; " if self.columns else " · ").join(cells)

    def drop_columns(self, *, is_task: bool) -> Point:
        """Return a row without its columns if it is a label and a sentence, or who does which task by when."""
        if len(self.cells) == 2 and self.cells[1].endswith("."):
            label, sentence = self.cells
            text = sentence if not label or sentence.startswith(f"{label} ") else f"{label}: {sentence}"
            return Point((text,), heading=self.heading)
        return self._replace(columns=()) if is_task and len(self.cells) == len(set(self.cells)) == 3 else self


def list_points(markdown: str) -> tuple[str, ...]:
    """Return each of `read_points` as a text that can be read on its own."""
    return tuple(point.describe() for point in read_points(markdown))


@lru_cache(maxsize=4096)  # A plan is derived anew for each reader.
def read_points(markdown: str) -> tuple[Point, ...]:
    """Return each line of a paragraph or a list, and each row of a table, in order.

    A heading is no point: it is put before those under it, as in "Ana: Hosting". So is the line that introduces a list
    or a table, if it is bold or ends with a colon. Markdown that is nested too deeply, or whose
    points would be far too long, is read as plain lines.
    """
    tokens = _MARKDOWN.parse(markdown)
    is_deep = any(inline.level > _MAX_DEPTH for token in tokens for inline in token.children or ())

    points = []
    heading = ""
    for block in () if is_deep else SyntaxTreeNode(tokens).children:
        if block.type == "heading":
            heading = _make_prefix(block)
        elif not _is_introduction(block):
            before = block.previous_sibling
            prefix = heading + (_make_prefix(before) if before and _is_introduction(before) else "")
            points += [point._replace(heading=prefix) for point in _read_block(block) if any(point.cells)]

    if is_deep or sum(len(point.describe()) for point in points) > _MAX_CHARS:
        points = [Point((line.strip(),)) for line in markdown.splitlines() if line.strip()]
    return tuple(points)


def find_point(markdown: str, quote: str) -> int:
    """Return the number, from 1, of the point whose line begins with a quote, or else has it. 0 unless there is one."""
    words = normalise_text(space_characters(quote))
    lines = markdown.splitlines()
    plain = [normalise_text(space_characters(line)) for line in lines]
    found = [index for index, line in enumerate(plain) if words in line]
    found = [index for index in found if plain[index].startswith(words)] or found
    if len(found) != 1 or not words.strip():
        return 0

    before = list_points("\n".join(lines[: found[0]]))
    with_line = list_points("\n".join(lines[: found[0] + 1]))
    return len(with_line) if with_line != before else 0  # A heading is no point.


def _is_introduction(block: SyntaxTreeNode) -> bool:
    """Return whether a block is one line, bold or with a final colon, that a list or a table follows."""
    following = block.next_sibling
    if block.type != "paragraph" or not following or following.type not in ("bullet_list", "ordered_list", "table"):
        return False
    text = _flatten(block)
    is_bold = any(node.type == "strong" and _flatten(node) == text for node in block.walk())
    return "\n" not in text and (is_bold or text.endswith(":"))


def _make_prefix(block: SyntaxTreeNode) -> str:
    return _flatten(block).rstrip(":.") + ": "


def _read_block(node: SyntaxTreeNode) -> list[Point]:
    """Return the lines and rows of a block, without their heading."""
    if node.type in ("paragraph", "heading", "fence", "code_block"):
        return [Point((line.strip(),)) for line in _flatten(node).splitlines()]
    if node.type == "table":
        columns, *rows = (tuple(map(_flatten, row.children)) for row in node.walk() if row.type == "tr")
        return [Point(row, columns) for row in rows]

    points = [point for child in node.children for point in _read_block(child)]
    if points and node.type == "list_item" and node.info:
        points[0] = points[0]._replace(number=node.info + node.markup)
    return points


def _flatten(node: SyntaxTreeNode) -> str:
    """Return the text of a node without its markup. A link keeps its address."""
    if node.type in ("softbreak", "hardbreak"):
        return "\n"
    if not (node.children or node.is_nested):
        return node.content

    text = "".join(map(_flatten, node.children))
    address = node.attrs.get("href", text)
    return text if address == text else f"{text} ({address})"
