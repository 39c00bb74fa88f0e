#!/usr/bin/env bash
# redis-py 8.1.0 with FalkorDB (falkordb-bin 1.4.1): one slow write, sent once, is made several times and reported as failed.
#
# redis-py 8 gives up reading an answer after 5 seconds and then sends the command again, up to ten times, whatever the
# command does. The server has not given up: every copy of the write is carried out. One GRAPH.QUERY that creates one
# node and takes about 8 seconds left 7 to 11 nodes, and after a minute a TimeoutError. The same client made with
# socket_timeout=None leaves one node and returns its answer.
# Takes about two minutes. Needs Linux, Python 3.12 and libgomp.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check redis==8.1.0 falkordb-bin==1.4.1
cd "$folder"
"$folder/venv/bin/python" - <<'PYTHON'
import subprocess, time
from pathlib import Path

import falkordb_bin
import redis

here, binaries = Path.cwd(), Path(falkordb_bin.__file__).parent / "bin"
server = subprocess.Popen(
    [binaries / "redis-server", "--port", "0", "--unixsocket", here / "socket", "--save", "",
     "--loadmodule", binaries / "falkordb.so"],
    stdout=subprocess.DEVNULL,
)  # fmt: skip
patient = redis.Redis(unix_socket_path=str(here / "socket"), socket_timeout=None)
usual = redis.Redis(unix_socket_path=str(here / "socket"))


def write(client, graph, steps):
    query = f"UNWIND range(1, {steps}) AS n WITH sum(n * 2) AS total CREATE (:Total {{is: total}})"
    return client.execute_command("GRAPH.QUERY", graph, query)


def nodes(graph):
    return patient.execute_command("GRAPH.QUERY", graph, "MATCH (n:Total) RETURN count(n)")[1][0][0]


try:
    while not (here / "socket").exists():
        time.sleep(0.1)
    steps, took = 1_000_000, 0.0
    while took < 7:  # as slow as it has to be, on any machine
        steps, began = steps * 2 if took < 3.5 else int(steps * 8 / took), time.monotonic()
        write(patient, f"patient{steps}", steps)
        took = time.monotonic() - began
    assert nodes(f"patient{steps}") == 1
    try:
        write(usual, "usual", steps)
        result = "an answer"
    except redis.TimeoutError as error:
        result = f"TimeoutError: {error}"
    seen = 0
    while (now := nodes("usual")) != seen or not now:  # the last copies are still under way
        seen = now
        time.sleep(2 * took)
    print(f"redis {redis.__version__}: one write of {took:.0f} s, sent once. Result: {result}. Nodes: {now}.")
    assert result.startswith("TimeoutError") and now > 1, "it has changed"
finally:
    server.terminate()
    server.wait()
PYTHON
