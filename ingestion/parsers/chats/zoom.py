"""Parse the chat that Zoom saves after a meeting, and separate what people typed from the quotations that Zoom adds.

Zoom words replies and reactions in the language of each sender's app, so they are recognised by their form.
"""

import re
import unicodedata
from collections import Counter
from collections.abc import Container
from copy import replace
from typing import NamedTuple, override
from zoneinfo import ZoneInfo

from ingestion.parsers.base import Item, ParsedDocument, ParseOptions, ReplyTo, SkipReason
from ingestion.parsers.chats.messages import (
    ChatParser,
    ExportedMessage,
    build_item,
    check_message_limit,
    clean_name,
    no_messages_error,
    parse_iso_time,
)
from ingestion.parsers.documents.text import TextParser, decode_head, get_suffix
from parley.text.sentences import ByteOffsets

_FROM = "From|Von|De|Da|Van|Från|Od|\u041e\u0442|開始|发件人|從|시작"
_TO = "[Tt]o|an|à|a|para|aan|naar|till|do|кому|に|对|至|對|수신자"
_HEADER = re.compile(
    r"^\ufeff?(?P<time>(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d)"
    rf"(?:[ \t]+(?:{_FROM}) (?P<sender>[^\t\n]{{1,200}}?)(?: (?:{_TO}) (?P<to>[^\n:]{{1,120}}))?[:\uff1a](?!\S)"
    r"|\t(?P<name>[^\t\n]{1,200}?):\t)",
    re.MULTILINE,
)
"""Matches "10:01:02 From Ana to Everyone:" in a saved chat, and "00:01:02<tab>Ana:<tab>" in that of a recording."""
_DIRECT_RECIPIENT = re.compile(r"(?! *[Ee]veryone).+[(\uff08]")  # "Ben Hall(Direct Message)", in any language
_SNIFF_BYTES = 1_000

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


class ZoomChatParser(ChatParser):
    """Parser for the text file in which Zoom saves a meeting's chat."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether a .txt file starts with the header of a message."""
        return get_suffix(name) == ".txt" and _HEADER.match(decode_head(data, _SNIFF_BYTES)) is not None

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse one item per message. Only newer versions of Zoom write its day."""
        document = TextParser().parse(name, data, options)
        text = document.text
        headers = list(_HEADER.finditer(text))
        check_message_limit(name, len(headers))

        offsets = ByteOffsets(text)
        limits = [*(header.start() for header in headers[1:]), len(text)]
        items: list[Item] = []
        earlier: set[str] = set()
        skipped: Counter[str] = Counter()
        for header, limit in zip(headers, limits, strict=False):  # A damaged file may have no header.
            end = header.end() + len(text[header.end() : limit].rstrip())
            words = text[header.end() : end].lstrip()
            reply = _read_reply(words, earlier)
            words = words[reply.start :] if reply else words
            if not words or _is_reaction(words, earlier):
                skipped["Reactions" if words else SkipReason.NO_TEXT] += 1
                continue

            earlier.add(words)
            author = clean_name(header["sender"] or header["name"])
            at = parse_iso_time(header["time"], ZoneInfo(options.timezone))
            message = ExportedMessage(author, words, at, reply_to=ReplyTo(quote=reply.quote) if reply else None)
            item = build_item(message, offsets[end - len(words)], offsets[end])
            items.append(replace(item, is_direct=_DIRECT_RECIPIENT.match(header["to"] or "") is not None))

        if not items:
            raise no_messages_error(name, skipped)
        return replace(document, source="transcript", items=items).with_skipped(skipped)


class ZoomReply(NamedTuple):
    """The words that a message answers, and the character at which the sender's own words start."""

    quote: str
    start: int


def _read_reply(message: str, earlier: Container[str]) -> ZoomReply | None:
    """Read a header such as 'Replying to "Anything I should kn..."', or return None if the message has none.

    `earlier` holds the messages before this one.
    """
    match = _CUT_REPLY.match(message) or _REPLY.match(message) or _UNSPACED_REPLY.match(message)
    return ZoomReply(match["quote"], match.end()) if match and _is_generated(match, earlier) else None


def _is_reaction(message: str, earlier: Container[str]) -> bool:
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
