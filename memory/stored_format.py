"""The version of the stored format. Data of another version is refused before anything is written to it."""

from pathlib import Path

from parley.processes import ServerFailed

FORMAT = "2"
"""Until the first release, raise this with each incompatible change, and add the last commit of the old one below."""

UNMARKED_FORMAT = "1"
_LAST_COMMITS = {UNMARKED_FORMAT: "acfb02cf"}
_MARKER = "format"


def mark_format(folder: Path) -> None:
    """Record the format in the embedded Postgres's folder, before its data is created."""
    (folder / _MARKER).write_text(f"{FORMAT}\n")


def require_format(folder: Path) -> None:
    """Raise `ServerFailed` if the embedded Postgres's folder holds data of another format. It is only read."""
    if not (folder / "data").exists():
        return
    marker = folder / _MARKER
    found = marker.read_text().strip() if marker.exists() else UNMARKED_FORMAT
    if found != FORMAT:
        refusal = describe_refusal(f"The state folder {folder.parent}", found)
        raise ServerFailed(f"{refusal}\nTo start afresh, move that folder away or set PARLEY_STATE to a new one.")


def describe_refusal(what: str, found: str) -> str:
    """Say that `what`, such as "The database", has the format `found`, and how to get its data out."""
    if found not in _LAST_COMMITS:
        return f"{what} was written by a newer Parley, and has not been changed. Open it with that version."
    commit = _LAST_COMMITS[found]
    return (
        f"{what} has an earlier format, which this version cannot read. It has not been changed.\n"
        f"Commit {commit} still opens it. To export each person's profile, chats and original files:\n"
        f"  git checkout {commit} && make serve    # in a shallow clone, run `git fetch --unshallow` first\n"
        "  curl -OJ http://127.0.0.1:8000/people/ID/export\n"
        "This version cannot import that archive: upload the files in it, and enter hard constraints again."
    )
