"""What the search index knows of a memory beside its words: its day, its title and its labels.

A label is a term that no text can contain, like a field in Lucene. All of this is read from a memory's metadata.
"""

from contextlib import suppress
from datetime import date, datetime, timedelta, tzinfo
from hashlib import blake2b

from parley.records import Memory
from parley.schedule import DateRange
from parley.text.words import ISO_DAY

BEARING = "bears_on"
"""The domain of what an entry bears on. Only Mem0 has that memory, and only to find the entry."""

HISTORY_KINDS = ("message", "post", "reply", "repost")
"""The kinds of imported item that make up a history. A mail is a message, and a web page is a document."""

OWN = "own:"
"""The label of what the person may have written, except entries and calendars."""

PROJECT = "project:"
"""With an ID, the label of what was shared with that project."""

WITH = "with:"
"""With a name, the label of what that person wrote or was sent."""

_MAX_NAME_CHARS = 200  # A key of Postgres has at most 2,700 bytes.


def is_history(memory: Memory) -> bool:
    """Return whether a memory is an imported message, mail or post. The index has its vector, and Mem0 any other's."""
    return memory.metadata.get("domain") in HISTORY_KINDS and "sha256" in memory.metadata


def is_message(memory: Memory) -> bool:
    """Return whether a memory is from an imported conversation."""
    return memory.metadata.get("domain") == "message"


def is_passage(memory: Memory) -> bool:
    """Return whether a memory is a piece of a file's text, rather than an entry extracted from it or a chat turn."""
    return "sha256" in memory.metadata and memory.metadata["source"] != "preference"


def is_note(memory: Memory) -> bool:
    """Return whether a memory is a passage of a document, rather than of a conversation."""
    return is_passage(memory) and not is_message(memory)


def is_dated(memory: Memory) -> bool:
    """Return whether a memory counts for the day on which it was written. A calendar counts for those that it lists."""
    data = memory.metadata
    return not (data.get("calendar") or data.get("undated") or data.get("source") == "profile")


def read_day(memory: Memory) -> date:
    """Return the UTC day on which a memory was written."""
    return datetime.fromisoformat(memory.metadata["created_at"]).date()


def find_day(memory: Memory, zone: tzinfo | None) -> date | None:
    """Return the day in a time zone for which a memory counts, if any."""
    return datetime.fromisoformat(memory.metadata["created_at"]).astimezone(zone).date() if is_dated(memory) else None


def list_appointments(memory: Memory) -> list[DateRange]:
    """Return the days of each appointment in a calendar's text, which the import writes as a line with ISO dates."""
    appointments: list[DateRange] = []
    for line in memory.text.splitlines() if memory.metadata.get("calendar") else ():
        if days := ISO_DAY.findall(line):
            with suppress(ValueError):  # a booking number that only looks like a date
                appointments.append(DateRange(date.fromisoformat(min(days)), date.fromisoformat(max(days))))
    return appointments


def read_titled(memory: Memory) -> str:
    """Return the text that is indexed: a memory's own, after its conversation's title or else its file's path.

    What a project's members may search goes by its file's name, because they never see a conversation's title.
    """
    data = memory.metadata
    if data.get("thread") and not data.get("project"):
        return f"{data['thread']}\n{memory.text}"
    name = data.get("source_file", "").rsplit(".", 1)[0]
    return f"{name.replace('_', ' ')}\n{memory.text}"


def list_labels(memory: Memory) -> list[str]:
    """Return all labels of a memory."""
    data = memory.metadata
    labels: list[str] = []
    if data.get("whose") != "other" and data.get("source") != "preference" and not data.get("calendar"):
        labels.append(OWN)
    if data.get("project"):
        labels.append(PROJECT + data["project"])

    conversation = f"conversation:{_hash_names(data.get('source_file'), data.get('thread'))}"
    if is_message(memory):
        labels += [conversation, label_session(memory)]

    correspondents = [data.get("speaker"), *data.get("to", "").split("; ")]
    for name in {name[:_MAX_NAME_CHARS] for name in correspondents if name}:
        labels += [WITH + name, label_participant(name) + conversation]
    return labels


def label_session(message: Memory, days_before: int = 0) -> str:
    """Return the label of a message's session, which is one day of its thread, or of a session before it."""
    thread = message.metadata.get("thread") or message.metadata.get("source_file")
    return f"session:{_hash_names(thread)}:{read_day(message) - timedelta(days=days_before)}"


def label_participant(name: str) -> str:
    """Return how the labels of a person's part in a conversation begin. The conversation's own label follows."""
    return f"participant:{_hash_names(name)}:"


def _hash_names(*parts: str | None) -> str:
    return blake2b(repr(parts).encode(), digest_size=8).hexdigest()
