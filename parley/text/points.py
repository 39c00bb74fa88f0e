"""Split Markdown into points of plain text, each of which can be read without the others."""

from functools import lru_cache

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from parley.text.words import normalise_text, space_characters

_MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table")


@lru_cache(maxsize=4096)  # A plan is derived anew for each reader.
def list_points(markdown: str) -> tuple[str, ...]:
    """Return each line of a paragraph or a list, and each row of a table, in order.

    A heading is no point: it is put before those under it, as in "Ana: Hosting". A cell gets its column's name.
    """
    points = []
    heading = ""
    columns: list[str] = []
    for node in SyntaxTreeNode(_MARKDOWN.parse(markdown)).walk():
        lines = []
        if node.type == "heading":
            heading = _flatten(node).removesuffix(":") + ": "
        elif node.type == "thead":
            columns = [_flatten(cell) for cell in node.children[0].children]
        elif node.type == "tbody":
            lines = [_describe_row(columns, row) for row in node.children]
        elif node.type in ("paragraph", "fence", "code_block"):
            lines = _flatten(node).splitlines()
        points += [heading + line.strip() for line in lines if line.strip()]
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
    return len(with_line) if len(with_line) > len(before) else 0  # A heading is no point.


def _describe_row(columns: list[str], row: SyntaxTreeNode) -> str:
    """Return a table's row as in "Task: Hosting; Who: Ana"."""
    cells = zip(columns, map(_flatten, row.children), strict=True)
    return "; ".join(f"{column}: {cell}" if column else cell for column, cell in cells if cell)


def _flatten(node: SyntaxTreeNode) -> str:
    """Return the text of a node without its markup. A link keeps its address."""
    if node.type in ("softbreak", "hardbreak"):
        return "\n"
    if not (node.children or node.is_nested):
        return node.content

    text = "".join(map(_flatten, node.children))
    address = node.attrs.get("href", text)
    return text if address == text else f"{text} ({address})"
