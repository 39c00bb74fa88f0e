"""Detect a file's format, and dispatch it to the matching parser."""

import logging
from collections.abc import Generator
from contextlib import contextmanager

from ingestion.parsers.assistants import (
    AssistantJsonParser,
    AssistantTextParser,
    ClaudeMemoryParser,
    CopilotParser,
    GeminiPageParser,
)
from ingestion.parsers.base import (
    ParsedDocument,
    ParseOptions,
    Parser,
    RejectedInputError,
    ValidatingParser,
    clean_text,
)
from ingestion.parsers.calendars.google import GoogleCalendarParser
from ingestion.parsers.calendars.ics import IcsParser
from ingestion.parsers.calendars.outlook_csv import OutlookCsvParser
from ingestion.parsers.chats.discord import DiscordJsonParser, DiscordPackageParser, DiscordTextParser
from ingestion.parsers.chats.discord_html import DiscordHtmlParser
from ingestion.parsers.chats.imessage import IMessageHtmlParser, IMessageTextParser
from ingestion.parsers.chats.messenger import MessengerHtmlParser, MessengerJsonParser
from ingestion.parsers.chats.signal import SignalParser
from ingestion.parsers.chats.slack import SlackParser
from ingestion.parsers.chats.sms import SmsParser
from ingestion.parsers.chats.telegram import TelegramHtmlParser, TelegramJsonParser
from ingestion.parsers.chats.unsupported import UnsupportedHtmlChatParser
from ingestion.parsers.chats.whatsapp import WhatsAppParser
from ingestion.parsers.chats.zoom import ZoomChatParser
from ingestion.parsers.dating import date_document
from ingestion.parsers.documents.table import TableParser
from ingestion.parsers.documents.text import UTF16_BOMS, TextParser, decode_text
from ingestion.parsers.documents.webpage import WebPageParser
from ingestion.parsers.mail.messages import EmailParser
from ingestion.parsers.media.parsers import PictureParser, VoiceNoteParser
from ingestion.parsers.meetings.turns import CaptionParser, MeetingJsonParser
from ingestion.parsers.office.parser import OfficeParser
from ingestion.parsers.pdf.parser import PdfParser
from ingestion.parsers.profiles.contacts import VCardParser
from ingestion.parsers.profiles.linkedin import LinkedInExportParser
from ingestion.parsers.profiles.linkedin_page import LinkedInPageParser
from ingestion.parsers.ratings import RatingsParser
from ingestion.parsers.twitter import TwitterApiParser, TwitterArchiveParser
from parley.errors import ServerError

log = logging.getLogger(__name__)


PARSERS: tuple[Parser, ...] = (
    PdfParser(),
    OfficeParser(),
    VCardParser(),
    CaptionParser(),
    EmailParser(),
    IcsParser(),
    GoogleCalendarParser(),
    OutlookCsvParser(),
    TwitterArchiveParser(),
    TwitterApiParser(),
    LinkedInExportParser(),
    LinkedInPageParser(),
    TelegramHtmlParser(),
    DiscordHtmlParser(),
    MessengerHtmlParser(),
    IMessageHtmlParser(),
    GeminiPageParser(),
    RatingsParser(),
    UnsupportedHtmlChatParser(),
    WebPageParser(),
    WhatsAppParser(),
    TelegramJsonParser(),
    DiscordJsonParser(),
    DiscordPackageParser(),
    SmsParser(),
    DiscordTextParser(),
    IMessageTextParser(),
    MessengerJsonParser(),
    SignalParser(),
    SlackParser(),
    ClaudeMemoryParser(),
    AssistantJsonParser(),
    AssistantTextParser(),
    CopilotParser(),
    MeetingJsonParser(),
    ZoomChatParser(),
    TableParser(),
    TextParser(),
    PictureParser(),
    VoiceNoteParser(),
)
"""Tried in order, so specific formats come before the generic ones that would also accept them."""


def find_parser(name: str, data: bytes) -> Parser:
    """Return the first parser that accepts a file.

    Raises:
        RejectedInputError: With code `unsupported_type` if there is none.
    """
    for parser in PARSERS:
        if parser.can_parse(name, data):
            return parser
    raise RejectedInputError(
        "unsupported_type",
        f"{name!r} has an unsupported file type.",
        "Upload PDF, Markdown, text, office documents, tables, web pages, calendars, mail, contacts, transcripts, "
        "scans, voice notes, or an export of your chats, posts or ratings. From any other program, such as an issue "
        "tracker, copy what you wrote into a text file.",
    )


def validate_file(name: str, data: bytes, limit: int) -> None:
    """Run the cheap checks that reject a file at upload time, without parsing it.

    Args:
        name: File name.
        data: File content.
        limit: Maximum size in bytes.

    Raises:
        RejectedInputError: If the file is too large, empty, encrypted or of an unsupported type.
    """
    if len(data) > limit:
        raise RejectedInputError(
            "too_large",
            f"{name!r} has {len(data):,} bytes; the limit is {limit:,}.",
            "Split the file or upload a smaller export.",
        )
    if not data.strip(b"\x00 \t\r\n\xef\xbb\xbf\xff\xfe"):
        raise RejectedInputError("empty", f"{name!r} is empty.", "Upload a file with something in it.")

    with _reject_on_error(name):
        parser = find_parser(name, data)
        if isinstance(parser, ValidatingParser):
            parser.validate(name, data)


def parse_file(name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
    """Detect a file's format, validate it and parse it.

    Raises:
        RejectedInputError: If the file cannot be parsed. Its `code` gives the reason.
    """
    name = clean_text(name)
    validate_file(name, data, options.limit_bytes)

    with _reject_on_error(name):
        parser = find_parser(name, data)
        if data.startswith(UTF16_BOMS) and isinstance(parser, WebPageParser | TableParser):
            # Most exports are recognised by their UTF-8 bytes, but Excel and Notepad may have saved them again.
            converted = decode_text(name, data)[0].encode()
            if (specific := find_parser(name, converted)) is not parser:
                return date_document(specific.parse(name, converted, options), options).replace(text_is_upload=False)

        return date_document(parser.parse(name, data, options), options)


@contextmanager
def _reject_on_error(name: str) -> Generator[None]:
    """Report any unexpected parser exception as a rejected file.

    `OSError` and Parley's own errors are not the file's fault and propagate.
    """
    try:
        yield
    except (RejectedInputError, ServerError, OSError):
        raise
    except MemoryError as cause:
        raise RejectedInputError(
            "too_large", f"{name!r} needs more memory than is available.", "Split the file."
        ) from cause
    except Exception as cause:
        kind = type(cause).__name__  # The message could contain personal data.
        log.warning("Unexpected parser error", extra={"error": kind}, exc_info=True)
        raise RejectedInputError(
            "malformed", f"{name!r} cannot be read: unexpected parser error ({kind}).", "Export it again."
        ) from cause
