"""Twins test themselves at night. The job tests everybody, so it gets a server of its own."""

import pytest

from parley.testing import Scenario, ScriptedLlm
from serving.workers.periodic import SAMPLE_SIZE
from tests.e2e.monitoring import read_metric
from tests.e2e.proposals import adopt
from tests.e2e.selftests import TOKENS_PER_DAY, enter_likings, run_night, vote
from tests.e2e.server import ApiClient

pytestmark = pytest.mark.own_process("The nightly job tests everybody on its server.")

UNMEASURED = {"golden_recall": None, "golden_answers": None, "golden_votes": None}


def test_confirmed_entries_are_tested_and_metrics_have_no_words(selftest_owner: ApiClient) -> None:
    ana = selftest_owner.create_person("ana-confirms")
    selftest_owner.upload(ana, {"me.md": "I love rowing."})
    assert run_night(selftest_owner, ana) == UNMEASURED
    selftest_owner.api.correct_entry(ana, selftest_owner.profile(ana)["entries"][0]["id"], change="confirm")
    enter_likings(selftest_owner, ana, "chess")
    assert run_night(selftest_owner, ana) == UNMEASURED | {"golden_recall": 1, "golden_answers": 1}
    assert read_metric(selftest_owner, "golden_answers", twin=ana) == 1
    assert "rowing" not in selftest_owner.api.get_metrics()


def test_the_llm_is_not_told_of_the_vote(selftest_owner: ApiClient, llm: ScriptedLlm) -> None:
    ana = vote(selftest_owner, "blind", "Pizza", "I love oregano.")
    llm.reset()
    assert run_night(selftest_owner, ana)["golden_votes"] == 0
    [prompt] = llm.list_prompts("Judgements", containing="What for dinner?")
    assert "I love sushi." in prompt
    assert "oregano" not in prompt
    assert prompt.count("Pizza") == 1


def test_the_person_pays_for_a_sample_and_only_after_a_change(selftest_owner: ApiClient, llm: ScriptedLlm) -> None:
    ana = selftest_owner.create_person("ana-pays")
    enter_likings(selftest_owner, ana, "golf", "chess", "tea", "opera", "jazz", "figs", "hiking")
    llm.play(Scenario(replies={"": "I cannot tell. [unknown] [no statement]"}))
    assert run_night(selftest_owner, ana)["golden_answers"] == 0
    run_night(selftest_owner, ana)
    assert selftest_owner.http.get(f"/people/{ana}").json()["usage"]["today"]["calls"] == SAMPLE_SIZE


def test_it_leaves_most_of_the_budget(selftest_owner: ApiClient, llm: ScriptedLlm) -> None:
    ana = selftest_owner.create_person("ana-saves")
    enter_likings(selftest_owner, ana, "golf", "chess", "tea")
    llm.play(Scenario(replies={"": f"{'the ' * (TOKENS_PER_DAY // 3)}[unknown] [no statement]"}))
    assert run_night(selftest_owner, ana) == UNMEASURED
    assert selftest_owner.http.get(f"/people/{ana}").json()["usage"]["today"]["calls"] == 1
    llm.reset()
    assert selftest_owner.ask(ana, "Which day is it?")["kind"] != "unanswered"


def test_watching_a_plan_also_leaves_most_of_the_budget(selftest_owner: ApiClient, llm: ScriptedLlm) -> None:
    ana, _ = selftest_owner.create_group("thrifty", {"ana": {}, "ben": {}})
    adopt(selftest_owner, "thrifty", "The party", "We meet in the barn.")
    llm.play(Scenario(replies={"": f"{'the ' * (TOKENS_PER_DAY // 3)}[unknown] [no statement]"}))
    selftest_owner.ask(ana, "Which day is it?")
    selftest_owner.api.run_task("watch")
    selftest_owner.wait_for_jobs()
    [prompt] = llm.list_prompts("WatchAnswer", containing="barn")
    assert '"person":"Ben"' in prompt
