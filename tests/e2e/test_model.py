"""A server with an LLM: a scripted OpenAI-compatible endpoint. test_twin_actors.py has what differs on Ray."""

from collections.abc import Iterator
from io import BytesIO
from typing import Any
from zipfile import ZipFile

import pytest

from evals.temporary_server import wait_until
from parley.client.models import CompletionMessage
from tests.e2e import stores
from tests.e2e.conftest import NO_ENTITIES, RUNTIME
from tests.e2e.server import (
    ApiClient,
    RunningServer,
    get_winner,
    make_options,
    running_server,
    summarise_entry,
    wait_for,
)
from tests.e2e.stores import expedite_job
from tests.e2e.sushi_model import BUDGET, LIKES_SUSHI, VALUE, Model
from tests.fakes.model_endpoint import ModelEndpoint


@pytest.fixture(scope="module")
def model() -> Model:
    return Model()


@pytest.fixture(scope="module")
def endpoint(model: Model) -> Iterator[ModelEndpoint]:
    with ModelEndpoint(model) as endpoint:
        yield endpoint


@pytest.fixture(scope="module")
def model_server(endpoint: ModelEndpoint, tmp_path_factory: pytest.TempPathFactory) -> Iterator[RunningServer]:
    """A server that uses the scripted endpoint."""
    settings = {
        "OPENAI_BASE_URL": endpoint.base_url,
        "OPENAI_API_KEY": "sk-scripted",
        "PARLEY_MODEL__RETRIES": "0",
        "PARLEY_PAUSE_SCALE": "0",
        "PARLEY_MODEL__TOKENS_PER_DAY": str(BUDGET),
        **RUNTIME,
        **NO_ENTITIES,
    }
    with running_server(tmp_path_factory.mktemp("model"), **settings) as server:
        yield server


@pytest.fixture(scope="module")
def client(model_server: RunningServer) -> Iterator[ApiClient]:
    """A client of that server, which then has two people."""
    client = ApiClient.at(model_server.url)
    client.create_group("dinner", {"ana": {"a.md": LIKES_SUSHI}, "ben": {"b.md": "I like pizza.\n"}})
    yield client
    client.http.close()


@pytest.fixture(autouse=True)
def finish_earlier_jobs(client: ApiClient) -> None:
    """Keep the background work of one test out of the LLM calls that the next one counts."""
    client.wait_for_jobs()


def test_openai_stream_matches_the_stored_answer(client: ApiClient) -> None:
    asked = [CompletionMessage(role="user", content="What do you love to eat?")]
    *chunks, _ = client.api.complete_chat_events(model="ana-dinner:self", messages=asked)
    whole = client.api.complete_chat(model="ana-dinner:self", messages=asked)
    streamed = "".join(chunk.json["choices"][0]["delta"].get("content", "") for chunk in chunks)
    assert streamed == whole.choices[0].message.content
    assert streamed.startswith("Sushi, always, says the model.")
    assert whole.usage.total_tokens > 0


def test_llm_answer_streams_without_its_citations(client: ApiClient, endpoint: ModelEndpoint) -> None:
    events = client.stream_chat("ana-dinner", "What do you like to eat?")
    tokens = "".join(event.json["text"] for event in events[:-1])
    done = events[-1].json
    assert [event.kind for event in events] == ["token"] * (len(events) - 1) + ["done"]
    assert "Sushi, always, says the model" in tokens
    assert done["answer"] == "Sushi, always, says the model. Or so I was told."
    assert [evidence["quote"] for evidence in done["evidence"]]
    assert "sushi" in done["evidence"][0]["quote"]
    assert endpoint.requests[-2].body["stream"] is True  # The extraction follows.
    assert endpoint.requests[-1].headers["authorization"] == "Bearer sk-scripted"


def test_the_same_message_again_does_not_ask_the_model_again(client: ApiClient, endpoint: ModelEndpoint) -> None:
    message = {"session_id": "again", "message_id": "m1"}
    first = client.ask("ana-dinner", "What do you like to eat?", **message)
    asked = len(endpoint.requests)
    assert client.ask("ana-dinner", "What do you like to eat?", **message) == first
    assert len(endpoint.requests) == asked


def test_private_session_is_not_in_a_guests_prompt(client: ApiClient, endpoint: ModelEndpoint) -> None:
    client.ask("ana-dinner", "I have a secret called Xylophon.", session_id="private")
    client.ask("ana-dinner", "What did you just say?", session_id="private", asker="ben-dinner")
    assert "Xylophon" not in endpoint.requests[-1].prompt
    assert "peanuts" not in endpoint.requests[-1].prompt


def test_llm_judges_the_options_and_code_counts_the_votes(client: ApiClient, model: Model) -> None:
    asked = {"issues": [{"name": "Dinner", "options": make_options("Sushi", "Peanut curry", "Kare-kare")}], "seed": 1}
    people = ["ana-dinner", "ben-dinner"]
    for uid in people:
        client.opt_in(uid, "dinner")
    state = client.decide("dinner", "What shall we have for dinner?", people, **asked)
    assert get_winner(state) == "Sushi"
    assert set(state["result"]["ruled_out"]) == {"Peanut curry", "Kare-kare"}
    assert state["you"]["cost"]["calls"] > 0
    assert state["config"]["model"] == "gpt-6-luna"
    assert client.http.get("/healthz").json()["model"] == "gpt-6-luna"


def test_llm_mediator_ends_a_deadlock_with_one_ballot_and_one_check_per_twin(
    client: ApiClient, endpoint: ModelEndpoint
) -> None:
    client.create_group("stuck", {"ana": {"a.md": LIKES_SUSHI}, "ben": {"b.md": "I like pizza.\n"}})
    client.opt_in("ana-stuck", "stuck")
    issues = [{"name": "Dinner", "options": make_options("Peanut curry", "Kare-kare")}]
    client.wait_for_jobs()
    start = len(endpoint.requests)
    state = client.decide("stuck", "What shall we eat?", ["ana-stuck", "ben-stuck"], issues=issues)
    assert (get_winner(state), state["status"]) == ("Sushi", "closed")
    assert "Something fresh, please." in [message["text"] for message in state["conversation"]]
    client.wait_for_jobs()
    asked = [request.schema_name for request in endpoint.requests[start:]]
    assert [asked.count(schema) for schema in ("Judgements", "MediatorText", "CheckedText")] == [2, 1, 2]


def test_agreeing_and_closing_repeat_no_call(client: ApiClient, endpoint: ModelEndpoint) -> None:
    people = client.create_group("once", {"ana": {"a.md": LIKES_SUSHI}, "ben": {"b.md": LIKES_SUSHI}})
    for uid in people:
        client.opt_in(uid, "once")
    issues = [{"name": "Dinner", "options": make_options("Peanut curry", "Kare-kare")}]
    room = client.open_room("once", "What shall we eat?", people, issues=issues, expected=2)["room_id"]
    leading = client.api.wait_for_room(room).result.winner
    client.wait_for_jobs()

    start = len(endpoint.requests)
    for uid in people:
        client.api.agree(room, uid, proposal=leading.id)
        client.wait_for_jobs()
    assert client.api.wait_for_room(room).status == "closed"
    client.wait_for_jobs()
    assert [request.schema_name for request in endpoint.requests[start:]] == []


def test_a_person_is_shown_the_decision_that_only_their_llm_vetoes(client: ApiClient) -> None:
    people = client.create_group("market", {"ana": {"a.md": LIKES_SUSHI}, "ben": {"b.md": "I like pizza.\n"}})
    issues = [{"name": "Dinner", "options": make_options("Peanut curry", "Kare-kare")}]
    client.wait_for_jobs()
    room = client.decide("market", "What shall we eat at the night market?", people, issues=issues)["room_id"]
    [question] = [asked for asked in client.api.list_questions(people[0], room=room) if asked.kind == "unknown"]
    assert question.text.startswith("The mediator proposes: “We order sushi.”")

    client.api.answer_question(people[0], question=question.id, answer="yes")
    assert client.api.wait_for_room(room).record.headline == "Sushi it is."
    assert [decision.headline for decision in client.api.list_decisions("market")] == ["Sushi it is."]


def test_llm_sums_up_a_room_when_it_closes(client: ApiClient, endpoint: ModelEndpoint) -> None:
    people = client.create_group("minutes", {"ana": {"a.md": LIKES_SUSHI}, "ben": {}})
    issues = [{"name": "Dinner", "options": make_options("Sushi", "Kare-kare")}]
    room = client.open_room("minutes", "What shall we eat?", people, issues=issues, expected=3)["room_id"]
    client.http.post(
        f"/rooms/{room}/messages", json={"person": people[1], "text": "Is the fish fresh?"}
    ).raise_for_status()
    client.api.close_room(room)
    client.api.wait_for_room(room)
    record = client.api.get_record_markdown(room)
    assert "Freshness matters." in record
    assert "Is the fish fresh?" in [x.prompt for x in endpoint.requests if x.schema_name == "MediatorText"][-1]


def test_ungrounded_question_parse_fails(client: ApiClient) -> None:
    client.api.put_project("undecided", title="Dinner", members=["ana-dinner", "ben-dinner"])

    def preview(question: str) -> dict[str, Any]:
        asked = {"project": "undecided", "question": question, "participants": ["ana-dinner", "ben-dinner"]}
        return client.http.post("/rooms/preview", json=asked).json()

    chatty = "Some say sushi, others swear by the curry, peanuts and all."
    assert preview(chatty)["understanding"]["text"] == "dinner: one of sushi; the curry (peanuts)"
    assert preview("Dinner: soup or salad?")["code"] == "LLM_ERROR"


@pytest.mark.parametrize(
    ("change", "parses"), [({}, 1), ({"question": "Sushi or Kare-kare, then?"}, 2), ({"reading": "förged"}, 2)]
)
def test_an_unchanged_preview_is_not_parsed_again(
    client: ApiClient, endpoint: ModelEndpoint, change: dict[str, str], parses: int
) -> None:
    client.api.put_project("previewed", title="Dinner", description="A choir.", members=["ana-dinner", "ben-dinner"])
    asked = {"project": "previewed", "question": "Sushi or Kare-kare?", "confirm": True}
    start = len(endpoint.requests)
    preview = client.api.preview_room(**asked)
    room = client.api.open_room(**asked | {"reading": preview.reading} | change)

    prompts = [request.prompt for request in endpoint.requests[start:] if request.schema_name == "QuestionOutput"]
    assert len(prompts) == parses
    assert "A choir." in prompts[0]
    assert room.understanding.issues == preview.understanding.issues


def test_answer_cost_is_added_to_daily_usage(client: ApiClient, endpoint: ModelEndpoint) -> None:
    before = client.http.get("/people/ana-dinner").json()["usage"]
    cost = client.ask("ana-dinner", "What do you like for lunch?", session_id="cost")["cost"]
    after = client.http.get("/people/ana-dinner").json()["usage"]
    read = sum(len(request.prompt) // 4 for request in endpoint.requests[-2:])  # extraction and answer
    assert (cost["calls"], cost["tokens_read"]) == (2, read)
    assert before["tokens_left"] - after["tokens_left"] == cost["tokens_read"] + cost["tokens_written"]
    assert list(after["days"].values()) == [after["today"]]


def test_a_bare_question_takes_one_call(client: ApiClient, endpoint: ModelEndpoint) -> None:
    cost = client.ask("ana-dinner", "Which day is it?", session_id="bare")["cost"]
    asked = [request for request in endpoint.requests if "Which day is it?" in request.prompt]
    assert cost["calls"] == len(asked) == 1


def test_file_is_extracted_once_per_person(client: ApiClient) -> None:
    def cost(person: str, text: str) -> tuple[int, int]:
        upload = client.http.post("/upload", data={"person": person}, files={"files": ("n.md", text)}).json()
        path = f"/uploads/{upload['upload_id']}"
        wait_until(lambda: client.http.get(path).json()["done"], "the file is read", 0.1)
        result = client.http.get(path).json()["cost"]
        return result["calls"], result["cached"]

    for uid in ("eva", "eva2"):
        client.http.put(f"/people/{uid}", json={"name": "Eva"})
    assert cost("eva", "I like pizza.\n") == (1, 0)
    assert cost("eva", "I like pizza.\n") == (0, 0)
    assert cost("eva2", "I like pizza.\n") == (1, 0)
    assert cost("eva2", LIKES_SUSHI) == (2, 0)  # Its entries are consolidated too.


def test_a_chat_message_reaches_the_llm_extractor(client: ApiClient) -> None:
    uid = client.create_person("climber")
    client.ask(uid, "The doctor has banned ladders until my knee mends.")
    assert [entry["value"]["text"] for entry in client.profile(uid)["entries"]] == ["No ladders"]


def test_exhausted_budget_leaves_only_search_and_imports(client: ApiClient, endpoint: ModelEndpoint) -> None:
    client.create_group("thrift", {"ida": {"a.md": LIKES_SUSHI}})
    client.ask("ida-thrift", "I ramble.")  # It spends the budget.
    asked = len(endpoint.requests)
    answer = client.ask("ida-thrift", "Is there anything you can't eat?")
    assert "peanut" in answer["receipts"][1]["text"]
    assert answer["cost"]["over_budget"]
    assert answer["kind"] == "unanswered"
    assert "Your daily LLM budget" in answer["receipts"][0]["text"]
    assert len(endpoint.requests) == asked
    assert client.ask("ben-dinner", "Hungry?")["kind"] != "unanswered"

    client.ask("ida-thrift", "I have taken up rowing.")  # This message waits, and the file behind it does not.
    client.upload("ida-thrift", {"b.md": "I like pizza.\n"})
    assert "pizza" in str(client.profile("ida-thrift")["entries"])
    client.api.erase_person("ida-thrift")  # or the job that reads her message would be retried without a pause


def test_during_an_outage_chat_searches_and_a_room_waits(client: ApiClient, model: Model) -> None:
    model.down = True
    try:
        events = client.stream_chat("ana-dinner", "Is there anything you can't eat?")
        state = client.decide(
            "dinner",
            "What shall we have for dinner?",
            ["ana-dinner", "ben-dinner"],
            issues=[{"name": "Dinner", "options": make_options("Sushi", "Peanut curry")}],
        )
    finally:
        model.down = False
    done = events[-1]
    assert done.kind == "done"
    assert "peanut" in done.json["receipts"][1]["text"]
    assert done.json["kind"] == "unanswered"
    assert "I can't eat peanuts, I am allergic to them." in done.json["evidence"][0]["quote"]
    assert get_winner(state) == "Sushi"
    assert (state["status"], state["result"]["provisional"]) == ("open", True)
    client.api.change_room(state["room_id"], cancelled=True)  # or its retry would disturb another test


def test_choices_ratings_and_corrections_reach_the_prompt(client: ApiClient, endpoint: ModelEndpoint) -> None:
    ana = client.create_person("ana-teaches-a-model")
    client.upload(ana, {"me.md": LIKES_SUSHI})

    def check_prompt(session: str) -> list[bool]:
        client.wait_for_projections()
        client.ask(ana, "What should I have for supper?", session_id=session, message_id="m")
        prompt = [
            request.prompt
            for request in endpoint.requests
            if "for supper?" in request.prompt and not request.schema_name
        ][-1]
        return [words in prompt for words in ("sushi", "Ramen", "few words")]

    assert check_prompt("before") == [True, False, False]
    asked = {"person": ana, "context": "Dinner", "options": ["Ramen", "Tacos"]}
    data = client.http.post("/recommendations/generate", json=asked).json()
    client.http.post(f"/recommendations/{data['id']}/choice", json={"option": "Ramen"}).raise_for_status()
    rating = {"session_id": "before", "message_id": "m", "voice": 1, "style_change": "shorter"}
    client.http.post(f"/twin/{ana}/ratings", json=rating).raise_for_status()
    (entry,) = (known["id"] for known in client.profile(ana)["entries"] if summarise_entry(known).endswith("sushi"))
    client.http.patch(f"/twin/{ana}/profile/{entry}", json={"change": "not_me"}).raise_for_status()
    assert check_prompt("after") == [False, True, True]


def test_values_are_written_by_a_job_exported_and_erased_with_uncited_evidence(
    model_server: RunningServer, client: ApiClient
) -> None:
    ana = client.create_person("ana-has-values")
    client.upload(ana, {"me.md": LIKES_SUSHI})
    tastes = [{"value": {"type": "preference", "subject": subject, "score": 1}} for subject in ("jazz", "chess")]
    uncited, _ = client.http.post(f"/twin/{ana}/profile/entries", json={"entries": tastes}).json()["entries"]
    wait_for(lambda: stores.expedite_job(model_server, f"write_values/{ana}"), "the job is queued")
    wait_for(lambda: VALUE in str(stores.memories(model_server, ana)), "the values are in Mem0")
    with ZipFile(BytesIO(client.http.get(f"/people/{ana}/export").content)) as export:
        assert VALUE in export.read("profile.md").decode()

    client.api.erase_memory(ana, uncited["id"])
    client.wait_for_projections()
    held = client.profile(ana), stores.memories(model_server, ana), stores.events(model_server, f"twin/{ana}")
    assert VALUE not in str(held)

    client.ask(ana, "I love sushi.")  # Any new event asks for the next version.
    wait_for(lambda: stores.expedite_job(model_server, f"write_values/{ana}"), "the job is queued again")
    wait_for(lambda: VALUE in str(client.profile(ana)["summary"]), "the account is written again")
    [written] = client.api.get_profile(ana).summary.account
    assert VALUE not in str(client.api.correct_summary(ana, remove=written.id).summary)


def test_a_sample_costs_nothing_to_add(client: ApiClient, endpoint: ModelEndpoint, model_server: RunningServer) -> None:
    start = len(endpoint.requests)
    sample = client.api.add_sample(client.create_person("thrifty"))
    client.wait_for_jobs()
    assert endpoint.requests[start:] == []
    assert not expedite_job(model_server, f"write_values/{sample.twins[0].uid}")
