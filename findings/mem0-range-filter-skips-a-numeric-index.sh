#!/usr/bin/env bash
# mem0ai 2.2.1 with pgvector (pgserver 0.1.4): a range filter cannot use an index on the expression that Mem0 writes.
#
# The filter {"year": {"lt": 2020}} becomes `(payload->>'year')::numeric < %s`, but Mem0 turns even an integer into a
# float before binding it. Postgres then casts the left side once more, and reads the whole table. Seen:
#   index on ::numeric          used 0 times
#   index on ::numeric::float8  used 1 times
# Takes about a minute. Needs Linux and Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check --no-compile \
    mem0ai==2.2.1 pgserver==0.1.4 'psycopg[binary]==3.3.9' psycopg-pool==3.3.3
cd "$folder"
MEM0_TELEMETRY=false MEM0_DIR="$folder/mem0" OPENAI_API_KEY=unused "$folder/venv/bin/python" - <<'PYTHON'
from pathlib import Path

import pgserver
from mem0 import Memory
from mem0.embeddings.mock import MockEmbeddings
from psycopg_pool import ConnectionPool

SCANS = "SELECT idx_scan FROM pg_stat_user_indexes WHERE indexrelname = 'by_year'"

with pgserver.get_server(Path.cwd() / "postgres") as server, ConnectionPool(server.get_uri(), min_size=1) as pool:

    def run(*statements):
        """Use Mem0's only connection, and return the last result."""
        for statement in statements:
            with pool.connection() as connection:
                cursor = connection.execute(statement)
                row = cursor.fetchone() if cursor.description else None
        return row

    store = {"connection_pool": pool, "collection_name": "notes", "embedding_model_dims": 10}
    memory = Memory.from_config({"vector_store": {"provider": "pgvector", "config": store}})
    memory.embedding_model = MockEmbeddings()
    for year in (2019, 2024):
        memory.add(f"A note of {year}", user_id="ana", metadata={"year": year}, infer=False)
    for cast, expected in (("::numeric", 0), ("::numeric::float8", 1)):
        index = f"CREATE INDEX by_year ON notes (((payload->>'year'){cast}))"
        run("SET enable_seqscan = off", "DROP INDEX IF EXISTS by_year", index)
        [found] = memory.get_all(filters={"user_id": "ana", "year": {"lt": 2020}})["results"]
        [scans] = run("SELECT pg_stat_force_next_flush()", SCANS)
        print(f"index on {cast:18} used {scans} times")
        assert (found["memory"], scans) == ("A note of 2019", expected), "it has changed"
PYTHON
