#!/usr/bin/env bash
# caldav 3.7.0: installing it replaces urllib3 for every other package in the environment.
#
# caldav depends on niquests, which depends on urllib3-future, a fork that also occupies the `urllib3` package.
# With urllib3 pinned to 2.8.0, the package metadata still says 2.8.0 and `pip check` passes, but `import urllib3`
# gives the fork, without any import of caldav. Seen: "metadata 2.8.0, imported 2.25.912".
# Takes about half a minute. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
cd "$folder"
pip=(venv/bin/pip --quiet --disable-pip-version-check)
show_versions() {
  venv/bin/python -c '
import importlib.metadata, urllib3
print(f"metadata {importlib.metadata.version("urllib3")}, imported {urllib3.__version__}")'
}

"${pip[@]}" install --no-compile urllib3==2.8.0
before=$(show_versions)
"${pip[@]}" install --no-compile urllib3==2.8.0 caldav==3.7.0 niquests==3.21.6 urllib3-future==2.25.912
"${pip[@]}" check
after=$(show_versions)
echo "Before: $before. After: $after."
[ "$before" = "metadata 2.8.0, imported 2.8.0" ]
[ "$after" = "metadata 2.8.0, imported 2.25.912" ]
