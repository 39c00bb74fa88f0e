"""Helpers for parsing chat samples."""

from ingestion.parsers.base import Item, ParsedDocument, RejectedInputError
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options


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


def assert_parsed_or_rejected(name: str, data: bytes) -> None:
    """Assert that a chat is either parsed, or rejected with a code, a message and advice."""
    try:
        parse_chat(name, data)
    except RejectedInputError as rejection:
        assert rejection.code
        assert str(rejection)
        assert rejection.what_to_do
