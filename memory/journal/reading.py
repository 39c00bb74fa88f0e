"""Which of a person's uploads have unread text, and for which of them a room waits."""

from collections.abc import Sequence
from typing import Literal

from memory.journal.text_queue import LARGE_IMPORT_CHARS
from parley.profile.sources import identify_source
from parley.profile.unread import ReadingStatus, UnreadSource
from parley.records import Value


class UnfinishedUpload(Value):
    """An upload, and the name of one `file` whose text is in this `state`.

    A file that has yet to be parsed is `waiting` too. One is `held` if it is read, but not yet consolidated.
    """

    transaction_id: str
    connection: str | None
    since_version: int
    queued_chars: int
    is_over_allowance: bool
    file: str
    state: Literal["waiting", "paused", "skipped", "failed", "unattributed", "held"]

    @property
    def is_large(self) -> bool:
        """Whether it is a long history."""
        return self.queued_chars > LARGE_IMPORT_CHARS


def summarise_reading(uploads: Sequence[UnfinishedUpload]) -> ReadingStatus:
    """Return how far one person's imports have come.

    Rooms wait until a small upload is read and consolidated. Beside a long history they wait only until it is read,
    because the entries of both are consolidated together.
    """
    running = [upload for upload in uploads if not upload.is_over_allowance]
    large = {upload.state for upload in running if upload.is_large}
    small = {upload.state for upload in running if not upload.is_large}
    is_long = "waiting" in large or "held" in large
    is_awaited = "waiting" in small or ("held" in small and not is_long)

    unread = []
    histories = set()
    for upload in uploads:
        source = identify_source(upload.transaction_id, upload.connection)
        if upload.is_large and upload.state in ("waiting", "held"):
            histories.add(source)
        if upload.state != "held":
            cause = "failed" if upload.state == "failed" else "unread"
            if upload.state == "waiting" and not (upload.is_large or upload.is_over_allowance):
                cause = "awaited"
            unread.append(UnreadSource(id=source, file=upload.file, since=upload.since_version, cause=cause))
    return ReadingStatus(unread=tuple(unread), is_awaited=is_awaited, is_long=is_long, histories=frozenset(histories))
