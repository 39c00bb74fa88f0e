"""Put events into a database as a released version stored them."""

from collections import Counter
from collections.abc import Collection, Iterable
from typing import Any

import psycopg
from psycopg.types.json import Jsonb

from memory.postgres import MIGRATIONS
from memory.stored_format import BASELINE, FOLDED
from parley.identity import derive_event_id
from tests.fakes.events import AT

_INSERT = """
INSERT INTO event VALUES (
    %(stream)s, %(version)s, %(id)s, %(kind)s, %(key)s,
    %(occurred_at)s, %(recorded_at)s, %(transaction_id)s, %(payload)s
)"""


def place_samples(events: Iterable[dict[str, Any]]) -> list[dict[str, Any]]:
    """Put a release's sample events into streams. They are a room's, then a twin's, and then a project's."""
    streams = {"opened": "room/r1", "message_sent": "twin/ana", "note_added": "project/p"}
    times = {"occurred_at": AT, "recorded_at": AT, "transaction_id": "t"}
    stream = ""
    versions = Counter[str]()
    placed = []
    for event in events:
        stream = streams.get(event["kind"], stream)
        versions[stream] += 1
        placed.append({"stream": stream, "version": versions[stream], "key": str(len(placed)), "event": event} | times)
    return placed


def store_old_events(conninfo: str, migrations: Collection[str], events: Iterable[dict[str, Any]]) -> None:
    """Apply a release's migrations to an empty database, and insert events in the JSON form of `StoredEvent`."""
    with psycopg.connect(conninfo) as connection:
        connection.execute("CREATE TABLE migration (name text PRIMARY KEY, transaction_id text NOT NULL)")
        for name in sorted({BASELINE, *migrations}.difference(FOLDED)):
            connection.execute((MIGRATIONS / name).read_bytes())
            connection.execute("INSERT INTO migration VALUES (%s, '')", [name])

        for stored in events:
            payload = dict(stored["event"])
            columns = {"id": derive_event_id(stored["stream"], stored["key"]), "kind": payload.pop("kind")}
            connection.execute(
                "INSERT INTO stream VALUES (%(stream)s, %(version)s, '') "
                "ON CONFLICT (address) DO UPDATE SET head = excluded.head",
                {"stream": stored["stream"], "version": stored["version"]},
            )
            connection.execute(_INSERT, stored | columns | {"payload": Jsonb(payload), "event": None})
