"""Helpers for parsing and mutating chat samples."""

from typing import Any

from hypothesis import strategies as st

from ingestion.parsers.base import Item, ParsedDocument, RejectedInputError
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options

NASTY = (
    b"\x00",
    b"\xff\xfe",
    b"\xed\xa0\x80",
    b"[" * 400,
    b"{" * 400,
    b"9" * 5000,
    b"\\ud83d",
    b"&#0;",
    b"<!ENTITY a 'b'>",
)


def parse_chat(name: str, data: str | bytes, **changes: object) -> ParsedDocument:
    """Parse a chat and check its items' offsets and order."""
    document = parse_file(name, data.encode() if isinstance(data, str) else data, make_parse_options(**changes))
    stored = document.text.encode()
    assert [stored[item.start : item.end].decode() for item in document.items] == [item.text for item in document.items]
    assert list(document.items) == sorted(document.items, key=lambda item: item.start)
    return document


def list_messages(document: ParsedDocument) -> list[tuple[str, str]]:
    return [(item.author, item.text) for item in document.items]


def format_time(item: Item, form: str = "%Y-%m-%d %H:%M") -> str:
    assert item.at is not None
    return item.at.strftime(form)


@st.composite
def mutations(draw: Any, sample: bytes) -> bytes:
    """Generate copies of a sample with bytes deleted, duplicated, reversed or inserted."""
    data = bytearray(sample)
    for _ in range(draw(st.integers(1, 4))):
        start = draw(st.integers(0, max(0, len(data) - 1)))
        end = min(len(data), start + draw(st.integers(0, 60)))
        change = draw(st.sampled_from(("cut", "double", "swap", "put", "nasty")))
        if change == "cut":
            del data[start:end]
        elif change == "double":
            data[start:start] = data[start:end]
        elif change == "swap":
            data[start:end] = data[start:end][::-1]
        else:
            data[start:end] = draw(st.binary(max_size=8)) if change == "put" else draw(st.sampled_from(NASTY))
    return bytes(data)


def assert_parsed_or_rejected(name: str, data: bytes) -> None:
    """Assert that a chat is either parsed, or rejected with a code, a message and advice."""
    try:
        parse_chat(name, data)
    except RejectedInputError as rejection:
        assert rejection.code
        assert str(rejection)
        assert rejection.what_to_do
