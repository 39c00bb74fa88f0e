"""Reference counting for uploaded files, which are stored once and deleted with their last upload."""

from collections.abc import AsyncGenerator
from contextlib import asynccontextmanager

from memory.files.originals import OriginalStore
from memory.postgres import Postgres
from parley.errors import RequestError


class FileReferences:
    """Tracks which files, named by SHA-256, are in use. All methods raise `SyncError` if a store fails."""

    def __init__(self, postgres: Postgres, originals: OriginalStore) -> None:
        self._postgres, self._originals = postgres, originals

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
