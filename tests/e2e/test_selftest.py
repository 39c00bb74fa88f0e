"""Twins test themselves at night. The job tests everybody, so it gets a server of its own."""

from collections.abc import Iterator

import pytest

from serving.workers.periodic import SAMPLE_SIZE
from tests.e2e.conftest import NO_ENTITIES
from tests.e2e.server import SINGLE_PROCESS, ApiClient, make_options, running_server, wait_for
from tests.e2e.test_model import Model
from tests.e2e.test_monitoring import read_metric
from tests.fakes.model_endpoint import ChatReply, ModelEndpoint

BUDGET = 60_000
UNMEASURED = {"golden_recall": None, "golden_answers": None, "golden_votes": None}


@pytest.fixture(scope="module")
def owner(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ApiClient]:
    settings = {"PARLEY_MODEL__TOKENS_PER_DAY": str(BUDGET), "PARLEY_INGESTION__NIGHTLY": "17 0 1 * *"}
    with running_server(tmp_path_factory.mktemp("selftest"), **SINGLE_PROCESS, **NO_ENTITIES, **settings) as server:
        client = ApiClient.at(server.url)
        wait_for(lambda: client.api.get_health().last_success["selftest"], "the run that was due at the start")
        yield client
        client.http.close()


@pytest.fixture
def endpoint(owner: ApiClient) -> Iterator[ModelEndpoint]:
    with ModelEndpoint(Model()) as endpoint:
        yield endpoint
        owner.api.change_settings(llm=None)


def run_night(client: ApiClient, person: str) -> dict[str, float | None]:
    client.wait_for_projections()
    before = client.api.get_health().last_success["selftest"]
    client.api.run_task("selftest")
    wait_for(lambda: client.api.get_health().last_success["selftest"] != before, "the twins have tested themselves")
    return client.profile(person)["selftest"]


def enter_likings(client: ApiClient, person: str, *subjects: str) -> None:
    entries = [{"value": {"type": "preference", "subject": each, "score": 1}} for each in subjects]
    client.http.post(f"/twin/{person}/profile/entries", json={"entries": entries}).raise_for_status()


def vote(client: ApiClient, project: str, option: str, why: str) -> str:
    """Let somebody who loves sushi choose between it and pizza, and return their ID."""
    ana, ben = client.create_group(project, {"ana": {"me.md": "Date: 2026-05-01\n\nI love sushi."}, "ben": {}})
    issues = [{"name": "Dinner", "options": make_options("Sushi", "Pizza")}]
    room = client.decide(project, "What for dinner?", [ana, ben], issues=issues, expected=2)["room_id"]
    client.api.cast_vote(room, ana, option=option, why=why)
    client.api.cast_vote(room, ben, scores={"Sushi": 4, "Pizza": 4})
    wait_for(lambda: client.room(room)["status"] == "closed", "the room closes")
    client.ask(ana, why)
    client.wait_for_projections()
    return ana


def test_likeness_is_measured_at_night(owner: ApiClient) -> None:
    people = owner.create_group("alike", {name: {"me.md": "I love sushi."} for name in ("ana", "ben")})
    for meal in ("Breakfast", "Lunch", "Supper"):
        owner.decide("alike", f"{meal}?", people, issues=[{"name": meal, "options": make_options("Sushi", "Pizza")}])
    run_night(owner, people[0])
    assert owner.profile(people[0])["faithfulness"]["likeness"] == 1


def test_confirmed_entries_are_tested_and_metrics_have_no_words(owner: ApiClient) -> None:
    ana = owner.create_person("ana-confirms")
    owner.upload(ana, {"me.md": "I love rowing."})
    assert run_night(owner, ana) == UNMEASURED
    owner.api.correct_entry(ana, owner.profile(ana)["entries"][0]["id"], change="confirm")
    enter_likings(owner, ana, "chess")
    assert run_night(owner, ana) == UNMEASURED | {"golden_recall": 1, "golden_answers": 1}
    assert read_metric(owner, "golden_answers", twin=ana) == 1
    assert "rowing" not in owner.api.get_metrics()


@pytest.mark.parametrize(("option", "other", "share"), [("Sushi", "pizza", 1), ("Pizza", "sushi", 0)])
def test_a_vote_is_predicted_without_it_or_its_reason(owner: ApiClient, option: str, other: str, share: int) -> None:
    ana = vote(owner, option.lower(), option, f"I love {option.lower()}. I hate {other}.")
    assert run_night(owner, ana)["golden_votes"] == share
    assert f'parley_golden_votes{{twin="{ana}"}} {share}.0' in owner.api.get_metrics()


def test_the_llm_is_not_told_of_the_vote(owner: ApiClient, endpoint: ModelEndpoint) -> None:
    ana = vote(owner, "blind", "Pizza", "I love oregano.")
    owner.api.change_settings(llm={"base_url": endpoint.base_url, "name": "scripted"})
    assert run_night(owner, ana)["golden_votes"] == 0
    [prompt] = [each.prompt for each in endpoint.requests if each.schema_name == "Judgements"]
    assert "I love sushi." in prompt
    assert "oregano" not in prompt
    assert prompt.count("Pizza") == 1


def test_the_person_pays_for_a_sample_and_only_after_a_change(owner: ApiClient, endpoint: ModelEndpoint) -> None:
    ana = owner.create_person("ana-pays")
    enter_likings(owner, ana, "golf", "chess", "tea", "opera", "jazz", "figs", "hiking")
    endpoint.script = lambda _: ChatReply("I cannot tell. [unknown] [no statement]")
    owner.api.change_settings(llm={"base_url": endpoint.base_url, "name": "forgetful"})
    assert run_night(owner, ana)["golden_answers"] == 0
    owner.api.change_settings(llm={"base_url": endpoint.base_url, "name": "uncached"})
    run_night(owner, ana)
    assert owner.http.get(f"/people/{ana}").json()["usage"]["today"]["calls"] == SAMPLE_SIZE


def test_it_leaves_most_of_the_budget_and_resumes_later(owner: ApiClient, endpoint: ModelEndpoint) -> None:
    ana = owner.create_person("ana-saves")
    enter_likings(owner, ana, "golf", "chess", "tea")
    endpoint.script = lambda _: ChatReply(f"{'a ' * (BUDGET // 3)}[unknown] [no statement]", words_per_piece=BUDGET)
    owner.api.change_settings(llm={"base_url": endpoint.base_url, "name": "wordy"})
    assert run_night(owner, ana) == UNMEASURED
    assert owner.http.get(f"/people/{ana}").json()["usage"]["today"]["calls"] == 1
    endpoint.script = Model()
    assert owner.ask(ana, "Which day is it?")["kind"] != "unanswered"
    owner.api.change_settings(llm=None)
    assert run_night(owner, ana)["golden_answers"] == 1
