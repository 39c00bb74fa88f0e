"""Split a mailbox into its mails or into smaller mailboxes, and merge a folder of mails into one.

Google Takeout writes a whole account to one file of several gigabytes, nearly all of it attachments.
"""

import re
from collections.abc import Iterable, Iterator
from email.policy import SMTPUTF8
from itertools import pairwise
from typing import BinaryIO

from ingestion.parsers.base import RejectedInputError, clean_line
from ingestion.parsers.mail.outlook import is_outlook, parse_outlook_message
from parley.iterables import batch_by_size

ENVELOPE = re.compile(
    rb"^From (?:[^\r\n]{3,300}\d{4}(?: [+-]\d{4}| [A-Z]{3,4})?|-)?[ \t]*\r?\n(?=[\w-]{1,60}:)", re.MULTILINE
)
"""The "From " line that starts each message in an mbox file. Some programs write no sender or date."""
TRUNCATED_HEADER = "X-Parley-Truncated"
PATH_HEADER = "X-Parley-Path"
"""Where a mail was before it was merged with others. Its folder may show that it is a draft, or was sent."""

_MAX_PART_BYTES = 7_500_000  # Below the default character limit of one file.
_BLOCK_BYTES = 8 << 20
_MAX_MESSAGE_BYTES = 100 << 20  # About three times what mail servers accept.
_MAX_STRIPPED_BYTES = 1 << 20
_MIN_STRIP_BYTES = 32_768  # Smaller attachments are not worth removing.
_EMLX_LENGTH = re.compile(rb"\A(\d{1,10}) *\r?\n(?=[!-9;-~]{1,60}:)")
"""The byte count that starts an Apple Mail .emlx file. Apple's metadata follows the message."""
_ESCAPED_FROM = re.compile(rb"^>(?=>*From )", re.MULTILINE)
_UNESCAPED_FROM = re.compile(rb"^(?=>*From )", re.MULTILINE)
_BOUNDARY = re.compile(rb"(\n--[^\r\n]{4,200}\r?\n)")
_HEADERS = re.compile(rb".*?\n\r?\n", re.DOTALL)


def split_messages(data: bytes) -> Iterator[bytes]:
    """Yield each raw message of an mbox file without its envelope line, or the one message of another file."""
    data = unwrap_mail(data)
    envelopes = list(ENVELOPE.finditer(data))
    if not envelopes or envelopes[0].start() > 0:
        yield re.sub(rb"\A>?From [^\r\n]*\r?\n", b"", data)
        return
    for number, envelope in enumerate(envelopes):
        end = envelopes[number + 1].start() if number + 1 < len(envelopes) else len(data)
        yield _ESCAPED_FROM.sub(b"", data[envelope.end() : end])


def unwrap_mail(data: bytes) -> bytes:
    """Return a file from its first header on, and without Apple Mail's metadata if it is an .emlx file."""
    if match := _EMLX_LENGTH.match(data):
        data = data[match.end() : match.end() + int(match[1])]
    return data.lstrip(b"\xef\xbb\xbf \t\r\n")


def split_mailbox(mailbox: BinaryIO, max_bytes: int) -> Iterator[bytes]:
    """Stream a mailbox as mbox files of at most `max_bytes`, in order and without large attachments."""
    return _pack_mails(_iter_messages(mailbox), max_bytes)


def merge_mails(files: Iterable[tuple[str, bytes]], max_bytes: int) -> Iterator[bytes]:
    """Stream the mails in several files, each given as (path, content), as mbox files like `split_mailbox`."""
    mails = (mail for path, data in files for mail in _convert_to_mbox(path, data))
    return _pack_mails(mails, max_bytes)


def _convert_to_mbox(path: str, data: bytes) -> Iterator[bytes]:
    """Yield each mail of a file with an envelope line and `PATH_HEADER`."""
    if is_outlook(path, data):
        try:
            data = parse_outlook_message(path, data).as_bytes(policy=SMTPUTF8.clone(refold_source="none"))
        except RejectedInputError:  # Such as a contact. It is reported as a mail without text.
            data = b""
    head = f"From -\n{PATH_HEADER}: {clean_line(path)}\n".encode()
    for mail in split_messages(data):
        yield head + _UNESCAPED_FROM.sub(b">", mail) + b"\n"


def _pack_mails(mails: Iterable[bytes], max_bytes: int) -> Iterator[bytes]:
    """Join mails that have envelope lines into mbox files, without their large attachments."""
    limit = min(max_bytes, _MAX_PART_BYTES)
    stripped = (_truncate(_strip_attachments(mail), min(limit, _MAX_STRIPPED_BYTES)) for mail in mails)
    for batch in batch_by_size(stripped, len, limit):
        yield b"".join(batch)


def _truncate(mail: bytes, limit: int) -> bytes:
    """Cut a mail that is over `limit` bytes, and add `TRUNCATED_HEADER` so that the loss is reported.

    It must end with a line break, or the next mail would join it.
    """
    if len(mail) <= limit:
        return mail
    return mail.replace(b"\n", f"\n{TRUNCATED_HEADER}: yes\n".encode(), 1)[: limit - 1] + b"\n"


def _iter_messages(mailbox: BinaryIO) -> Iterator[bytes]:
    """Yield each message with the "From " line that starts it. One over `_MAX_MESSAGE_BYTES` loses its middle."""
    rest = b""
    while block := mailbox.read(_BLOCK_BYTES):
        rest += block
        starts = list(_find_envelopes(rest))
        yield from (rest[start:end] for start, end in pairwise(starts))
        rest = rest[starts[-1] :] if starts else rest
        if len(rest) > _MAX_MESSAGE_BYTES:
            rest = rest[:_MAX_STRIPPED_BYTES] + rest[-_MIN_STRIP_BYTES:]
    if rest.strip():
        yield rest


def _find_envelopes(data: bytes) -> Iterator[int]:
    """Yield the offset of each "From " line that starts a message.

    Prefiltering with `find` is ten times faster than the regex alone.
    """
    offset = data.find(b"From ")
    while offset >= 0:
        if ENVELOPE.match(data, offset):
            yield offset
        offset = data.find(b"From ", offset + 1)


def _strip_attachments(mail: bytes) -> bytes:
    """Remove attachment data but keep the headers that hold the file names."""
    return mail if len(mail) < _MIN_STRIP_BYTES else b"".join(map(_strip_part, _BOUNDARY.split(mail)))


def _strip_part(part: bytes) -> bytes:
    """Reduce a large base64 MIME part to its headers, unless it is inline text. Return other parts unchanged."""
    if len(part) < _MIN_STRIP_BYTES or (head := _HEADERS.match(part)) is None:
        return part
    fields = b" ".join(head[0].lower().split())
    is_text = b"content-type: text/" in fields and b"content-disposition: attachment" not in fields
    return part if is_text or b"content-transfer-encoding: base64" not in fields else head[0]
