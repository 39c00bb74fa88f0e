#!/usr/bin/env bash
# Lists the missing system packages, with the command that installs each, before anything is installed.
set -u
missing=()
has_library() { ldconfig -p 2>/dev/null | grep -q "$1" || find /lib /usr/lib -name "$1*" -print -quit 2>/dev/null | grep -q .; }

if [ "$(uname -s)" = Darwin ]; then
  install_python="brew install python@3.12"
  for formula in libomp openssl@3; do
    brew list "$formula" >/dev/null 2>&1 || echo "note: the embedded graph may need: brew install $formula" >&2
  done
else
  install_python="apt-get install python3.12 python3.12-venv   (on Debian 12: pyenv install 3.12)"
  has_library libgomp.so.1 || missing+=("OpenMP, for the embedded graph:  apt-get install libgomp1")
  has_library libssl.so.3 || missing+=("OpenSSL 3, for the embedded graph:  apt-get install libssl3")
  if [ "$(id -u)" = 0 ] && ! command -v unshare >/dev/null; then
    missing+=("unshare, so that Postgres need not run as root:  apt-get install util-linux")
  fi
fi
python3.12 -c 'import ensurepip, venv' 2>/dev/null || missing+=("python3.12 with its venv module:  $install_python")
if [ "$(uname -s)-$(uname -m)" != Linux-x86_64 ]; then
  echo "note: Parley is tested on x86-64 Linux only. If an embedded server fails, set its PARLEY_STORES__*_URL." >&2
fi
[ ${#missing[@]} = 0 ] && exit 0
echo "Missing on this machine:" >&2
printf '  %s\n' "${missing[@]}" >&2
exit 1
