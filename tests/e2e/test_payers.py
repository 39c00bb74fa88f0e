"""Who pays for LLM calls on a server with sign-in. The tests share its budget, which the last one spends."""

from collections.abc import Iterator
from contextlib import closing
from typing import Any

import httpx
import pytest

from parley.testing import Call, Scenario, ScriptedEndpoint
from parley.testing.server import NO_ENTITIES, SINGLE_PROCESS, running_server
from serving.auth.tokens import issue_local_token
from serving.cli.console import describe_costs
from tests.e2e.food_diary import ALLERGIC
from tests.e2e.server import ApiClient

pytestmark = pytest.mark.own_process("The tests spend the whole LLM budget of their server.")

OWN_BUDGET = 60_000
SERVER_BUDGET = 200_000
type Clients = dict[str, ApiClient]


def waste_tokens(call: Call) -> object:
    for words, tokens in ("I ramble.", SERVER_BUDGET), ("I go on and on.", OWN_BUDGET // 3):
        if words in call.texts:
            return {"statements": [], "waste": "word" * tokens}
    return None


@pytest.fixture(scope="module")
def people(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Clients]:
    settings = {"PARLEY_AUTH__ISSUER": "local", "PARLEY_MODEL__SERVER_TOKENS_PER_DAY": str(SERVER_BUDGET)}
    settings |= {"PARLEY_INGESTION__VALUES_DELAY_S": "3600", **SINGLE_PROCESS, **NO_ENTITIES}
    settings["PARLEY_MODEL__TOKENS_PER_DAY"] = str(OWN_BUDGET)
    settings["PARLEY_MODEL__NAME"] = "openai-chat:gpt-6-luna"  # which has a price
    with (
        ScriptedEndpoint(Scenario(answers={"ExtractionResponse": waste_tokens})) as llm,
        running_server(tmp_path_factory.mktemp("payers"), **llm.environment | settings) as server,
    ):
        people = {uid: ApiClient.at(server.url, issue_local_token(server.state, uid)) for uid in ("ana", "ben")}
        for uid, client in people.items():
            client.create_person(uid)
        people["ben"].create_project("lunch", "ana", "ben")
        people["ana"].http.put("/projects/lunch/members/ana").raise_for_status()
        people["ana"].upload("ana", {"a.md": ALLERGIC}, "lunch")
        operator = ApiClient.at(server.url, issue_local_token(server.state, "ops", operator=True))
        with closing(operator.http):
            operator.wait_for_jobs()  # Otherwise the upload is news to a room, for which Ana pays.
        yield people
        for client in people.values():
            client.http.close()


def read_usage(people: Clients, uid: str) -> dict[str, Any]:
    return people[uid].http.get(f"/people/{uid}").json()["usage"]["today"]


def test_the_asker_pays_for_a_streamed_answer(people: Clients) -> None:
    before = read_usage(people, "ana")
    assert before["calls"]
    assert not read_usage(people, "ben")["calls"]
    people["ben"].stream_chat("ana", "Does Ana like sushi?")
    assert read_usage(people, "ben")["calls"]
    assert read_usage(people, "ana") == before


def test_the_opener_pays_for_a_room_and_sees_only_a_rounded_cost(people: Clients) -> None:
    before = read_usage(people, "ana")
    room = people["ben"].decide("lunch", "Sushi or Kare-kare?", ["ana", "ben"])["room_id"]
    assert read_usage(people, "ana") == before
    [line] = describe_costs(people["ben"].api.get_room_details(room).you.cost)
    assert "at most" in line
    assert ",000 tokens, roughly US$0.01" in line
    assert read_usage(people, "ben")["tokens_read"] % 5_000 == 0
    assert people["ana"].room(room)["you"]["cost"] is None


def test_one_guest_link_does_not_spend_the_servers_budget(people: Clients) -> None:
    ben = people["ben"]
    room = ben.api.open_room(project="lunch", question="Pizza or sushi?", admits_guests=True, expected=3).room_id
    token = ben.api.create_link("lunch", room=room).url.rpartition("/")[2]

    for number in range(12):
        headers = {"X-Requested-With": "test"}
        with httpx.Client(base_url=ben.http.base_url, headers=headers, timeout=90, trust_env=False) as guest:
            sign_in = {"link": "invitation", "token": token, "name": f"V{number}"}
            uid = guest.post("/auth/session", json=sign_in).raise_for_status().json()["uid"]
            body = {"session_id": "s", "message": "I go on and on."}
            answer = guest.post(f"/twin/{uid}/chat", params={"stream": "false"}, json=body).json()
            usage = guest.get(f"/people/{uid}").json()["usage"]

    assert ben.api.get_server().llm_budget == "ok"
    assert usage["tokens_left"] == 0
    assert "other guests" in answer["receipts"][0]["text"]
    assert "unavailable" not in str(answer)
    assert ben.ask("ben", "What do I like?")["kind"] != "unanswered"


def test_a_spent_server_budget_degrades_but_still_answers(people: Clients) -> None:
    assert people["ben"].api.get_health().llm_budget == "ok"
    people["ben"].ask("ben", "I ramble.")
    people["ben"].http.delete("/people/ben").raise_for_status()
    health = people["ana"].api.get_health()
    assert (health.status, health.llm_budget) == ("degraded", "spent")
    assert all(words in health.llm_budget_notice for words in ("server's", "budget is spent", "00:00 UTC"))
    answer = people["ana"].ask("ana", "Is there anything you can't eat?")
    assert answer["kind"] == "unanswered"
    assert "The server's daily" in answer["receipts"][0]["text"]

    refusal = people["ana"].http.post("/rooms/preview", json={"participants": ["ana"], "question": "Where to?"})
    assert (refusal.status_code, refusal.json()["detail"]) == (429, health.llm_budget_notice)
    selftest = people["ana"].http.post(
        "/twin/ana/selftest", json={"facts": [{"question": "Fish?", "said": "sardines"}]}
    )
    assert (selftest.status_code, selftest.json()["detail"]) == (
        429,
        f"Nothing was measured. {health.llm_budget_notice}",
    )
