#!/bin/bash
# neo4j.sh SHARED DATA COMMAND...: runs Neo4j, and restarts it without its graph when empty-graph.sh asks.
# That is the only way to remove erased text from its files, and the app needs no access to Docker for it.
set -eu
request=$1/requests/empty data=$2 server=
NEO4J_AUTH=neo4j/$(cat "$1/neo4j")
export NEO4J_AUTH
shift 2

stop() { [ -z "$server" ] || { kill "$server" && wait "$server"; } || true; }
pause() { kill -0 "$server" && sleep 0.2; }  # fails, and so ends the container, once Neo4j has died
trap 'stop; exit' TERM INT

while true; do
  emptied=false
  if [ -e "$request" ]; then
    rm -rf "$data/databases/neo4j" "$data/transactions/neo4j"
    emptied=true
  fi
  "$@" &
  server=$!
  until $IS_READY; do pause; done
  if $emptied; then rm "$request"; fi
  until [ -e "$request" ]; do pause; done
  stop
done
