"""What the server sends to its LLM, what that costs, and what happens without an answer."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from evals.temporary_server import wait_until
from parley.client.models import CompletionMessage
from parley.testing import Scenario, ScriptedLlm
from parley.testing.server import RunningServer
from parley.testing.waiting import wait_for
from tests.e2e import stores
from tests.e2e.food_diary import ALLERGIC
from tests.e2e.server import ApiClient

ANA = "ana-modelled"
BEN = "ben-modelled"
VALUE = "I put freshness before price."


@pytest.fixture(scope="module", autouse=True)
def create_people(client: ApiClient) -> None:
    client.create_group("modelled", {"ana": {"a.md": ALLERGIC}, "ben": {"b.md": "I like pizza.\n"}})


@pytest.fixture(autouse=True)
def finish_earlier_jobs(client: ApiClient, server: RunningServer) -> None:
    """Keep the background work of one test out of the LLM calls that the next one counts."""
    client.wait_for_jobs()
    stores.clear_alarms(server)


def test_openai_stream_matches_the_stored_answer(client: ApiClient) -> None:
    asked = [CompletionMessage(role="user", content="Do you love sushi?")]
    *chunks, _ = client.api.complete_chat_events(model=f"{ANA}:self", messages=asked)
    whole = client.api.complete_chat(model=f"{ANA}:self", messages=asked)
    streamed = "".join(chunk.json["choices"][0]["delta"].get("content", "") for chunk in chunks)
    assert streamed == whole.choices[0].message.content
    assert streamed.startswith("Loves sushi.")
    assert whole.usage.total_tokens > 0


def test_llm_answer_streams_without_its_citations(client: ApiClient, llm: ScriptedLlm) -> None:
    llm.play(Scenario(replies={"like to eat": "Sushi, always [1]. Or so I was told."}))
    *tokens, done = client.stream_chat(ANA, "What do you like to eat?")
    assert {token.kind for token in tokens} == {"token"}
    assert "".join(token.json["text"] for token in tokens) == "Sushi, always. Or so I was told."
    assert done.json["answer"] == "Sushi, always. Or so I was told."
    assert len(done.json["evidence"]) == 1


def test_the_same_message_again_does_not_ask_the_model_again(client: ApiClient, llm: ScriptedLlm) -> None:
    message = {"session_id": "again", "message_id": "m1"}
    first = client.ask(ANA, "What do you like to eat?", **message)
    asked = len(llm.calls)
    assert client.ask(ANA, "What do you like to eat?", **message) == first
    assert len(llm.calls) == asked


def test_private_session_is_not_in_a_guests_prompt(client: ApiClient, llm: ScriptedLlm) -> None:
    client.ask(ANA, "I have a secret called Xylophon.", session_id="private")
    client.ask(ANA, "What did you just say?", session_id="private", asker=BEN)
    assert "Xylophon" not in llm.calls[-1].prompt
    assert "peanuts" not in llm.calls[-1].prompt


@pytest.mark.parametrize(
    ("change", "parses"), [({}, 1), ({"question": "Sushi or Kare-kare ?"}, 2), ({"reading": "förged"}, 2)]
)
def test_an_unchanged_preview_is_not_parsed_again(
    client: ApiClient, llm: ScriptedLlm, change: dict[str, str], parses: int
) -> None:
    client.api.put_project("previewed", title="Dinner", description="A choir.", members=[ANA, BEN])
    asked = {"project": "previewed", "question": "Sushi or Kare-kare?", "confirm": True}
    start = len(llm.calls)
    preview = client.api.preview_room(**asked)
    room = client.api.open_room(**asked | {"reading": preview.reading} | change)

    prompts = [request.prompt for request in llm.calls[start:] if request.schema == "QuestionOutput"]
    assert len(prompts) == parses
    assert "A choir." in prompts[0]
    assert room.understanding.lists == preview.understanding.lists


def test_answer_cost_is_added_to_daily_usage(client: ApiClient, llm: ScriptedLlm) -> None:
    before = client.http.get(f"/people/{ANA}").json()["usage"]
    cost = client.ask(ANA, "I like soup.")["cost"]
    after = client.http.get(f"/people/{ANA}").json()["usage"]
    assert cost["calls"] == len(llm.calls) == 2  # the answer and the extraction
    assert after["today"]["tokens_read"] - before["today"]["tokens_read"] == cost["tokens_read"] > 0


def test_a_mere_question_costs_one_call(client: ApiClient) -> None:
    # Nothing else may be at work on the twin: a room or a new entry has it read its waiting messages, also this one.
    [cleo] = client.create_group("idle", {"cleo": {}})
    client.wait_for_jobs()
    assert client.ask(cleo, "Which day is it?")["cost"]["calls"] == 1


def test_file_is_extracted_once_per_person(client: ApiClient) -> None:
    def cost(person: str, text: str) -> tuple[int, int]:
        upload = client.http.post("/upload", data={"person": person}, files={"files": ("n.md", text)}).json()
        path = f"/uploads/{upload['upload_id']}"
        wait_until(lambda: client.http.get(path).json()["done"], "the file is read", 0.1)
        result = client.http.get(path).json()["cost"]
        return result["calls"], result["cached"]

    for uid in ("eva1", "eva2"):
        client.http.put(f"/people/{uid}", json={"name": "Eva"})
    assert cost("eva1", "I like pizza.\n") == (1, 0)
    assert cost("eva1", "I like pizza.\n") == (0, 0)
    assert cost("eva2", "I like pizza.\n") == (1, 0)
    assert cost("eva2", ALLERGIC) == (2, 0)  # Its entries are consolidated too.


def test_after_the_mediator_has_failed_the_organiser_tries_again(client: ApiClient, llm: ScriptedLlm) -> None:
    llm.play(Scenario(answers={"MediatorText": "No JSON at all."}))
    room = client.open_room("modelled", "Sushi or peanut curry?", [ANA, BEN], wait_for_people=True)["room_id"]
    wait_for(lambda: client.room(room)["debate"]["has_failed"], "the room says that it has no proposal")

    llm.reset()
    client.api.request_pass(room)
    proposal = wait_for(lambda: client.room(room)["debate"]["proposal"], "the next pass proposes")
    assert proposal["headline"] == "Sushi"


def test_values_are_written_by_a_job_exported_and_erased_with_uncited_evidence(
    server: RunningServer, client: ApiClient, llm: ScriptedLlm
) -> None:
    llm.play(Scenario(answers={"WrittenValues": {"values": [{"text": VALUE, "cites": [1]}]}}))
    ana = client.create_person("ana-has-values")
    client.upload(ana, {"me.md": ALLERGIC})
    tastes = [{"value": {"type": "preference", "subject": subject, "score": 1}} for subject in ("jazz", "chess")]
    uncited, _ = client.http.post(f"/twin/{ana}/profile/entries", json={"entries": tastes}).json()["entries"]
    wait_for(lambda: stores.expedite_job(server, f"write_values/{ana}"), "the job is queued")
    wait_for(lambda: VALUE in str(stores.memories(server, ana)), "the values are in Mem0")
    with ZipFile(BytesIO(client.http.get(f"/people/{ana}/export").content)) as export:
        assert VALUE in export.read("profile.md").decode()

    client.api.erase_memory(ana, uncited["id"])
    client.wait_for_projections()
    held = client.profile(ana), stores.memories(server, ana), stores.events(server, f"twin/{ana}")
    assert VALUE not in str(held)

    client.ask(ana, "I love sushi.")  # Any new event asks for the next version.
    wait_for(lambda: stores.expedite_job(server, f"write_values/{ana}"), "the job is queued again")
    wait_for(lambda: VALUE in str(client.profile(ana)["summary"]), "the account is written again")
    [written] = client.api.get_profile(ana).summary.account
    assert VALUE not in str(client.api.correct_summary(ana, remove=written.id).summary)


def test_a_sample_costs_nothing_to_add(client: ApiClient, llm: ScriptedLlm, server: RunningServer) -> None:
    start = len(llm.calls)
    sample = client.api.add_sample(client.create_person("thrifty"))
    client.wait_for_jobs()
    assert llm.calls[start:] == []
    assert not stores.expedite_job(server, f"write_values/{sample.twins[0].uid}")
