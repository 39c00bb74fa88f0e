#!/usr/bin/env bash
# FalkorDB (falkordb-bin 1.4.1): equal MERGEs of an edge, sent at once, make it several times if its type is new to the graph.
#
# Writes are carried out one at a time, so one expects one edge. Once any edge of the type has existed, even one that was
# deleted in the same query, there is one. Seen: doubled edges in some of 500 new graphs, in none where the type was known.
# Needs Linux, two cores, Python 3.12 and libgomp.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check redis==8.1.0 falkordb-bin==1.4.1
cd "$folder"
"$folder/venv/bin/python" - <<'PYTHON'
import asyncio, subprocess
from functools import partial
from pathlib import Path

import falkordb_bin
from redis.asyncio import Redis

MERGE = "UNWIND [1] AS n MATCH (a:P {id: 1}), (b:P {id: 2}) MERGE (a)-[r:LIKES {id: n}]->(b) SET r.at = n"
socket, binaries = Path.cwd() / "socket", Path(falkordb_bin.__file__).parent / "bin"


async def doubles(client, known):
    query = partial(client.execute_command, "GRAPH.QUERY", "g")
    await query("CREATE (:P {id: 1}), (:P {id: 2})")
    if known:
        await query("CREATE (a)-[:LIKES]->(a) DETACH DELETE a")
    await asyncio.gather(*(query(MERGE) for _ in range(4)))
    edges = (await query("MATCH ()-[r]->() RETURN count(r)"))[1][0][0]
    await client.execute_command("GRAPH.DELETE", "g")
    return edges > 1


async def main():
    while not socket.exists():
        await asyncio.sleep(0.1)
    async with Redis(unix_socket_path=str(socket)) as client:
        new, known = [sum([await doubles(client, known) for _ in range(500)]) for known in (False, True)]
    print(f"Graphs of 500 with the edge more than once: {new} where its type was new, {known} where it was known.")
    assert new and not known, "it has changed"


options = ["--port", "0", "--unixsocket", socket, "--save", "", "--loadmodule", binaries / "falkordb.so"]
with subprocess.Popen([binaries / "redis-server", *options], stdout=subprocess.DEVNULL) as server:
    try:
        asyncio.run(main())
    finally:
        server.terminate()
PYTHON
