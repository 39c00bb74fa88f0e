"""List the files to import from a folder."""

import os
from collections.abc import Callable
from pathlib import Path, PurePath
from stat import S_ISREG

SINGLE_MAIL_SUFFIXES = (".eml", ".emlx", ".msg")


def list_files(folder: Path, on_error: Callable[[Path, OSError], None]) -> list[tuple[Path, os.stat_result]]:
    """Return the (path, stat) of each regular file under a folder, sorted by path.

    Symbolic links, hidden files and hidden folders are skipped, except for the folders of a Maildir, such as ".Sent".

    Args:
        on_error: Called for each unreadable file or folder. The walk continues.
    """
    files: list[tuple[Path, os.stat_result]] = []
    for directory, folders, names in folder.walk(on_error=lambda error: on_error(Path(error.filename), error)):
        folders[:] = [name for name in folders if not name.startswith(".") or (directory / name / "cur").is_dir()]
        for path in (directory / name for name in names if not name.startswith(".")):
            try:
                stat = path.lstat()
            except OSError as error:
                on_error(path, error)
                continue
            if S_ISREG(stat.st_mode):
                files.append((path, stat))
    return sorted(files, key=lambda entry: entry[0])


def name_file(file: Path, folder: Path) -> str:
    """Return the name under which a file below a folder is imported: its path from there.

    A mail's name begins with the folder's own, which makes it part of a mailbox, and may be "Sent" or "Drafts".
    """
    path = file.relative_to(folder)
    is_mail = file.suffix.lower() in SINGLE_MAIL_SUFFIXES
    return format_path(folder.resolve().name / path if is_mail else path)


def format_path(path: PurePath) -> str:
    """Return a path in POSIX form, replacing bytes that are not valid UTF-8 with U+FFFD."""
    return os.fsencode(path.as_posix()).decode("utf-8", "replace")
