#!/usr/bin/env bash
# Installs Parley with the two commands of docs/how-to/install.md, so from its declared dependencies and not the lock
# file: the wheel with uv, and the last commit with pip, from a Git URL. Each gets an empty home folder, and must run
# the demo, a server on Ray, the studies and the library outside the repository.
set -euo pipefail
source tools/package_index.sh
[ -z "$index" ] || export PIP_INDEX_URL=$index  # An empty home has no pip.conf.
repository=$PWD uv=$PWD/.venv/bin/uv work=$(mktemp -d)
UV_CACHE_DIR=$("$uv" cache dir) PIP_CACHE_DIR=$(.venv/bin/pip cache dir 2>/dev/null || echo "$work/pip")
export UV_CACHE_DIR PIP_CACHE_DIR
python_folder=$(.venv/bin/python -c 'import sys; print(sys.base_prefix)')/bin
unset PYTHONPATH VIRTUAL_ENV HF_HOME UV_TOOL_DIR UV_TOOL_BIN_DIR "${!XDG_@}"
unset "${!OPENAI_@}" "${!ANTHROPIC_@}" "${!GEMINI_@}" "${!GOOGLE_API_@}" "${!MEM0_@}" "${!PARLEY_@}"
export PARLEY_SERVE__PORT=0
parley=

clean_up() {
  [ $? = 0 ] || tail -n 30 "$work"/*/.local/share/parley/.parley/*.log >&2 || true
  [ ! -x "$parley" ] || "$parley" stop
  rm -rf "$work"
}
trap clean_up EXIT

# Makes the empty folder $1 the home and the working directory.
enter_home() {
  export HOME=$work/$1
  mkdir "$HOME"
  cd "$HOME"
}

# Runs the documented command that begins with $1, for the source $2.
install_as_documented() {
  local command
  command=$(grep -o "$1 [^\`]*\$SOURCE\"" "$repository/docs/how-to/install.md")
  echo "Running: $command"
  SOURCE=$2 PATH=$HOME/venv/bin:$work/bin:$python_folder:$PATH UV_NO_PROGRESS=1 bash -c "$command" >install.log 2>&1 ||
    { cat install.log >&2; exit 1; }
}

# The three checks below use the installation in the environment $1.
check_files() {
  (cd "$repository" && git ls-files actors graph ingestion memory negotiation offline parley scenarios serving) |
    while read -r file; do
      [ -e "$1/lib/python3.14/site-packages/$file" ] || { echo "Not installed: $file" >&2; exit 1; }
    done
  "$parley" settings | diff - "$repository/.env.example"
  "$parley" examples
  diff -r --exclude __pycache__ examples "$repository/examples"
}

check_library_and_studies() {
  "$1/bin/python" - <<'PYTHON'
from importlib.util import find_spec

from parley import Twin, decide
from parley.testing import ScriptedLlm

assert decide("Dinner: satay or pizza?", [Twin("Ana", "I love pizza.")]).winner == "pizza"

assert not any(map(find_spec, ["pytest", "tests", "evals"]))
llm = ScriptedLlm()
assert "pizza" in Twin("Ana", "I love pizza.", model=llm).ask("Do I eat pizza?").text
assert llm.has_seen("Do I eat pizza?")
PYTHON
  for study in examples/studies/*.yaml; do
    [ "$study" != examples/studies/hidden_facts.yaml ] || continue  # Its tasks are a public data set.
    echo "Trying $study"
    "$parley" simulate "$study" --trial --out "out/${study##*/}" >/dev/null
    [ -s "out/${study##*/}/report.html" ]
  done
}

check_demo_and_server() {
  "$parley" demo >demo.log || { cat demo.log >&2; exit 1; }
  grep -q "its own Ray actor" demo.log

  url=$("$parley" serve --json | "$1/bin/python" -c 'import json, sys; print(json.load(sys.stdin)["url"])')
  "$parley" people add ana
  "$parley" people add ben
  "$parley" chat ana "I am allergic to peanuts."
  echo "I love satay. I like pizza." >notes.md
  "$parley" import --person ben notes.md  # The parsers are found only through the wheel's entry points.
  "$parley" decide "Dinner: satay or pizza?" --with ana --with ben >result
  cat result
  grep -qxF "Decided: pizza." result

  "$work/client/bin/python" - "$url" <<'PYTHON'
import sys

from parley.client import Client, Problem

with Client(sys.argv[1]) as parley:
    parley.put_project("lunch", title="Lunch", members=["ana", "ben"])
    room = parley.open_room(project="lunch", question="Lunch: satay or pizza?", participants=["ana", "ben"])
    assert parley.wait_for_result(room.room_id).result.winner.label == "pizza"
    room = parley.open_room(project="lunch", question="Every Monday or every Friday?", participants=["ana", "ben"])
    parley.wait_for_room(room.room_id)  # Recurrence rules must parse without dateutil.
    parley.http.get("/").raise_for_status()
    try:
        parley.connect("ana", "twitter", "ana")
        sys.exit("A connector worked without its extra.")
    except Problem as problem:
        assert "parley[twitter,...] @ SOURCE" in problem.what_to_do, problem
PYTHON
  "$parley" stop
}

check_installation() {
  check_files "$1"
  check_library_and_studies "$1"
  check_demo_and_server "$1"
}

echo "Building the wheels"
rm -rf build  # setuptools would package stale files from an earlier build.
for project in . client; do "$uv" build --quiet --wheel --python .venv --out-dir "$work" "$project"; done
rm -rf build parley.egg-info  # Python would find its entry points before the installed ones, also once they are stale.
git clone --quiet --bare . "$work/parley.git"
cd "$work"
du -h ./*.whl
wheel=$(echo "$work"/parley-*.whl)
mkdir bin && ln -s "$uv" bin/uv
"$uv" venv --quiet --python "$repository/.venv/bin/python" client
"$uv" pip install --quiet --python client ./parley_client-*.whl

# The lock files are resolved with this project's uv settings, which no user has.
every_extra=$(cd "$repository" && .venv/bin/python -c 'from parley.extras import EXTRAS; print(*EXTRAS, sep=",")')
"$uv" pip install --quiet --dry-run --python client "parley[$every_extra,testing] @ file://$wheel"

enter_home wheel
install_as_documented "uv tool install" "file://$wheel"
parley=$HOME/.local/bin/parley
check_installation "$HOME/.local/share/uv/tools/parley"

enter_home git
"$python_folder/python3.14" -m venv venv
install_as_documented "pip install" "git+file://$work/parley.git"
parley=$HOME/venv/bin/parley
check_installation "$HOME/venv"
echo "Both installations and the client work (${SECONDS} s)."
