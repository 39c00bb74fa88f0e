"""Find encoded data in text, such as an inline picture, a PGP block or a hex dump. No model can read it."""

import re
from collections.abc import Iterator

DATA_MARK = "[data]"

_MIN_CHARS = 64  # one line of a PEM block
_MAX_NAME_CHARS = 200  # of a path, or of a list without spaces
_MIN_CAPITALS = 0.25  # Base64 has 40 %.
_MAX_HYPHENS = 0.12  # Its variant for URLs has 3 %, with underscores.

_BASE64 = r"[A-Za-z0-9+/]"
_SYMBOL = r"[A-Za-z0-9+/_-]"  # also of base64 for URLs
_RUN = rf"{_SYMBOL}{{40,}}+={{0,2}}"
_LINE_BREAK = r"[\s>]{1,20}+"  # also in a quoted mail, or after lines were joined
_LAST_LINE = rf"(?:{_BASE64}++(?:==?|(?=\s+(?:-----END|=|```)))|{_BASE64}{{20,}}+|={_BASE64}{{4}})(?![^\s<>)\"])"
"""Is short, so only its padding, its length or what follows tells it from a word. PGP adds a checksum."""
_FURTHER_LINES = rf"(?:(?:{_LINE_BREAK}(?!-----){_RUN})++(?:{_LINE_BREAK}{_LAST_LINE}){{0,2}})?"
_BYTE = r"[0-9A-Fa-f]{2}"
_DUMP_LINE = rf"^[ \t]*+(?:0x)?[0-9A-Fa-f]{{4,16}}:?(?:[ ]{{1,3}}(?:{_BYTE}){{1,2}}\b){{8,16}}(?:[ ][ ].{{0,20}})?\r?$"
"""An offset, bytes, and the same as characters, as `xxd` and `hexdump` print them."""
_CANDIDATE = re.compile(
    rf"""
    (?P<url>https?://[^\s<>()"]++)
    | (?P<uri><?data:[\w/+.;=-]{{0,100}};base64,[A-Za-z0-9+/=%]++{_FURTHER_LINES}>?|data:image/[\w+;=-]++,%[^\s)"]++)
    | (?P<dump>(?:{_DUMP_LINE}\n?){{2,}}+|(?<!\w)(?:(?:0x|\\x)?{_BYTE}\b[\s:,]{{0,10}}+){{32,}}+)
    | (?<!{_SYMBOL})(?P<run>{_RUN}{_FURTHER_LINES})
    """,
    re.VERBOSE | re.MULTILINE,
)
_HEX = re.compile(r"(?:0x)?[0-9A-Fa-f\s]+")
_HEX_LETTER = re.compile(r"[A-Fa-f]")


def find_encoded_data(text: str) -> Iterator[tuple[int, int]]:
    """Yield the [start, end) character spans of data URIs, base64 and hex, in order. A URL is never data."""
    if len(text) >= _MIN_CHARS:
        yield from (match.span() for match in _CANDIDATE.finditer(text) if _is_data(match))


def remove_encoded_data(text: str) -> str:
    """Replace each piece of encoded data with `DATA_MARK`."""
    kept = []
    position = 0
    for start, end in find_encoded_data(text):
        kept.append(text[position:start])
        position = end
    return DATA_MARK.join([*kept, text[position:]])


def _is_data(candidate: re.Match[str]) -> bool:
    """Return whether a candidate is data, and not a table of numbers, a path or another long name."""
    text = candidate[0]
    if candidate["url"] or len(text) < _MIN_CHARS:
        return False
    if candidate["uri"]:
        return True
    if candidate["dump"] or _HEX.fullmatch(text):
        return _HEX_LETTER.search(text) is not None

    capitals = sum(map(str.isupper, text)) / len(text)
    hyphens = (text.count("-") + text.count("_")) / len(text)
    may_be_words = len(text) <= _MAX_NAME_CHARS and (text.isupper() or text.isalpha())
    return capitals >= _MIN_CAPITALS and hyphens <= _MAX_HYPHENS and not may_be_words
