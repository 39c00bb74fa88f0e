"""The `parley` commands for people and decisions, against a real server."""

import json
import shlex
from collections.abc import Callable
from io import StringIO

import pytest

from tests.cli import run_cli
from tests.e2e.server import RunningServer

type Parley = Callable[..., str]


@pytest.fixture
def parley(server: RunningServer, capsys: pytest.CaptureFixture[str]) -> Parley:
    def run(command: str, exit_code: int = 0) -> str:
        code = run_cli([*shlex.split(command), "--url", server.url])
        output = capsys.readouterr()
        assert code == exit_code, output.err
        return output.err if exit_code else output.out

    return run


def test_adding_a_person_again_keeps_the_other_fields(parley: Parley) -> None:
    assert parley("people add cli-kim --name Kim --timezone Asia/Seoul") == "Added Kim.\n"
    assert parley("people add cli-kim --alias kim@example.org") == "Updated Kim.\n"
    expected = {"uid": "cli-kim", "name": "Kim", "aliases": ["kim@example.org"], "timezone": "Asia/Seoul"}
    assert expected in json.loads(parley("people list --json"))


def test_unknown_person_error_names_the_command(parley: Parley) -> None:
    assert "parley people add" in parley("chat cli-nobody Hello", 2)
    assert "parley people add" in parley("decide 'Tea or coffee?' --with cli-nobody --with cli-noone", 2)


def test_decide_prints_the_result_and_what_is_still_open(parley: Parley) -> None:
    for person, message in (("cli-ana", "I am allergic to peanuts."), ("cli-ben", "I love satay. I like pizza.")):
        parley(f"people add {person}")
        parley(f"chat {person} '{message}'")
    group = "--with cli-ana --with cli-ben"
    decided = parley(f"decide 'Dinner: satay or pizza?' {group}")
    assert decided.startswith("Decided: pizza.\nAI twins stood in for all 2")
    assert "\nRejected alternatives\n- Ruled out: satay.\n" in decided
    assert "peanut" not in decided

    parley("chat cli-ben 'I love Thai food.'")
    provisional = parley(f"decide Dinner? --option satay --option 'Thai food' {group}")
    assert provisional.startswith("Provisional: Thai food.\n")
    assert "Open points\n- It may conflict with somebody's hard limit, which they have yet to confirm" in provisional
    assert "The room is open until" in parley(f"decide 'Film: Up or Heat?' {group} --wait")
    assert parley(f"decide 'Film: Up or Alien?' {group} --wait --secret").startswith("The result is secret")


def test_agree_shows_what_leads_and_asks(parley: Parley, monkeypatch: pytest.MonkeyPatch) -> None:
    for person in ("cli-eva", "cli-finn"):
        parley(f"people add {person}")
        parley(f"chat {person} 'I love pizza. I hate sushi.'")
    opened = json.loads(parley("decide 'Lunch: pizza or sushi?' --with cli-eva --with cli-finn --wait --json"))
    room = opened["room_id"]

    monkeypatch.setattr("sys.stdin", StringIO("n\ny\n"))
    assert "Pizza leads." in parley(f"agree cli-eva {room}", 1)
    assert "Waiting for 1 more person." in parley(f"agree cli-eva {room}")
    assert "Decided: pizza." in parley(f"agree cli-finn {room} --option {opened['result']['winner']['id']}")
    assert "nothing to agree to" in parley(f"agree cli-finn {room}", 2)


def open_lunch(parley: Parley, first: str, second: str) -> str:
    for person in (first, second):
        parley(f"people add {person}")
        parley(f"chat {person} 'I love pizza. I hate sushi.'")
    return json.loads(parley(f"decide 'Lunch: pizza or sushi?' --with {first} --with {second} --wait --json"))[
        "room_id"
    ]


def test_agree_shows_a_person_their_own_part(parley: Parley, monkeypatch: pytest.MonkeyPatch) -> None:
    for person, task in (("cli-fay", "cooking"), ("cli-gil", "driving")):
        parley(f"people add {person}")
        parley(f"chat {person} 'I love {task}.'")
    question = "Who does what: cooking (3 hours), driving (2 hours)?"
    room = json.loads(parley(f"decide '{question}' --with cli-fay --with cli-gil --wait --json"))["room_id"]

    monkeypatch.setattr("sys.stdin", StringIO("n\nn\n"))
    assert "You have “cooking”, 3 hours." in parley(f"agree cli-fay {room}", 1)
    assert "You have “driving”, 2 hours." in parley(f"agree cli-gil {room}", 1)


def test_a_person_objects_with_a_vote_and_a_comment(parley: Parley, monkeypatch: pytest.MonkeyPatch) -> None:
    seat = f"cli-hal {open_lunch(parley, 'cli-hal', 'cli-ida')}"
    assert "Give --yes" in parley(f"vote {seat}", 2)
    assert "not on the ballot" in parley(f"vote {seat} --yes soup", 2)
    assert "only one answer" in parley(f"vote {seat} --yes pizza --no Pizza", 2)
    assert "has no proposal" in parley(f"vote {seat} --proposal no", 2)

    monkeypatch.setattr("sys.stdin", StringIO("y\n"))
    parley(f"vote {seat} --no Pizza --if-need-be sushi --comment 'The oven is broken.'")
    assert "- pizza (you: no)\n- sushi (you: if need be)" in parley(f"ballot {seat}")
    assert "The oven is broken." in parley(f"comment {seat}")


def test_twins_ballots_close_a_room_until_it_is_reopened(parley: Parley, monkeypatch: pytest.MonkeyPatch) -> None:
    room = open_lunch(parley, "cli-jo", "cli-lev")
    monkeypatch.setattr("sys.stdin", StringIO("n\ny\n"))
    assert "- pizza (your twin: yes)" in parley(f"accept cli-jo {room}", 1)
    assert "Waiting for 1 more person." in parley(f"delegate cli-lev {room}")
    assert "Decided: pizza." in parley(f"accept cli-jo {room}")
    assert "not open" in parley(f"delegate cli-jo {room}", 2)
    assert json.loads(parley(f"reopen {room} --json"))["status"] == "open"


def test_a_source_is_taken_back_and_released_in_a_room(parley: Parley) -> None:
    seat = f"cli-max {open_lunch(parley, 'cli-max', 'cli-noa')}"
    parley(f"release {seat} told --take-back")
    assert "(told): not released" in parley(f"sources {seat}")
    parley(f"release {seat} told")
    assert "(told): released\n" in parley(f"sources {seat}")


def test_commands_take_the_name_that_was_added(parley: Parley) -> None:
    assert parley("people add 'Émeric Valdo'") == "Added Émeric Valdo.\n"
    assert parley("people add 'émeric valdo'") == "Updated Émeric Valdo.\n"
    assert "plums" in parley("chat Émeric 'I love plums.'")
    assert "Did you mean Émeric Valdo?" in parley("inbox 'Emerik Valdo'", 2)
    assert "no project called 'Plum club'" in parley("decide 'Tea or coffee?' --project 'Plum club'", 2)
