"""Keeps events from when Slack is told that they have arrived, until Parley has carried them out.

Slack wants that answer within 3 s, which is too soon for Parley, and has no cursor from which to read again.
"""

import asyncio
import sqlite3
from contextlib import closing, suppress
from pathlib import Path
from uuid import uuid4

from parley_slack.events import SlackEvent

_SCHEMA = """
CREATE TABLE IF NOT EXISTS event (
    number INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE, cursor TEXT NOT NULL, content TEXT NOT NULL
)
"""


class SlackInbox:
    """A queue in an SQLite file, which is made at first use. What is deleted is overwritten, since it holds words.

    A cursor is a random name of a row, not its number. So one from another file, as after a restore, deletes nothing.
    """

    def __init__(self, file: Path) -> None:
        self._file = file
        self._in_order = asyncio.Lock()
        self._has_news = asyncio.Event()

    async def add(self, event: SlackEvent) -> None:
        """Put an event on the disk, unless it is there. Raises `sqlite3.Error` or `OSError`."""
        insert = "INSERT OR IGNORE INTO event (id, cursor, content) VALUES (?, ?, ?)"
        await self._execute(insert, event.id, uuid4().hex, event.model_dump_json())
        self._has_news.set()

    async def read(self, cursor: str, wait_s: float) -> tuple[list[SlackEvent], str]:
        """Delete the events up to `cursor`. Return the others, or wait for one, and the cursor after them."""
        await self._execute("DELETE FROM event WHERE number <= (SELECT number FROM event WHERE cursor = ?)", cursor)

        self._has_news.clear()
        if not await self._execute("SELECT 1 FROM event LIMIT 1"):
            with suppress(TimeoutError):
                await asyncio.wait_for(self._has_news.wait(), wait_s)

        rows = await self._execute("SELECT content, cursor FROM event ORDER BY number")
        return [SlackEvent.model_validate_json(content) for content, _ in rows], rows[-1][1] if rows else cursor

    async def _execute(self, statement: str, *values: str) -> list[tuple[str, ...]]:
        async with self._in_order:
            return await asyncio.to_thread(self._commit, statement, values)

    def _commit(self, statement: str, values: tuple[str, ...]) -> list[tuple[str, ...]]:
        self._file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        with closing(sqlite3.connect(self._file, autocommit=True)) as database:
            database.execute("PRAGMA secure_delete = ON")
            database.execute(_SCHEMA)
            return database.execute(statement, values).fetchall()
