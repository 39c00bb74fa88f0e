"""The installed wheel in a read-only folder, on two Ray nodes with external Postgres, Neo4j, Redis and S3."""

import json
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import psutil
import psycopg
import pytest
from psycopg import sql

from evals.cluster.nodes import TOKEN, running_nodes
from graph.local_neo4j import Neo4jLogin
from parley.settings import REPOSITORY
from parley.system.processes import kill_session
from parley.testing import Move, Scenario, ScriptedEndpoint
from parley.testing.server import JUNE, NO_ENTITIES, RunningServer, server_environment
from parley.testing.waiting import wait_for
from tests.cli import run_evals
from tests.e2e.server import ApiClient, get_winner, make_options
from tests.fakes.hanging import hanging
from tests.fakes.s3_storage import S3Storage
from tests.graph_fixtures import NEEDS_NEO4J

pytestmark = pytest.mark.own_process("It starts two Ray nodes, and kills one.")

SETTINGS = {**NO_ENTITIES, "PARLEY_SERVE__REPLICAS": "2", "PARLEY_RAY__ROOM_HOSTS": "2", "PARLEY_ROOM__ANSWER_S": "300"}
PEOPLE = {"ana": ("sushi", "Gaivota"), "ben": ("pizza", "Albatross"), "cleo": ("sushi", "Pelican")}
"""What each loves, and their boat, which only a memory holds."""

UNSHARE = "unshare --user --map-root-user --mount"
IN_READ_ONLY_FOLDER = 'mount --bind -o ro "$0" "$0" && cd "$0" && ! test -w . && exec "$@"'
MAY_MOUNT = subprocess.getstatusoutput(f"{UNSHARE} mount -t tmpfs probe /tmp")[0] == 0

HOLD_SECOND_VERDICTS = sql.SQL("""
CREATE FUNCTION hold_verdicts() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF EXISTS (SELECT FROM lease WHERE address = NEW.stream AND owner = {owner})
       AND EXISTS (SELECT FROM event WHERE stream = NEW.stream AND kind = 'verdicts')
    THEN PERFORM pg_sleep(600);
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER hold_verdicts BEFORE INSERT ON event FOR EACH ROW WHEN (NEW.kind = 'verdicts')
EXECUTE FUNCTION hold_verdicts()
""")
HELD = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND datname = current_database()"


@dataclass
class TwoNodeServer:
    client: ApiClient
    database: psycopg.Connection
    head: RunningServer
    worker: RunningServer


@pytest.fixture
def installation(tmp_path: Path) -> Path:
    """A folder with the wheel that is built from the image's files. Its dependencies are those of the tests."""
    source = tmp_path / "source"
    target = tmp_path / "installed"
    source.mkdir()
    for line in (REPOSITORY / "Dockerfile").read_text().splitlines():
        if line.startswith("COPY "):
            *files, destination = line.split()[1:]
            subprocess.run(["cp", "-R", *files, source / destination], cwd=REPOSITORY, check=True)
    options = ["--quiet", "--no-deps", "--no-index", "--no-build-isolation", "--target", target]
    subprocess.run([sys.executable, "-m", "pip", "install", *options, source], check=True)
    (target / "requirements.lock").touch()  # as in the image, so that relative paths lead into this folder
    return target


@pytest.fixture
def env_file(fresh_database: str, neo4j_login: Neo4jLogin, falkordb_socket: str, tmp_path: Path) -> Iterator[Path]:
    with (storage := S3Storage()).server, ScriptedEndpoint(Scenario(moves=[Move("Sushi")])) as llm:
        settings = {
            **SETTINGS,
            **storage.environment,
            **llm.environment,
            "PARLEY_STORES__POSTGRES_URL": fresh_database,
            "PARLEY_STORES__GRAPH_URL": neo4j_login.url,
            "PARLEY_STORES__GRAPH_PASSWORD": neo4j_login.password,
            "PARLEY_STORES__REDIS_URL": f"unix://{falkordb_socket}",
        }
        file = tmp_path / "parley.env"
        file.write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
        yield file


@pytest.fixture
def cluster(installation: Path, env_file: Path, fresh_database: str, tmp_path: Path) -> Iterator[TwoNodeServer]:
    state = tmp_path / "state"
    variables = {"PARLEY_ENV_FILE": str(env_file), "PARLEY_RAY__ADDRESS": "auto", "PYTHONPATH": str(installation)}
    environment = server_environment(tmp_path / "proxy", JUNE, TOKEN | variables)
    del environment["MEM0_DIR"]  # this process's would hide a wrong default
    launcher = [*UNSHARE.split(), "sh", "-c", IN_READ_ONLY_FOLDER, str(installation)]
    with running_nodes(environment, launcher) as nodes, psycopg.connect(fresh_database, autocommit=True) as database:
        environment |= {"PARLEY_RAY__ADDRESS": nodes.address, "PARLEY_STATE": str(state)}
        try:
            output = subprocess.check_output([*launcher, "bin/parley", "serve", "--json"], env=environment)
            url = json.loads(output)["url"]
            head = RunningServer(state, url, nodes.head)
            worker = RunningServer(state, url, nodes.worker)
            with (client := ApiClient.at(url)).http:
                yield TwoNodeServer(client, database, head, worker)
        finally:
            subprocess.run([*launcher, "bin/parley", "stop"], env=environment, check=True)


def assert_recalls(client: ApiClient, person: str) -> None:
    _, boat = PEOPLE[person.removesuffix("-nodes")]
    answer = client.ask(person, "What is your boat called?")
    assert (boat in answer["answer"], answer["missing_sources"]) == (True, [])


def assert_recalls_alone(cluster: TwoNodeServer, node: RunningServer, other: RunningServer) -> None:
    """A twin on `node` embeds a question, and searches Mem0 and the graph, while the other node's host is stopped."""
    [own_host] = node.descendants("ray::TwinHost")
    [other_host] = other.descendants("ray::TwinHost")
    raylet = " ".join(psutil.Process(own_host).parent().cmdline())
    leases = cluster.database.execute("SELECT address, owner FROM lease WHERE starts_with(owner, 'twins/')")
    twins = [address for address, host in leases if f"--node_id={host.split('/')[1]}" in raylet]
    assert twins, "twins are spread over the nodes"
    cluster.client.wait_for_projections()
    with hanging(other_host):
        assert_recalls(cluster.client, twins[0].removeprefix("twin/"))
    cluster.client.wait_until_healthy()


def hold_a_debate_on_the_worker(cluster: TwoNodeServer, people: list[str]) -> str:
    """Return a room on the worker node that is stuck in saving its second verdicts. A room's ID decides its host."""
    client = cluster.client
    database = cluster.database
    [host] = wait_for(lambda: cluster.worker.descendants("ray::RoomHost"), "the worker hosts rooms")
    database.execute(HOLD_SECOND_VERDICTS.format(owner=f"pid-{host}"))

    def open_room() -> str | None:
        lists = [{"name": "dish", "options": make_options("Pizza", "Sushi")}]
        room = client.open_room("nodes", "What do we eat?", people, lists=lists)["room_id"]
        wait_for(lambda: database.execute(HELD).fetchall() or client.room(room)["result"], "it is held or decided")
        return None if client.room(room)["result"] else room

    return wait_for(open_room, "a room runs on the worker", 300)


@NEEDS_NEO4J
@pytest.mark.lacking("" if MAY_MOUNT else f"A read-only folder needs user namespaces: {UNSHARE}")
def test_both_nodes_use_the_stores_and_a_debate_outlives_its_node(cluster: TwoNodeServer) -> None:
    client = cluster.client
    notes = {name: {"me.md": f"I love {dish}. My boat is called {boat}."} for name, (dish, boat) in PEOPLE.items()}
    people = client.create_group("nodes", notes, opted_in=True)
    assert_recalls_alone(cluster, cluster.head, cluster.worker)
    assert_recalls_alone(cluster, cluster.worker, cluster.head)
    assert len(cluster.worker.descendants("ray::ServeReplica")) == 1, "the two replicas are spread too"

    room = hold_a_debate_on_the_worker(cluster, people)
    kill_session(cluster.worker.pid)
    cluster.database.execute(f"SELECT pg_terminate_backend(pid) FROM ({HELD}) AS held")
    kinds_query = "SELECT kind FROM event WHERE stream = %s"

    def read_kinds() -> list[str]:
        return [kind for (kind,) in cluster.database.execute(kinds_query, [f"room/{room}"])]

    wait_for(lambda: "result" in read_kinds(), "the room is decided", 300)
    client.wait_until_healthy()
    kinds = read_kinds()
    assert [kinds.count(kind) for kind in ("verdicts", "result")] == [3, 1]
    assert kinds.count("position") == 3
    assert get_winner(client.room(room)) == "Sushi"
    assert client.room(room)["result"]["pending"] == [], "no twin was absent"
    for person in people:
        assert_recalls(client, person)
    client.upload(people[0], {"later.md": "I love tea."})
    assert not any(
        (cluster.head.state / folder).exists() for folder in ("originals", "postgres", "graph", "../proxy/arriving")
    )


def test_the_benchmark_kills_a_node_with_twins_and_loses_nothing(tmp_path: Path) -> None:
    assert run_evals(["cluster", "--debates=4", "--members=3", "--call-s=0.5", f"--out={tmp_path}/result.json"]) == 0
    figures = json.loads((tmp_path / "result.json").read_text())["figures"]
    assert figures["the kill"]["twins on the node"] > 0
    assert all(figures["CPU of a debate, s"][kind] > 0 for kind in ("twin hosts", "API", "Postgres", "Redis and graph"))
