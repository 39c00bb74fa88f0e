#!/usr/bin/env bash
# Runs Locust against a temporary server. Arguments go to Locust. Exits with 1 if any request failed.
# Locust has its own environment, to keep gevent, Flask and ZeroMQ out of the lock file.
set -euo pipefail
[ -x build/locust/bin/locust ] || { .venv/bin/python -m venv build/locust && build/locust/bin/pip install --quiet --no-compile 'locust~=2.40'; }
PARLEY_STATE=$(mktemp -d)
export PARLEY_STATE PARLEY_SERVE__PORT=0 PARLEY_ENV_FILE=  # ignore the stores and the LLM in .env
trap '.venv/bin/parley stop; rm -rf "$PARLEY_STATE"' EXIT
.venv/bin/parley serve
mkdir -p out
build/locust/bin/locust --locustfile deploy/locustfile.py --host "$(grep -o 'http://[^"]*' "$PARLEY_STATE/server.json")" \
  --headless --users 20 --spawn-rate 2 --run-time 1m --stop-timeout 120 --html out/load.html "$@"
