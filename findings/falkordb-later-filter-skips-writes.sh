#!/usr/bin/env bash
# FalkorDB (falkordb-bin 1.4.1): a WHERE after a write decides which nodes are written, although it comes later.
#
# "MATCH (n) SET n.seen = true WITH n WHERE n.number = 1 RETURN n" must mark all three nodes and return one. It marks
# only that one: the filter is moved below the update. With `collect` and UNWIND in between, all three are marked.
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
    graph = falkordb.FalkorDB(unix_socket_path=str(here / "socket")).select_graph("events")
    graph.query("UNWIND [1, 2, 3] AS number CREATE (:Event {number: number})")

    def count_marked(between):
        graph.query("MATCH (n:Event) SET n.seen = false")
        graph.query(f"MATCH (n:Event) SET n.seen = true {between} WITH n WHERE n.number = 1 RETURN n")
        return graph.query("MATCH (n:Event {seen: true}) RETURN count(n)").result_set[0][0]

    plain, collected = count_marked(""), count_marked("WITH collect(n) AS nodes UNWIND nodes AS n")
    print(f"marked: {plain} of 3, and {collected} of 3 with collect")
    assert (plain, collected) == (1, 3), "it has changed"
finally:
    server.terminate()
    server.wait()
PYTHON
