"""LLM twins in a study, against an endpoint with scripted answers."""

import json
from pathlib import Path

import pytest

from parley.cost import Cost, collect_costs
from parley.errors import LlmUnusable
from parley.llm import answers
from parley.ports import ChatMessage
from parley.settings import Settings
from scenarios.studies import Study, run_study
from scenarios.studies.responses import ReplayingModel, ResponseFolder, SavedResponse
from tests.fakes.judgements import make_judgement
from tests.fakes.model_endpoint import ChatReply, ErrorReply, ModelEndpoint, Request

STUDY = Study(title="LLM", population={"kind": "tasks"}, rooms=1, baseline={"llm": "scripted"})


def answer(request: Request) -> ChatReply:
    data = json.loads(request.body["messages"][-1]["content"])
    options = data.get("options", {})
    cited = list(data.get("evidence", {}))[:1]
    judgements = [
        make_judgement(int(number), supporting=cited, basis="stated", rating=4, keeps=option.get("check", []))
        for number, option in options.items()
    ]
    return ChatReply({"judgements": judgements})


def test_outage_stops_the_study_and_a_rerun_makes_no_call(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with ModelEndpoint(lambda _: ErrorReply(401)) as endpoint:
        monkeypatch.setenv("OPENAI_BASE_URL", endpoint.base_url)
        with pytest.raises(ValueError, match="the LLM is unavailable"):
            run_study(STUDY, tmp_path / "first")
        endpoint.script = answer
        endpoint.requests = []
        first = run_study(STUDY, tmp_path / "first")
        assert {request.body["model"] for request in endpoint.requests} == {"scripted"}
        assert 4 in first.ballots["score"].to_pylist()
    with ModelEndpoint([]) as endpoint:
        monkeypatch.setenv("OPENAI_BASE_URL", endpoint.base_url)
        again = run_study(STUDY, tmp_path / "again", cache=tmp_path / "first" / "responses")
        assert not endpoint.requests
    assert (again.rooms, again.ballots, again.transcripts) == (first.rooms, first.ballots, first.transcripts)


def test_unusable_responses_are_counted_and_replayed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with ModelEndpoint(lambda _: ChatReply("{unusable}")) as endpoint:
        monkeypatch.setenv("OPENAI_BASE_URL", endpoint.base_url)
        first = run_study(STUDY, tmp_path / "first", cache=tmp_path)
    monkeypatch.delenv("OPENAI_BASE_URL")
    assert first.summary["baseline"]["llm_failures"]
    assert run_study(STUDY, tmp_path / "again", cache=tmp_path).rooms == first.rooms


async def test_responses_are_kept_with_their_cost_by_model_and_seed(tmp_path: Path) -> None:
    answers = list[str]()
    costs = list[Cost]()
    with ModelEndpoint(map(ChatReply, "ABC")) as endpoint, collect_costs(costs):
        for name, seed in (("a", 0), ("a", 1), ("b", 0), ("a", 0)):
            model = ReplayingModel(name, seed, Settings(openai_base_url=endpoint.base_url), ResponseFolder(tmp_path))
            answers.append(await model.complete([ChatMessage(role="user", content="Hello")]))
            await model.close()
    assert answers == [*"ABCA"]
    assert costs[3].tokens == costs[0].tokens > 0


async def test_workers_agree_on_the_first_saved_response(tmp_path: Path) -> None:
    for text in ("first", "second"):
        assert (await ResponseFolder(tmp_path).setdefault("key", SavedResponse(text=text))).text == "first"


async def test_an_unusable_answer_is_replayed_without_an_endpoint(tmp_path: Path) -> None:
    with ModelEndpoint(lambda _: ChatReply("{unusable}")) as endpoint:
        for settings in (Settings(openai_base_url=endpoint.base_url), Settings()):
            model = ReplayingModel("a", 0, settings, ResponseFolder(tmp_path))
            with pytest.raises(LlmUnusable):
                await answers.ask(model, [ChatMessage(role="user", content="a")], Cost)
            await model.close()
