# Stands in for the `docker compose` commands of the docs. It needs $repository, $machine and $container.
# The app runs in its image, with the environment of docker-compose.yml and tls.yml, but without Caddy.
# The stores are real servers of Compose's versions, but not its images.

docker() {
  case "$*" in
    "compose up --wait") start_stores; start_app ;;
    "compose run --rm -T app "*) start_stores; run_in_app "${@:6}" ;;
    "compose exec app "*) run_in_app "${@:4}" </dev/null ;;
    "compose exec -T app "*) run_in_app "${@:5}" ;;
    "compose exec -T postgres "*) PGHOST=/dev/shm "${@:5}" ;;
    *) echo "tests/image/compose.sh cannot run: docker $*" >&2; return 1 ;;
  esac
}

# Prints what a jq filter selects from the merged services of both files.
read_services() {
  for file in docker-compose.yml deploy/compose/tls.yml; do
    python -c 'import json, sys, yaml; print(json.dumps(yaml.safe_load(sys.stdin)))' <"$repository/$file"
  done | jq --raw-output --slurp ".[0] * .[1] | .services | $1"
}

# Creates the network and the volumes, and collects the options for `run_in_app`.
prepare_machine() {
  ip link set lo up
  mount -t tmpfs -o size=1g shm /dev/shm
  mkdir -p "$machine"/{shared,data,neo4j/home}
  cp -a "$(buildah mount "$container")/var/lib/parley" "$machine/state"  # A new volume gets the image's owner.
  echo "127.0.0.1 localhost app postgres neo4j redis $HOSTNAME" >"$machine/hosts"
  ln -s "$repository/deploy" "$machine/deploy"

  app_options=(--hostname app --no-hosts --volume "$machine/hosts:/etc/hosts:ro")
  while read -r volume; do
    app_options+=(--volume "$machine/$volume")
  done < <(read_services '.app.volumes[]')
  while read -r variable; do
    app_options+=(--env "${variable@P}")  # Expands ${NAME:-default}, as Compose does.
  done < <(read_services '.app.environment | to_entries[] | "\(.key)=\(.value)"')
}

run_in_app() {
  buildah run --terminal=false "${app_options[@]}" "$container" -- "$@"
}

start_app() {
  mapfile -t command < <(buildah inspect "$container" | jq --raw-output '.OCIv1.config.Cmd[]')
  run_in_app "${command[@]}" &>"$machine/app.log" &
  wait_until_healthy app run_in_app
}

start_stores() {
  [ ! -e "$machine/shared/parley.env" ] || return 0
  sh "$repository/deploy/compose/passwords.sh" "$machine/shared"
  start_postgres
  start_redis
  start_neo4j
} </dev/null

start_postgres() {
  local as_user=(unshare --map-user=nobody)  # Postgres refuses to run as root.
  local -x PGDATA=$machine/postgres
  local -x PGUSER=$(read_services .postgres.environment.POSTGRES_USER)
  "${as_user[@]}" initdb --username="$PGUSER" --pwfile="$machine/shared/postgres" \
    --auth-local=trust --auth-host=scram-sha-256 --encoding=UTF8 >/dev/null

  mapfile -t command < <(read_services '.postgres.command[]')
  "${as_user[@]}" "${command[@]}" -k /dev/shm &>"$machine/postgres.log" &
  wait_until_healthy postgres sh -c
  createdb --host=/dev/shm "$(read_services .postgres.environment.POSTGRES_DB)"
}

start_redis() {
  mapfile -t command < <(read_services '.redis.command[]')
  "${command[@]}" &>"$machine/redis.log" &
  wait_until_healthy redis env
}

start_neo4j() {
  ln -s "$repository/.neo4j/lib" "$machine/neo4j/lib"
  jq --raw-input '{port: 7687, password: .}' "$machine/shared/neo4j" >"$machine/neo4j/home/login.json"
  parley neo4j start --folder "$machine/neo4j" >/dev/null
}

# wait_until_healthy SERVICE RUNNER...: repeats the health check of the service that was just started.
wait_until_healthy() {
  local process=$!
  local deadline=$((SECONDS + 600))
  mapfile -t check < <(read_services ".$1.healthcheck.test[1:][]")
  until "${@:2}" "${check[@]}" &>"$machine/health.log" </dev/null; do
    kill -0 $process
    [ $SECONDS -lt $deadline ]
    sleep 5
  done
}
