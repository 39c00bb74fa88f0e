"""Formats and splits messages. A plain string is shown as it is, so nobody's words need escaping."""

from collections.abc import Iterable, Iterator, Sequence
from html import escape
from itertools import groupby
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.tree import SyntaxTreeNode

from serving.bot.messenger import Outgoing

_PARSER = MarkdownIt("commonmark", {"html": False, "breaks": True}).enable(["table", "strikethrough"])
_PARSER.disable("reference")  # A line that looks like a link's definition would not be shown.
_TAGS = {"strong": "b", "heading": "b", "em": "i", "s": "s"}


class Styled(NamedTuple):
    """Text within an HTML tag, or within none."""

    text: str
    tag: str = ""


class Markdown(NamedTuple):
    """What an LLM wrote."""

    source: str


class Titled(NamedTuple):
    """A line in bold, with any text below it, which is plain or within an HTML `tag`."""

    title: str
    text: str = ""
    tag: str = ""


type Block = str | Markdown | Titled


def list_lines(title: str, lines: Sequence[str], tag: str = "") -> Block:
    """List plain lines under a title, or return nothing if there are none."""
    return Titled(title, "\n".join(f"• {line}" for line in lines), tag) if lines else ""


def format_messages(blocks: Iterable[Block], limit: int) -> list[Outgoing]:
    """Join paragraphs into messages of at most `limit` UTF-16 code units. Empty paragraphs are left out."""
    rest = []  # Single characters, so that a cut anywhere leaves well-formed HTML.
    for span in _join(map(_style_block, blocks), "\n\n"):
        rest += [Styled(character, span.tag) for character in span.text]

    messages = []
    while rest:
        text = _take_start("".join(character.text for character in rest[: limit + 1]), limit)
        if text.strip():
            messages.append(Outgoing(text, _write_html(rest[: len(text)])))
        rest = rest[len(text) :]
    return messages


def _take_start(text: str, limit: int) -> str:
    """Return as much of a text as fits, ending after a paragraph, a line or a word if one is near."""
    start = text.encode("utf-16-le")[: 2 * limit].decode("utf-16-le", errors="ignore")
    if start == text:
        return text
    for separator in ("\n\n", "\n", " "):
        if (cut := start.rfind(separator, len(start) // 2)) > 0:
            return start[: cut + len(separator)]
    return start


def _write_html(spans: Iterable[Styled]) -> str:
    html = ""
    for tag, run in groupby(spans, lambda span: span.tag):
        text = escape("".join(span.text for span in run), quote=False)
        html += f"<{tag}>{text}</{tag}>" if tag else text
    return html


def _join(parts: Iterable[list[Styled]], separator: str) -> list[Styled]:
    """Put a separator between those parts that have any text."""
    joined: list[Styled] = []
    for part in parts:
        if any(span.text for span in part):
            joined += [Styled(separator), *part]
    return joined[1:]


def _style_block(block: Block) -> list[Styled]:
    if isinstance(block, Markdown):
        return _style_node(SyntaxTreeNode(_PARSER.parse(block.source)))
    if isinstance(block, Titled):
        return _join([[Styled(block.title, "b")], [Styled(block.text, block.tag)]], "\n")
    return [Styled(block)]


def _style_node(node: SyntaxTreeNode, tag: str = "") -> list[Styled]:
    """Convert Markdown to what every chat service can show. A link's address is spelled out."""
    children = [_style_node(child, _TAGS.get(node.type, tag)) for child in node.children]
    match node.type:
        case "root" | "blockquote":
            return _join(children, "\n\n")
        case "bullet_list" | "ordered_list":
            return _join(children, "\n")
        case "list_item":
            marker = f"{node.info}. " if node.info else "• "
            return [Styled(" " * (node.level - 1) + marker), *_join(children, "\n")]
        case "table":
            return _join(_style_rows(node), "\n")
        case "link" if node.info != "auto":
            return [*_join(children, ""), Styled(f" ({node.attrs['href']})")]
        case "softbreak" | "hardbreak":
            return [Styled("\n")]
        case "code_inline" | "code_block" | "fence":
            return [Styled(node.content.rstrip("\n"), "code")]
        case _:
            return _join(children, "") or [Styled(node.content, tag)]


def _style_rows(table: SyntaxTreeNode) -> Iterator[list[Styled]]:
    """Yield the headings and then each row as a line, because columns do not fit a phone."""
    headings, *rows = [node.children for node in table.walk() if node.type == "tr"]
    yield _join([_style_node(heading, "i") for heading in headings], " · ")
    for row in rows:
        cells = [_style_node(cell) if cell.children[0].content else [Styled("-")] for cell in row]
        yield [Styled("• "), *_join(cells, " · ")]
