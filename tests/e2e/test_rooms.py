"""Rooms over HTTP: results follow people's files, and can be explained and audited."""

from collections.abc import Iterable
from datetime import datetime
from typing import Any

import pytest

from parley.client.calls import ServerEvent
from parley.client.models import OwnVerdict
from parley.testing import Scenario, ScriptedLlm, entry
from tests.e2e.exports import make_busy_calendar
from tests.e2e.server import ApiClient, assert_problem, find_time, get_winner, make_meeting, make_options

DATED = "Date: 2026-05-20\n\n"
LIKES_SUSHI = DATED + "I love sushi.\nI like pizza.\n"
NO_FISH = "I can't eat fish, because of operation Xylophon."
STORY = Scenario(sentences={NO_FISH: entry("not_eaten", "fish", "mediator", wording="No fish.")})
DINNER = "What shall we have for dinner?"
MENU = [{"name": "Dinner", "options": make_options("Sushi", "Pizza", "Burgers")}]


def read_verdicts(client: ApiClient, state: dict[str, Any]) -> dict[str, list[OwnVerdict]]:
    """Return the verdicts of each participant's twin, as its person sees them."""
    people = state["people"]["participants"]
    return {person: client.api.get_ballot(state["room_id"], person, reasons=True).verdicts for person in people}


def list_vetoes(client: ApiClient, state: dict[str, Any]) -> set[tuple[str, str]]:
    """Return the person and the option's label for every veto."""
    verdicts = read_verdicts(client, state).items()
    return {(who, verdict.label) for who, own in verdicts for verdict in own if verdict.status == "vetoed"}


@pytest.fixture(scope="module")
def cast(client: ApiClient, llm_endpoint: ScriptedLlm) -> dict[str, str]:
    """Four people of the project `dinner`, by first name. Dora has no files."""
    files = {
        "ana": {"a.md": LIKES_SUSHI},
        "ben": {"b.md": f"{DATED}{NO_FISH}\nI like pizza.\n"},
        "cleo": {"c.md": DATED + "I love sushi.\nI like burgers.\n"},
        "dora": {},
    }
    llm_endpoint.play(STORY)
    return dict(zip(files, client.create_group("dinner", files, opted_in=True), strict=True))


# --- results follow people's files


DAYS = [
    {
        "name": "Day",
        "options": [
            make_meeting("Saturday", "2026-07-11T10:00:00Z", "2026-07-11T18:00:00Z"),
            make_meeting("Sunday", "2026-07-12T10:00:00Z", "2026-07-12T18:00:00Z"),
        ],
    }
]
SATURDAY_TAKEN = ("20260711T120000Z", "20260711T140000Z", "Dentist")
SUNDAY_TAKEN = ("20260712T120000Z", "20260712T140000Z", "Match")


def test_result_follows_calendars(client: ApiClient) -> None:
    files = {
        "ana": {"a.ics": make_busy_calendar(SATURDAY_TAKEN)},
        "ben": {"b.ics": make_busy_calendar(SUNDAY_TAKEN)},
        "free": {"b.ics": make_busy_calendar()},
    }
    ana, ben, free = client.create_group("calendars", files, opted_in=True)
    taken = client.decide("calendars", "When do we meet?", [ana, ben], lists=DAYS, seed=1)
    assert taken["result"]["outcome"] == "all_vetoed"
    assert list_vetoes(client, taken) == {(ana, "Saturday"), (ben, "Sunday")}
    freed = client.decide("calendars", "When do we meet?", [ana, free], lists=DAYS, seed=1)
    assert get_winner(freed) == "Sunday"
    assert list_vetoes(client, freed) == {(ana, "Saturday")}
    assert "Dentist" not in str(taken) + str(freed)


# --- what a room shows, and when


@pytest.fixture(scope="module")
def streamed(client: ApiClient, cast: dict[str, str]) -> tuple[dict[str, str], list[ServerEvent]]:
    """A room that was watched from its beginning: its ids, and the events received live."""
    people = [cast["ana"], cast["ben"], cast["dora"]]
    opened = client.open_room("dinner", DINNER, people, lists=MENU)
    return opened, list(client.events(opened["room_id"]))


StreamedRoom = tuple[dict[str, str], list[ServerEvent]]


def test_events_resume_after_last_event_id(client: ApiClient, streamed: StreamedRoom) -> None:
    opened, live = streamed
    assert [event.id for event in live] == [str(index) for index in range(1, len(live) + 1)]
    assert (live[0].kind, live[-1].kind) == ("opened", "result")
    for after in (1, len(live) // 2, len(live) - 1):
        resumed = list(client.events(opened["room_id"], after=str(after)))
        assert [(event.id, event.data) for event in resumed] == [(event.id, event.data) for event in live[after:]]
    assert list(client.events(opened["room_id"], after=live[-1].id)) == []


def test_the_stream_shows_the_debate_and_then_the_result(
    client: ApiClient, cast: dict[str, str], streamed: StreamedRoom
) -> None:
    _, received = streamed
    kinds = list_distinct(event.kind for event in received)
    assert kinds[:3] == ["opened", "message", "result"]  # A twin that finishes its reading may bring another round.
    said = {event.json["author"]: event.json["text"] for event in received if event.kind == "message"}
    assert "I love sushi." in said[cast["ana"]]
    assert "xylophon" not in str(received).casefold()
    moments = [datetime.fromisoformat(event.json["at"]) for event in received]
    assert moments == sorted(set(moments))


def list_distinct(kinds: Iterable[str]) -> list[str]:
    """Each kind once, in the order of its first appearance."""
    return list(dict.fromkeys(kinds))


@pytest.fixture(scope="module")
def decided(client: ApiClient, cast: dict[str, str]) -> dict[str, Any]:
    """A decided room on a question that no other room has, fully projected."""
    question = "What shall we eat at the midsummer party?"
    state = client.decide("dinner", question, [cast["ana"], cast["ben"], cast["cleo"]], lists=MENU, mode="poll")
    client.wait_for_projections()
    return state


def test_graph_returns_current_and_earlier_votes(client: ApiClient, decided: dict[str, Any]) -> None:
    path = f"/proposals/{decided['config']['question']['id']}/status"
    for person, verdicts in read_verdicts(client, decided).items():
        now = client.http.get(path, params={"person": person}).raise_for_status().json()
        assert (now["status"], now["winner"]) == ("decided", get_winner(decided))
        assert scores(now)[person] == {given.option: given.rating for given in verdicts if given.rating is not None}
    before = client.http.get(path, params={"as_of": find_time(decided, "opened")}).raise_for_status().json()
    assert (before["status"], before["winner"], before["votes"]) == ("open", None, [])


def scores(status: dict[str, Any]) -> dict[str, dict[str, float]]:
    return {vote["person"]: vote["scores"] for vote in status["votes"]}


def test_operators_voting_rule_decides_a_room(client: ApiClient, cast: dict[str, str]) -> None:
    assert client.api.get_server().voting_rules["nash_product"] == "Nash product"
    state = client.decide("dinner", DINNER, [cast["ana"], cast["cleo"]], lists=MENU, mode="poll", rule="nash_product")
    assert (state["poll"]["rule"], get_winner(state)) == ("nash_product", "Sushi")
    assert "Nash product" in str(state["record"])


# --- rooms that are refused


def test_invalid_room_requests_are_rejected(client: ApiClient, cast: dict[str, str]) -> None:
    people = [cast["ana"], cast["ben"]]
    client.create_person("outsider")
    valid = {"project": "dinner", "question": DINNER, "participants": people}
    for body, status in (
        (valid | {"project": "no-such-project"}, 404),
        (valid | {"participants": [*people, "nobody-here"]}, 404),
        (valid | {"participants": [*people, "outsider"]}, 422),
        (valid | {"participants": []}, 422),
        (valid | {"participants": people[:1]}, 422),
        (valid | {"participants": [people[0], people[0]]}, 422),
        (valid | {"question": ""}, 422),
        (valid | {"rule": "whoever-shouts-loudest"}, 422),
        (valid | {"rule": "examples.studies.nash:nash_product"}, 422),
        (valid | {"unheard_of": 1}, 422),
        (valid | {"lists": [{"name": "Dinner", "options": make_options(*map(str, range(65)))}]}, 422),
        (valid | {"lists": [{"name": "Day", "options": [make_meeting("x", "2026-06-06T10:00", "2026-06-07")]}]}, 422),
    ):
        response = client.http.post("/rooms", json=body)
        assert 400 <= response.status_code < 500, response.text
        assert_problem(response, status if response.status_code != 400 else 400)
