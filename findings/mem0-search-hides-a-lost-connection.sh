#!/usr/bin/env bash
# mem0ai 2.2.1 with pgvector (pgserver 0.1.4): a search succeeds without its keyword half if that loses its connection.
#
# A search makes two queries. A lost connection raises in the first, by vector. The second, by keywords, returns None
# on any error, and the search goes on. So a caller that reconnects or retries on errors never learns of it. For the
# memory "Ana is allergic to peanuts" and the query "peanuts", with the connection ended by pg_terminate_backend:
#   never:               bm25_score 0.031
#   between the queries: bm25_score 0.000
#   before both:         OperationalError
# Takes about a minute. Needs Linux and Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check --no-compile \
    mem0ai==2.2.1 pgserver==0.1.4 'psycopg[binary]==3.3.9' psycopg-pool==3.3.3
cd "$folder"
MEM0_TELEMETRY=false MEM0_DIR="$folder/mem0" OPENAI_API_KEY=unused "$folder/venv/bin/python" - <<'PYTHON'
import logging
from pathlib import Path

import pgserver
import psycopg
from mem0 import Memory
from mem0.embeddings.mock import MockEmbeddings

logging.disable()
END_OTHERS = """SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity
                WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"""

with pgserver.get_server(Path.cwd() / "postgres") as server:
    store = {"connection_string": server.get_uri(), "embedding_model_dims": 10, "minconn": 1, "maxconn": 1}
    memory = Memory.from_config({"vector_store": {"provider": "pgvector", "config": store}})
    memory.embedding_model = MockEmbeddings()  # one vector for every text
    memory.add("Ana is allergic to peanuts", user_id="ana", infer=False)
    search_by_vector = memory.vector_store.search

    def end_connection():
        with psycopg.connect(server.get_uri()) as connection:
            connection.execute(END_OTHERS)

    def search_and_end_connection(*args, **kwargs):
        rows = search_by_vector(*args, **kwargs)
        end_connection()
        return rows

    def score():
        [found] = memory.search("peanuts", filters={"user_id": "ana"}, explain=True)["results"]
        return found["score_details"]["bm25_score"]

    print(f"never:               bm25_score {(whole := score()):.3f}")
    memory.vector_store.search = search_and_end_connection
    print(f"between the queries: bm25_score {(half := score()):.3f}")
    assert whole > half == 0, "it has changed"

    memory.vector_store.search = search_by_vector
    score()  # waits for the pool's new connection
    end_connection()
    try:
        score()
    except psycopg.OperationalError:
        print("before both:         OperationalError")
    else:
        raise AssertionError("it has changed")
PYTHON
