"""The pgvector table behind Mem0: its schema, and a connection pool that reconnects."""

import sys
import threading
import time
from array import array
from collections import defaultdict
from collections.abc import Callable, Sequence
from typing import override

import psycopg
from psycopg import sql
from psycopg.adapt import Dumper
from psycopg.rows import TupleRow
from psycopg.types.json import set_json_loads
from psycopg_pool import ConnectionPool, PoolTimeout
from pydantic_core import from_json, to_json

from memory.postgres import PostgresSource
from parley.errors import RetrievalError
from parley.records import MemoryHit, SavedVector
from parley.system.processes import ServerFailed

_SCHEMA_LOCK_ID = 7_021_978  # arbitrary, but the same in every process
CONNECTIONS = 6
_RETRY_DELAY_S = 0.1

# Of unit vectors, the inner product is the cosine. A payload is compressed, so only those of the nearest rows are read.
_FIND_NEAREST = sql.SQL("""
SELECT payload->>'journal_id', -distance, coalesce(payload->>'part', '0')::int
FROM (SELECT payload, vector <#> (SELECT %(vector)s::vector) AS distance FROM memory
      WHERE payload->>'user_id' = %(person)s AND payload->>'source' <> 'preference'
      ORDER BY distance LIMIT %(limit)s) nearest
WHERE payload ? 'journal_id' ORDER BY distance, 1, 3
""")

_LOAD_ENTRY_VECTORS = sql.SQL("""
SELECT payload->>'journal_id', vector_send(vector) FROM memory
WHERE payload->>'user_id' = %(person)s AND payload->>'source' = 'preference'
  AND (%(ids)s::text[] IS NULL OR payload->>'journal_id' = ANY(%(ids)s))
""")
_LIST_VECTORS = sql.SQL("""
SELECT payload->>'journal_id', coalesce(payload->>'part', '0')::int, vector_send(vector) FROM memory
WHERE payload->>'user_id' = %(person)s AND payload ? 'journal_id'
""")
_VECTOR_HEADER = 4  # bytes before the big-endian numbers in pgvector's binary format

_RECONNECT_ERRORS = (psycopg.OperationalError, psycopg.InterfaceError, psycopg.errors.UndefinedTable, ServerFailed)
"""The server is unavailable, or another process dropped the table to rebuild it."""

_SCHEMA = """
CREATE EXTENSION IF NOT EXISTS vector;
CREATE TABLE IF NOT EXISTS embedding_model AS SELECT {model}::text AS model, {size} AS dimension;

-- By default, a row above 2 kB has its vector moved to another table, and a search would look each one up there.
CREATE TABLE IF NOT EXISTS memory (id uuid PRIMARY KEY, vector vector({size}), payload jsonb)
    WITH (toast_tuple_target = 4080);

-- Search is exact within one person's rows. An HNSW index would pick the nearest vectors of all people first and
-- filter afterwards, which leaves almost nothing.
CREATE INDEX IF NOT EXISTS memory_user_id ON memory ((payload->>'user_id'));
CREATE INDEX IF NOT EXISTS memory_text ON memory ((payload->>'user_id')) WHERE payload->>'source' <> 'preference';

-- Mem0's IDs are random, so this is what makes writes idempotent.
CREATE UNIQUE INDEX IF NOT EXISTS memory_journal_id
    ON memory ((payload->>'user_id'), (payload->>'journal_id'), (coalesce(payload->>'part', '0')));

-- The index for Mem0's keyword query. Planner statistics on it would hold people's words.
CREATE INDEX IF NOT EXISTS memory_text_lemmatized_idx
    ON memory USING gin (to_tsvector('simple', payload->>'text_lemmatized'));
ALTER INDEX memory_text_lemmatized_idx ALTER COLUMN 1 SET STATISTICS 0;

-- Mem0's range filter casts to numeric and binds a float, so Postgres uses only an index that has both casts.
CREATE INDEX IF NOT EXISTS memory_expiry ON memory (((payload->>'expires_epoch')::numeric::float8));
"""


class PgVector(list[float]):
    """A vector that is sent in pgvector's text format. Psycopg would convert a plain list one number at a time."""


class _VectorDumper(Dumper):
    """Writes a `PgVector` as a JSON array, which is also pgvector's text format."""

    @override
    def dump(self, obj: PgVector) -> bytes:
        return to_json(obj)


class VectorCollection:
    """One process's connection pool for the table. All methods block, so call them in worker threads.

    Args:
        source: A connection string, or a function that starts the server and returns one.
        model: The name of the embedding model of all vectors.
        dimension: Their length.
        deadline_s: How long an operation keeps retrying an unavailable server.
    """

    def __init__(self, source: PostgresSource, model: str, dimension: int, deadline_s: float) -> None:
        self._source = source
        self._model = model
        self._dimension = dimension
        self.conninfo: str | None = None  # where the server was last found
        self._deadline_s = deadline_s
        self._pool: ConnectionPool | None = None
        self._pool_lock = threading.Lock()

    def run[T](self, operation: Callable[[ConnectionPool], T]) -> T:
        """Run an idempotent operation on the pool, repeating all of it if the connection is lost.

        Raises:
            RetrievalError: The server stays unavailable (retryable), rejects a query, or holds vectors of another
                model.
        """
        deadline = time.monotonic() + self._deadline_s
        while True:
            pool = None
            try:
                pool = self._open_pool()
                return operation(pool)
            except _RECONNECT_ERRORS as cause:
                if isinstance(cause, ServerFailed) or time.monotonic() > deadline:
                    raise RetrievalError(f"Memory store unavailable: {cause}", retryable=True) from cause
                if pool is not None and not isinstance(cause, PoolTimeout):
                    self._discard_pool(pool)
                time.sleep(_RETRY_DELAY_S)
            except psycopg.Error as cause:
                raise RetrievalError(f"Memory store query failed: {str(cause).strip()}") from cause

    def find_nearest(self, person: str, vector: list[float], limit: int) -> list[MemoryHit]:
        """Return the memories that are nearest to a unit vector, without entries. Raises like `run`."""
        rows = self._fetch(_FIND_NEAREST, person=person, vector=PgVector(vector), limit=limit)
        return [MemoryHit(*row) for row in rows]

    def load_entry_vectors(self, person: str, journal_ids: Sequence[str] | None) -> dict[str, list[bytes]]:
        """Return the vectors of these entries, or of all, as native float32 by journal ID. Raises like `run`."""
        rows = self._fetch(_LOAD_ENTRY_VECTORS, person=person, ids=None if journal_ids is None else list(journal_ids))
        vectors = defaultdict[str, list[bytes]](list)
        for id, sent in rows:
            vectors[id].append(_read_vector(sent))
        return vectors

    def list_vectors(self, person: str) -> list[SavedVector]:
        """Return the vectors of all of a person's memories. Raises like `run`."""
        rows = self._fetch(_LIST_VECTORS, person=person)
        return [SavedVector.pack([(id, part)], array("f", _read_vector(sent))) for id, part, sent in rows]

    def _fetch(self, statement: sql.SQL, **parameters: object) -> list[TupleRow]:
        def fetch(pool: ConnectionPool) -> list[TupleRow]:
            with pool.connection() as connection:
                return connection.execute(statement, parameters, binary=True).fetchall()

        return self.run(fetch)

    def close(self) -> None:
        """Close the pool. The next operation opens a new one."""
        with self._pool_lock:
            pool = self._pool
            self._pool = None
        if pool is not None:
            pool.close()

    def drop(self) -> None:
        """Drop the table and the record of its embedding model, so that another model can be used."""
        with psycopg.connect(_resolve_conninfo(self._source)) as connection:
            connection.execute("SELECT pg_advisory_xact_lock(%s)", [_SCHEMA_LOCK_ID])
            connection.execute("DROP TABLE IF EXISTS memory, embedding_model")

    def _open_pool(self) -> ConnectionPool:
        """Return the pool. If there is none, create any missing tables and open one."""
        with self._pool_lock:
            if self._pool is None:
                conninfo = _resolve_conninfo(self._source)
                self.conninfo = conninfo
                with psycopg.connect(conninfo, connect_timeout=5) as connection:
                    self._create_schema(connection)
                self._pool = ConnectionPool(
                    self._source,  # Mem0 hides some lost connections from `run`, so the pool restarts the server too
                    min_size=1,
                    max_size=CONNECTIONS,
                    open=True,
                    timeout=self._deadline_s,
                    configure=_configure_connection,
                )
            return self._pool

    def _discard_pool(self, pool: ConnectionPool) -> None:
        """Close a broken pool at once, so that the next operation opens a new one."""
        with self._pool_lock:
            if self._pool is pool:
                self._pool = None
        pool.close(timeout=0)

    def _create_schema(self, connection: psycopg.Connection) -> None:
        """Create the missing tables and indexes. Raises RetrievalError if they hold another model's vectors.

        It takes an advisory lock, because concurrent IF NOT EXISTS statements can fail.
        """
        connection.execute("SELECT pg_advisory_xact_lock(%s)", [_SCHEMA_LOCK_ID])
        model = self._model
        size = self._dimension
        connection.execute(sql.SQL(_SCHEMA).format(model=model, size=size))

        row = connection.execute("SELECT model, dimension FROM embedding_model").fetchone()
        if row != (model, size):
            stored = f"{row[0]} ({row[1]} dimensions)" if row else "nothing"
            raise RetrievalError(
                f"The memories hold vectors of {stored}, but the configured embedder is {model} ({size} dimensions). "
                "Set PARLEY_EMBEDDING__* back, or run `parley rebuild` to write the memories again."
            )


def _configure_connection(connection: psycopg.Connection) -> None:
    """Set up a new connection for Mem0: autocommit, index scans, and fast conversion of JSON and vectors."""
    connection.set_autocommit(True)  # every statement can be repeated on its own
    # A filter decompresses each payload, which the planner takes for free. Mem0 sends even its keys as parameters.
    connection.execute("SET enable_seqscan = off; SET plan_cache_mode = force_custom_plan")
    set_json_loads(from_json, connection)
    connection.adapters.register_dumper(PgVector, _VectorDumper)


def require_model(source: PostgresSource, model: str) -> None:
    """Raise `ServerFailed` if the twins' memories are not here, or have another model's vectors. It only reads."""
    with psycopg.connect(_resolve_conninfo(source)) as connection:
        if connection.execute("SELECT to_regclass('embedding_model')").fetchone() == (None,):
            if connection.execute("SELECT FROM lease WHERE starts_with(address, 'twin/') AND position > 0").rowcount:
                raise ServerFailed(
                    "The memories are not in this database. If they are in Mem0 Cloud, set PARLEY_MEM0__API_KEY, "
                    "since MEM0_API_KEY is not read. Or run `parley rebuild` to write them here."
                )
            return
        other = connection.execute("SELECT model FROM embedding_model WHERE model <> %s", [model]).fetchone()
    if other:
        raise ServerFailed(
            f"The memories were embedded with {other[0]}, but PARLEY_EMBEDDING__MODEL is {model}. "
            "Set it back, or run `parley rebuild` to embed them again."
        )


def _resolve_conninfo(source: PostgresSource) -> str:
    """Return the connection string, starting the embedded server if `source` is a function."""
    return source if isinstance(source, str) else source()


def _read_vector(sent: bytes) -> bytes:
    """Convert pgvector's binary form, which is big-endian, to native float32."""
    values = array("f", sent[_VECTOR_HEADER:])
    if sys.byteorder == "little":
        values.byteswap()
    return values.tobytes()
