#!/usr/bin/env bash
# Builds both wheels, installs each into an empty environment from its declared dependencies (not the lock file),
# and makes a decision with them outside the repository.
set -euo pipefail
source tools/package_index.sh
repository=$PWD uv=$PWD/.venv/bin/uv work=$(mktemp -d)
parley=$work/server/bin/parley
unset PYTHONPATH "${!OPENAI_@}" "${!ANTHROPIC_@}" "${!GEMINI_@}" "${!MEM0_@}" "${!PARLEY_@}"
export PARLEY_STATE=$work/state PARLEY_ENV_FILE='' PARLEY_SERVE__PORT=0
export PARLEY_RAY__ADDRESS=none  # tests/e2e/test_cluster.py runs the wheel on Ray.

clean_up() {
  [ $? = 0 ] || tail -n 30 "$PARLEY_STATE"/*.log >&2 || true
  [ ! -x "$parley" ] || "$parley" stop
  rm -rf "$work"
}
trap clean_up EXIT

echo "Building the wheels"
rm -rf build  # setuptools would package stale files from an earlier build.
for project in . client; do "$uv" build --quiet --wheel --python .venv --out-dir "$work" "$project"; done
rm -rf build parley.egg-info  # Python would find its entry points before the installed ones, also once they are stale.
cd "$work"
du -h ./*.whl

echo "Installing them"
for environment in server client; do "$uv" venv --quiet --python "$repository/.venv/bin/python" "$environment"; done
"$uv" pip install --quiet --python server ./parley-*.whl
"$uv" pip install --quiet --python client ./parley_client-*.whl
(cd "$repository" && find actors graph ingestion memory negotiation offline parley scenarios serving -type f \
  ! -name '*.pyc' ! -name '.*') |
  while read -r file; do
    [ -f "server/lib/python3.14/site-packages/$file" ] || { echo "Missing from the wheel: $file" >&2; exit 1; }
  done

server/bin/python -c 'import ray.serve'
server/bin/python - <<'PYTHON'
from importlib.util import find_spec

from parley import Twin, decide
from parley.testing import ScriptedLlm

assert decide("Dinner: satay or pizza?", [Twin("Ana", "I love pizza.")]).winner == "pizza"

assert not any(map(find_spec, ["pytest", "tests", "evals"]))
llm = ScriptedLlm()
assert "pizza" in Twin("Ana", "I love pizza.", model=llm).ask("Do I eat pizza?").text
assert llm.has_seen("Do I eat pizza?")
PYTHON
url=$("$parley" serve --json | client/bin/python -c 'import json, sys; print(json.load(sys.stdin)["url"])')
"$parley" people add ana
"$parley" people add ben
"$parley" chat ana "I am allergic to peanuts."
echo "I love satay. I like pizza." >notes.md
"$parley" import --person ben notes.md  # The parsers are found only through the wheel's entry points.
"$parley" decide "Dinner: satay or pizza?" --with ana --with ben >result
cat result
grep -qxF "Decided: pizza." result

client/bin/python - "$url" <<'PYTHON'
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
        assert "pip install '.[twitter]'" in problem.what_to_do, problem
PYTHON
echo "Both wheels work (${SECONDS} s)."
