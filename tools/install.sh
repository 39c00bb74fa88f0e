#!/usr/bin/env bash
# Installs a lock file into .venv, then downloads the models and Postgres: tools/install.sh LOCK_FILE.
# A temporary copy of uv does the work, or pip if uv cannot reach the index.
# Nothing is byte-compiled here, because only a tenth of the installed code is ever imported.
set -euo pipefail
tools/preflight.sh
echo "Installing $1 into .venv ..."
python3.12 -m venv .venv
installer=$(mktemp -d)
trap 'rm -rf "$installer"' EXIT
pip=(.venv/bin/pip --quiet --disable-pip-version-check) uv=$installer/bin/uv
"${pip[@]}" install --target "$installer" --no-deps --require-hashes -r <(sed -n '/^uv==/,/# via/p' requirements.lock)
source tools/package_index.sh
locked=(--no-deps --require-hashes -r "$1")
"$uv" pip install --quiet --python .venv "${locked[@]}" || "${pip[@]}" install --no-compile "${locked[@]}"
"$uv" pip install --quiet --offline --python .venv --no-deps --no-build-isolation -e .
.venv/bin/parley download
echo "To use the parley command: source .venv/bin/activate"
