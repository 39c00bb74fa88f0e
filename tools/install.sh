#!/usr/bin/env bash
# Creates .venv from the lock file, then downloads the models and Postgres. Falls back to pip if uv cannot reach the index.
# Nothing is byte-compiled here, because only a tenth of the installed code is ever imported.
set -euo pipefail
python3.12 -m venv .venv
pip=(.venv/bin/pip --quiet --disable-pip-version-check)
"${pip[@]}" install --no-deps --require-hashes -r <(sed -n '/^uv==/,/# via/p' requirements.lock)
source tools/package_index.sh
locked=(--no-deps --require-hashes -r requirements.lock)
.venv/bin/uv pip install --quiet --python .venv "${locked[@]}" || "${pip[@]}" install --no-compile "${locked[@]}"
.venv/bin/uv pip install --quiet --offline --python .venv --no-deps --no-build-isolation -e .
.venv/bin/parley download
