"""Save a server's state, and load it again."""

import hashlib
import tarfile
from pathlib import Path
from typing import Any

from pydantic import BaseModel

from memory import embedded_postgres
from memory.postgres import MIGRATIONS
from parley.testing.server import SINGLE_PROCESS
from tests.e2e.server import ApiClient, get_winner

RELEASES = Path(__file__).parent
SETTINGS = SINGLE_PROCESS | {"PARLEY_INGESTION__ENTITIES": "false"}
PROJECT = "club"
ANA = "ana-club"
BEN = "ben-club"
COMMENT = "Is it far from the station?"

_DUMP = "postgres.dump"
_RELEASE = "release.json"


class Release(BaseModel):
    """What a version says about its saved state.

    Attributes:
        rooms: The IDs of its "open" and its "closed" poll.
        debate: The ID of its open debate.
        observed: What `observe` returned.
        migrations: The checksum of each migration, by name.
        events: An event of every kind, as it is stored.
    """

    rooms: dict[str, str]
    debate: str
    observed: dict[str, Any]
    migrations: dict[str, str]
    events: list[dict[str, Any]]


def observe(client: ApiClient, rooms: dict[str, str]) -> dict[str, Any]:
    """Return what an upgrade must not change, without any wording that it may."""
    observed: dict[str, Any] = {}
    for name, room in rooms.items():
        state = client.room(room)
        observed[name] = [state["status"], get_winner(state)]
    for person in (ANA, BEN):
        observed[person] = {entry["id"]: entry["superseded"] for entry in client.profile(person)["entries"]}
    return observed


def hash_migrations() -> dict[str, str]:
    return {file.name: hashlib.sha256(file.read_bytes()).hexdigest() for file in sorted(MIGRATIONS.glob("*.sql"))}


def save_state(state: Path, release: Release, file: Path) -> None:
    """Archive the state folder of a stopped server, without its keys and logs."""
    dump = f"--file={state / _DUMP}"
    embedded_postgres.run_client(state / "postgres", "pg_dump", "--format=custom", "--compress=0", dump)
    (state / _RELEASE).write_text(release.model_dump_json(indent=2))
    with tarfile.open(file, "w:gz") as archive:
        for name in (_RELEASE, _DUMP, "originals", "graph/data"):
            archive.add(state / name, name, filter=_remove_owner)


def _remove_owner(member: tarfile.TarInfo) -> tarfile.TarInfo:
    return member.replace(uid=0, gid=0, uname="", gname="", deep=False)


def read_release(file: Path) -> Release:
    with tarfile.open(file) as archive:
        return Release.model_validate_json(archive.extractfile(_RELEASE).read())


def load_state(file: Path, state: Path) -> None:
    """Recreate a state folder. Unlike `parley restore`, keep the projections as the old version wrote them."""
    with tarfile.open(file) as archive:
        archive.extractall(state, filter="data")
    embedded_postgres.run_client(state / "postgres", "pg_restore", "--single-transaction", str(state / _DUMP))
