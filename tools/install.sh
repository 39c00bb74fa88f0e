#!/usr/bin/env bash
# Installs a lock file into .venv, then downloads the models and Postgres: tools/install.sh LOCK_FILE.
# uv does the work, or pip if uv cannot reach the index.
# Nothing is byte-compiled here, because only a tenth of the installed code is ever imported.
set -euo pipefail
tools/preflight.sh
tools/create_venv.sh

echo "Installing $1 into .venv ..."
source tools/package_index.sh
locked=(--quiet --no-deps --require-hashes -r "$1")
.venv/bin/uv pip install --python .venv "${locked[@]}" ||
  .venv/bin/pip install --disable-pip-version-check --no-compile "${locked[@]}"
.venv/bin/uv pip install --quiet --offline --python .venv --no-deps --no-build-isolation -e .

.venv/bin/parley download
echo "To use the parley command: source .venv/bin/activate"
