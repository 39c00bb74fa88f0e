"""Metrics, reconciliation and manual recovery."""

import json
import re

import psycopg
import redis
import yaml

from graph import embedded_falkordb
from memory import embedded_postgres
from parley.client.models import GoldenFact, ReconciliationReport
from parley.settings import REPOSITORY
from parley.testing.waiting import wait_for
from tests.e2e.conftest import IngestionEnv
from tests.e2e.monitoring import read_metric
from tests.e2e.server import ApiClient, make_options
from tests.e2e.stores import facts, memories

NOTES = "I love rowing.\n\nI hate golf.\n\nI love eels.\n\nMy boat is called Gaivota.\n"
ERASED = """SELECT 1 FROM event WHERE stream = %s AND kind = 'erased'
            AND NOT EXISTS (SELECT FROM erasure WHERE pending IS NOT NULL)"""
DAMAGE = (
    "DELETE FROM memory WHERE payload->>'user_id' = %s AND payload->>'data' ~ 'Gaivota'",
    """UPDATE memory SET payload = payload || '{"data": "x", "original_text": "x"}'
       WHERE payload->>'user_id' = %s AND payload->>'data' ~ 'golf'""",
    """INSERT INTO memory SELECT gen_random_uuid(), vector, payload || '{"journal_id": "none"}'
       FROM memory WHERE payload->>'user_id' = %s AND payload->>'data' ~ 'Loves rowing' LIMIT 1""",
)


def test_dashboard_and_alerts_use_existing_metrics(client: ApiClient) -> None:
    panels = json.loads((REPOSITORY / "deploy/grafana-dashboard.json").read_text())["panels"]
    [group] = yaml.safe_load((REPOSITORY / "deploy/prometheus-alerts.yaml").read_text())["groups"]
    queries = [*group["rules"], *(target for panel in panels for target in panel["targets"])]
    read = {name for query in queries for name in re.findall(r"parley_\w+", query["expr"])}
    client.api.get_health()
    assert read
    assert read - set(re.findall(r"parley_\w+", client.api.get_metrics())) == set()


def test_a_person_who_votes_counts_as_engaged(client: ApiClient) -> None:
    voter, _ = people = client.create_group("engaged", {"ana": {}, "ben": {}})
    room = client.open_room("engaged", "Pizza or sushi?", people, mode="poll", wait_for_people=True)["room_id"]
    before = read_metric(client, "people_engaged")
    client.api.cast_vote(room, voter, option="Pizza")
    assert before < read_metric(client, "people_engaged") < read_metric(client, "people")


def test_requests_are_counted_by_route_without_paths(client: ApiClient) -> None:
    def read_counts() -> tuple[float, float]:
        feeds = read_metric(client, "request_seconds_count", route="GET /calendar/{secret}.ics")
        return feeds, read_metric(client, "errors_total", code="NOT_FOUND")

    feeds, errors = read_counts()
    for path in ("/calendar/canary7.ics", "/calendar/canary7.ics", "/canary7/canary7"):
        client.http.get(path)
    wait_for(lambda: read_counts() == (feeds + 2, errors + 3), "every replica has flushed its counts")
    assert "canary7" not in client.api.get_metrics()
    client.api.publish_evaluation(measure="entity_f1", values={"place": 0.75})
    assert read_metric(client, "entity_f1", type="place") == 0.75


def test_each_chat_message_adds_one_retrieval_time(client: ApiClient) -> None:
    [person] = client.create_group("timed", {"ana": {}})
    count = read_metric(client, "retrieval_seconds_count")
    seconds = read_metric(client, "retrieval_seconds_sum")

    client.ask(person, "What do I like?")
    assert read_metric(client, "retrieval_seconds_count") == count + 1
    assert read_metric(client, "retrieval_seconds_sum") > seconds
    assert 'route="retrieval"' not in client.api.get_metrics()


def run_reconciliation(client: ApiClient, person: str) -> ReconciliationReport:
    before = wait_for(lambda: client.api.get_health().last_success["reconcile"], "the one that was due at the start")
    client.api.run_task("reconcile")
    wait_for(lambda: client.api.get_health().last_success["reconcile"] > before, "all are reconciled")
    return next(
        reconciliation for reconciliation in client.api.get_jobs().reconciliations if reconciliation.person == person
    )


def test_damaged_projections_are_repaired_without_restoring_forgotten_data(ingestion_env: IngestionEnv) -> None:
    server = ingestion_env.server
    client = ingestion_env.client
    uid, other = client.create_group("repaired", {"ana": {"notes.md": NOTES}, "ben": {}})
    client.decide("repaired", "What?", [uid, other], lists=[{"name": "do", "options": make_options("Golf", "Rowing")}])
    for message in ("Forget what I said about rowing.", "undo", "Forget what I said about eels."):
        client.ask(uid, message, session_id="s")
    with psycopg.connect(embedded_postgres.start_or_join(server.state / "postgres"), autocommit=True) as postgres:
        wait_for(lambda: postgres.execute(ERASED, [f"twin/{uid}"]).fetchone(), "the request that was undone is erased")
    client.wait_for_projections()
    intact = memories(server, uid), facts(server, f"person-{uid}")
    report = run_reconciliation(client, uid)
    assert (report.mem0.missing, report.mem0.stray, report.graph.missing, report.graph.stray) == (0, 0, 0, 0)

    with psycopg.connect(embedded_postgres.start_or_join(server.state / "postgres")) as postgres:
        lost, changed, added = (postgres.execute(statement, [uid]).rowcount for statement in DAMAGE)
    with redis.Redis(unix_socket_path=embedded_falkordb.start_or_join(server.state / "graph")) as graph:
        for name, damage in (("LIKES", "DELETE e"), ("DISLIKES", "SET e.uuid = 'stray'")):
            graph.execute_command("GRAPH.QUERY", f"person-{uid}", f"MATCH ()-[e {{name: '{name}'}}]->() {damage}")
    report = run_reconciliation(client, uid)
    assert min(lost, changed, added) > 0
    assert (report.mem0.missing, report.mem0.stray) == (lost, changed + added)
    assert (report.graph.missing, report.graph.stray, report.consistent) == (2, 1, True)
    assert (memories(server, uid), facts(server, f"person-{uid}")) == intact
    assert "Gaivota" in client.ask(uid, "What is your boat called?")["answer"]
    client.api.run_selftest(uid, facts=[GoldenFact(question="What do you love?", said="love rowing")])
    assert read_metric(client, "golden_recall", twin=uid) == 1


def test_own_votes_resolve_a_room_whose_twins_are_late(client: ApiClient) -> None:
    uids = client.create_group("late", {"ana": {}, "ben": {}})
    lists = [{"name": "do", "options": make_options("Golf", "Rowing")}]
    room = client.decide("late", "What?", uids, lists=lists, mode="poll", deadline_s=1e-9)
    assert room["result"]["outcome"] == "incomplete"
    for uid in uids:
        client.api.cast_vote(room["room_id"], uid, option="Rowing")
    assert client.api.wait_for_result(room["room_id"]).winner == "Rowing"
