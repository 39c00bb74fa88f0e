"""Build a document's extracted text while tracking the byte range of each part."""

from ingestion.parsers.base import ParseOptions, RejectedInputError

ByteRange = tuple[int, int]


class TextBuilder:
    """An append-only text that reports the UTF-8 byte range [start, end) of each added part."""

    def __init__(self, name: str, options: ParseOptions) -> None:
        """Start an empty text. `name` is the file name for error messages."""
        self._name, self._options = name, options
        self._parts: list[str] = []
        self._chars = self._position = 0

    def add(self, text: str) -> ByteRange:
        """Append text that has been through `clean_text` and return its byte range.

        Raises:
            RejectedInputError: If the total exceeds `ParseOptions.limit_chars`.
        """
        self._chars += len(text)
        if self._chars > self._options.limit_chars:
            raise text_limit_error(self._name, self._options)
        start = self._position
        self._position += len(text) if text.isascii() else len(text.encode())
        self._parts.append(text)
        return start, self._position

    def add_line(self, text: str = "") -> ByteRange:
        """Append a line and return its byte range, excluding the line break."""
        span = self.add(text)
        self.add("\n")
        return span

    @property
    def text(self) -> str:
        """The text added so far."""
        return "".join(self._parts)


def clean_text(text: str) -> str:
    """Strip text, normalise line breaks, and replace the lone surrogates and NULs Postgres rejects."""
    encodable = text if text.isascii() else text.encode("utf-8", "replace").decode()
    return encodable.replace("\x00", "\ufffd").replace("\r\n", "\n").replace("\r", "\n").strip()


def clean_line(text: str, max_length: int = 300) -> str:
    """Clean a name or title, collapse its whitespace and truncate it to `max_length` characters."""
    return " ".join(clean_text(text[: max_length * 8]).split())[:max_length].strip()


def text_limit_error(name: str, options: ParseOptions) -> RejectedInputError:
    """Build the error for a file that exceeds `options.limit_chars`."""
    return RejectedInputError(
        "too_large", f"{name!r} has more than {options.limit_chars:,} characters of text.", "Send it in parts."
    )
