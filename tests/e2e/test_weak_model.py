"""A model that fails the doctor's ability tests is not asked anything. Its answers are scripted."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.e2e.conftest import NO_ENTITIES
from tests.e2e.server import SINGLE_PROCESS, ApiClient, get_winner, running_server, server_environment
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint

pytestmark = pytest.mark.slow


def test_a_running_server_stops_using_a_model_that_fails_every_job(tmp_path: Path) -> None:
    with ModelEndpoint(lambda _: ChatReply({"word": "marzipan"}, unchecked=True)) as endpoint:
        settings = {"OPENAI_BASE_URL": endpoint.base_url, "PARLEY_MODEL__RETRIES": "0", **NO_ENTITIES, **SINGLE_PROCESS}
        with running_server(tmp_path, **settings) as server, (client := ApiClient.at(server.url)).http:
            environment = server_environment(tmp_path, server.now, settings)
            command = [sys.executable, "-m", "serving", "doctor"]  # exits with 1 while the stores are still starting
            doctor = subprocess.run(command, env=environment, capture_output=True, text=True)
            assert doctor.stdout.count("this job stays offline") == 6, doctor.stderr
            endpoint.requests.clear()

            files = {"ana": {"a.md": "I love sushi. I am allergic to peanuts."}, "ben": {"b.md": "I hate sushi."}}
            assert client.http.delete("/settings/llm").status_code == 409  # The environment has precedence.
            people = client.create_group("dinner", files)
            for uid in people:
                client.opt_in(uid, "dinner")  # so that the twins have something to say
            answer = client.ask(people[0], "Is there anything you cannot eat?")
            room = client.decide("dinner", "What shall we eat: sushi or satay?", people)

    assert [request.prompt for request in endpoint.requests] == []
    assert "peanut" in answer["answer"]
    assert {each["job"] for each in answer["fallbacks"]} == {"extract", "answer"}
    assert get_winner(room) == "sushi" and room["debate"]
    assert {each["job"] for each in room["verdict"]["fallbacks"]} == {"parse", "match", "debate"}
