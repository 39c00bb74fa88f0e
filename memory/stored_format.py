"""The version of the stored format. Data of another version is refused before anything is written to it."""

from collections.abc import Collection
from pathlib import Path
from typing import NamedTuple

from parley.system.processes import ServerFailed

FORMAT = "9"
"""The format of 0.3.0, which only migrations may change. That of 0.2.0 is 3, and the others were never released."""


class _OldFormat(NamedTuple):
    """An earlier format: the last commit that reads it, the migration that identifies it, and advice for its users."""

    last_commit: str
    first_migration: str
    next_step: str


_IMPORT_HERE = "Import it here with POST /people/ID/import. Projects and rooms are not kept."
_UPLOAD_AGAIN = "This version cannot import that archive: upload the files in it, and enter hard limits again."
_OLD_FORMATS = {
    "1": _OldFormat("acfb02cf", "0001_journal.sql", _UPLOAD_AGAIN),
    "2": _OldFormat("5d411486", "0001_schema.sql", _IMPORT_HERE),
    "3": _OldFormat("a1430d1d", "0001_format_3.sql", _IMPORT_HERE),
    "4": _OldFormat("0dfa8cd2", "0001_format_4.sql", _UPLOAD_AGAIN),
    "5": _OldFormat("63f454f7", "0001_format_5.sql", _UPLOAD_AGAIN),
    "6": _OldFormat("578d009e", "0001_format_6.sql", _UPLOAD_AGAIN),
    "7": _OldFormat("f79e217d", "0001_format_7.sql", _UPLOAD_AGAIN),
    "8": _OldFormat("cb56b4a8", "0001_format_8.sql", _UPLOAD_AGAIN),
}
_UNMARKED_FORMAT = "1"
_MARKER = "format"


def mark_format(folder: Path) -> None:
    """Record the format in the embedded Postgres's folder, before its data is created."""
    (folder / _MARKER).write_text(f"{FORMAT}\n")


def require_format(folder: Path) -> None:
    """Raise `ServerFailed` if the embedded Postgres's folder holds data of another format. It is only read."""
    if not (folder / "data").exists():
        return

    marker = folder / _MARKER
    found = marker.read_text().strip() if marker.exists() else _UNMARKED_FORMAT
    if found != FORMAT:
        refusal = _describe_refusal(f"The state folder {folder.parent}", found)
        raise ServerFailed(f"{refusal}\nTo start afresh, move that folder away or set PARLEY_STATE to a new one.")


def require_database_format(migrations: Collection[str]) -> None:
    """Raise `ServerFailed` if a database with these applied migrations has an earlier format."""
    for found, old in _OLD_FORMATS.items():
        if old.first_migration in migrations:
            raise ServerFailed(_describe_refusal("The database", found))


def _describe_refusal(what: str, found: str) -> str:
    """Say that `what`, such as "The database", has the format `found`, and how to get its data out."""
    if found not in _OLD_FORMATS:
        return f"{what} was written by a newer Parley, and has not been changed. Open it with that version."

    commit = _OLD_FORMATS[found].last_commit
    next_step = _OLD_FORMATS[found].next_step
    return (
        f"{what} has an earlier format, which this version cannot read. It has not been changed.\n"
        f"Commit {commit} still opens it. To export each person's profile, chats and original files:\n"
        f"  git checkout {commit} && make serve    # in a shallow clone, run `git fetch --unshallow` first\n"
        "  curl -OJ http://127.0.0.1:8000/people/ID/export\n"
        f"{next_step}"
    )
