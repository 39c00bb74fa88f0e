#!/bin/sh
# empty-graph.sh SHARED: asks neo4j.sh for an empty graph, and waits up to five minutes until it answers again.
set -eu
touch "$1/requests/empty"
for _ in $(seq 1500); do
  [ -e "$1/requests/empty" ] || exit 0
  sleep 0.2
done
exit 1
