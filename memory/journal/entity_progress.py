"""Tracks how far entity extraction has come in each person's stream, and enqueues its jobs."""

from memory.jobs import NewJob, enqueue
from memory.postgres import SQL, Connection, PostgresStore
from parley.identity import new_transaction

EXTRACT_ENTITIES_TASK = "find_names"
"""The task that extracts the entities of `person`. Without one, it enqueues a job for everyone with pending texts."""

_PRIORITY = -10  # after all other work


def build_entity_job(person: str) -> NewJob:
    """Build the low-priority job that extracts entities from a person's pending texts."""
    lock = f"names:{person}"
    return NewJob(task=EXTRACT_ENTITIES_TASK, args={"person": person}, lock=lock, dedupe_key=lock, priority=_PRIORITY)


async def enqueue_entity_job_if_idle(connection: Connection, person: str) -> None:
    """Enqueue entity extraction in the caller's transaction, unless the person has unread files."""
    if not (await connection.execute(SQL["person_has_unread"], {"person": [person]})).rowcount:
        await enqueue(connection, [build_entity_job(person)])


class EntityProgress(PostgresStore):
    """The extraction position of each person. All methods raise `SyncError` if Postgres fails."""

    async def get_position(self, person: str) -> int:
        """Return the version of the last event searched for entities, or 0."""
        return await self._postgres.fetch_value("names_position", person=person) or 0

    async def advance(self, person: str, before: int, after: int) -> bool:
        """Move the position and enqueue the next job, atomically. Return False if it was not at `before`.

        Args:
            before: The expected current position: the version of the last event that was searched for entities.
            after: The new position.
        """

        async def work(connection: Connection) -> bool:
            values = {"person": person, "before": before, "after": after, "transaction_id": str(new_transaction())}
            cursor = await connection.execute(SQL["advance_names"], values)
            moved = await cursor.fetchone()
            if moved is not None:
                await enqueue(connection, [build_entity_job(person)])
            return moved is not None

        return await self._postgres.run(work)

    async def count_pending(self, person: str) -> int:
        """Count the chunks and items that have not been searched for entities."""
        return await self._postgres.fetch_value("names_waiting", person=person) or 0

    async def select_halted(self, person: str, files: set[str]) -> set[str]:
        """Return those of a person's files, by SHA-256, that have paused or skipped text."""
        return {sha256 for (sha256,) in await self._postgres.fetch_all("halted_files", person=person, files=[*files])}

    async def schedule(self, person: str) -> None:
        """Enqueue a job for the person, even if they have unread files."""
        await self._postgres.enqueue([build_entity_job(person)])

    async def enqueue_all(self) -> int:
        """Enqueue a job for everyone with pending texts, and return their number."""
        people = [person for (person,) in await self._postgres.fetch_all("people_with_names_waiting")]
        await self._postgres.enqueue([build_entity_job(person) for person in people])
        return len(people)
