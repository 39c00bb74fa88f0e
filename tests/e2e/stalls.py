"""Hold up a server in the middle of writing its journal, so that a kill lands at a known point."""

from collections.abc import Callable, Generator
from contextlib import contextmanager

import psycopg
from psycopg import sql

from memory import embedded_postgres
from parley.testing.server import RunningServer

_LOCK = 4711
_STALL = sql.SQL("""
CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF (SELECT count(*) FROM event WHERE stream = {stream} AND kind = ANY({kinds})) >= {limit}
    THEN PERFORM pg_advisory_xact_lock_shared({lock});
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER stall BEFORE INSERT ON event FOR EACH ROW WHEN (NEW.stream = {stream}) EXECUTE FUNCTION stall()
""")
_WAITING = "SELECT FROM pg_locks WHERE locktype = 'advisory' AND objid = %s AND NOT granted"


def _connect(server: RunningServer) -> psycopg.Connection:
    return psycopg.connect(embedded_postgres.start_or_join(server.state / "postgres"), autocommit=True)


@contextmanager
def stall_events(server: RunningServer, stream: str, kinds: list[str], limit: int) -> Generator[Callable[[], bool]]:
    """Make appends to a stream wait for the block's end, once it has `limit` events of these kinds.

    Yields a function that returns whether an append is waiting. The block may kill Postgres.
    """
    try:
        with _connect(server) as holder:
            holder.execute("SELECT pg_advisory_lock(%s)", [_LOCK])
            holder.execute(_STALL.format(stream=stream, kinds=kinds, limit=limit, lock=_LOCK))
            yield lambda: holder.execute(_WAITING, [_LOCK]).rowcount > 0
    finally:
        with _connect(server) as connection:
            connection.execute("DROP FUNCTION stall CASCADE")
