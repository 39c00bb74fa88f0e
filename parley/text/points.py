"""Split Markdown into points of plain text, each of which can be read without the others."""

from functools import lru_cache

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from parley.text.words import normalise_text, space_characters

_MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table").disable("reference")
_MAX_DEPTH = 20  # of emphasis, which the parser does not limit
_MAX_CHARS = 100_000  # of all points, each of which repeats its heading


@lru_cache(maxsize=4096)  # A plan is derived anew for each reader.
def list_points(markdown: str) -> tuple[str, ...]:
    """Return each line of a paragraph or a list, and each row of a table, in order.

    A heading is no point: it is put before those under it, as in "Ana: Hosting". So is the line that introduces a list
    or a table, if it is bold or ends with a colon. A cell gets its column's name. Markdown that is nested too deeply,
    or whose points would be far too long, is read as plain lines.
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
            points += [prefix + line.strip() for line in _list_lines(block) if line.strip()]

    if is_deep or sum(map(len, points)) > _MAX_CHARS:
        points = [line.strip() for line in markdown.splitlines() if line.strip()]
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


def _list_lines(node: SyntaxTreeNode) -> list[str]:
    """Return the lines of a block, with each row of a table as in "Task: Hosting; Who: Ana"."""
    if node.type in ("paragraph", "heading", "fence", "code_block"):
        return _flatten(node).splitlines()
    if node.type != "table":
        return [line for child in node.children for line in _list_lines(child)]

    columns, *rows = (list(map(_flatten, row.children)) for row in node.walk() if row.type == "tr")
    return [_describe_row(columns, row) for row in rows]


def _describe_row(columns: list[str], row: list[str]) -> str:
    cells = zip(columns, row, strict=True)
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
