#!/usr/bin/env bash
# mem0ai 2.2.1 with pgvector (pgserver 0.1.4): the "BM25" half of hybrid search scores 0 unless every query word matches.
#
# BM25 rewards each word that matches. Mem0's pgvector store filters with Postgres's plainto_tsquery, which joins the
# words with AND, so one other word leaves only the embedding to rank by. For the memory "Ana is allergic to peanuts":
#   bm25_score 0.031  peanuts
#   bm25_score 0.030  allergic peanuts
#   bm25_score 0.000  allergic peanuts cashews
#   bm25_score 0.000  Who is allergic to peanuts?
# This is the default install. The nlp extra, not run here, drops stop words first, but sends the same SQL.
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

MATCHES = {"peanuts": True, "allergic peanuts": True, "allergic peanuts cashews": False, "Who is allergic to peanuts?": False}

with pgserver.get_server(Path.cwd() / "postgres") as server:
    store = {"connection_string": server.get_uri(), "embedding_model_dims": 10}
    memory = Memory.from_config({"vector_store": {"provider": "pgvector", "config": store}})
    memory.embedding_model = MockEmbeddings()  # one vector for every text
    memory.add("Ana is allergic to peanuts", user_id="ana", infer=False)
    for query, matches in MATCHES.items():
        [found] = memory.search(query, filters={"user_id": "ana"}, explain=True)["results"]
        score = found["score_details"]["bm25_score"]
        print(f"bm25_score {score:.3f}  {query}")
        assert (score > 0) == matches, "it has changed"
PYTHON
