"""Split a large mailbox into smaller ones without attachment data.

Google Takeout writes a whole account to one file of several gigabytes, nearly all of it attachments.
"""

import re
from collections.abc import Iterator
from itertools import pairwise
from typing import BinaryIO

from parley.iterables import batch_by_size

ENVELOPE = re.compile(
    rb"^From (?:[^\r\n]{3,300}\d{4}(?: [+-]\d{4}| [A-Z]{3,4})?|-)?[ \t]*\r?\n(?=[\w-]{1,60}:)", re.MULTILINE
)
"""The "From " line that starts each message in an mbox file. Some programs write no sender or date."""
TRUNCATED_HEADER = "X-Parley-Truncated"

_MAX_PART_BYTES = 7_500_000  # Below the default character limit of one file.
_BLOCK_BYTES = 8 << 20
_MAX_MESSAGE_BYTES = 100 << 20  # About three times what mail servers accept.
_MAX_STRIPPED_BYTES = 1 << 20
_MIN_STRIP_BYTES = 32_768  # Smaller attachments are not worth removing.
_BOUNDARY = re.compile(rb"(\n--[^\r\n]{4,200}\r?\n)")
_HEADERS = re.compile(rb".*?\n\r?\n", re.DOTALL)


def split_mailbox(mailbox: BinaryIO, max_bytes: int) -> Iterator[bytes]:
    """Stream a mailbox as mbox files of at most `max_bytes`, in order and without large attachments."""
    limit = min(max_bytes, _MAX_PART_BYTES)
    mails = (_truncate(_strip_attachments(mail), min(limit, _MAX_STRIPPED_BYTES)) for mail in _iter_messages(mailbox))
    for batch in batch_by_size(mails, len, limit):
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
