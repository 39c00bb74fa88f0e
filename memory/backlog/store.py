"""Stores which messages wait, and who has read the others. The text itself stays in the journal."""

from collections.abc import Collection, Mapping, Sequence
from typing import Literal

from memory.jobs import NewJob, enqueue
from memory.journal.uploads import FileJob, FileKey
from memory.llm.rereading import QueuedFile
from memory.postgres import SQL, Connection, Postgres, parse_row
from parley.events.imports import ItemImported
from parley.identity import twin_address
from parley.journal import Episode, select
from parley.records import Value

BACKLOG_TASK = "extract_backlog"
_MARKUP_CHARS = 60  # roughly, around a message in a request

type ReadingOutcome = Literal["llm", "offline"]
"""Who read a message."""


class BacklogSize(Value):
    """The text of a file that still waits, and the speed so far, if any of it has been read."""

    waiting_chars: int
    seconds_per_char: float | None


def build_backlog_job(person: str) -> NewJob:
    """Build the job for the next step of a person's backlog. Their steps never overlap."""
    key = f"{BACKLOG_TASK}/{person}"
    return NewJob(task=BACKLOG_TASK, args={"person": person}, lock=key, dedupe_key=key)


class BacklogStore:
    """Messages are identified by their version in the twin's stream. All methods raise `SyncError`."""

    def __init__(self, postgres: Postgres) -> None:
        self._postgres = postgres

    async def report_size(self, file: FileKey, source: str, items: int, chars: int) -> None:
        """Record a parsed file's source type, its number of items, and how much new text it has to extract from.

        Args:
            source: The format label, such as "whatsapp" or "pdf".
            items: The number of chunks, messages, facts and calendar events in the file.
            chars: The length of the new text, in characters.
        """
        await self._postgres.execute("file_size", **dict(file), source=source, items=items, chars=chars)

    async def report_unread(self, file: FileKey, chars: int) -> bool:
        """Record how much of a file's text the LLM has yet to read. Return False if the file was erased."""
        return bool(await self._postgres.execute("file_unread", **dict(file), chars=chars))

    async def add(
        self, file: FileJob, sizes: Mapping[str, int], connection: Connection, events: Sequence[Episode]
    ) -> None:
        """Queue a file's deferred messages for later extraction, in the transaction that journals them.

        Args:
            sizes: Lengths in characters by item ID. Events whose item is not listed are not queued.
            events: The events that were just appended.
        """
        waiting = [
            each for each in select(events, ItemImported) if each.event.deferred and each.event.revision.item in sizes
        ]
        columns = {
            "versions": [each.version for each in waiting],
            "times": [each.occurred_at for each in waiting],
            "chars": [sizes[each.event.revision.item] for each in waiting],
        }
        await connection.execute(SQL["add_to_backlog"], dict(file) | columns)

    async def restore(
        self, person: str, outcomes: Mapping[str, ReadingOutcome | None], connection: Connection, _: Sequence[Episode]
    ) -> None:
        """Record exported messages' outcomes by event key, as they are journaled. Those with None wait."""
        columns = {"keys": [*outcomes], "outcomes": [*outcomes.values()]}
        await connection.execute(SQL["restore_backlog"], columns | {"person": person, "markup_chars": _MARKUP_CHARS})

    async def has_waiting(self, person: str) -> bool:
        """Return whether any of the person's messages has yet to be extracted."""
        return await self._postgres.fetch_one("has_backlog", person=person) is not None

    async def schedule(self, person: str) -> None:
        """Queue the person's next step."""
        await self._postgres.run(lambda connection: enqueue(connection, [build_backlog_job(person)]))

    async def find_next(self, person: str) -> QueuedFile | None:
        """Return the newest stored file that has waiting messages, if any."""
        row = await self._postgres.fetch_one("next_in_backlog", person=person)
        return parse_row(QueuedFile, row) if row else None

    async def list_batch(self, file: FileKey, chars: int) -> set[int]:
        """List the newest waiting messages that fit into `chars`, or a single longer one."""
        return {version for (version,) in await self._postgres.fetch_all("backlog_batch", **dict(file), chars=chars)}

    async def list_keys(self, person: str, file: QueuedFile, versions: Collection[int]) -> list[str]:
        """List the event keys of these texts, and of the messages that are their context."""
        rows = await self._postgres.fetch_all("backlog_keys", person=person, sha256=file.sha256, versions=[*versions])
        return [key for (key,) in rows]

    async def finish(
        self,
        person: str,
        file: FileKey,
        versions: Collection[int],
        outcome: ReadingOutcome,
        seconds: float,
        connection: Connection,
        events: Sequence[Episode],
    ) -> None:
        """Record that a batch was read in `seconds`, in the transaction that journals the resulting `events`.

        Args:
            versions: The versions of the batch's messages in the person's stream.
            outcome: Who read them.
        """
        head = max((each.version for each in events if each.stream == twin_address(person)), default=0)
        result = {"outcome": outcome, "seconds": seconds / max(1, len(versions)), "head": head}
        await connection.execute(
            SQL["finish_backlog_batch"], dict(file) | result | {"person": person, "versions": list(versions)}
        )

    async def reopen(self, file: FileKey) -> None:
        """Return a journaled file to the state in which it can be dead-lettered."""
        await self._postgres.execute("reopen_file", **dict(file))

    async def load_outcomes(self, person: str, events: Sequence[Episode]) -> dict[int, ReadingOutcome | None]:
        """Return the outcome, by version, of each event that was ever queued. It is None while the message waits."""
        versions = [each.version for each in select(events, ItemImported) if each.event.deferred]
        if not versions:
            return {}
        return dict(await self._postgres.fetch_all("backlog_outcomes", person=person, versions=versions))

    async def count(self, upload: str) -> dict[str, BacklogSize]:
        """Count the remaining work of an upload, by the SHA-256 of each large file."""
        rows = await self._postgres.fetch_all("backlog_counts", upload=upload)
        return {sha256: parse_row(BacklogSize, row) for sha256, *row in rows}
