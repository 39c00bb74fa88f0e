"""Reject chat pages that no parser reads, which are known by their file name or their markup."""

import re
from itertools import islice

from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.documents.markup import is_html

HTML_FILE_NAME = re.compile(r"(?:^|/)messages?_?\d*\.html?$", re.IGNORECASE)
MESSAGE_CLASS = re.compile(
    rb"""\bclass=["']?(?:[^"'<>]{0,80} )?"""
    rb"""(?:_a6-[gop]|_2le[jk]|message-(?:in|out)|msg|message|chat-message|chatlog__\w+)(?=["' >])"""
)
"""CSS classes of messages in Facebook, WhatsApp, signal-export and similar pages."""


class UnsupportedHtmlChatParser:
    """Rejects an HTML chat that would otherwise be parsed as an article."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether an uploaded page is named like "messages.html", or has over three message elements."""
        if not is_html(name, data) or name.lower().startswith(("http://", "https://")):
            return False
        has_chat_name = HTML_FILE_NAME.search(name.replace("\\", "/")) is not None
        return has_chat_name or sum(1 for _ in islice(MESSAGE_CLASS.finditer(data), 4)) > 3

    def validate(self, name: str, data: bytes) -> None:
        """Always raise `RejectedInputError` with code `unsupported_type`."""
        raise _build_rejection(name)

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Always raise, like `validate`."""
        raise _build_rejection(name)


def _build_rejection(name: str) -> RejectedInputError:
    """Build the error for a chat whose authors cannot be told apart."""
    return RejectedInputError(
        "unsupported_type",
        f"{name!r} looks like a chat, but its format is not supported, so its authors cannot be identified.",
        "Export it again: Telegram Desktop, Messenger, Instagram and Discord as JSON, WhatsApp by its own 'Export "
        "chat', iMessage and Signal as text, mails as .eml. If these are your own notes, take the app's name "
        "out of the file's.",
    )
