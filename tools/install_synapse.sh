#!/usr/bin/env bash
# Installs Synapse, the Matrix server of the bot's tests, into .synapse/venv, unless that matches the lock file.
set -euo pipefail
lock=requirements/synapse.lock
venv=.synapse/venv
if [ -x $venv/bin/python ] && cmp -s $lock $venv/installed.lock; then exit; fi
source tools/package_index.sh
rm -rf $venv
.venv/bin/uv venv --quiet --no-project --python .venv/bin/python $venv
.venv/bin/uv pip install --quiet --python $venv --require-hashes -r $lock
cp $lock $venv/installed.lock
