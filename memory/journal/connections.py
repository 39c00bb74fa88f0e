"""People's connected sources: their configuration, cursor and polling schedule."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from pydantic import Field
from pydantic_core import to_json

from memory.jobs import NewJob, enqueue, expedite_job
from memory.postgres import SQL, Connection, Postgres
from parley.identity import derive_id, new_transaction
from parley.ports import Clock
from parley.records import Value

POLL_TASK = "poll"
"""The task that polls a source once. Its arguments are `person`, `kind` and `name`."""

_POLL_PRIORITY = -5  # files that have arrived are read before more are fetched


class ConnectionKey(Value):
    """Identifies a person's source by its kind ("twitter", "website") and name (a handle, a URL)."""

    person: str
    kind: str
    name: str

    @property
    def path(self) -> str:
        """Its `kind/name`, by which its uploads refer to it."""
        return f"{self.kind}/{self.name}"

    @property
    def job(self) -> NewJob:
        """The job that polls this source."""
        lock = f"poll:{derive_id('connection', self.person, self.kind, self.name).hex}"
        args = self.model_dump(include={"person", "kind", "name"})
        return NewJob(task=POLL_TASK, args=args, lock=lock, dedupe_key=lock, priority=_POLL_PRIORITY)


class SourceConnection(ConnectionKey):
    """A connected source.

    Attributes:
        wanted: The connector's configuration.
        secret: Its credentials, which only the poller may see.
        cursor: How far the source has been read.
        every_s: The polling interval; None to read once.
        next_at: When the next poll is due, if ever.
        polled_at: When the last poll ended.
        code: The last poll's error code, if it failed.
        reason: Its error message.
    """

    wanted: dict[str, Any]
    secret: dict[str, Any] = Field(default_factory=dict, repr=False)
    cursor: dict[str, Any] = Field(default_factory=dict, repr=False)
    every_s: int | None = None
    next_at: datetime | None = None
    polled_at: datetime | None = None
    code: str | None = None
    reason: str | None = None


class ConnectionStore:
    """Stores connected sources. All methods raise `SyncError` if Postgres fails.

    Scheduling uses the database's clock; `clock` only gives `polled_at`.
    """

    def __init__(self, postgres: Postgres, clock: Clock) -> None:
        self._postgres = postgres
        self._clock = clock

    async def put(
        self, name: ConnectionKey, config: Mapping[str, Any], secret: Mapping[str, Any], every_s: int | None
    ) -> None:
        """Create or update a connection and make it due now.

        Args:
            name: The source.
            config: The connector's configuration. Changing it resets the cursor.
            secret: The credentials; empty to keep the stored ones.
            every_s: The polling interval; None to read once.

        Raises:
            RequestError: 404 for an unknown person.
        """
        values = _build_key(name) | {
            "wanted": to_json(config).decode(),
            "secret": to_json(secret).decode(),
            "every_s": every_s,
            "transaction_id": str(new_transaction()),
        }
        await self._update_and_expedite("put_connection", name, values)

    async def list_for_person(self, person: str) -> list[SourceConnection]:
        """List a person's connections, ordered by kind and name."""
        return await self._postgres.fetch_records(SourceConnection, "connections", person=person, kind=None, name=None)

    async def find(self, name: ConnectionKey) -> SourceConnection | None:
        """Return a connection with its secret, or None."""
        return await self._postgres.fetch_record(SourceConnection, "connections", **_build_key(name))

    async def delete(self, name: ConnectionKey) -> bool:
        """Delete a connection and its secret, but not the imported data. Return whether it existed."""
        return bool(await self._postgres.execute("drop_connection", **_build_key(name)))

    async def poll_now(self, name: ConnectionKey) -> bool:
        """Make a connection due now, even during a back-off. Return whether it exists."""
        return await self._update_and_expedite("poll_now", name, _build_key(name))

    async def _update_and_expedite(self, query: str, name: ConnectionKey, values: Mapping[str, Any]) -> bool:
        """Run a statement, and make the connection's scheduled job due now. Return whether a row changed."""

        async def work(connection: Connection) -> bool:
            await expedite_job(connection, name.job.dedupe_key or "")
            return (await connection.execute(SQL[query], values)).rowcount > 0

        return await self._postgres.run(work)

    async def enqueue_due(self) -> int:
        """Enqueue a poll of each due source and schedule its next one, atomically. Return their number."""

        async def work(connection: Connection) -> int:
            cursor = await connection.execute(SQL["take_due_connections"])
            rows = await cursor.fetchall()
            due = [ConnectionKey(person=person, kind=kind, name=name) for person, kind, name in rows]
            await enqueue(connection, [source.job for source in due])
            return len(due)

        return await self._postgres.run(work)

    async def record_poll(
        self, connection: Connection, source: SourceConnection, cursor: Mapping[str, Any], *, is_last: bool = True
    ) -> bool:
        """Save a successful poll's cursor in the transaction that stores its results.

        Args:
            connection: That transaction.
            source: The connection as it was when the poll began.
            cursor: How far it has now been read.
            is_last: Whether this batch ends the poll. Only then is `polled_at` set.

        Returns:
            False, with nothing saved, if the source was deleted or reconfigured in the meantime.
        """
        config = to_json(source.wanted).decode()
        cursor_json = to_json(cursor).decode()
        ended_at = self._clock.now() if is_last else None
        values = {**_build_key(source), "wanted": config, "cursor": cursor_json, "ended_at": ended_at}
        return (await connection.execute(SQL["connection_polled"], values)).rowcount > 0

    async def advance(self, source: SourceConnection, cursor: Mapping[str, Any], *, is_last: bool = True) -> bool:
        """Save the cursor of a poll that found nothing. Return False if the source has changed since.

        `is_last` says that this batch ends the poll, which sets `polled_at`.
        """
        return await self._postgres.run(
            lambda connection: self.record_poll(connection, source, cursor, is_last=is_last)
        )

    async def record_failure(self, name: ConnectionKey, code: str, reason: str) -> None:
        """Record the error code and message of a failed poll."""
        values = {"code": code, "reason": reason.replace("\x00", "")[:2000], "at": self._clock.now()}
        await self._postgres.execute("connection_failed", **_build_key(name), **values)


def _build_key(name: ConnectionKey) -> dict[str, str]:
    """Return the SQL parameters that identify a connection."""
    return {"person": name.person, "kind": name.kind, "name": name.name}
