#!/usr/bin/env bash
# journey.sh PART CONTAINER: what an operator and two members do. run.sh gives each part a new machine.
# Only the files in out/image pass between them: the backup, the members' cookies and what they saw.
set -Eeuo pipefail
repository=$PWD
machine=$repository/out/image/$1
container=$2
PARLEY_PUBLIC_URL=https://parley.example
trap 'echo "Failed at $BASH_SOURCE:$LINENO: $BASH_COMMAND. The logs are in $machine." >&2' ERR
trap 'exit 1' INT TERM
source tests/image/compose.sh

back_up() {
  echo "Starting the server"
  docker compose up --wait
  expect "the app's user" parley "$(docker compose exec app whoami)"
  expect "a stranger's status" 401 "$(call stranger GET /me --no-fail-with-body --output /dev/null --write-out '%{http_code}')"
  call stranger GET / --output /dev/null

  echo "Signing in and deciding"
  ana=$(sign_in Ana)
  ben=$(sign_in Ben)
  call Ana PUT /projects/dinner --json "{\"title\": \"Dinner\", \"members\": [\"$ana\", \"$ben\"]}" >/dev/null
  call Ben PUT "/projects/dinner/members/$ben" >/dev/null
  echo "I am allergic to peanuts." >"$machine/data/ana.md"
  echo "I love satay. I like pizza." >"$machine/data/ben.md"
  run_as Ana import --person "$ana" /data/ana.md
  run_as Ben import --person "$ben" /data/ben.md
  run_as Ana decide "Dinner: satay or pizza?" --project dinner --json >room.json
  expect "the winner" pizza "$(jq -r .winner room.json)"
  read_record Ana >record.md

  echo "Backing up"
  run_from_docs pg_dump
}

restore() {
  echo "Restoring on a new machine"
  run_from_docs pg_restore

  expect "the record, with the old session" "$(cat record.md)" "$(read_record Ana)"
  ana=$(call Ana GET /me | jq -r .person)
  rm Ana.cookies
  expect "the person of a new session" "$ana" "$(sign_in Ana "$ana")"

  call Ana GET "/people/$ana/export" >export.zip
  expect "the uploaded file" "I am allergic to peanuts." "$(unzip -p export.zip 'files/*')"
  expect "a memory of the allergy" true "$(call Ana GET "/twin/$ana/memories?about=allergy" | jq 'tostring | test("peanut")')"
  expect "the allergy in Neo4j" True "$(is_in_graph peanut)"

  run_as Ben decide "Lunch: satay or pizza?" --project dinner --json >second-room.json
  expect "the winner of a new room" pizza "$(jq -r .winner second-room.json)"
}

# expect WHAT EXPECTED ACTUAL
expect() {
  diff --unified --label "expected: $1" --label actual <(echo "$2") <(echo "$3")
  echo "ok: $1"
}

# Runs the code block of the docs that contains this word.
run_from_docs() {
  block=$(awk -v RS='```' -v word="$1" 'sub(/^sh\n/, "") && index($0, word)' "$repository/docs/how-to/operate.md")
  echo "${block:?The docs have no code block with $1}"
  eval "$block"
}

# call NAME METHOD PATH CURL_OPTION...: sends a request from this person's browser.
call() {
  curl --silent --show-error --fail-with-body --noproxy localhost --cookie "$1.cookies" --cookie-jar "$1.cookies" \
    --header "X-Requested-With: curl" --request "$2" "http://localhost:8000$3" "${@:4}"
}

# sign_in NAME [UID]: opens a link from `parley sign-in` in this person's browser, and prints their ID.
sign_in() {
  link=$(docker compose exec app parley sign-in "${@:2}")
  call "$1" POST /auth/session --json "{\"token\": \"${link##*/}\", \"name\": \"$1\"}" | jq -r .uid
}

# run_as NAME ARGUMENT...: runs `parley` in the container with this person's token.
run_as() {
  token=$(docker compose exec app parley token "$1")
  docker compose exec app env PARLEY_TOKEN="$token" parley "${@:2}"
}

read_record() {
  call "$1" GET "/rooms/$(jq -r .room_id room.json)/record.md"
}

is_in_graph() {
  python - "$(cat "$machine/shared/neo4j")" "$1" <<'PYTHON'
import sys

import neo4j

password, word = sys.argv[1:]
with neo4j.GraphDatabase.driver("bolt://127.0.0.1", auth=("neo4j", password)) as driver:
    print(word in str(driver.execute_query("MATCH (node) RETURN properties(node)").records))
PYTHON
}

prepare_machine
cd out/image
"$1"
