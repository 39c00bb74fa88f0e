# A cluster of your own machines: `ray up ray_cluster.yaml`, then
#   ray exec ray_cluster.yaml 'cd /opt/parley && parley serve'
#
# Before: put the machines' names below, build the image (Dockerfile) where every machine can pull it, make a token
# (`ray get-auth-token --generate`), and put all settings into .env (see .env.example). It is copied to every node,
# so this file holds no secrets. The stores are not part of the cluster: any Postgres with
# pgvector, Neo4j 5.26+ or FalkorDB, and Redis, by URL. Uploads are kept in a bucket; without one /srv/parley has
# to be one folder that all machines share. It belongs to the image's user (uid 1000), who alone may read it.
cluster_name: parley
max_workers: 2

provider:
  type: local
  head_ip: head.parley.example
  worker_ips:
    - worker-1.parley.example
    - worker-2.parley.example

auth:
  ssh_user: parley                    # on every machine: uid 1000, may run Docker, and has rsync
  ssh_private_key: ~/.ssh/parley_ray  # The head gets a copy to start the workers. Use it for nothing else.

docker:
  image: parley:0.8.0
  container_name: parley
  pull_before_run: false
  run_options:
    - --init
    - --shm-size=4g               # at least the object store, or Ray falls back to the disk
    - --ulimit nofile=65536:65536
    - --env RAY_AUTH_MODE=token   # explicit: Ray's own default differs between its commands
    - --env RAY_USAGE_STATS_ENABLED=0
    - --env RAY_SERVE_HTTP_PROXY_CALLBACK_IMPORT_PATH=serving.http.gate.build_proxy_middleware
    - --env RAY_health_check_period_ms=1000  # a dead node is given up after five checks
    - --env PARLEY_ROOM__ANSWER_S=60         # time for that, and for a twin to wake elsewhere
    - --volume /srv/parley:/var/lib/parley
    - --env PARLEY_STATE=/var/lib/parley
    - --env PARLEY_RAY__ADDRESS=auto
    - --env PARLEY_RAY__AUTH_MODE=token
    - --env PARLEY_ENV_FILE=/var/lib/parley/parley.env

file_mounts:
  "~/.ray/auth_token": "~/.ray/auth_token"  # `ray start` makes none
  "/var/lib/parley/parley.env": ".env"

# Ray is started from the repository's root: its workers resolve our packages from the current directory.
# `ray stop` matches processes by name; here it sees only the container's own.
# The second autoscaler (Ray 2.61) does not find the head among machines of your own, and then starts no worker.
head_start_ray_commands:
  - ray stop
  - >-
    cd /opt/parley && ulimit -n 65536 &&
    RAY_enable_autoscaler_v2=0 ray start --head --port=6379 --object-manager-port=8076 --object-store-memory=2000000000
    --dashboard-host=127.0.0.1 --metrics-export-port=8085 --autoscaling-config=~/ray_bootstrap_config.yaml

worker_start_ray_commands:
  - ray stop
  - >-
    cd /opt/parley && ulimit -n 65536 &&
    ray start --address=$RAY_HEAD_IP:6379 --object-manager-port=8076 --object-store-memory=2000000000
    --metrics-export-port=8085
