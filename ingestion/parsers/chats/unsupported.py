"""Reject chat pages that no parser reads, which are known by their file name or their markup."""

import re
from itertools import islice
from typing import NoReturn, override

from ingestion.parsers.base import ParseOptions, ParserPriority, RejectedInputError
from ingestion.parsers.chats.messages import ChatParser
from ingestion.parsers.documents.markup import is_html

HTML_FILE_NAME = re.compile(r"(?:^|/)messages?_?\d*\.html?$", re.IGNORECASE)
MESSAGE_CLASS = re.compile(
    rb"""\bclass=["']?(?:[^"'<>]{0,80} )?"""
    rb"""(?:_a6-[gop]|_2le[jk]|message-(?:in|out)|msg|message|chat-message|chatlog__\w+)(?=["' >])"""
)
"""CSS classes of messages in Facebook, WhatsApp, signal-export and similar pages."""


class UnsupportedHtmlChatParser(ChatParser):
    """Rejects an HTML chat that would otherwise be parsed as an article."""

    priority = ParserPriority.GUESS - 2  # Before any other page.

    @override
    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether an uploaded page is named like "messages.html", or has over three message elements."""
        if not is_html(name, data) or name.lower().startswith(("http://", "https://")):
            return False
        has_chat_name = HTML_FILE_NAME.search(name.replace("\\", "/")) is not None
        return has_chat_name or sum(1 for _ in islice(MESSAGE_CLASS.finditer(data), 4)) > 3

    @override
    def validate(self, name: str, data: bytes) -> NoReturn:
        """Always raise `RejectedInputError` with code `unsupported_type`: the authors cannot be told apart."""
        raise RejectedInputError(
            "unsupported_type",
            f"{name!r} looks like a chat, but its format is not supported, so its authors cannot be identified.",
            "Export it again: Telegram Desktop, Messenger, Instagram and Discord as JSON, WhatsApp by its own 'Export "
            "chat', iMessage and Signal as text, mails as .eml. If these are your own notes, take the app's name "
            "out of the file's.",
        )

    @override
    def parse(self, name: str, data: bytes, options: ParseOptions) -> NoReturn:
        """Always raise, like `validate`."""
        self.validate(name, data)
