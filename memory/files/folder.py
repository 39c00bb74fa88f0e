"""An object store in a local folder."""

import os
import tempfile
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path

from parley.errors import SyncError


@contextmanager
def _translate_os_errors() -> Generator[None]:
    """Raise disk errors as retryable, since space and permissions can be restored."""
    try:
        yield
    except OSError as cause:
        reason = cause.strerror or type(cause).__name__
        message = f"Cannot store files: {reason}. Check free disk space and the permissions of the state folder."
        raise SyncError(message, retryable=True) from cause


class FolderStore:
    """An `ObjectStore` whose keys are paths below `root`."""

    def __init__(self, root: Path) -> None:
        self._root = root

    @_translate_os_errors()
    def has(self, key: str) -> bool:
        """Return whether the key exists."""
        return (self._root / key).exists()

    @_translate_os_errors()
    def get(self, key: str) -> bytes | None:
        """Return a file's bytes, or None if the key does not exist."""
        try:
            return (self._root / key).read_bytes()
        except FileNotFoundError:
            return None

    @_translate_os_errors()
    def put(self, key: str, data: bytes) -> None:
        """Write a file atomically and flush it to disk."""
        path = self._root / key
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
        for folder in (path.parent, self._root):
            _fsync_folder(folder)

    @_translate_os_errors()
    def delete(self, key: str) -> None:
        """Delete a file, if it exists, and flush its folder to disk."""
        if (path := self._root / key).exists():
            path.unlink(missing_ok=True)
            _fsync_folder(path.parent)

    @_translate_os_errors()
    def list_keys(self) -> list[str]:
        """List all keys of the form `folder/name`, including temporary files."""
        return [str(path.relative_to(self._root)) for path in self._root.glob("*/*")]


def _fsync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
