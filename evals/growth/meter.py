"""Measures what a server's processes and embedded stores use, from outside."""

import re
import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

import psycopg
import redis
from psycopg.conninfo import make_conninfo

from evals.temporary_server import wait_until
from graph import embedded_falkordb
from memory import embedded_postgres
from memory.postgres import parse_statements
from parley.settings import REPOSITORY
from parley.system.processes import list_process_tree

type Usage = defaultdict[tuple[str, str], float]
"""Amounts by figure and by the SQL statement that caused them, or "" for none."""

_STATEMENTS = "SELECT query, calls, rows, shared_blks_hit + shared_blks_read FROM pg_stat_statements"
_DUE_WORK = """
SELECT 'rooms' FROM stream s LEFT JOIN lease l USING (address)
WHERE address LIKE 'room/%' AND head > 0 AND CASE WHEN released IS NOT true THEN true WHEN head > position THEN
    EXISTS (SELECT FROM event WHERE stream = address AND version > position AND kind = 'submission'
            AND NOT payload @> '{"submission": {"kind": "comment"}}')
END
UNION SELECT 'sources' FROM source_connection WHERE next_at <= now()
UNION SELECT 'jobs' FROM procrastinate_jobs
WHERE status = 'doing' OR status = 'todo' AND coalesce(scheduled_at <= now(), true)
UNION SELECT 'projections' WHERE EXISTS (SELECT FROM outbox) OR EXISTS (SELECT FROM upload_file WHERE state = 'reading')
UNION SELECT 'erasures' FROM erasure WHERE pending ->> 'person' IS NOT NULL
UNION SELECT 'notifications' FROM notification_outbox WHERE next_at <= now()
"""
_SEARCHES = "search_texts|nearest_windows|texts_of_events|texts_around|labelled_texts|load_indexed|compare_texts"
_NOT_HISTORY = {
    "hits": re.compile(rf"(<[=#]>|ts_rank).*LIMIT|^({_SEARCHES})$"),
    "loaded": re.compile(r"^snapshot_events$"),
    "decisions": re.compile(r"^decided_rooms$"),
}
"""What is counted apart from other `rows`. A young project has fewer `hits` than a search asks for and looks up. A
listing of a whole history still shows in `rows`, by `newest_indexed`. An activated twin has `loaded` its profile.
A plan is derived from all `decisions` of its project."""
_IDLE_S = 10


def name_statement(query: str) -> str:
    """Return the name that a statement has in an SQL file, or else its text without constants."""
    text = _remove_constants(query)
    return _load_statement_names().get(text, text)


@cache
def _load_statement_names() -> dict[str, str]:
    """Return the names of the statements in the SQL files, by their text without constants."""
    files = [parse_statements(file.read_text()) for file in (REPOSITORY / "memory").rglob("*.sql")]
    return {_remove_constants(text.decode()): name for file in files for name, text in file.items()}


@cache
def _remove_constants(query: str) -> str:
    """Normalise an SQL statement: replace literals and parameters by "?", and collapse lists and white space."""
    text = re.sub(r"%\(\w+\)s|'[^']*'|\$?\b\d+\b|\b(true|false|NULL)\b", "?", " ".join(query.split()))
    return re.sub(r", \?| /\*.*?\*/", "", text)  # Postgres shortens lists.


def configure_postgres(state: Path, **settings: str) -> None:
    """Add settings for the next start of the embedded Postgres."""
    with (state / "postgres/data/postgresql.auto.conf").open("a") as file:
        file.writelines(f"{name} = '{value}'\n" for name, value in settings.items())


class Meter:
    """Meters a running server whose Postgres has loaded `pg_stat_statements`. Its CPU clocks need Linux.

    Args:
        state: The server's state folder.
        pid: The process from which all others descend, apart from the stores.
    """

    def __init__(self, state: Path, pid: int) -> None:
        sockets = (state / "postgres/data/postmaster.pid").read_text().splitlines()[4]
        self.conninfo = make_conninfo(host=sockets, user=embedded_postgres.USER, dbname=embedded_postgres.DATABASE)
        self._sql = psycopg.connect(self.conninfo, autocommit=True)
        self._sql.execute("CREATE EXTENSION pg_stat_statements; SET pg_stat_statements.track = none")
        self._graph = redis.Redis(unix_socket_path=embedded_falkordb.start_or_join(state / "graph"))

        stores = (file for name in ("postgres", "graph") for file in (state / name).glob("*.pid"))
        self._roots = [pid, *(int(file.read_text().split()[0]) for file in stores)]
        self._idle_per_s: dict[tuple[str, str], float] = {}

    def close(self) -> None:
        """Disconnect from the stores."""
        self._sql.close()
        self._graph.close()

    def measure(self, action: Callable[[], object]) -> Usage:
        """Return what an action and its background work use, less what the idle server uses in that time."""
        self._sql.execute("SELECT pg_stat_statements_reset()")
        self._graph.config_resetstat()

        before = self._read_cpu_clocks()
        started = time.monotonic()
        action()
        self.wait_until_idle()
        after = self._read_cpu_clocks()
        seconds = time.monotonic() - started

        usage = self._read_counts()
        usage["cpu_ms", ""] = 1000 * sum(used - before.get(pid, 0) for pid, used in after.items())
        for key in usage:
            usage[key] = max(0, usage[key] - seconds * self._idle_per_s.get(key, 0))
        return usage

    def measure_idle(self) -> Usage:
        """Return what the idle server uses in a second. Later measurements leave that out."""
        self._idle_per_s = {}
        usage = self.measure(lambda: time.sleep(_IDLE_S))
        self._idle_per_s = {key: amount / _IDLE_S for key, amount in usage.items()}
        return defaultdict(float, self._idle_per_s)

    def wait_until_idle(self) -> None:
        """Wait until no background work is due or running."""
        while self._list_due_work():
            wait_until(lambda: not self._list_due_work(), "the background work ends", 0.05)
            time.sleep(0.05)  # A notification's work follows its claim.

    def vacuum(self) -> None:
        """Do what autovacuum would have done over the years, so that it does not fall into a measurement."""
        self._sql.execute("VACUUM ANALYZE")

    def skip_purges(self) -> None:
        """Mark the erasures that wait for the purge of the stores' files as finished."""
        self._sql.execute("UPDATE erasure SET pending = NULL WHERE pending IS NOT NULL")

    def _list_due_work(self) -> set[str]:
        """Return the names of the workers that have work due or running."""
        return {kind for (kind,) in self._sql.execute(_DUE_WORK)}

    def _read_cpu_clocks(self) -> dict[int, float]:
        """Return the CPU seconds that each of the server's processes has used, by process ID.

        The times in /proc would be rounded to 10 ms.
        """
        pids = {pid for root in self._roots for pid in list_process_tree(root)}
        seconds = {}
        for pid in pids - {self._sql.info.backend_pid}:
            with suppress(OSError):  # it has ended
                seconds[pid] = time.clock_gettime(~pid << 3 | 2)  # as clock_getcpuclockid(3) computes it
        return seconds

    def _read_counts(self) -> Usage:
        """Return what Postgres and the graph have counted since their statistics were reset."""
        usage: Usage = defaultdict(float)
        for query, calls, rows, blocks in self._sql.execute(_STATEMENTS):
            name = name_statement(query)
            usage["statements", name] += calls
            figure = next((figure for figure, pattern in _NOT_HISTORY.items() if pattern.search(name)), "rows")
            usage[figure, name] += rows
            usage["blocks", name] += blocks

        info: Any = self._graph.info("stats", "commandstats")
        usage["graph_queries", ""] = sum(stats["calls"] for name, stats in info.items() if "_graph." in name.lower())
        usage["graph_kb", ""] = info["total_net_output_bytes"] / 1000
        return usage
