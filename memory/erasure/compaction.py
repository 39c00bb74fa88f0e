"""Purges deleted rows from Postgres' files: tables, indexes, planner statistics and the write-ahead log."""

import asyncio

import psycopg
from psycopg import sql

from memory.erasure.inventory import INDIRECTLY_ERASED_TABLES, PERSONAL_TABLES
from memory.postgres import Connection
from parley.errors import SyncError, translate_errors

_TIMEOUT_S = 20

_OLDER_TRANSACTIONS = """
SELECT FROM pg_stat_activity
WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'
  AND (age(backend_xid) > age(%(mark)s::xid) OR datname = current_database() AND age(backend_xmin) > age(%(mark)s::xid))
"""
# ANALYZE is not enough: it keeps the old samples of a table that is now empty.
_DELETE_SAMPLES = """
DELETE FROM pg_statistic
WHERE starelid = ANY(%(tables)s::regclass[])
   OR starelid IN (SELECT indexrelid FROM pg_index WHERE indrelid = ANY(%(tables)s::regclass[]))
"""
_SEGMENTS = "SELECT name FROM pg_ls_waldir() WHERE length(name) = 24"


async def compact(conninfo: str) -> list[str]:
    """Purge deleted rows from Postgres' files by rewriting every table with personal data, locking each in turn.

    As a superuser, also purge the planner's statistics and the write-ahead log.

    Returns:
        A sentence for each place where deleted data may remain, for the erasure receipt.

    Raises:
        SyncError: Retryable. Also raised while a long transaction, such as a backup, can still see the deleted rows.
    """
    with translate_errors(SyncError, "Cannot compact Postgres", psycopg.Error, TimeoutError, retryable=True):
        async with await psycopg.AsyncConnection.connect(conninfo, autocommit=True) as connection:
            await connection.execute("SELECT set_config('lock_timeout', %s, false)", [f"{_TIMEOUT_S}s"])
            existing = "SELECT name FROM unnest(%s::text[]) AS name WHERE to_regclass(name) IS NOT NULL"
            tables = await _fetch_column(connection, existing, [*PERSONAL_TABLES, *INDIRECTLY_ERASED_TABLES])

            is_superuser = connection.info.parameter_status("is_superuser") == "on"
            if is_superuser:
                await connection.execute(_DELETE_SAMPLES, {"tables": tables})
            await _vacuum_tables(connection, tables)
            if not is_superuser:
                return ["Postgres' write-ahead log and statistics, until they are overwritten: this needs a superuser."]

            await _vacuum_tables(connection, ["pg_statistic"])
            return await _purge_wal(connection)


async def _vacuum_tables(connection: Connection, tables: list[str]) -> None:
    """Rewrite these tables with VACUUM FULL, once all older transactions have ended.

    It would copy the deleted rows that they can still see.
    """
    [mark] = await _fetch_column(connection, "SELECT pg_current_xact_id()::xid::text")
    async with asyncio.timeout(_TIMEOUT_S):
        while (await connection.execute(_OLDER_TRANSACTIONS, {"mark": mark})).rowcount:
            await asyncio.sleep(0.05)

    for table in tables:
        while not await _try_vacuum(connection, table):
            await asyncio.sleep(0.05)


async def _try_vacuum(connection: Connection, table: str) -> bool:
    """Rewrite a table with VACUUM FULL. Return False after a deadlock."""
    try:
        await connection.execute(sql.SQL("VACUUM (FULL, ANALYZE) {}").format(sql.Identifier(table)))
    except psycopg.errors.DeadlockDetected:
        return False
    return True


async def _purge_wal(connection: Connection) -> list[str]:
    """Remove all existing segments of the write-ahead log. Return a note for the receipt if some remain.

    It switches past them, including spare ones, so that a checkpoint deletes them.
    """
    if await _fetch_column(connection, "SHOW wal_recycle") == ["on"]:
        return ["Postgres' write-ahead log, until it is overwritten: wal_recycle is on."]

    old = set(await _fetch_column(connection, _SEGMENTS))
    for _ in range(len(old) + 1):
        await connection.execute("SELECT pg_switch_wal()")
        await connection.execute("CHECKPOINT")
        if old.isdisjoint(await _fetch_column(connection, _SEGMENTS)):
            return []
    return ["Postgres' write-ahead log, until replication and archiving release it."]


async def _fetch_column(connection: Connection, query: str, *parameters: object) -> list[str]:
    """Run a query that selects one column, and return its values."""
    cursor = await connection.execute(query.encode(), parameters)
    return [value for (value,) in await cursor.fetchall()]
