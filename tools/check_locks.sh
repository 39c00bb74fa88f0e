#!/usr/bin/env bash
# Resolves each lock file for the platforms that CI cannot run, without installing anything.
# It fails if a pin has no wheel there, or needs a package that the lock file lacks.
set -euo pipefail
source tools/package_index.sh
empty=$(mktemp -d)
trap 'rm -rf "$empty"' EXIT
export MACOSX_DEPLOYMENT_TARGET=14.0

for platform in aarch64-apple-darwin aarch64-manylinux_2_36; do
  for lock in requirements/base.lock requirements/extras.lock requirements.lock; do
    .venv/bin/uv pip install --quiet --dry-run --python .venv --target "$empty" --python-platform "$platform" \
      --only-binary :all: --no-binary pyaes,atomicwrites,http-ece --require-hashes -r "$lock"  # pure Python without a wheel
    echo "$lock resolves for $platform"
  done
done
