"""Write other people's text into Markdown, so that a reader's program shows no more markup than the page does."""

import re

from parley.text.controls import strip_control_characters

_BEFORE_MARK = re.compile(r"(?=[\\`*_\[\]<>#|~&])|^(?=[-+=])|^\d+(?=[.)](?: |$))")
"""Ends where plain text needs a backslash: before inline markup, a bullet, an underline, or the dot of a number."""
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
    line = strip_control_characters(" ".join(text.split())).strip()
    return _BEFORE_MARK.sub(r"\g<0>\\", line)


def disarm_markdown(markdown: str) -> str:
    """Keep the emphasis, headings, lists, tables and code of Markdown. HTML, pictures and links become text."""
    return _MARKUP.sub(lambda found: f"\\{found[0]}" if found["live"] else found[0], strip_control_characters(markdown))
