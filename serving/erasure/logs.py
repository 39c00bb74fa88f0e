"""Erasing a person from the logs, which hold nobody's words but say whom a line was written for."""

import mmap
import re
from pathlib import Path


def strike_from_logs(folder: Path, person: str) -> int:
    """Overwrite the uid in place, in the state folder's logs: others go on appending. Returns how often. Blocks."""
    uid = re.escape(person.encode())
    named = re.compile(rb'(?:"(?:twin|person)": "|twin/|people/|person-)(%b)(?![\w-])|(?<![\w-])(%b)\'s ' % (uid, uid))
    struck = 0
    for path in (each for each in folder.glob("*.log*") if each.stat().st_size):
        with path.open("r+b") as file, mmap.mmap(file.fileno(), 0) as data:
            for start, end in [hit.span(hit.lastindex or 0) for hit in named.finditer(data)]:
                data[start:end] = b"*" * (end - start)
                struck += 1
    return struck
