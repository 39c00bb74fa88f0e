"""The version of the stored format. Data that this version cannot upgrade is refused before anything is written."""

from pathlib import Path

from parley.system.processes import ServerFailed

FORMAT = 9
"""The format of the state folder. Only migrations may change what is in it."""

BASELINE = "0002_baseline.sql"
FOLDED = ("0001_baseline.sql", "0002_options.sql")
"""The migrations that 0.6.0 recorded. Together they leave what the `BASELINE` creates."""

OLDEST_RELEASE = "0.6.0 (commit 0c1ab866)"
"""The release through which older data must pass. It has no tag and no wheel, so only its commit leads to it."""

_MARKER = "format"


def mark_format(folder: Path) -> None:
    """Record the format in the embedded Postgres's folder, before its data is created."""
    (folder / _MARKER).write_text(f"{FORMAT}\n")


def require_format(folder: Path) -> None:
    """Raise `ServerFailed` if the embedded Postgres's folder holds data of another format. It is only read."""
    if not (folder / "data").exists():
        return

    marker = folder / _MARKER
    found = int(marker.read_text()) if marker.exists() else 0
    what = f"The state folder {folder.parent}"
    if found > FORMAT:
        raise ServerFailed(
            f"{what} was written by a newer Parley, and has not been changed. Open it with that version."
        )
    if found < FORMAT:
        advice = "To start afresh, move that folder away or set PARLEY_STATE to a new one."
        raise ServerFailed(f"{describe_too_old(what)}\n{advice}")


def describe_too_old(what: str) -> str:
    """Say that `what`, such as "The database", is older than this version can upgrade, and what to do."""
    return (
        f"{what} was written before Parley 0.6.0, and has not been changed. "
        f"Start it once with {OLDEST_RELEASE}, which upgrades it or says what to do, and then with this version."
    )
