"""Event builders for the journal tests."""

from datetime import UTC, datetime
from itertools import count

from parley.journal import Draft, EpisodeKind

OCCURRED_AT = datetime(2026, 5, 30, 18, 0, tzinfo=UTC)
_numbers = count()


def new_stream(prefix: str = "twin") -> str:
    """An address no other test has used."""
    return f"{prefix}/s{next(_numbers)}"


def event(stream: str, key: str, kind: EpisodeKind = EpisodeKind.CHUNK, **payload: object) -> Draft:
    return Draft(stream=stream, kind=kind, key=key, occurred_at=OCCURRED_AT, payload=payload)


def turn(stream: str, message_id: str, content: str, role: str = "person", **more: object) -> Draft:
    payload = {"session_id": "s1", "message_id": message_id, "sender": "ana", "role": role, "content": content}
    return event(stream, f"chat:s1:{message_id}:{role}", EpisodeKind.CHAT_TURN, **payload, **more)
