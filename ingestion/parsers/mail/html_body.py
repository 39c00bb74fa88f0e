"""Convert an email's HTML body to text in which quotations are marked."""

import re
from typing import Any

from ingestion.parsers.chats.messages import format_quote
from ingestion.parsers.documents.markup import drop_media, label_list_items, mark_struck_text, parse_html

_BLOCKS = ("p", "div", "br", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6", "table", "ul", "ol", "pre", "hr")
_QUOTED = "//blockquote | //*[contains(@style, 'border-left') and contains(@style, 'solid')]"
"""Elements that email clients display as quotations."""
_DATA_TABLES = (
    "//table[not(.//table or .//blockquote)][descendant::tr[2]][descendant::tr[1][*[3]]/*[normalize-space()][2]]"
)


def html_to_text(name: str, markup: str) -> str:
    """Convert HTML to text, with ">" before each quoted line.

    Args:
        name: The name of the uploaded file.

    Raises:
        RejectedInputError: If the HTML exceeds the limits of `parse_html`.
    """
    tree = drop_media(parse_html(name, markup.encode("utf-8", "replace")))
    for head in tree.xpath("//head"):
        head.drop_tree()
    mark_struck_text(tree)
    label_list_items(tree.xpath("//ol"))

    for element in tree.xpath("//*[not(ancestor-or-self::pre)]"):
        element.text = _collapse_whitespace(element.text)
    for element in tree.xpath("//*[not(ancestor::pre)]"):
        element.tail = _collapse_whitespace(element.tail)
    for block in tree.iter(*_BLOCKS):
        if block.tag != "br":
            block.text = "\n" + (block.text or "")
        block.tail = ("\n\n" if block.tag == "p" else "\n") + (block.tail or "")
    _separate_cells(tree)

    for quote in tree.xpath(_QUOTED):
        if tree not in quote.iterancestors():  # It was within another one, and one ">" will do.
            continue
        text = format_quote(_tidy_lines(quote.text_content()))
        quote.clear(keep_tail=True)
        quote.text = f"\n{text}\n"
    return _tidy_lines(tree.text_content())


def _separate_cells(tree: Any) -> None:
    """Keep cells apart, in place. A table with three columns and a header is no layout: each row is one line."""
    for cell in tree.iter("td", "th"):
        cell.tail = " "
    for table in tree.xpath(_DATA_TABLES):
        for row in table.findall(".//tr"):
            cells = [" ".join(cell.text_content().split()) for cell in row]
            row.clear(keep_tail=True)
            row.text = " | ".join(cells)


def _tidy_lines(text: str) -> str:
    """Collapse the whitespace within each line, and runs of blank lines to one."""
    lines = [" ".join(line.split()) for line in text.splitlines()]
    return re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).strip()


def _collapse_whitespace(text: str | None) -> str | None:
    return re.sub(r"[ \t\r\n\f]+", " ", text) if text else text
