"""Convert an email's HTML body to text in which quotations are marked."""

import re

from ingestion.parsers.chats.messages import format_quote
from ingestion.parsers.documents.markup import drop_media, parse_html

_BLOCKS = ("p", "div", "br", "li", "tr", "h1", "h2", "h3", "h4", "h5", "h6", "table", "ul", "ol", "pre", "hr")
QUOTED = "//blockquote | //*[contains(@style, 'border-left') and contains(@style, 'solid')]"
"""Elements that email clients display as quotations."""
_REPLY_SEPARATOR = "//*[contains(@id, 'divRplyFwdMsg') or contains(@id, 'appendonsend')]"
"""Outlook's separators. The quoted email follows them instead of being nested in them."""
_SEPARATOR_MARK = "\ufdd0"  # Unicode reserves it for internal use.
_MAX_QUOTE_CHARS = 5_000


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
    for marker in tree.xpath(_REPLY_SEPARATOR)[:1]:
        marker.text = _SEPARATOR_MARK + (marker.text or "")

    for element in tree.xpath("//*[not(ancestor-or-self::pre)]"):
        element.text = _collapse_whitespace(element.text)
    for element in tree.xpath("//*[not(ancestor::pre)]"):
        element.tail = _collapse_whitespace(element.tail)
    for block in tree.iter(*_BLOCKS):
        if block.tag != "br":
            block.text = "\n" + (block.text or "")
        block.tail = ("\n\n" if block.tag == "p" else "\n") + (block.tail or "")

    for quote in reversed(tree.xpath(QUOTED)):  # innermost first
        text = _quote(quote.text_content())
        quote.clear(keep_tail=True)
        quote.text = text
    new, _, quoted = tree.text_content().partition(_SEPARATOR_MARK)
    return _tidy_lines(new + _quote(quoted))


def _quote(text: str) -> str:
    """Format the start of a text as a paragraph of lines with ">". An empty text stays empty."""
    return f"\n{format_quote(_tidy_lines(text)[:_MAX_QUOTE_CHARS])}\n" if text else ""


def _tidy_lines(text: str) -> str:
    """Collapse the whitespace within each line, and runs of blank lines to one."""
    lines = [" ".join(line.split()) for line in text.splitlines()]
    return re.sub(r"\n{3,}", "\n\n", "\n".join(lines)).strip()


def _collapse_whitespace(text: str | None) -> str | None:
    return re.sub(r"[ \t\r\n\f]+", " ", text) if text else text
