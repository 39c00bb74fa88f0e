"""Files as they were uploaded, kept in the state folder under their hash. Names given by people never become paths."""

import asyncio
import hashlib
import os
import re
import tempfile
from collections.abc import Generator, Iterable
from contextlib import contextmanager
from pathlib import Path

from parley.errors import RequestError, SyncError


@contextmanager
def _on_disk() -> Generator[None]:
    """What the disk refuses passes once there is room, or the right to write: the same again is then taken."""
    try:
        yield
    except OSError as cause:
        why = cause.strerror or type(cause).__name__
        message = f"Files cannot be kept: {why}. Check free disk space and the rights of the state folder."
        raise SyncError(message, retryable=True) from cause


class Originals:
    """`<folder>/<sha256[:2]>/<sha256>`, and the text extracted from it beside it, `<sha256>.txt`.

    All methods raise SyncError, retryable, when the disk is full or cannot be written or read.
    """

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    async def put(self, data: bytes) -> str:
        """Store once; returns the sha256 (hex). When this returns, the file is on the disk."""
        sha256 = hashlib.sha256(data).hexdigest()
        await asyncio.to_thread(_write, self.path(sha256), data)
        return sha256

    async def read(self, sha256: str) -> bytes:
        """Raises RequestError 404."""
        return await asyncio.to_thread(self._bytes, self.path(sha256))

    async def put_text(self, sha256: str, text: str) -> None:
        """The text that spans of this document point into, where it is not the file itself (PDF)."""
        await asyncio.to_thread(_write, self.text_path(sha256), text.encode(), anew=True)

    async def drop_text(self, sha256: str) -> None:
        """Its spans point into the file itself, whatever an erasure or an import has left beside it."""
        await asyncio.to_thread(_remove, self.text_path(sha256))

    async def text(self, sha256: str) -> bytes:
        """What spans of this document point into: the extracted text (UTF-8), else the file as uploaded."""
        path = self.text_path(sha256)
        return await asyncio.to_thread(self._bytes, path if path.exists() else self.path(sha256))

    async def remove(self, sha256: str) -> None:
        await asyncio.to_thread(_remove, self.path(sha256), self.text_path(sha256))

    async def redact(self, sha256: str, holes: Iterable[tuple[int, int]]) -> None:
        """Keep only its text, with spaces in these byte ranges. Twice is as good as once."""
        if self.path(sha256).exists() or self.text_path(sha256).exists():
            text = bytearray(await self.text(sha256))
            for start, end in holes:
                text[start:end] = b" " * (end - start)
            await asyncio.to_thread(_write, self.text_path(sha256), bytes(text), anew=True)
            await asyncio.to_thread(_remove, self.path(sha256))

    def path(self, sha256: str) -> Path:
        """Where the original lies. Raises RequestError 404 for what is not a sha256."""
        if not re.fullmatch(r"[0-9a-f]{64}", sha256):
            raise RequestError("There is no such document.", 404, "Name it by its sha256, 64 hex digits.")
        return self._folder / sha256[:2] / sha256

    def text_path(self, sha256: str) -> Path:
        return self.path(sha256).with_suffix(".txt")

    @staticmethod
    @_on_disk()
    def _bytes(path: Path) -> bytes:
        try:
            return path.read_bytes()
        except FileNotFoundError as cause:
            raise RequestError("There is no such document.", 404, "Upload it first: POST /upload.") from cause


@_on_disk()
def _remove(*paths: Path) -> None:
    for path in filter(Path.exists, paths):
        path.unlink()
        _sync(path.parent)


@_on_disk()
def _write(path: Path, data: bytes, *, anew: bool = False) -> None:
    """All of it or nothing, and on the disk before we say so. What is there already has the same content."""
    if path.exists() and not anew:
        return
    path.parent.mkdir(parents=True, exist_ok=True)
    descriptor, name = tempfile.mkstemp(dir=path.parent)
    try:
        with os.fdopen(descriptor, "wb") as file:
            file.write(data)
            file.flush()
            os.fsync(file.fileno())
        Path(name).replace(path)
    except BaseException:
        Path(name).unlink(missing_ok=True)
        raise
    for folder in (path.parent, path.parent.parent):
        _sync(folder)


def _sync(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
