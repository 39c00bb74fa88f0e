"""Search the stores' files on disk for text that should have been erased."""

from contextlib import suppress
from pathlib import Path


def search_files(folder: Path, *words: str) -> dict[str, set[str]]:
    """Map each word that occurs under `folder` to the files that contain it, ignoring case."""
    found: dict[str, set[str]] = {}
    for path in filter(Path.is_file, folder.rglob("*")):
        with suppress(FileNotFoundError):
            data = path.read_bytes().lower()
            for word in (sought for sought in words if sought.lower().encode() in data):
                found.setdefault(word, set()).add(str(path.relative_to(folder)))
    return found
