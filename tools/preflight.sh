#!/usr/bin/env bash
# Names the few system packages that the installer cannot obtain itself, before anything is installed.
set -u
if [ "$(uname -s)-$(uname -m)" != Linux-x86_64 ]; then
  echo "note: Parley is tested on x86-64 Linux only. If an embedded server fails, set its PARLEY_STORES__*_URL." >&2
fi

if [ "$(uname -s)" = Darwin ]; then
  for formula in libomp openssl@3; do
    brew list "$formula" >/dev/null 2>&1 || echo "note: the embedded graph may need: brew install $formula" >&2
  done
elif [ "$(id -u)" = 0 ] && ! command -v unshare >/dev/null; then
  echo "Postgres does not run as root. Use another account, or run: apt-get install util-linux" >&2
  exit 1
fi
