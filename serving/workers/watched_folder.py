"""Stores the files that arrive by upload, and ingests those in `<folder>/<uid>/` as uploads of that person."""

import asyncio
from collections.abc import AsyncGenerator, Iterator
from mimetypes import guess_type
from typing import TYPE_CHECKING

from ingestion.parsers.base import RejectedInputError, UnpackedFile
from memory.journal.documents import DocumentStore
from memory.journal.uploads import NewFile

if TYPE_CHECKING:
    from ingestion.unpacking import Unpacker
import logging
import time
from pathlib import Path

from ingestion.folders import format_path, list_files
from memory.files.references import StorageFull
from memory.journal.uploads import NewUpload
from parley.errors import SyncError
from parley.identity import TransactionId, derive_id
from parley.settings import BASE_FOLDER
from serving.composition import Adapters

log = logging.getLogger(__name__)

_MIN_FILE_AGE_S = 2.0  # A newer file may still be being written.
_MAX_FILES_PER_SCAN = 50

FileSignature = tuple[int, int, int]
"""Size, mtime and ctime (ns). A file with the same signature is assumed to be unchanged."""


async def read_parts(unpacked: "Unpacker") -> AsyncGenerator[UnpackedFile]:
    """Yield a file's parts, one in memory at a time. An unreadable file gives one rejected part."""
    parts = unpacked.iter_files()
    while (part := await asyncio.to_thread(_read_next_part, unpacked.name, parts)) is not None:
        yield part


def _read_next_part(name: str, parts: Iterator[UnpackedFile]) -> UnpackedFile | None:
    try:
        return next(parts, None)
    except RejectedInputError as error:
        return UnpackedFile(name, b"", error)
    except OSError as cause:  # One unreadable file must not stop the others.
        reason = f"{name!r} cannot be read completely: {cause.strerror or type(cause).__name__}."
        return UnpackedFile(name, b"", RejectedInputError("malformed", reason, "Send it again."))


async def store_part(documents: DocumentStore, part: UnpackedFile) -> NewFile:
    """Store a part's bytes and return its record. A rejected part gets only a record with the reason."""
    name = part.name[-255:]  # Keep the extension, which identifies some formats.
    if part.error is not None:
        return NewFile(name=name, media_type="", data=b"", code=part.error.code, reason=part.error.describe())
    return await documents.store_file(
        NewFile(name=name, media_type=guess_type(name)[0] or "text/plain", data=part.data)
    )


class FolderWatcher:
    """Polls for new files. Uploads are keyed by content, so a restart ingests nothing twice."""

    def __init__(self, adapters: Adapters, folder: Path) -> None:
        self._adapters = adapters
        self._folder = folder if folder.is_absolute() else BASE_FOLDER / folder
        self._seen: dict[Path, FileSignature] = {}
        self._logged: set[Path] = set()  # Paths whose errors were logged.

    async def scan(self) -> int:
        """Queue new and changed files, and return their number.

        A bad file does not block the others. It is reported once, and again after it changes.

        Raises:
            OSError: The watched folder or the file store is inaccessible.
            SyncError: A store is temporarily unavailable.
        """
        folders = await asyncio.to_thread(self._list_folders)
        if not folders:
            return 0
        queued = 0
        people = {person.uid for person in await self._adapters.registry.list_people()}
        for uid in sorted(people & folders):
            files = await asyncio.to_thread(self._find_changed_files, self._folder / uid)
            for path, signature in files[:_MAX_FILES_PER_SCAN]:
                queued += await self._try_ingest(uid, path)
                self._seen[path] = signature
        return queued

    def _list_folders(self) -> set[str]:
        return {each.name for each in self._folder.iterdir()} if self._folder.is_dir() else set()

    def _find_changed_files(self, folder: Path) -> list[tuple[Path, FileSignature]]:
        cutoff = time.time() - _MIN_FILE_AGE_S
        found = [
            (path, (stat.st_size, stat.st_mtime_ns, stat.st_ctime_ns))
            for path, stat in list_files(folder, self._log_once)
            if stat.st_mtime < cutoff
        ]
        return [(path, signature) for path, signature in found if self._seen.get(path) != signature]

    def _log_once(self, path: Path, error: OSError) -> None:
        """Log an inaccessible path once. Missing files are ignored."""
        if path not in self._logged and not isinstance(error, FileNotFoundError):
            self._logged.add(path)
            log.warning("cannot access a watched path", extra={"error": error})

    async def _try_ingest(self, uid: str, path: Path) -> bool:
        try:
            return await self._ingest(uid, path)
        except Exception as error:
            if isinstance(error, OSError) or (isinstance(error, SyncError) and error.retryable):
                raise  # The fault is the server's, so the file is retried.
            log.warning("cannot ingest a watched file", extra={"twin": uid}, exc_info=error)
            return False

    async def _ingest(self, uid: str, path: Path) -> bool:
        """Queue a file, or record why it was rejected. Return False if it has disappeared."""
        from ingestion.unpacking import Unpacker  # The scheduler starts without importing the parsers.

        name = format_path(path.relative_to(self._folder / uid))
        files = list[NewFile]()
        skipped = tuple[str, ...]()
        fingerprint = b""
        try:
            with path.open("rb") as file:
                unpacked = Unpacker(name, file, self._adapters.settings.serve.max_upload_mb * 1024 * 1024)
                async for part in read_parts(unpacked):
                    files.append(await store_part(self._adapters.documents, part))
                    fingerprint = part.data if len(files) == 1 else fingerprint + str(files[-1].stored).encode()
                skipped = unpacked.left_out
        except FileNotFoundError:
            return False
        except OSError as error:
            if error.filename != str(path):  # The fault is the server's, so the file is retried.
                raise
            reason = f"{name!r} cannot be read: {error.strerror}. Give the server read permission."
            files = [NewFile(name=name, media_type="", data=b"", code="unreadable", reason=reason)]
        for file in files:
            if file.code is not None:
                log.warning("rejected a watched file", extra={"twin": uid, "code": file.code})
        transaction = TransactionId(
            derive_id("watched", uid, name, fingerprint or f"{files[0].reason}{name}".encode()).hex
        )
        await self._queue(name, NewUpload(uid, None, files, transaction, skipped))
        return True

    async def _queue(self, name: str, upload: NewUpload) -> None:
        """A lack of space is reported under another ID, so that the same file can still be stored later."""
        try:
            await self._adapters.documents.create_upload(upload)
        except StorageFull as full:
            refused = NewFile(name=name, media_type="", data=b"", code=full.code, reason=full.describe())
            transaction = TransactionId(derive_id("refused", upload.transaction_id).hex)
            await self._adapters.documents.create_upload(NewUpload(upload.person, None, [refused], transaction))
