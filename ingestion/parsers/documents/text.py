"""Parse Markdown and plain text, and detect text encodings."""

import codecs
import re
import unicodedata
from pathlib import PurePosixPath

from ingestion.parsers.base import ParsedDocument, ParseOptions, RejectedInputError
from ingestion.parsers.dates.written_dates import find_header_date

MARKDOWN_SUFFIXES = frozenset({".md", ".markdown", ".mdown", ".mkd"})
TEXT_SUFFIXES = frozenset({".txt", ".text", ".org", ".rst", ".adoc"})
UTF16_BOMS = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
UTF32_BOMS = (codecs.BOM_UTF32_LE, codecs.BOM_UTF32_BE)

_IRC_MESSAGE = re.compile(rb"^\[?\d[\dTZ :.+-]{4,30}\]?\s+<[^<>\n]{1,60}>\s", re.MULTILINE)
_SAMPLE_BYTES = 65_536
_MAX_STRAY_CONTROLS = 3  # Tolerated even in the shortest note.
_CONTROLS = bytes({*range(9), *range(14, 32)} - {0x1B})
_PUNCTUATION = frozenset(
    "\u201c\u201d\u201e\u2018\u2019\u201a\u2013\u2014\u2026\u20ac\u2022\u00a3\u00a7\u00b0\u00ab\u00bb\u00a0\u00bf\u00a1"
)
_LEGACY_ENCODINGS = ("cp1252", "mac_roman", "cp850")


class TextParser:
    """Parser for text and Markdown files, detected by their extension."""

    def can_parse(self, name: str, data: bytes) -> bool:
        """Return whether the file has a text or Markdown extension, or is a .log file of an IRC chat."""
        if get_suffix(name) == ".log":  # The logs of programs, which folders and archives hold, are nobody's notes.
            return _IRC_MESSAGE.search(data, 0, _SAMPLE_BYTES) is not None
        return get_suffix(name) in MARKDOWN_SUFFIXES | TEXT_SUFFIXES

    def validate(self, name: str, data: bytes) -> None:
        """Reject binary content."""
        sample = data[:_SAMPLE_BYTES]
        controls = len(sample) - len(sample.translate(None, _CONTROLS))
        if _detect_wide_encoding(data) is None and controls > _MAX_STRAY_CONTROLS and 50 * controls > len(sample):
            raise RejectedInputError(
                "unsupported_type", f"{name!r} is named like text but is not text.", "Upload it with its true type."
            )

    def parse(self, name: str, data: bytes, options: ParseOptions) -> ParsedDocument:
        """Decode the file and read any date in its header. Raise `RejectedInputError` if it is binary or blank."""
        self.validate(name, data)
        text, is_verbatim = decode_text(name, data)
        if not text.strip("\ufeff\ufffd \t\r\n\f\v"):
            raise RejectedInputError("empty", f"{name!r} has no text in it.", "Upload a file with something in it.")

        media_type = "text/markdown" if get_suffix(name) in MARKDOWN_SUFFIXES else "text/plain"
        return ParsedDocument(
            name=name,
            media_type=media_type,
            text=text,
            text_is_upload=is_verbatim,
            source="text",
            dated=find_header_date(text, options.now.date()),
        )


def decode_text(name: str, data: bytes) -> tuple[str, bool]:
    """Decode UTF-8, UTF-16, UTF-32 or a legacy Western encoding.

    NUL, which Postgres cannot store, and occasional invalid bytes become U+FFFD. A UTF-8 byte order mark is kept, so
    that offsets match the upload.

    Returns:
        The text, and whether its UTF-8 encoding equals `data`.

    Raises:
        RejectedInputError: If no supported encoding gives plausible text.
    """
    if encoding := _detect_wide_encoding(data):
        text = data.decode(encoding, "replace").removeprefix("\ufeff")
        if text.count("\ufffd") * 100 > len(text):
            label = encoding.upper().replace("_", "-")[:6]
            raise RejectedInputError("malformed", f"{name!r} claims to be {label} but is not.", "Save it as UTF-8.")
        return text.replace("\x00", "\ufffd"), False

    try:
        text = data.decode("utf-8")
        return text.replace("\x00", "\ufffd"), "\x00" not in text
    except UnicodeDecodeError:
        return _decode_legacy(name, data).replace("\x00", "\ufffd"), False


def decode_head(data: bytes, size: int) -> str:
    """Decode the first `size` bytes for format detection, ignoring invalid ones."""
    return data[:size].decode("utf-16" if data.startswith(UTF16_BOMS) else "utf-8", "ignore")


def _detect_wide_encoding(data: bytes) -> str | None:
    """Return the codec of UTF-32 or UTF-16 data, known by its byte order mark or alternating zeros, or else None."""
    if data.startswith(UTF32_BOMS):  # First, because the UTF-32 LE mark starts with the UTF-16 LE mark.
        return "utf-32"
    if data.startswith(UTF16_BOMS):
        return "utf-16"

    sample = data[: _SAMPLE_BYTES // 2 * 2]
    half = len(sample) // 2
    even_zeros = sample[::2].count(0)
    odd_zeros = sample[1::2].count(0)
    if half < 4 or max(even_zeros, odd_zeros) * 10 < half * 7 or min(even_zeros, odd_zeros) * 20 > half:
        return None
    return "utf-16-le" if odd_zeros > even_zeros else "utf-16-be"


def _decode_legacy(name: str, data: bytes) -> str:
    """Decode invalid UTF-8: as UTF-8 if little is lost, or else in the most plausible legacy Western encoding.

    Raises `RejectedInputError` if the result has too many accented letters to be a Western language.
    """
    text = data.decode("utf-8", "replace")
    lost = text.count("\ufffd")
    if lost * 2 <= sum(char > "\x7f" for char in text) - lost:
        return text

    best = max((data.decode(encoding, "replace") for encoding in _LEGACY_ENCODINGS), key=_score_decoding)
    letters = [char for char in best[:_SAMPLE_BYTES] if char.isalpha()]
    accented = sum(char > "\x7f" for char in letters)
    if accented > 20 and accented * 5 > len(letters) * 2:
        raise RejectedInputError(
            "malformed", f"{name!r} has an unknown encoding.", "Save it as UTF-8 and upload it again."
        )
    return best


def _score_decoding(text: str) -> float:
    """Score a decoding: 1 for each plausible non-ASCII character, and -1 for each other one.

    Letters and common punctuation are plausible, except a capital after a lower-case letter.
    """
    score = 0.0
    before = " "
    for char in text[:_SAMPLE_BYTES]:
        if char > "\x7f":
            small = char in _PUNCTUATION or unicodedata.category(char) == "Ll"
            fits = small or (char.isupper() and not before.islower())
            score += 1 if fits else -1
        before = char
    return score


def get_suffix(name: str) -> str:
    """Return the lower-case extension of a POSIX or Windows path, including the dot."""
    return PurePosixPath(name.replace("\\", "/")).suffix.lower()
