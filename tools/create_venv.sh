#!/usr/bin/env bash
# Creates .venv with Python 3.14 and the locked version of uv, unless it has both. Run it from the repository's root.
# A machine without Python 3.14 gets one in .python, through uv or else from conda-forge. That needs no root.
set -euo pipefail
bootstrap=$(mktemp -d)
trap 'rm -rf "$bootstrap"' EXIT

# Prints a package's pin and hashes from the lock file.
locked() { sed -n "/^$1==/,/# via/p" requirements.lock; }

# Prints the path of a Python 3.14 that can create environments, or fails.
find_python() {
  for python in .python/bin/python3.14 .python/cpython*/bin/python3.14 python3.14; do
    "$python" -c 'import ensurepip, sys; print(sys.executable)' 2>/dev/null && return
  done
  return 1
}

# Runs the machine's own Python outside the repository, where pyenv would insist on our .python-version.
other_python() { (cd "$bootstrap" && PYTHONPATH=$bootstrap/packages python3 "$@"); }

# Installs a locked package for the machine's own Python, into the temporary folder.
borrow() {
  locked "$1" >"$bootstrap/pin"
  local install=(install --quiet --disable-pip-version-check --upgrade --target "$bootstrap/packages")
  install+=(--only-binary :all: --no-deps --require-hashes -r "$bootstrap/pin")
  if other_python -c 'import pip' 2>/dev/null; then
    PIP_REQUIRE_VIRTUALENV=false other_python -m pip "${install[@]}"
  else
    other_python -m venv venv >/dev/null 2>&1 && "$bootstrap/venv/bin/pip" "${install[@]}"
  fi
}

install_with_uv() {
  command -v uv >/dev/null || borrow uv || return
  echo "Downloading Python 3.14 with uv"
  PATH=$PATH:$bootstrap/packages/bin UV_SYSTEM_CERTS=true UV_PYTHON_INSTALL_BIN=0 \
    uv python install --quiet --install-dir .python 3.14 && touch .python/complete
}

install_from_conda_forge() {
  borrow py-rattler || return
  echo "Downloading Python 3.14 from conda-forge instead"
  other_python "$PWD/tools/install_python.py" "$PWD/.python"
}

install_python() {
  install_with_uv || install_from_conda_forge || true
  [ ! -e .python/complete ] || return 0
  echo "Python 3.14 is missing, and could not be downloaded. That needs a network, and uv or Python 3.10+ with pip." >&2
  echo "On Debian or Ubuntu: apt-get install python3-venv. On a Mac: brew install python@3.14." >&2
  exit 1
}

if ! .venv/bin/pip --version 2>/dev/null | grep -q '(python 3.14)'; then
  [ ! -d .venv ] || echo "Replacing .venv, which has no working Python 3.14 with pip"
  rm -rf .venv
  [ -e .python/complete ] || rm -rf .python  # An interrupted download starts again.
  find_python >/dev/null || install_python
  "$(find_python)" -m venv .venv
fi
[ -x .venv/bin/uv ] ||
  .venv/bin/pip install --quiet --disable-pip-version-check --no-deps --require-hashes -r <(locked uv)
