"""Imported chat messages: grouped in sessions, and stored in windows.

A window is a run of consecutive messages that share one row and one vector in Mem0. It is only a unit of storage: it
keeps the text and metadata of each message, and is unpacked on every read, so access rules, evidence and erasure
still apply to single messages.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import UTC, date, datetime
from string import punctuation

from pydantic_core import from_json, to_json

from memory.retrieval.keyword_index import extract_terms
from memory.retrieval.query import strip_vocatives
from parley.identity import derive_id
from parley.ports import NewMemory
from parley.records import Memory

type Session = tuple[str, date]
"""One day of one thread."""

MIN_BULK_MESSAGES = 200
"""Fewer messages than this are cheap enough to be processed one by one, which is more precise."""

_WINDOW_DOMAIN = "window"
_MAX_MESSAGES = 24
_MAX_WORDS = 32  # distinct content words; 48 lose two points of recall@5 on LoCoMo's dev split
_MAX_CHARS = 250  # of those words, for scripts without spaces


def read_day(memory: Memory) -> date:
    """Return the day on which a memory was written."""
    return datetime.fromisoformat(memory.metadata["created_at"]).date()


def find_session(memory: Memory) -> Session | None:
    """Return the thread and day of an imported chat message, or None for any other memory."""
    data = memory.metadata
    if data.get("domain") != "message":
        return None
    return data.get("thread") or data.get("source_file") or "", read_day(memory)


def sort_messages(messages: Iterable[Memory]) -> list[Memory]:
    """Sort messages by time to the second, then by position in their file."""

    def position(message: Memory) -> tuple[str, int, str]:
        """Return a message's sort key: its time to the second, its offset in its file, and its ID."""
        return message.metadata["created_at"][:19], message.metadata.get("start", 0), message.id

    return sorted(messages, key=position)


def is_message(memory: NewMemory) -> bool:
    """Return whether a memory is an imported chat message, and may therefore be stored in a window."""
    return memory.domain == "message"


def make_window_key(thread: object, at: datetime) -> str:
    """Return the placeholder journal ID of all windows of one thread and week.

    It depends only on the message, so a retry finds what is stored however the messages are batched.
    """
    return f"window/{derive_id('window', thread, *at.astimezone(UTC).isocalendar()[:2]).hex}"


def pack_messages(messages: Iterable[Memory]) -> list[NewMemory]:
    """Pack runs of consecutive messages from one thread and week into windows, each stored as one memory.

    Messages with different audiences never share a vector, which would let a guest probe for hidden words.
    """
    groups: defaultdict[tuple[object, ...], list[Memory]] = defaultdict(list)
    for message in sort_messages(messages):
        data = message.metadata
        week = datetime.fromisoformat(data["created_at"]).astimezone(UTC).isocalendar()[:2]
        groups[data.get("thread"), week, data.get("project"), data.get("private")].append(message)
    return [_build_window(run, words) for group in groups.values() for run, words in _split_by_size(group)]


def _split_by_size(messages: Sequence[Memory]) -> Iterator[tuple[list[Memory], list[str]]]:
    """Yield consecutive runs of messages that fit into a window, each with its distinct content words."""
    run: list[Memory] = []
    words: dict[str, None] = {}
    for message in messages:
        new = dict.fromkeys(_list_content_words(message.text))
        both = words | new
        if run and (len(run) == _MAX_MESSAGES or len(both) > _MAX_WORDS or sum(map(len, both)) > _MAX_CHARS):
            yield run, list(words)
            run = []
            words = {}
        run.append(message)
        words |= new
    yield run, list(words)


def _list_content_words(text: str) -> list[str]:
    """Drop English stop words and punctuation. Unlike index terms, the words keep their endings and accents."""
    return [word.strip(punctuation) for word in strip_vocatives(text).lower().split() if extract_terms(word)]


def _build_window(messages: Sequence[Memory], words: Sequence[str]) -> NewMemory:
    """Pack messages into one memory, from which `unpack_row` restores them.

    Only `words` are embedded: an encoder's cost grows with its tokens, so joining texts alone would save little.
    """
    first = messages[0].metadata
    common = dict(set(first.items()).intersection(*(message.metadata.items() for message in messages)))
    members = []
    for message in messages:
        own_metadata = {key: value for key, value in message.metadata.items() if key not in common}
        members.append((message.id, len(message.text), own_metadata))

    created_at = max(datetime.fromisoformat(message.metadata["created_at"]) for message in messages)
    return NewMemory(
        journal_id=make_window_key(first.get("thread"), created_at),
        text="\n".join(message.text for message in messages),
        embedded_text=" ".join(words),
        whose="unknown",
        domain=_WINDOW_DOMAIN,
        source="context",
        importance=first["importance"],
        created_at=created_at,
        transaction_id=first["transaction_id"],
        extra={
            "part": derive_id("window", *(message.id for message in messages)).hex,
            "members": to_json([dict(sorted(common.items())), members]).decode(),
        },
    )


def unpack_row(row: Memory) -> list[Memory]:
    """Return the messages of a window, each with the window's score. Any other memory is returned as it is."""
    if not _is_window(row):
        return [row]

    common, members = from_json(row.metadata["members"])
    messages: list[Memory] = []
    start = 0
    for id, length, metadata in members:
        text = row.text[start : start + length]
        messages.append(Memory(id, row.person, text, common | metadata, row.score))
        start += length + 1
    return messages


def unpack_rows(rows: Iterable[Memory]) -> list[Memory]:
    """Unpack rows in order. A message that an interrupted rewrite left in two windows is returned once."""
    return list({memory.id: memory for row in rows for memory in unpack_row(row)}.values())


def unpack_hits(rows: Iterable[Memory], limit: int) -> list[Memory]:
    """Replace the windows among ranked search results with their messages, keeping the order, without duplicates.

    Further windows are skipped once they have given twice `limit` messages.
    """
    found: dict[str, Memory] = {}
    remaining = 2 * limit
    for row in rows:
        if not _is_window(row):
            found.setdefault(row.id, row)
        elif remaining > 0:
            messages = {message.id: message for message in unpack_row(row) if message.id not in found}
            found |= messages
            remaining -= len(messages)
    return list(found.values())


def _is_window(row: Memory) -> bool:
    """Return whether a row packs several chat messages."""
    return row.metadata.get("domain") == _WINDOW_DOMAIN
