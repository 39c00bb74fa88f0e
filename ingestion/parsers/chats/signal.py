"""Parse signal-export's data.json, which has one JSON message per line."""

import re
from pathlib import PurePosixPath
from typing import override
from zoneinfo import ZoneInfo

from ingestion.parsers.base import ParsedDocument, ParseOptions, ReplyTo, clean_text
from ingestion.parsers.chats.messages import (
    SELF_LABELS,
    ChatParser,
    ExportedMessage,
    MessageCollector,
    build_chat_document,
    clean_name,
    parse_iso_time,
    remove_quote_marks,
)
from ingestion.parsers.json_fields import Record, as_records, get_str, try_parse_json

SIGNATURE = re.compile(rb'(?:\xef\xbb\xbf)?\s*\{"date": "[^"]{10,40}", "sender": "')


class SignalParser(ChatParser):
    """Parser for Signal chats, detected by the leading "date" and "sender" fields."""

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file starts with a JSON object whose first keys are "date" and "sender"."""
        return SIGNATURE.match(data) is not None

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Parse messages and what they quote. "Me" is the user, and the folder names the thread."""
        thread = clean_name(PurePosixPath(name.replace("\\", "/")).parent.name)
        zone = ZoneInfo(options.timezone)
        collector = MessageCollector()
        for line in data.decode("utf-8", "replace").removeprefix("\ufeff").split("\n"):  # Strings may hold U+2028.
            if line.strip():
                records = as_records([try_parse_json(line)])
                collector.add(_parse_message(records[0], thread, zone) if records else None)
        return build_chat_document(name, "application/json", "signal", collector, options)


def _parse_message(message: Record, thread: str, zone: ZoneInfo) -> ExportedMessage | None:
    """Convert one line of the export to a message, or return None if its date is invalid."""
    at = parse_iso_time(get_str(message, "date"), zone)
    author = clean_name(get_str(message, "sender"))
    if at is None:
        return None

    is_own = author.casefold() in SELF_LABELS
    quote = remove_quote_marks(clean_text(get_str(message, "quote")))
    return ExportedMessage(
        "" if is_own else author,
        get_str(message, "body"),
        at,
        own=is_own,
        thread=thread,
        fallback_name="me" if is_own else "",
        reply_to=ReplyTo(quote=quote) if quote else None,
    )
