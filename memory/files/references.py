"""The limits on stored files, and their reference counting: a file is stored once, and goes with its last upload."""

from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager

from memory.files.originals import OriginalStore
from memory.postgres import SQL, Connection, Postgres
from parley.errors import RequestError

_MB = 1024 * 1024


class FileReferences:
    """Tracks which files, named by SHA-256, are in use. All methods raise `SyncError` if a store fails."""

    def __init__(self, postgres: Postgres, originals: OriginalStore) -> None:
        self._postgres = postgres
        self._originals = originals

    async def filter_referenced(self, files: list[str], except_person: str | None = None) -> set[str]:
        """Return those of `files` that are in an upload of anyone but `except_person`."""
        return {file for (file,) in await self._postgres.fetch_all("files_held", files=files, other_than=except_person)}

    async def delete_unreferenced(self, files: list[str]) -> int:
        """Delete those of `files` that are in no upload, and return their number."""
        unreferenced = set(files) - await self.filter_referenced(files)
        for file in unreferenced:
            await self._originals.remove(file)
        return len(unreferenced)

    @asynccontextmanager
    async def clean_up_on_rejection(self, files: list[str]) -> AsyncGenerator[None]:
        """Delete unreferenced `files` if the block raises `RequestError`.

        Files are stored before their rows. Without a row, no erasure would ever find them.
        """
        try:
            yield
        except RequestError:
            await self.delete_unreferenced(files)
            raise


class StorageFull(RequestError):
    """Files were not stored, because their person (413) or the server (507) has no space left for them."""

    code = "storage_full"


async def check_storage(connection: Connection, person: str, upload: str) -> None:
    """Raise `StorageFull` if an upload adds files beyond a limit.

    Args:
        connection: The transaction that has inserted the upload. Other uploads wait for it to end.
        person: The upload's owner.
        upload: The upload's ID.
    """
    await connection.execute(SQL["lock_account_policy"])
    cursor = await connection.execute(SQL["storage_after_upload"], {"person": person, "upload": upload})
    [(adds_files, own_bytes, own_mb, all_bytes, all_mb)] = await cursor.fetchall()
    if not adds_files:
        return

    if own_bytes > own_mb * _MB:
        advice = "Erase uploads that you no longer need, or ask the operator for more space."
        raise StorageFull(f"These files do not fit into your {own_mb:,} MB of storage.", 413, advice)
    if all_bytes > all_mb * _MB:
        raise StorageFull("This server has no space for more files.", 507, "Ask its operator to raise the limit.")
