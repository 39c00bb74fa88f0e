"""The sample project decides a question, stays apart from real people, and goes in one step."""

import pytest

from parley.client import Client, Problem
from parley.identity import project_group
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from serving.auth.tokens import issue_local_token
from tests.e2e.server import ApiClient, assert_problem, get_winner
from tests.e2e.stores import facts, find_tables_holding


def test_a_used_sample_goes_and_leaves_its_owners_data(server: RunningServer, client: ApiClient) -> None:
    uid = client.create_person("sampler")
    with Client(server.url, token=issue_local_token(server.state, uid)) as own:
        sample = own.add_sample(uid)
        felix = sample.twins[1]
        entries = client.api.get_profile(felix.uid).stats.entries
        assert own.add_sample(uid) == sample
        assert client.api.get_profile(felix.uid).stats.entries == entries
        assert "blog" in own.chat(felix.uid, message=felix.question).answer
        assert "120" not in own.chat(felix.uid, message="What is your budget?").answer

        client.upload(uid, {"plums.md": "I love plums."}, project=sample.project)
        own.post_message(sample.project, text="I love kites.")
        room = own.open_room(project=sample.project, question=sample.question, expected=4).room_id
        proposal = client.wait_for_result(room)["debate"]["proposal"]
        own.agree(room, uid, proposal=proposal["id"])
        assert wait_for(lambda: get_winner(client.room(room)), "the room closes") == proposal["headline"]
        own.wait_for_result(own.open_room(project=sample.project, question="Blog or shop?", expected=4).room_id)
        own.add_task(sample.project, label="Buy lemons")

        client.wait_for_jobs()
        assert "event" in find_tables_holding(server, "Buy lemons"), "the search can find it"
        receipt = own.erase_sample(uid)
        assert own.erase_sample(uid).id == receipt.id
        client.wait_for_projections()
        assert own.list_projects(uid) == []
        assert find_tables_holding(server, felix.uid) == []
        assert find_tables_holding(server, "Buy lemons") == [], "not even in the booking of its owner's twin"
        assert facts(server, project_group(sample.project)) == []
        assert {"like plums", "like kites"} <= set(client.list_preferences(uid))
        own.list_disclosures(uid)
        own.export_person(uid)

        own.add_sample(uid)
        assert own.get_plan(sample.project).decisions == []
        assert own.list_messages(sample.project).messages == []
        own.erase_person(uid)
        assert find_tables_holding(server, sample.project) == []


def test_a_sample_stays_apart_from_real_people(server: RunningServer, client: ApiClient) -> None:
    uid = client.create_person("apart")
    stranger = client.create_person("apart-stranger")
    real = client.create_project("apart", stranger)
    sample = client.api.add_sample(uid)
    nadia = sample.twins[0].uid

    for method, path, body in (
        ("PUT", f"/projects/{real}", {"title": "Real", "members": [stranger, nadia]}),
        ("PUT", f"/projects/{real}/members/{nadia}", {}),
        ("PUT", f"/projects/{sample.project}", {"title": "Sample", "members": [uid, stranger]}),
        ("PUT", f"/projects/{sample.project}/members/{stranger}", {}),
        ("POST", f"/projects/{sample.project}/links", {}),
    ):
        assert_problem(client.http.request(method, path, json=body), 409)

    with (
        Client(server.url, token=issue_local_token(server.state, nadia)) as impostor,
        pytest.raises(Problem, match="403"),
    ):
        impostor.chat(uid, message="What do you like?")
    client.api.erase_sample(uid)
