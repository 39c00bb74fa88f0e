"""Load the parsers, which are plug-ins, and give each file to the first one that accepts it."""

import logging
from collections.abc import Callable, Generator
from contextlib import contextmanager
from copy import replace
from functools import cache

from ingestion.parsers.base import (
    ParsedDocument,
    ParseOptions,
    Parser,
    ParserPriority,
    RejectedInputError,
    clean_text,
    size_limit_error,
)
from ingestion.parsers.dating import date_document
from ingestion.parsers.documents.text import UTF16_BOMS
from parley.errors import ServerError
from parley.plugins import load_plugins
from parley.text.decoding import decode_text

log = logging.getLogger(__name__)


@cache
def load_parsers() -> tuple[Parser, ...]:
    """Return the installed parsers in the order in which they are asked. The first call imports them all.

    Raises:
        RejectedInputError: With code `not_configured` if Parley's own are missing.
    """
    parsers = load_plugins("parley.parsers", Parser)
    if "text" not in parsers:
        raise RejectedInputError(
            "not_configured",
            "No file can be read, because Parley is not installed, or was updated without being installed again.",
            "Tell whoever runs this server.",
            for_programs="Install Parley again, in a checkout with `make install`. Then restart it.",
        )
    return tuple(parsers[name] for name in sorted(parsers, key=lambda name: (parsers[name].priority, name)))


def ask_parser[**P, T](method: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T | None:
    """Call a method with which a parser looks at files of any format. If it fails, log that and return None.

    Otherwise, one faulty plug-in would stop the import of every format.
    """
    try:
        return method(*args, **kwargs)
    except MemoryError:  # A later parser could take a chat for the uploader's own text.
        raise
    except (Exception, SystemExit) as error:  # noqa: BLE001
        log.warning("a parser failed to look at a file", extra={"error": f"{method}: {type(error).__name__}"})
        return None


def detect_parser(name: str, data: bytes) -> Parser | None:
    """Return the first parser that accepts a file, or None."""
    return next((parser for parser in load_parsers() if ask_parser(parser.can_parse, name, data)), None)


def find_parser(name: str, data: bytes) -> Parser:
    """Return the first parser that accepts a file.

    Raises:
        RejectedInputError: With code `unsupported_type` if there is none.
    """
    if parser := detect_parser(name, data):
        return parser
    raise RejectedInputError(
        "unsupported_type",
        f"{name!r} has an unsupported file type.",
        "Upload PDF, Markdown, text, office documents, tables, web pages, calendars, mail, contacts, transcripts, "
        "scans, voice notes, or an export of your chats, posts or ratings. From any other program, such as an issue "
        "tracker, copy what you wrote into a text file.",
    )


def validate_file(name: str, data: bytes, limit: int) -> Parser:
    """Run the cheap checks that reject a file at upload time, without parsing it, and return its parser.

    Args:
        name: File name.
        data: File content.
        limit: Maximum size in bytes.

    Raises:
        RejectedInputError: If the file is too large, empty, encrypted or of an unsupported type.
    """
    if len(data) > limit:
        raise size_limit_error(name, limit)
    if not data.strip(b"\x00 \t\r\n\xef\xbb\xbf\xff\xfe"):
        raise RejectedInputError("empty", f"{name!r} is empty.", "Upload a file with something in it.")

    with _reject_on_error(name):
        parser = find_parser(name, data)
        parser.validate(name, data)
        return parser


def parse_file(name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
    """Detect a file's format, validate it and parse it.

    Raises:
        RejectedInputError: If the file cannot be parsed. Its `code` gives the reason.
    """
    name = clean_text(name)
    parser = validate_file(name, data, options.limit_bytes)

    with _reject_on_error(name):
        if data.startswith(UTF16_BOMS) and parser.priority > ParserPriority.EXPORT:
            # Most exports are recognised by their UTF-8 bytes, but Excel and Notepad may have saved them again.
            converted = decode_text(data).encode()
            if (specific := find_parser(name, converted)) is not parser:
                return replace(date_document(specific.parse(name, converted, options), options), text_is_upload=False)

        return date_document(parser.parse(name, data, options), options)


@contextmanager
def _reject_on_error(name: str) -> Generator[None]:
    """Report any unexpected parser exception as a rejected file.

    `OSError` and Parley's own errors are not the file's fault and propagate.
    """
    try:
        yield
    except RejectedInputError, ServerError, OSError:
        raise
    except MemoryError as cause:
        raise RejectedInputError(
            "too_large", f"{name!r} needs more memory than is available.", "Split the file."
        ) from cause
    except (Exception, SystemExit) as cause:  # An exit would end the worker of everybody's imports.
        log.warning("Unexpected parser error", extra={"error": type(cause).__name__}, exc_info=True)
        problem = f"{name!r} cannot be read: it is damaged, or laid out in a way that Parley does not know."
        raise RejectedInputError("malformed", problem, "Export it again.") from cause
