"""Mutate a sample file, and check the byte ranges of what a parser makes of it."""

from hypothesis import strategies as st

from ingestion.parsers.base import ParsedDocument
from tests.unit.parsers.builders import get_title


def check_ranges(document: ParsedDocument) -> ParsedDocument:
    """Assert that all byte ranges match their text."""
    data = document.text.encode()
    for item in document.items:
        assert data[item.start : item.end].decode() == item.text
    for stated in document.stated:
        assert get_title(stated) in data[stated.start : stated.end].decode()
    return document


def mutate(data: st.DataObject, sample: bytes) -> bytes:
    changed = bytearray(sample)
    for _ in range(data.draw(st.integers(1, 6))):
        at = data.draw(st.integers(0, len(changed) - 1))
        changed[at : at + data.draw(st.integers(0, 40))] = data.draw(st.binary(max_size=8))
    return bytes(changed)
