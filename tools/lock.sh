#!/usr/bin/env bash
# Updates requirements.lock, which pins everything, and its two subsets in requirements/. Arguments go to uv.
set -euo pipefail
source tools/package_index.sh
compile=(.venv/bin/uv pip compile pyproject.toml --quiet --python .venv --universal --generate-hashes --no-header)
"${compile[@]}" plugins/slack/pyproject.toml --all-extras --group dev --output-file requirements.lock "$@"
subset=("${compile[@]}" --no-annotate --constraints requirements.lock)
"${subset[@]}" --output-file requirements/base.lock
features=$(.venv/bin/python -c 'from parley.extras import EXTRAS; print(*EXTRAS, sep=",")')  # all but `testing`
"${subset[@]}" --extra "$features" --output-file requirements/extras.lock
# The Matrix server of the bot's tests has an environment of its own.
.venv/bin/uv pip compile requirements/synapse.in --quiet --python .venv --universal --generate-hashes --no-header \
  --no-annotate --output-file requirements/synapse.lock "$@"
