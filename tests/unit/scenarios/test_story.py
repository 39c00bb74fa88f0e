"""Loading stories, parsing event streams, and running a story against a fake API."""

import io
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import httpx
import pytest
from rich.console import Console

from negotiation.record.markdown import format_record
from parley.client import Client, Timeouts
from parley.client.sse import ServerEvent, parse_events
from scenarios.demo import command, runner
from scenarios.demo.checks import check_answer, check_graph_votes, check_result
from scenarios.demo.narration import strip_control_characters
from scenarios.demo.runner import run_story
from scenarios.demo.story import Story, list_stories, load_story
from tests.unit.scenarios.story_sample import AT, BALLOTS, CORN, DECISION, FIRST_BALLOTS, REPLIES, ROOM, make_votes


@pytest.fixture
def story(tmp_path: Path) -> Story:
    for person in ("ines", "bo", "cy"):
        (tmp_path / f"{person}.md").write_text(f"I am {person}.", encoding="utf-8")
    output = {
        "title": "A small barbecue",
        "now": AT.isoformat(),
        "project": {"id": "bbq", "title": "Barbecue", "context": ["Eight chairs."]},
        "people": [
            {"id": "ines", "name": "Inês Alves", "files": ["ines.md"], "ask": "What do you like?"},
            {"id": "bo", "name": "Bo", "files": ["bo.md"], "ask": "What do you bring?"},
            {"id": "cy", "name": "Cy", "files": ["cy.md"], "ask": "What must you not eat?"},
        ],
        "room": {"question": "Which day, and what to eat?", "participants": ["ines", "bo", "cy"]},
        "expect": {"never_chosen": ["satay"]},
    }
    (tmp_path / "scenario.yaml").write_text(json.dumps(output), encoding="utf-8")
    return load_story(tmp_path)


@pytest.mark.parametrize("name", list_stories())
def test_bundled_story_is_valid(name: str) -> None:
    story = load_story(name)
    assert story.now.utcoffset() is not None
    assert all(person.ask.endswith("?") for person in story.people if person.ask)
    has_calendar = any(story.resolve_file(file).suffix == ".ics" for person in story.people for file in person.files)
    assert has_calendar == (name in ("barbecue", "day-out", "vacation"))  # the stories that choose a date


def test_the_default_story_takes_only_the_steps_of_a_new_user() -> None:
    story = load_story("dating-profile")
    assert {person.mode for person in story.people} == {"speak_for_me", "show_me_first", "only_vote"}
    assert not story.room.issues and not any(person.entries or person.releases == "all" for person in story.people)
    notes = story.resolve_file("noor/notes.md").read_text()
    assert story.expect.private and all(words in notes for words in story.expect.private)


def test_barbecue_has_four_people_and_four_file_formats() -> None:
    story = load_story("barbecue")
    assert len(story.people) == 4
    assert story.room.question == (
        "What day should we host the barbecue at Ana's house, and what should be on the menu?"
    )
    assert {story.resolve_file(file).suffix for person in story.people for file in person.files} == {
        ".md", ".txt", ".pdf", ".ics"
    }  # fmt: skip


def test_unknown_story_error_lists_the_stories() -> None:
    with pytest.raises(ValueError, match="Use one of barbecue, dating-profile, day-out, task-split, vacation"):
        load_story("picnic")


@pytest.mark.parametrize(
    ("path", "value", "expected"),
    [
        (("people", 0, "files"), ["nothing.md"], "the file nothing.md is missing"),
        (("people", 0, "files"), ["../../etc/passwd"], "is outside the story's folder"),
        (("room", "participants"), ["zoe"], "participant zoe is not among the people"),
        (("people", 1, "id"), "ines", "two people have the same id"),
        (("now",), "2026-06-01T09:00:00", "timezone"),
        (("titel",), "typo", "titel: Extra inputs are not permitted"),
    ],
)
def test_invalid_story_error_names_the_problem(
    story: Story, path: tuple[Any, ...], value: object, expected: str
) -> None:
    file = story.folder / "scenario.yaml"
    output: Any = json.loads(file.read_text(encoding="utf-8"))
    place = output
    for name in path[:-1]:
        place = place[name]
    place[path[-1]] = value
    file.write_text(json.dumps(output), encoding="utf-8")
    with pytest.raises(ValueError, match=expected):
        load_story(story.folder)


STREAM = ': hello\r\nid: 7\r\nevent: move\r\ndata: {"text":\r\ndata: "a\u2028b"}\r\n\r\ndata: x\r\n\r\ndata: cut off'


@pytest.mark.parametrize("size", [1, 2, 3, 7, 1000])
def test_events_are_parsed_for_any_chunk_size(size: int) -> None:
    pieces = [STREAM[start : start + size] for start in range(0, len(STREAM), size)]
    assert list(parse_events(pieces)) == [
        ServerEvent("move", '{"text":\n"a\u2028b"}', "7"),
        ServerEvent("message", "x", "7"),
    ]


def test_control_characters_are_stripped() -> None:
    assert strip_control_characters("a\x1b[2Jb\rc\x9bd\ne") == "a[2Jbcd\ne"


# Running a story


AUTH = {"required": False, "issuer": None, "audience": "", "client_id": None}
SERVER = {"auth": AUTH, "llm": None, "llm_budget": None, "voting_rules": {}}


def make_upload_response(**file: str) -> httpx.Response:
    return httpx.Response(200, json={"upload_id": "u", "person": "cy", "done": False, "files": [file]})


class FakeApi:
    """Serves the sample run through an httpx transport. `change` overrides single responses."""

    def __init__(
        self,
    ) -> None:
        self.model: str | None = None
        self.votes = make_votes(BALLOTS)
        self.asked: list[str] = []
        self.bodies: dict[str, Any] = {}
        self.change: dict[str, Callable[[], httpx.Response]] = {}

    def __call__(self, request: httpx.Request) -> httpx.Response:
        called = f"{request.method} {request.url.path}"
        self.asked.append(called)
        if request.headers.get("content-type") == "application/json":
            self.bodies[called] = json.loads(request.content)
        if called in self.change:
            return self.change[called]()
        return self._respond(called, request)

    def _respond(self, called: str, request: httpx.Request) -> httpx.Response:
        match called.split("/"):
            case ["PUT ", "people" | "projects", id] | ["POST ", "projects", id, "context"]:
                return httpx.Response(200, json={"id": id, "uid": id, **self.bodies[called]})
            case ["GET ", "projects", _, "rooms"]:
                return httpx.Response(200, json=[])
            case ["POST ", "upload"]:
                person = request.content.split(b'name="person"\r\n\r\n')[1].split(b"\r\n")[0].decode()
                return httpx.Response(202, json={"upload_id": f"u-{person}"})
            case ["GET ", "uploads", upload]:
                return make_upload_response(name=f"{upload[2:]}.md", state="ingested")
            case ["POST ", "twin", person, "chat"]:
                return httpx.Response(200, json=REPLIES[person].model_dump(mode="json"))
            case ["POST ", "rooms"]:
                return httpx.Response(202, json=ROOM.model_dump(mode="json"))
            case ["GET ", "server"]:
                return httpx.Response(200, json=SERVER | {"model": self.model})
            case ["GET ", "rooms", "r1", "record"]:
                return httpx.Response(200, json=DECISION.model_dump(mode="json"))
            case ["GET ", "rooms", "r1", "record.md"]:
                with_sources = request.url.params["sources"] == "true"
                return httpx.Response(200, text=format_record(DECISION, with_sources=with_sources))
            case ["GET ", "rooms", "r1"]:
                earlier = {"ballots": list(FIRST_BALLOTS)} if "as_of" in request.url.params else {}
                return httpx.Response(200, json=ROOM.model_copy(update=earlier).model_dump(mode="json"))
            case ["GET ", "proposals", "p1", "status"]:
                votes = make_votes(FIRST_BALLOTS) if "as_of" in request.url.params else self.votes
                output = {"votes": [vote.model_dump(mode="json") for vote in votes], "as_of": AT.isoformat()}
                output |= {"status": "decided", "provisional": False, "best_guess": False, "version": None, "moves": []}
                return httpx.Response(200, json=ROOM.model_dump(mode="json") | output)
        raise AssertionError(f"unexpected request: {called}")


@pytest.fixture
def api(monkeypatch: pytest.MonkeyPatch) -> FakeApi:
    api = FakeApi()

    def client(base_url: str, timeouts: Timeouts | None = None) -> Client:
        return Client(base_url, timeouts=timeouts, transport=httpx.MockTransport(api))

    monkeypatch.setattr(runner, "Client", client)
    return api


class FakeClock:
    """A clock that advances only by sleeping."""

    def __init__(self) -> None:
        self.now = 0.0

    def sleep(self, seconds: float) -> None:
        self.now += seconds


def run_and_capture(story: Story, out: Path) -> tuple[int, str]:
    text, time = io.StringIO(), FakeClock()
    console = Console(file=text, width=160, no_color=True)
    timeouts = Timeouts(wait_s=3, monotonic=lambda: time.now, sleep=time.sleep)
    return run_story(story, "http://api", out, console, timeouts), text.getvalue()


def test_successful_run_prints_steps_and_saves_the_record(story: Story, api: FakeApi, tmp_path: Path) -> None:
    code, output = run_and_capture(story, tmp_path / "out")
    assert code == 0
    for expected in ("I am allergic to peanuts.", "Cy's twin “The bones scare me.”", "grilled corn: It is in season."):
        assert " ".join(output.split()).count(expected) == 1
    assert output.index("/#/rooms/r1") < output.index("The bones")
    assert "It is in season. [1]" in (tmp_path / "out/decision.md").read_text(encoding="utf-8")


def test_run_sends_the_expected_requests(story: Story, api: FakeApi, tmp_path: Path) -> None:
    run_and_capture(story, tmp_path / "out")
    assert api.bodies["PUT /people/ines"] == {"name": "Inês Alves", "aliases": [], "timezone": "UTC"}
    assert api.bodies["PUT /projects/bbq"] == {"title": "Barbecue", "description": "", "members": ["ines", "bo", "cy"]}
    assert api.bodies["POST /projects/bbq/context"] == {"text": "Eight chairs."}
    assert api.bodies["POST /twin/cy/chat"]["message"] == "What must you not eat?"
    assert api.bodies["POST /rooms"] == {
        "project": "bbq",
        "question": "Which day, and what to eat?",
        "participants": ["ines", "bo", "cy"],
    }


def test_only_those_who_choose_get_a_mode(story: Story, api: FakeApi, tmp_path: Path) -> None:
    choice, overview = "PATCH /people/bo/projects/bbq/disclosure", {"entries": [], "unknown": []}
    api.change[choice] = lambda: httpx.Response(200, json=overview | {"settings": {}})
    ines, bo, cy = story.people
    _, output = run_and_capture(story.replace(people=(ines, bo.replace(mode="speak_for_me"), cy)), tmp_path)
    assert [each for each in api.asked if each.startswith(("PATCH", "POST /rooms"))] == [choice, "POST /rooms"]
    assert api.bodies[choice] == {"mode": "speak_for_me"}
    for expected in ("Bo Speak for me", "Cy No choice yet"):
        assert expected in " ".join(output.split())


def test_an_llm_may_choose_its_own_words_but_not_private_ones(story: Story, api: FakeApi, tmp_path: Path) -> None:
    api.model = "scripted"
    expect = story.expect.replace(chosen=("maize",), private=("Bones", "in season", "debt"))
    code, output = run_and_capture(story.replace(expect=expect), tmp_path)
    assert code == 1 and output.count("✗") == 1
    assert "✗ private facts stay private: Bones; in season\n" in output


@pytest.mark.parametrize(("offline", "expected"), [(False, ["secret", "scripted"]), (True, [None, None])])
def test_the_demo_takes_the_llm_from_the_settings_but_not_the_stores(
    offline: bool, expected: list[str | None], story: Story, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / ".env").write_text("OPENAI_API_KEY=secret\nPARLEY_MODEL__NAME=scripted\n")
    monkeypatch.setenv("PARLEY_ENV_FILE", str(tmp_path / ".env"))
    monkeypatch.setenv("PARLEY_STATE", str(tmp_path))
    monkeypatch.setenv("PARLEY_STORES__POSTGRES_URL", "postgresql://real/data")
    start = Mock(return_value=Mock(returncode=0, stdout='{"url": "http://api"}'))
    monkeypatch.setattr("subprocess.run", start)
    monkeypatch.setattr("signal.signal", Mock())
    monkeypatch.setattr(command, "run_story", Mock())
    command.run_demo(story, tmp_path, Console(quiet=True), own_stores=False, offline=offline, interactive=False)
    environment = start.call_args.kwargs["env"]
    assert [environment.get(name) for name in ("OPENAI_API_KEY", "PARLEY_MODEL__NAME")] == expected
    assert "PARLEY_STORES__POSTGRES_URL" not in environment and not environment["PARLEY_ENV_FILE"]


def test_error_response_is_shown(story: Story, api: FakeApi, tmp_path: Path) -> None:
    refusal = {"title": "Unsupported", "detail": "ines.md is empty", "code": "INGESTION_ERROR", "what_to_do": "Fill it"}
    api.change["POST /upload"] = lambda: httpx.Response(422, json=refusal)
    code, output = run_and_capture(story, tmp_path / "out")
    assert code == 1
    for expected in ("POST /upload failed with 422", "ines.md is empty", "INGESTION_ERROR", "Fill it"):
        assert expected in output


def test_unreachable_server_is_reported(story: Story, api: FakeApi, tmp_path: Path) -> None:
    def nobody() -> httpx.Response:
        raise httpx.ConnectError("refused")

    api.change["PUT /people/ines"] = nobody
    code, output = run_and_capture(story, tmp_path / "out")
    assert code == 1
    assert "PUT http://api/people/ines got no response: refused" in output


def test_invalid_response_fails_the_run(story: Story, api: FakeApi, tmp_path: Path) -> None:
    api.change["POST /rooms"] = lambda: httpx.Response(202, json={"room": "r1"})
    code, output = run_and_capture(story, tmp_path / "out")
    assert code == 1
    assert "room_id" in output


def test_ingestion_timeout_names_the_file(story: Story, api: FakeApi, tmp_path: Path) -> None:
    api.change["GET /uploads/u-cy"] = lambda: make_upload_response(name="cy.md", state="reading")
    code, output = run_and_capture(story, tmp_path / "out")
    assert code == 1
    assert "not ingested after 3 s: cy.md (reading)" in output


def test_failed_file_fails_the_run(story: Story, api: FakeApi, tmp_path: Path) -> None:
    api.change["GET /uploads/u-cy"] = lambda: make_upload_response(name="cy.md", state="failed", reason="it is empty")
    code, output = run_and_capture(story, tmp_path / "out")
    assert code == 1
    assert "✗ every file is ingested: cy.md of Cy: it is empty" in output and output.count("✗") == 1


def test_graph_mismatch_fails_the_run(story: Story, api: FakeApi, tmp_path: Path) -> None:
    api.votes[0] = api.votes[0].model_copy(update={"choice": CORN.id})
    code, output = run_and_capture(story, tmp_path / "out")
    assert code == 1
    assert "✗ the graph's votes match the final ballots: ines:" in output


# Checks


def test_violated_dealbreaker_is_detected(story: Story) -> None:
    story = story.replace(expect=story.expect.replace(never_chosen=("Halloumi",)))
    found = check_result(story, ROOM, None, is_offline=True)
    assert [check.promise for check in found if not check.kept] == ["no dealbreaker is broken"]


def test_a_poll_with_the_same_result_is_detected(story: Story) -> None:
    found = check_result(story, ROOM, ROOM, is_offline=True)
    assert [check.promise for check in found if not check.kept] == ["a plain poll gives another result"]


def test_missing_and_duplicate_votes_are_detected() -> None:
    first, second, _ = make_votes(BALLOTS)
    check = check_graph_votes("they match", (first, second, first), ROOM)
    assert (check.kept, check.seen) == (False, "somebody has more than one vote; cy: no vote in the graph")


def test_answer_without_evidence_is_detected(story: Story) -> None:
    check = check_answer(story.people[0], REPLIES["ines"].model_copy(update={"evidence": []}), is_offline=True)
    assert (check.promise, check.kept) == ("Inês Alves's twin answers from evidence", False)


def test_answer_without_expected_word_is_detected(story: Story) -> None:
    check = check_answer(story.people[0].replace(names=("Sardines", "corn")), REPLIES["ines"], is_offline=True)
    assert (check.kept, check.seen) == (False, "does not name corn")
