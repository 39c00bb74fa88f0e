"""Event builders for the journal tests."""

from datetime import UTC, datetime
from itertools import count

from parley.events import JournalEvent
from parley.journal import NewEvent
from tests.fakes.events import make_chat_turn, make_chunk

OCCURRED_AT = datetime(2026, 5, 30, 18, 0, tzinfo=UTC)
_numbers = count()


def new_stream(prefix: str = "twin") -> str:
    """An address no other test has used."""
    return f"{prefix}/s{next(_numbers)}"


def event_of(stream: str, key: str, content: JournalEvent) -> NewEvent:
    return NewEvent(stream=stream, key=key, occurred_at=OCCURRED_AT, event=content)


def event(stream: str, key: str, text: str = "", n: int = 0) -> NewEvent:
    return event_of(stream, key, make_chunk(text, n))


def turn(stream: str, message_id: str, content: str, role: str = "person", **more: object) -> NewEvent:
    return event_of(
        stream, f"chat:s1:{message_id}:{role}", make_chat_turn(content, role, message_id=message_id, **more)
    )
