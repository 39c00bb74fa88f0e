"""Write other people's text into Markdown, so that a reader's program shows no more markup than the page does."""

import re
from string import digits

from parley.text.controls import strip_control_characters

_ESCAPES = str.maketrans({mark: f"\\{mark}" for mark in "\\`*_[]<>#|~&"})
_MARKUP = re.compile(
    r"""
    ^```[\w+-]*\n(?:(?!```).)*?^```$           # a block of code
    | (?<!\S)[*_("']{0,4}`[^`\n|]+`(?!`)       # a span of code that neither an address nor a table's border can split
    | \\[!-/:-@\[-`{-~]                        # an escape
    | (?P<live>[<\[`] | ~(?=~) | &(?=\#?\w+;))
    """,
    re.VERBOSE | re.MULTILINE | re.DOTALL,
)
"""A `live` mark can begin HTML, a picture, a link, an entity, or code on whose end the parsers disagree."""


def escape_markdown(text: str) -> str:
    """Put plain text on one line, and disarm its inline markup and any list marker at its start."""
    spaced = " ".join(text.split())
    line = strip_control_characters(spaced).strip().translate(_ESCAPES)

    rest = line.lstrip(digits)
    if line.startswith(("-", "+", "=")) or rest[:2].rstrip() in (".", ")"):
        return f"{line.removesuffix(rest)}\\{rest}"
    return line


def disarm_markdown(markdown: str) -> str:
    """Keep the emphasis, headings, lists, tables and code of Markdown. HTML, pictures and links become text."""
    return _MARKUP.sub(lambda found: f"\\{found[0]}" if found["live"] else found[0], strip_control_characters(markdown))
