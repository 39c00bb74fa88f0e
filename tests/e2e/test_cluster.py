"""A server on a two-node Ray cluster with external Postgres, Neo4j, Redis and S3. One node dies."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event
from typing import Any

import pytest

from graph.local_neo4j import Neo4jLogin
from parley.processes import kill_session
from tests.e2e.conftest import NO_ENTITIES
from tests.e2e.ray_nodes import TOKEN, Nodes, running_nodes
from tests.e2e.server import (
    JUNE,
    ApiClient,
    RunningServer,
    get_winner,
    make_options,
    running_server,
    server_environment,
    wait_for,
)
from tests.e2e.test_kills import QUESTION
from tests.fakes.s3_storage import S3Storage
from tests.graph_fixtures import NEEDS_NEO4J

CLUSTER_SETTINGS = {
    **TOKEN,
    "PARLEY_RAY__TWIN_HOSTS": "3",
    "PARLEY_RAY__ROOM_HOSTS": "2",
    "PARLEY_ROOM__ANSWER_S": "300",
}
LOVES = {"ana": "sushi", "ben": "pizza", "cleo": "sushi"}


@pytest.fixture
def stores(fresh_database: str, neo4j_login: Neo4jLogin, falkordb_socket: str) -> Iterator[dict[str, str]]:
    with (storage := S3Storage()).server:
        yield storage.environment | {
            "PARLEY_STORES__POSTGRES_URL": fresh_database,
            "PARLEY_STORES__GRAPH_URL": neo4j_login.url,
            "PARLEY_STORES__GRAPH_PASSWORD": neo4j_login.password,
            "PARLEY_STORES__REDIS_URL": f"unix://{falkordb_socket}",
        }


@pytest.fixture
def cluster(stores: dict[str, str], tmp_path: Path) -> Iterator[Nodes]:
    environment = server_environment(tmp_path / "proxy", JUNE, stores | {"PARLEY_RAY__ADDRESS": "auto"})
    with running_nodes(environment) as nodes:
        yield nodes


def keep_deciding(client: ApiClient, people: list[str], decided: list[dict[str, Any]], stopping: Event) -> None:
    """Decide one room after another, retrying on 503."""

    def send(method: str, path: str, **request: Any) -> dict[str, Any]:
        answer = client.http.request(method, path, **request)
        return {} if answer.status_code == 503 else answer.raise_for_status().json()

    def decide() -> dict[str, Any]:
        issues = [{"name": "dish", "options": make_options("Pizza", "Sushi")}]
        body = {"project": "nodes", "question": "What do we eat?", "participants": people, "issues": issues}
        path = "/rooms/" + wait_for(lambda: send("POST", "/rooms", json=body), "a room opens", 300)["room_id"]
        return wait_for(lambda: (room := send("GET", path)).get("verdict") and room, "it is decided", 300)

    while not stopping.is_set():
        decided.append(decide())


@NEEDS_NEO4J
def test_rooms_twins_and_files_outlive_their_node(cluster: Nodes, stores: dict[str, str], tmp_path: Path) -> None:
    settings, decided, stopping = (
        stores | CLUSTER_SETTINGS | NO_ENTITIES | {"PARLEY_RAY__ADDRESS": cluster.address},
        [],
        Event(),
    )
    with running_server(tmp_path, **settings) as server, (client := ApiClient.at(server.url)).http:
        people = client.create_group(
            "nodes", {name: {"me.md": f"I love {dish}."} for name, dish in LOVES.items()}, opted_in=True
        )
        node = RunningServer(server.state, server.url, cluster.second)
        assert len(node.descendants("ray::TwinActor")) in (1, 2), "hosts are spread over the nodes"
        assert len(wait_for(lambda: node.descendants("ray::RoomHost"), "a host of rooms has started there")) == 1
        assert len(node.descendants("ray::ServeReplica")) == 1, "and so are the two replicas"
        with ThreadPoolExecutor() as clients:
            deciding = [clients.submit(keep_deciding, client, people, decided, stopping) for _ in range(3)]
            try:
                wait_for(lambda: decided and "rooms_open 0" not in client.http.get("/metrics").text, "rooms run", 300)
                kill_session(cluster.second)
            finally:
                stopping.set()
        assert [each.result() for each in deciding] == [None] * 3
        client.wait_until_healthy()
        for room in decided:
            kinds = [each.kind for each in client.events(room["room_id"])]
            assert (get_winner(room), kinds.count("absence"), kinds.count("verdict")) == ("Sushi", 0, 1)
        for uid, dish in zip(people, LOVES.values(), strict=True):
            assert dish in client.ask(uid, QUESTION)["answer"]
        client.upload(people[0], {"later.md": "I love tea."})
    assert not any((tmp_path / each).exists() for each in ("originals", "postgres", "graph", "proxy/arriving"))
