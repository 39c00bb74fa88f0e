"""With one twin per Ray actor, each active twin is a named process that borrows its host's stores."""

import os
import signal
from collections.abc import Iterator
from contextlib import closing
from threading import Event
from typing import override

import psutil
import pytest

from scenarios.demo.command import list_twin_actors
from serving.runtime.record import RAY_DASHBOARD_FILE, RAY_TOKEN_FILE
from tests.e2e.conftest import NO_COMPACTION, NO_ENTITIES
from tests.e2e.server import ApiClient, RunningServer, get_winner, running_server, wait_for
from tests.e2e.sushi_model import LIKES_SUSHI, Model
from tests.fakes.model_endpoint import ModelEndpoint, Reply, Request

ANA = "ana-dinner"
BEN = "ben-dinner"


class PausedModel(ModelEndpoint):
    """Holds back the twins' replies in a debate, which keeps their actors busy, until `resume` is set."""

    def __init__(self) -> None:
        self.replies = list[Request]()
        self.resume = Event()
        super().__init__(Model())

    @override
    def reply_to(self, request: Request) -> Reply:
        if request.schema_name == "Speech" and '"debate"' in request.prompt:
            self.replies.append(request)
            self.resume.wait()
        return super().reply_to(request)


@pytest.fixture(scope="module")
def model() -> Iterator[PausedModel]:
    with PausedModel() as model:
        yield model
        model.resume.set()


@pytest.fixture(scope="module")
def actor_server(model: PausedModel, tmp_path_factory: pytest.TempPathFactory) -> Iterator[RunningServer]:
    settings = {"PARLEY_RAY__TWINS_PER_ACTOR": "1", "PARLEY_RAY__TWIN_IDLE_S": "10", **NO_ENTITIES, **NO_COMPACTION}
    settings |= {"OPENAI_BASE_URL": model.base_url, "OPENAI_API_KEY": "sk-scripted"}
    with running_server(tmp_path_factory.mktemp("actors"), **settings) as server:
        yield server


@pytest.fixture(scope="module")
def api(actor_server: RunningServer) -> Iterator[ApiClient]:
    api = ApiClient.at(actor_server.url)
    with closing(api.http):
        assert list_actors(actor_server) == {}
        api.create_group("dinner", {"ana": {"a.md": LIKES_SUSHI}, "ben": {"b.md": "I like pizza.\n"}})
        for person in (ANA, BEN):
            api.opt_in(person, "dinner")
        yield api


def list_actors(server: RunningServer) -> dict[str, int]:
    return list_twin_actors((server.state / RAY_DASHBOARD_FILE).read_text(), server.state / RAY_TOKEN_FILE)


def has_embedder(pid: int) -> bool:
    return any("onnxruntime" in mapping.path for mapping in psutil.Process(pid).memory_maps())


def test_a_twin_that_is_killed_in_a_debate_returns_and_votes(
    api: ApiClient, actor_server: RunningServer, model: PausedModel
) -> None:
    room = api.open_room("dinner", "Sushi or Peanut curry?", [ANA, BEN])["room_id"]
    wait_for(lambda: len(model.replies) >= 2, "both twins are writing a reply")
    before = list_actors(actor_server)
    [host] = actor_server.descendants("ray::TwinHost")
    assert before.keys() == {f"twin/{ANA}", f"twin/{BEN}"}
    assert [has_embedder(pid) for pid in (host, *before.values())] == [True, False, False]

    os.kill(before[f"twin/{ANA}"], signal.SIGKILL)
    wait_for(lambda: len(model.replies) >= 3, "the reply is written again")
    after = list_actors(actor_server)
    assert [name for name in before if after[name] != before[name]] == [f"twin/{ANA}"]

    model.resume.set()
    state = api.wait_for_result(room)
    assert get_winner(state) == "Sushi"
    assert sorted(message["author"] for message in state["conversation"] if message["kind"] == "position") == [ANA, BEN]
    api.wait_for_projections()
    for person in (ANA, BEN):
        assert len(api.api.get_proposal_status(state["config"]["proposal"]["id"], person=person).votes) == 1


def test_an_idle_twins_actor_ends_and_a_question_starts_another(api: ApiClient, actor_server: RunningServer) -> None:
    wait_for(lambda: not actor_server.descendants("ray::TwinActor"), "the idle actors have ended")
    answer = api.ask(ANA, "Do you love sushi?")
    assert answer["answer"].startswith("Sushi, always")
    assert answer["evidence"]


def test_actors_end_with_their_host_and_the_next_one_starts_them(api: ApiClient, actor_server: RunningServer) -> None:
    entries = api.list_preferences(ANA)
    actors = actor_server.descendants("ray::TwinActor")
    [host] = actor_server.descendants("ray::TwinHost")
    os.kill(host, signal.SIGKILL)
    assert api.list_preferences(ANA) == entries
    wait_for(lambda: set(actors).isdisjoint(actor_server.descendants("ray::TwinActor")), "the old actors have ended")
