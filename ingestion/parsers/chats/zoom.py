"""Separate what a person typed in a Zoom chat from the quotations that Zoom adds.

Zoom words replies and reactions in the language of each sender's app, so they are recognised by their form.
"""

import re
import unicodedata
from collections.abc import Container
from typing import NamedTuple

_OPEN = '["\u201c\u201e\u00ab\u300c]'
_CLOSE = '["\u201d\u201c\u00bb\u300d]'
_QUOTATION = rf'(?P<before>[^"\n]{{0,40}}?){_OPEN}(?P<quote>.*?){_CLOSE}(?P<after>[^"\n]{{0,24}})'
_REPLY = re.compile(rf"{_QUOTATION}\n[^\S\n]*\n\s*", re.DOTALL)
_CUT_REPLY = re.compile(
    rf"(?P<before>Replying to ){_OPEN}(?P<quote>.{{1,24}}?(?:\.\.\.|\u2026)){_CLOSE}:?\s*", re.DOTALL
)
_UNSPACED_REPLY = re.compile(rf"(?P<before>Replying to ){_OPEN}(?P<quote>.*(?=.\s*$)|.*?){_CLOSE}:?\s*", re.MULTILINE)
_REACTION = re.compile(_QUOTATION, re.DOTALL)
_ENGLISH = ("Replying to ", "Reacted to ", "Removed a ")


class ZoomReply(NamedTuple):
    """The words that a message answers, and the character at which the sender's own words start."""

    quote: str
    start: int


def read_reply(message: str, earlier: Container[str]) -> ZoomReply | None:
    """Read a header such as 'Replying to "Anything I should kn..."', or return None if the message has none.

    `earlier` holds the messages before this one.
    """
    match = _CUT_REPLY.match(message) or _REPLY.match(message) or _UNSPACED_REPLY.match(message)
    return ZoomReply(match["quote"], match.end()) if match and _is_generated(match, earlier) else None


def is_reaction(message: str, earlier: Container[str]) -> bool:
    """Return whether a message only puts an emoji on one of the `earlier` messages, or takes it off."""
    match = _REACTION.fullmatch(message)
    if not match or message.startswith("Replying to ") or not _is_generated(match, earlier):
        return False
    has_emoji = any(unicodedata.category(char) == "So" for char in match["before"] + match["after"])
    return has_emoji or message.startswith("Reacted to ")


def _is_generated(match: re.Match[str], earlier: Container[str]) -> bool:
    """Return whether Zoom added a quotation: it has Zoom's English wording, is cut short or repeats a message."""
    quote = match["quote"].strip()
    return match["before"].startswith(_ENGLISH) or quote.endswith(("...", "\u2026")) or quote in earlier
