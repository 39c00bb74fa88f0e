#!/usr/bin/env bash
# Ray 2.60.0: after `import ray.serve`, forked processes draw the same "random" ids. After `import ray` alone they do not.
#
# No cluster is started. Serve defines @ray.remote classes when it is imported; each draws an id, which seeds the generator
# in Ray's C++ part, and a fork does not seed it again (Python's own `random` is). It meets whoever imports Serve before
# forking, as a pre-forking web server does. Seen: 3 different ids of 3 forks before the import, 1 after it.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check --no-compile 'ray[serve]==2.60.0'
cd "$folder"
OMP_NUM_THREADS=1 "$folder/venv/bin/python" - <<'PYTHON'
import os

import ray


def drawn_by_a_fork():
    read, write = os.pipe()
    if os.fork() == 0:
        os.write(write, ray.NodeID.from_random().binary())
        os._exit(0)
    os.wait()
    return os.read(read, 64)


before = len({drawn_by_a_fork() for _ in range(3)})
import ray.serve

after = len({drawn_by_a_fork() for _ in range(3)})
print(f"ray {ray.__version__}: different ids of three forks: {before} before `import ray.serve`, {after} after it.")
assert (before, after) == (3, 1), "it has changed"
PYTHON
