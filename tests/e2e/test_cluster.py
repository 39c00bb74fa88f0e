"""A house on a Ray of two nodes that it has joined: when one node dies, its twins wake on the other."""

from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from ray.cluster_utils import Cluster

from serving.house.ray_node import without_idlers
from tests.e2e.conftest import NAMELESS
from tests.e2e.house import House, Visitor, running_house, wait_for
from tests.e2e.stores import wakings
from tests.e2e.test_kills import QUESTION, kill

NODE = {"num_cpus": 1, "object_store_memory": 100 << 20, "node_ip_address": "127.0.0.1"}


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Iterator[Cluster]:
    monkeypatch.setenv("RAY_AUTH_MODE", "disabled")
    monkeypatch.setenv("RAY_enable_pipe_based_agent_to_parent_health_check", "1")
    monkeypatch.setenv("RAY_health_check_period_ms", "500")
    cluster = Cluster(shutdown_at_exit=False)
    with TemporaryDirectory() as folder, without_idlers():
        try:
            cluster.add_node(**NODE, include_dashboard=False, temp_dir=folder)
            yield cluster
        finally:
            cluster.shutdown()


def test_the_twins_of_a_node_that_dies_wake_on_another(cluster: Cluster, tmp_path: Path) -> None:
    raylet = cluster.add_node(**NODE).all_processes["raylet"][0].process.pid
    joined = {
        "PARLEY_RAY__ADDRESS": cluster.address,
        "PARLEY_RAY__AUTH_MODE": "disabled",
        "PARLEY_RAY__TWIN_HOSTS": "3",
    }
    with running_house(tmp_path, **joined, **NAMELESS) as house:
        visitor, loves = Visitor.at(house.url), {"ana": "sushi", "ben": "pizza", "cleo": "burgers"}
        for uid, dish in loves.items():
            visitor.ask(visitor.person(uid), f"I love {dish}.")
        node = House(house.state, house.url, raylet)
        assert node.descendants("ray::TwinActor"), "hosts are spread over the nodes"
        before = sum(wakings(house, uid) for uid in loves)
        kill(*node.descendants("ray::"), raylet)
        for uid, dish in loves.items():
            wait_for(lambda uid=uid, dish=dish: dish in visitor.chat(uid, QUESTION).text, "their twin answers", 300)
        assert sum(wakings(house, uid) for uid in loves) > before
        visitor.http.close()
