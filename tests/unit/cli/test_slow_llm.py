"""What commands send, and what they print while the LLM is slow or down."""

from unittest.mock import MagicMock

import pytest

from parley.client import Client, models
from parley.client.calls import ServerEvent
from tests.cli import run_cli
from tests.unit.wording import Containing


@pytest.fixture
def client(monkeypatch: pytest.MonkeyPatch) -> MagicMock:
    client = MagicMock(spec=Client)
    client.__enter__.return_value = client
    client.get_me.return_value.page = models.ShownLink(url="http://parley.test/", notice="")
    client.get_me.return_value.people = [models.Person(uid="ana", name="Ana")]
    monkeypatch.setattr("serving.cli.twins.open_client", lambda _: client)
    monkeypatch.setenv("TERM", "xterm")
    return client


def build_answer(**fields: object) -> ServerEvent:
    required = {"answer": "Sing Bach.", "message_id": "m", "session_id": "s", "evidence": [], "missing_sources": []}
    return ServerEvent("done", models.ChatOut.model_validate(required | fields).model_dump_json())


@pytest.mark.parametrize("is_terminal", [True, False])
def test_only_a_terminal_shows_the_provisional_answer(
    client: MagicMock, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, is_terminal: bool
) -> None:
    monkeypatch.setenv("TTY_COMPATIBLE", str(int(is_terminal)))
    client.chat_events.return_value = [ServerEvent("token", '{"text": "Sing [/b]"}'), build_answer()]
    assert run_cli(["chat", "ana", "What now?"]) == 0
    out, err = capsys.readouterr()
    assert out == "Sing Bach.\n"
    assert "Sing [/b]" in err if is_terminal else not err


def test_decide_says_what_it_waits_for_and_how_to_return(
    client: MagicMock, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TTY_COMPATIBLE", "1")
    client.open_room.return_value.room_id = "r1"
    client.get_room_details.side_effect = KeyboardInterrupt
    assert run_cli(["decide", "Bach or Verdi?", "--with", "ana"]) == 130
    err = capsys.readouterr().err
    assert "Reading the question" in err
    assert "http://parley.test/#/rooms/r1" in err


@pytest.mark.parametrize(
    ("words", "topics"), [("", None), ("neither", []), ("food", ["food"]), ("place food", ["food", "place"])]
)
def test_decide_sends_what_the_room_is_about(client: MagicMock, words: str, topics: list[str] | None) -> None:
    client.get_room_details.side_effect = KeyboardInterrupt
    run_cli(["decide", "Mafe or yassa?", "--with", "ana", *(f"--about={word}" for word in words.split())])
    assert client.open_room.call_args.kwargs["topics"] == topics


def test_decide_refuses_an_unknown_topic(client: MagicMock, capsys: pytest.CaptureFixture[str]) -> None:
    assert run_cli(["decide", "Alien or Up?", "--with", "ana", "--about", "films"]) != 0
    assert capsys.readouterr().err == Containing("--about", "food", "place", "neither")
    client.open_room.assert_not_called()
