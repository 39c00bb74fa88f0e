"""The `parley` commands for people and decisions, against a real server."""

import json
import shlex
from collections.abc import Callable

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
    assert parley("people values cli-kim --add Calm").startswith("Calm\n")


def test_unknown_person_error_names_the_command(parley: Parley) -> None:
    assert "parley people add" in parley("chat cli-nobody Hello", 2)
    assert "parley people add" in parley("decide 'Tea or coffee?' --with cli-nobody --with cli-noone", 2)


def test_decide_and_confirm_a_provisional_verdict(parley: Parley) -> None:
    for person, message in (("cli-ana", "I am allergic to peanuts."), ("cli-ben", "I love satay. I like pizza.")):
        parley(f"people add {person}")
        parley(f"chat {person} '{message}'")
    assert "peanut" in parley("people show cli-ana")
    group = "--with cli-ana --with cli-ben"
    assert parley(f"decide 'Dinner: satay or pizza?' {group}").splitlines() == [
        "Decided: pizza.",
        "As far as is known, it is possible for both.",
        "It is the only option that nobody ruled out.",
        "Not possible for somebody: satay.",
        "Assumed: the best-liked option wins. To reverse that: parley rooms reverse ROOM",
        "Drafts not sent: 1. To read one: parley rooms draft ROOM PERSON",
    ]

    parley("chat cli-ben 'I love Thai food.'")
    room = json.loads(parley(f"decide Dinner? --option satay --option 'Thai food' {group} --json"))["room_id"]
    assert parley(f"rooms show {room}").startswith("Provisional: Thai food.\n")
    assert "## Decision\n\nProvisional: Thai food." in parley(f"rooms record {room}")
    assert "2 ballots counted" in parley(f"rooms show {room} --explain")
    [question] = json.loads(parley(f"rooms questions {room} cli-ana --json"))
    assert parley(f"rooms answer {room} cli-ana {question['id']} yes").startswith("Decided: Thai food.\n")

    room = json.loads(parley(f"decide 'Film: Up or Heat?' {group} --wait --json"))["room_id"]
    voted = parley(f"rooms vote {room} cli-ana Heat")
    assert voted.startswith("Heat leads. Waiting for 1 more person.\n")
    assert "you get what you wanted (Heat)" in voted and "Public votes" in voted
    assert "Cli-Ana: It is shorter." in parley(f"rooms vote {room} cli-ana Heat --comment 'It is shorter.'")
    remark = parley(f"rooms comment {room} cli-ben 'Not by much.'").partition("Not by much.\n    ID: ")[2].split()[0]
    corrected = parley(f"rooms correct {room} {remark} 'It is longer.'")
    assert "Cli-Ben: It is longer." in corrected and "Not by much" not in corrected
    assert parley(f"rooms withdraw {room} {remark}") == "Withdrawn.\n"
    assert parley(f"decide 'Film: Up or Alien?' {group} --wait --secret").startswith("The result is secret")


def test_room_that_waits_is_voted_in_closed_and_reopened(parley: Parley) -> None:
    for person in ("cli-ida", "cli-jo"):
        parley(f"people add {person}")
    room = json.loads(parley("decide 'Paint: green or white?' --with cli-ida --with cli-jo --wait --json"))["room_id"]
    standing = parley(f"rooms vote {room} cli-ida green")
    assert "leads" in standing and f"parley rooms close {room}" in standing
    assert parley(f"rooms close {room}").startswith("Decided: green.")
    assert "The room is closed" in parley(f"rooms vote {room} cli-jo white", 2)
    assert "This public poll is open until" in parley(f"rooms reopen {room}")
    room = json.loads(parley("decide 'Rank: roof, door' --with cli-ida --with cli-jo --wait --json"))["room_id"]
    assert "“door” comes first" in parley(f"rooms rank {room} cli-ida door roof")


def test_cards_are_rated_or_skipped(parley: Parley) -> None:
    for person in ("cli-lu", "cli-mo"):
        parley(f"people add {person}")
    room = json.loads(parley("decide 'Logo: owl or fox?' --with cli-lu --with cli-mo --json"))["room_id"]
    card, text = parley(f"rooms questions {room} cli-lu").split(maxsplit=1)
    assert text.startswith("How would you rate “owl” and “fox”?")
    assert "separated by commas" in parley(f"rooms answer {room} cli-lu {card} yes", 2)
    assert parley(f"rooms answer {room} cli-lu {card} 3,4").startswith("Best guess: fox.")
    card = parley(f"rooms questions {room} cli-mo").split()[0]
    assert parley(f"rooms answer {room} cli-mo {card} skip").startswith("Best guess: fox.")
    assert parley(f"rooms questions {room} cli-mo") == "No open questions.\n"


def test_a_twin_that_does_not_know_asks_for_ratings_and_learns(parley: Parley) -> None:
    parley("people add cli-uma")
    ask = "recommend cli-uma 'Which database?' --option Mongo --option Postgres"
    unsure = parley(ask)
    assert unsure.startswith("I don't know which")
    recommendation = unsure.split()[-2]
    assert "one score for each" in parley(f"rate {recommendation} 1", 2)
    parley(f"rate {recommendation} 1 5")
    assert parley(ask).startswith("I recommend “Postgres”.")
    assert parley(ask).strip().endswith("To reverse that, add --drop.")
    assert 'dropping "Mongo"' in parley(f"{ask} --drop").splitlines()[0]
