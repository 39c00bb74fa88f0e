"""Convert an HTML email body to plain text."""

import re
from typing import Any

from ingestion.parsers.documents.markup import drop_media, parse_html
from ingestion.parsers.mail.quotes import QUOTE_PREFIX

BLOCKS = ("p", "div", "br", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6", "table", "ul", "ol", "pre", "hr")
QUOTED = "//blockquote | //*[contains(@style, 'border-left') and contains(@style, 'solid')]"
"""Elements that email clients display as quotations."""
REPLY_SEPARATOR = "//*[contains(@id, 'divRplyFwdMsg') or contains(@id, 'appendonsend')]"
"""Outlook's separators. The quoted email follows them instead of being nested in them."""


def html_to_text(name: str, markup: str) -> str:
    """Convert HTML to text, replacing each quotation with a line that holds only ">".

    Args:
        name: The name of the uploaded file.

    Raises:
        RejectedInputError: If the HTML exceeds the limits of `parse_html`.
    """
    tree = drop_media(parse_html(name, markup.encode("utf-8", "replace")))
    for head in tree.xpath("//head"):
        head.drop_tree()
    for marker in tree.xpath(REPLY_SEPARATOR)[:1]:
        _truncate_at(marker)
    for element in tree.xpath("//*[not(ancestor-or-self::pre)]"):
        element.text = _collapse_whitespace(element.text)
    for element in tree.xpath("//*[not(ancestor::pre)]"):
        element.tail = _collapse_whitespace(element.tail)
    for block in tree.iter(*BLOCKS):
        block.text = "\n" + (block.text or "") if block.tag != "br" else block.text
        block.tail = ("\n\n" if block.tag == "p" else "\n") + (block.tail or "")
    for quote in tree.xpath(QUOTED):
        quote.clear(keep_tail=True)
        quote.text = f"\n{QUOTE_PREFIX}\n"
    lines = [" ".join(line.split()) for line in tree.text_content().splitlines()]
    return re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).strip()


def _truncate_at(marker: Any) -> None:
    """Replace an element and everything after it with an empty quotation."""
    current = marker
    while (parent := current.getparent()) is not None:
        for sibling in list(current.itersiblings()):
            parent.remove(sibling)
        current.tail = None
        current = parent
    marker.clear()
    marker.tag = "blockquote"


def _collapse_whitespace(text: str | None) -> str | None:
    return re.sub(r"[ \t\r\n\f]+", " ", text) if text else text
