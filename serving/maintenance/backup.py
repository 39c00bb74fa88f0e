"""Back up and restore a server with embedded stores: a Postgres dump plus the uploaded originals.

The graph is not included, because a copy would not be consistent with the dump. A restore rebuilds it.
"""

import asyncio
import gzip
import os
import shutil
import sqlite3
import tarfile
import tempfile
import zlib
from collections.abc import Generator, Sequence
from contextlib import closing, contextmanager, nullcontext, suppress
from io import BytesIO
from pathlib import Path
from typing import IO

from memory import embedded_postgres
from memory.files.originals import iter_originals
from parley.errors import SyncError
from parley.settings import Settings
from parley.system.processes import ServerFailed, make_private
from serving.auth.tokens import KEY_FILE
from serving.bot.messenger import KEY_FOLDER
from serving.composition import build_object_store, move_originals
from serving.maintenance import age
from serving.runtime import lifecycle
from serving.runtime.embedded_servers import postgres_folder

_DUMP = "postgres.dump"


def create_backup(settings: Settings, file: Path, recipients: Sequence[str] = ()) -> None:
    """Write a consistent backup, even while the server runs. The file appears atomically, with mode 0600.

    Args:
        recipients: Public keys of age. With any, the backup is encrypted, and no plain byte is written beside it.

    Raises:
        ServerFailed: There is no embedded database, or the file cannot be written.
        ValueError: A recipient is not a public key.
    """
    _require_embedded_postgres(settings)
    if not (postgres_folder(settings) / "data").exists():
        raise ServerFailed(f"There is no data in {settings.folder}. Set PARLEY_STATE to the state folder.")

    with _translate_file_errors(file), tempfile.TemporaryDirectory(dir=file.parent) as scratch:
        partial = Path(scratch, "backup")
        partial.touch(mode=0o600)
        with partial.open("wb") as output:
            with age.encrypt_into(output, recipients) if recipients else nullcontext(output) as stream:
                _write_archive(stream, settings)
            output.flush()
            os.fsync(output.fileno())

        partial.replace(file)


def _write_archive(stream: IO[bytes], settings: Settings) -> None:
    """Write the keys, the uploaded files and a dump of Postgres to a stream, as a compressed tar archive."""
    # tar needs the dump's size first. The file has no name, and is on the disk that has the same data anyway.
    with tempfile.TemporaryFile(dir=settings.folder) as dump:
        embedded_postgres.run_client(postgres_folder(settings), "pg_dump", "--format=custom", output=dump)
        dump.seek(0)

        with tarfile.open(fileobj=stream, mode="w|gz", compresslevel=1) as archive:
            with suppress(FileNotFoundError):
                archive.add(settings.folder / KEY_FILE, KEY_FILE)
            _add_bot_keys(archive, settings)  # after the dump: they then fit every message that the bot has read
            _add_originals(archive, settings)  # after the dump: an original is stored before its row is
            archive.addfile(archive.gettarinfo(arcname=_DUMP, fileobj=dump), dump)


def _add_bot_keys(archive: tarfile.TarFile, settings: Settings) -> None:
    """Add a consistent copy of each database of the chat bot's keys to the archive."""
    for file in (settings.folder / KEY_FOLDER).glob("*.db"):
        with closing(sqlite3.connect(file)) as keys:
            _add_file(archive, f"{KEY_FOLDER}/{file.name}", keys.serialize())


def _add_originals(archive: tarfile.TarFile, settings: Settings) -> None:
    """Add every uploaded file in the object store to the archive, under `originals/`."""
    for key, data in iter_originals(build_object_store(settings)):
        _add_file(archive, f"originals/{key}", data)


def _add_file(archive: tarfile.TarFile, name: str, data: bytes) -> None:
    member = tarfile.TarInfo(name)
    member.size = len(data)
    member.mode = 0o600
    archive.addfile(member, BytesIO(data))


def restore_backup(settings: Settings, file: Path, identity: Path | None = None) -> int:
    """Restore a backup into an empty state folder. A failed restore leaves nothing behind.

    Args:
        identity: The file with the secret key of an encrypted backup.

    Returns:
        The number of journal events that were queued for projection.

    Raises:
        ServerFailed: The folder is not empty, Postgres is external, or the archive is invalid.
        ValueError: The backup is encrypted, and the key is missing or wrong.
    """
    _require_embedded_postgres(settings)
    folder = settings.folder
    if any(folder.glob("*")):
        raise ServerFailed(f"{folder} is not empty. Set PARLEY_STATE to an empty or new folder.")

    from serving.maintenance.rebuild import fill_projections  # Imports the whole server, which a backup does not need.

    try:
        with _translate_file_errors(file):
            make_private(folder)
            _unpack(file, folder, identity)
        embedded_postgres.run_client(
            postgres_folder(settings), "pg_restore", "--single-transaction", f"{folder / _DUMP}"
        )
        (folder / _DUMP).unlink()
        events = asyncio.run(fill_projections(settings))
        with _translate_file_errors(file):
            move_originals(settings)
    except BaseException:
        lifecycle.stop_server(settings)
        shutil.rmtree(folder, ignore_errors=True)
        raise

    lifecycle.stop_server(settings)
    return events


@contextmanager
def _open_backup(file: Path, identity: Path | None) -> Generator[IO[bytes]]:
    """Yield a backup's bytes, decrypted if necessary. Raises ValueError if its key is missing or wrong."""
    with file.open("rb") as stored:
        if not age.is_encrypted(stored):
            yield stored
        elif identity is None:
            raise ValueError(f"{file} is encrypted. Name the file with its secret key: --identity FILE.")
        else:
            with age.decrypt_from(stored, identity) as plain:
                yield plain


def _unpack(file: Path, folder: Path, identity: Path | None) -> None:
    """Extract a backup's dump, keys and uploaded files into `folder`. Raises ServerFailed if it has no dump."""
    with (
        _open_backup(file, identity) as stream,
        gzip.open(stream) as compressed,
        tarfile.open(fileobj=compressed, mode="r|") as archive,
    ):
        expected = (_DUMP, KEY_FILE, KEY_FOLDER, "originals")
        members = (member for member in archive if member.name.partition("/")[0] in expected)
        archive.extractall(folder, members, filter="data")
        compressed.read()  # Read to the end to verify the checksum.
    if not (folder / _DUMP).exists():
        raise ServerFailed(f"{file} is not a Parley backup. Create one with `parley backup FILE`.")


def _require_embedded_postgres(settings: Settings) -> None:
    """Raise ServerFailed if the settings name an external Postgres."""
    if settings.stores.postgres_url:
        raise ServerFailed("The journal is in an external Postgres. Use pg_dump and pg_restore instead.")


@contextmanager
def _translate_file_errors(file: Path) -> Generator[None]:
    """Turn the errors of files, archives and the object store into a ServerFailed for the user."""
    try:
        yield
    except SyncError as cause:
        raise ServerFailed(str(cause)) from cause
    except (OSError, EOFError, tarfile.TarError, zlib.error, sqlite3.Error) as cause:
        raise ServerFailed(f"{file} cannot be used as a backup: {cause}") from cause
