"""Both clients against scripted responses: requests, errors, polling and broken streams."""

import inspect
import json
from collections.abc import AsyncIterator, Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest

from parley.client import AsyncClient, Client, ClientError, Problem, Timeouts
from parley.client.calls import Model
from parley.client.models import EntryIn, ListRequest, OptionRequest, Preference

UPLOAD = {"upload_id": "u1", "person": "ana", "files": [], "added_next_year": 1}


class ScriptedServer:
    """Returns `answers` one by one to the sync or async client in `api`."""

    def __init__(self, kind: type[Client | AsyncClient]) -> None:
        self.answers: list[httpx.Response | Exception] = []
        self.sent: list[httpx.Request] = []
        timeouts = Timeouts(wait_s=4, pause_s=0, monotonic=lambda: len(self.sent))
        self.api = kind("http://server", token="t", timeouts=timeouts, transport=httpx.MockTransport(self._answer))

    def _answer(self, request: httpx.Request) -> httpx.Response:
        self.sent.append(request)
        if isinstance(answer := self.answers.pop(0), Exception):
            raise answer
        return answer


async def resolve(called: Any) -> Any:
    if isinstance(called, AsyncIterator):
        return [event async for event in called]
    return list(called) if isinstance(called, Iterator) else await called if inspect.isawaitable(called) else called


def make_event(kind: str, id: str = "", **data: object) -> httpx.Response:
    return httpx.Response(200, text=f"event: {kind}\nid: {id}\ndata: {json.dumps(data)}\n\n")


@pytest.fixture(params=[Client, AsyncClient])
def server(request: pytest.FixtureRequest) -> ScriptedServer:
    return ScriptedServer(request.param)


async def test_unset_arguments_are_omitted_and_errors_give_advice(server: ScriptedServer) -> None:
    server.answers = [httpx.Response(404, json={"code": "NOT_FOUND", "detail": "No bbq.", "what_to_do": "Make it."})]
    day = ListRequest(name="day", options=[OptionRequest(text="Monday"), "Friday"])
    with pytest.raises(Problem) as raised:
        await resolve(server.api.open_room(project="bbq", question="When?", participants=("ana",), lists=[day]))
    assert str(raised.value) == "POST /rooms failed with 404 NOT_FOUND: No bbq. Make it."
    assert server.sent[0].headers["authorization"] == "Bearer t"
    assert json.loads(server.sent[0].content) == {
        "project": "bbq",
        "question": "When?",
        "participants": ["ana"],
        "lists": [{"name": "day", "options": [{"text": "Monday"}, "Friday"]}],
    }


async def test_a_value_is_sent_with_its_type(server: ScriptedServer) -> None:
    server.answers = [httpx.Response(200, json={"entries": [], "conflicts": []})]
    await resolve(server.api.add_entries("ana", entries=[EntryIn(value=Preference(subject="tea", score=1))]))
    [entry] = json.loads(server.sent[0].content)["entries"]
    assert entry == {"value": {"type": "preference", "subject": "tea", "score": 1}}


async def test_upload_from_path_and_memory(server: ScriptedServer, tmp_path: Path) -> None:
    (notes := tmp_path / "notes.md").write_text("I love tea.")
    server.answers = [httpx.Response(200, json=UPLOAD | {"done": True})]
    assert (await resolve(server.api.upload(person="ana", files=[notes, ("b.txt", b"And jam.")], dry_run=True))).done
    assert server.sent[0].url == "http://server/upload?dry_run=true"
    assert all(part in server.sent[0].content for part in (b'filename="notes.md"', b"I love tea.", b"And jam.", b"ana"))


async def test_polling_finishes_or_times_out(server: ScriptedServer) -> None:
    server.answers = [httpx.Response(200, json=UPLOAD | {"done": done}) for done in (False, True, *[False] * 4)]
    assert (await resolve(server.api.wait_for_upload("u1"))).done
    with pytest.raises(ClientError, match="Timed out after 4 s waiting for GET /uploads/a%2Fb"):
        await resolve(server.api.wait_for_upload("a/b"))


async def test_room_stream_resumes(server: ScriptedServer) -> None:
    server.answers = [
        make_event("opened", "1"),
        httpx.ReadError("reset"),
        httpx.Response(503),
        httpx.Response(404, text="Path not found"),
        make_event("result", "2"),
    ]
    assert [event.kind for event in await resolve(server.api.stream_room_events("r1"))] == ["opened", "result"]
    assert [request.headers.get("last-event-id") for request in server.sent] == [None, "1", "1", "1", "1"]


async def test_failed_chat_stream_is_not_retried(
    server: ScriptedServer,
) -> None:
    server.answers = [
        httpx.Response(502, text="Bad Gateway"),
        make_event("error", code="LLM_ERROR"),
        make_event("token"),
    ]
    for message in ("502 : Bad Gateway", "LLM_ERROR", "ended before the response was complete"):
        with pytest.raises(ClientError, match=message):
            await resolve(server.api.chat_events("ana", message="Hello?", session_id="s"))


def test_every_model_is_complete_before_its_first_use() -> None:
    """Otherwise a command's `--json` cannot print it."""
    assert [model for model in Model.__subclasses__() if not model.__pydantic_complete__] == []
