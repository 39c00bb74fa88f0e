#!/usr/bin/env bash
# Ray 2.60.0: an actor that asks for no resources (num_cpus=0, as long-lived ones often do) goes to a random node, whatever
# its scheduling_strategy: neither "SPREAD" nor a soft node affinity is heeded. Asking for one byte of memory brings both back.
#
# Three actors at a time, on an idle cluster of two equal nodes. Seen: all three on one node about every fourth time under
# either strategy, as by chance; never with the byte.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check 'ray==2.60.0'
cd "$folder"
RAY_TMPDIR="$folder" RAY_AUTH_MODE=disabled RAY_USAGE_STATS_ENABLED=0 "$folder/venv/bin/python" - <<'PYTHON'
import ray
from ray.cluster_utils import Cluster
from ray.util.scheduling_strategies import NodeAffinitySchedulingStrategy

cluster = Cluster()
alike = {"num_cpus": 1, "object_store_memory": 100 << 20}
nodes = [cluster.add_node(**alike, include_dashboard=False).node_id, cluster.add_node(**alike).node_id]
ray.init(address=cluster.address, logging_level="error")


@ray.remote(num_cpus=0)
class Where:
    def node(self):
        return ray.get_runtime_context().get_node_id()


def on_one_node(strategies, **resources):
    actors = [Where.options(scheduling_strategy=each, **resources).remote() for each in strategies]
    found = set(ray.get([each.node.remote() for each in actors]))
    for each in actors:
        ray.kill(each)
    return len(found) == 1


in_turn = [NodeAffinitySchedulingStrategy(nodes[turn % 2], soft=True) for turn in range(3)]
seen = {}
for name, strategies in {"SPREAD": ["SPREAD"] * 3, "soft affinity": in_turn}.items():
    free = any(on_one_node(strategies) for _ in range(40))
    seen[name] = free, any(on_one_node(strategies, memory=1) for _ in range(15))
ray.shutdown()
cluster.shutdown()
print(f"ray {ray.__version__}: were all three ever on one node (without resources, with a byte)? {seen}")
assert set(seen.values()) == {(True, False)}, "it has changed"
PYTHON
