"""Removes a person's UID from the logs, which contain no user text."""

import mmap
import re
from contextlib import suppress
from pathlib import Path


def erase_from_logs(folder: Path, person: str) -> int:
    """Overwrite the uid in every log below the state folder, including the embedded stores'. Blocks.

    The files are changed in place, because other processes go on appending to them.

    Returns:
        How many times the uid was overwritten.
    """
    uid = re.escape(person.encode())
    pattern = re.compile(
        rb'(?:"(?:twin|person)": "|twin/|people/|person-)(%b)(?![\w-])|(?<![\w-])(%b)\'s ' % (uid, uid)
    )
    count = 0
    for path in folder.rglob("*.log*"):
        with suppress(FileNotFoundError):  # rotated away meanwhile
            if path.is_file() and path.stat().st_size:
                count += _overwrite_matches(path, pattern)
    return count


def _overwrite_matches(path: Path, pattern: re.Pattern[bytes]) -> int:
    with path.open("r+b") as file, mmap.mmap(file.fileno(), 0) as data:
        spans = [hit.span(hit.lastindex or 0) for hit in pattern.finditer(data)]
        for start, end in spans:
            data[start:end] = b"*" * (end - start)
    return len(spans)
