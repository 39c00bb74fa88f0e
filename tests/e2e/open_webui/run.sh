#!/usr/bin/env bash
# `make test-open-webui`: installs Open WebUI into a temporary environment of 1.5 GB, and chats with twins through it.
set -euo pipefail
source tools/package_index.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Only its local models need these, which would add gigabytes of GPU libraries.
printf '%s\n' torch sentence-transformers accelerate >"$work/excluded.txt"
.venv/bin/uv venv --quiet --python .venv/bin/python "$work/venv"
.venv/bin/uv pip install --quiet --no-config --python "$work/venv" --excludes "$work/excluded.txt" open-webui==0.12.4

OPEN_WEBUI=$work/venv/bin/open-webui .venv/bin/python -m pytest tests/e2e/open_webui/checks.py "$@"
