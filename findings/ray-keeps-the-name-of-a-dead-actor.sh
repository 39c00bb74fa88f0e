#!/usr/bin/env bash
# Ray 2.60.0: after the process of a named actor has ended, `get_if_exists=True` starts a new actor only if the old one
# was detached. Otherwise it returns the dead one, although `list_named_actors` no longer has the name. `ray.kill` on the
# dead actor frees the name.
#
# Seen, as (is listed, answers, answers after the kill): detached (False, True, True); non_detached (False, False, True).
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check 'ray==2.60.0'
cd "$folder"
RAY_TMPDIR="$folder" RAY_AUTH_MODE=disabled RAY_USAGE_STATS_ENABLED=0 "$folder/venv/bin/python" - <<'PYTHON'
import os
import signal
import time

import ray

ray.init(num_cpus=1, include_dashboard=False, namespace="names", logging_level="error")


@ray.remote(num_cpus=0)
class Named:
    def pid(self):
        return os.getpid()


def get(lifetime):
    return Named.options(name=lifetime, lifetime=lifetime, get_if_exists=True).remote()


def answers(lifetime):
    time.sleep(5)
    try:
        return bool(ray.get(get(lifetime).pid.remote()))
    except ray.exceptions.ActorDiedError:
        return False


seen = {}
for lifetime in ("detached", "non_detached"):
    first = get(lifetime)
    os.kill(ray.get(first.pid.remote()), signal.SIGKILL)
    time.sleep(5)
    before = lifetime in ray.util.list_named_actors(), answers(lifetime)
    ray.kill(first)
    seen[lifetime] = *before, answers(lifetime)
ray.shutdown()
print(f"ray {ray.__version__}: {seen}")
assert seen == {"detached": (False, True, True), "non_detached": (False, False, True)}, "it has changed"
PYTHON
