#!/usr/bin/env bash
# `make test-image`: builds the image, uses and backs it up on one machine, and restores it on another.
set -euo pipefail
for program in buildah debootstrap curl ip java jq mvn unzip; do
  command -v $program >/dev/null && [ "$(id -u)" = 0 ] && continue
  echo "This needs root, Java 25, Maven, and: apt-get install buildah debootstrap curl iproute2 jq unzip" >&2
  exit 1
done
unset "${!PARLEY_@}" POSTGRES_PASSWORD NEO4J_PASSWORD
export BUILDAH_ISOLATION=chroot

tests/image/build.sh

.venv/bin/parley neo4j fetch
stores=$(.venv/bin/python -c '
from parley.system.downloads import install_conda_packages
print(install_conda_packages("postgresql==17.10", "pgvector==0.8.1", "redis-server==7.2.11"))')
PATH=$PWD/.venv/bin:$stores/bin:$PATH

# Runs a part of the journey with its own container, volumes and ports, and without internet access.
# When it ends, so does its PID namespace, and with that every process that it started.
run_on_new_machine() (
  container=$(buildah from --pull-never --ulimit nofile="$(ulimit -Hn)" parley-test)
  trap 'buildah rm "$container" >/dev/null' EXIT
  unshare --net --ipc --pid --mount-proc --kill-child tests/image/journey.sh "$1" "$container"
)

rm -rf out/image
run_on_new_machine back_up
run_on_new_machine restore
echo "The image works (${SECONDS} s)."
