#!/usr/bin/env bash
# FalkorDB (falkordb-bin 1.4.1): setting a property that is not indexed lowers an edge's full-text score.
#
# Of ten edges, one has "tea" and two have "jam". A search for "tea|jam" ranks the rarer word first, 3 to 2. After
# three updates of a counter on the "tea" edge, it comes last, 1 to 2, although no text has changed. Two graphs with
# equal contents therefore rank differently, such as one that grew over time and one that was rebuilt from its log.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check redis==8.1.0 falkordb==1.8.1 falkordb-bin==1.4.1
cd "$folder"
"$folder/venv/bin/python" - <<'PYTHON'
import subprocess, time
from pathlib import Path

import falkordb
import falkordb_bin

here, binaries = Path.cwd(), Path(falkordb_bin.__file__).parent / "bin"
server = subprocess.Popen(
    [binaries / "redis-server", "--port", "0", "--unixsocket", here / "socket", "--save", "",
     "--loadmodule", binaries / "falkordb.so"],
    stdout=subprocess.DEVNULL,
)  # fmt: skip
try:
    while not (here / "socket").exists():
        time.sleep(0.1)
    graph = falkordb.FalkorDB(unix_socket_path=str(here / "socket")).select_graph("facts")
    graph.query("CREATE FULLTEXT INDEX FOR ()-[e:FACT]-() ON (e.text)")
    while "OPERATIONAL" not in str(graph.query("CALL db.indexes() YIELD status RETURN status").result_set):
        time.sleep(0.1)
    for text in ["likes tea", "likes jam", "hates jam", *"bcdefgh"]:
        graph.query("CREATE ()-[:FACT {text: $text}]->()", {"text": text})

    search = "CALL db.idx.fulltext.queryRelationships('FACT', 'tea|jam') YIELD relationship AS e, score RETURN e.text, score"
    before = dict(graph.query(search).result_set)
    for seen in range(3):
        graph.query("MATCH ()-[e:FACT {text: 'likes tea'}]->() SET e.seen = $seen", {"seen": seen})
    after = dict(graph.query(search).result_set)
    print(f"before the updates: {before}\nafter the updates:  {after}")
    assert before["likes tea"] > before["likes jam"], before
    assert after["likes tea"] < after["likes jam"], "it has changed"
finally:
    server.terminate()
    server.wait()
PYTHON
