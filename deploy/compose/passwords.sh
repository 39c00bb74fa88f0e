#!/bin/sh
# passwords.sh SHARED: generates the stores' passwords once, and writes them where each container reads them.
set -eu
cd "$1"

write_secret() {  # FILE VALUE: an empty value keeps the file, or generates a password
  [ -z "$2" ] && [ -s "$1" ] && return
  printf %s "${2:-$(od -An -N24 -tx1 /dev/urandom | tr -d ' \n')}" >"$1.new"
  mv "$1.new" "$1"
}

write_secret postgres "${POSTGRES_PASSWORD:-}"
write_secret neo4j "${NEO4J_PASSWORD:-}"
write_secret parley.env "PARLEY_STORES__POSTGRES_URL=postgresql://parley:$(cat postgres)@postgres:5432/parley
PARLEY_STORES__GRAPH_PASSWORD=$(cat neo4j)
"
mkdir -p requests
chmod 777 requests  # the app and Neo4j are different users
