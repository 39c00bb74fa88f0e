"""This version opens the states that released ones saved in `tests/releases/`."""

import json
import tomllib
from collections import Counter
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import psycopg
import pytest
from packaging.version import Version

from actors.profile.fold import ProfileFold
from memory import embedded_postgres
from memory.journal.events import PostgresJournal
from memory.journal.registry import Registry
from memory.postgres import Postgres
from memory.stored_format import LAST_OF_BASELINE
from negotiation.shared.state import RoomHistory
from parley.clock import FixedClock
from parley.events.imports import DocumentImported, FilesLinked
from parley.events.room import ProposalMade, ResultReached
from parley.events.twin import MessageUnread
from parley.journal import select
from parley.options import Option
from parley.settings import REPOSITORY
from serving.plan_reader import PlanReader
from tests.cli import run_cli
from tests.e2e.server import JUNE, ApiClient, get_winner, running_server, server_environment, wait_for
from tests.fakes.events import AT
from tests.fakes.scripted import ScriptedEndpoint
from tests.releases.events import place_samples, store_old_events
from tests.releases.state import (
    ANA,
    BEN,
    COMMENT,
    PROJECT,
    RELEASES,
    SETTINGS,
    hash_migrations,
    load_state,
    observe,
    read_release,
)
from tests.stores_fixtures import new_database
from tools.write_schema import SCHEMA, describe_schema

SAVED = {file.name.removesuffix(".tar.gz"): file for file in sorted(RELEASES.glob("*.tar.gz"))}
MANY_ROOMS = SAVED["0.5.0+rooms"]
each_release = pytest.mark.parametrize("file", SAVED.values(), ids=SAVED)


def test_this_version_has_a_saved_state() -> None:
    version = tomllib.loads((REPOSITORY / "pyproject.toml").read_text())["project"]["version"]
    assert any(Version(saved) >= Version(version) for saved in SAVED), f"run: python -m tests.releases {version}"


@each_release
def test_released_migrations_are_unchanged(file: Path) -> None:
    released = read_release(file).migrations
    assert LAST_OF_BASELINE in released or released.items() <= hash_migrations().items()


@each_release
async def test_every_kind_of_event_is_readable_once_it_is_migrated(file: Path, postgres_folder: Path) -> None:
    release = read_release(file)
    events = place_samples(release.events)
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        store_old_events(conninfo, release.migrations, events)
        async with Postgres(conninfo) as postgres:
            journal = PostgresJournal(postgres, FixedClock(AT))
            for stream, count in Counter(stored["stream"] for stored in events).items():
                assert len(await journal.read(stream)) >= count, "an open room gets more"


async def test_text_that_a_version_before_0_5_0_may_have_misread_stays_in_doubt(postgres_folder: Path) -> None:
    release = read_release(SAVED["0.5.0"])
    samples = {event["kind"]: event for event in release.events}
    kinds = ("message_sent", "document_imported", "extraction_finished", "files_repeated")
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        store_old_events(conninfo, release.migrations, place_samples(samples[kind] for kind in kinds))
        async with Postgres(conninfo) as postgres:
            events = await PostgresJournal(postgres, FixedClock(AT)).read("twin/ana")

    _, document, _, _, unread, linked = (stored.event for stored in events)
    assert isinstance(document, DocumentImported)
    assert (document.hides_limit, unread) == (True, MessageUnread())
    assert linked == FilesLinked(sha256="b" * 64, earlier="a" * 64)


async def test_what_0_6_0_held_back_stays_unseen_and_its_lines_for_members_stay(postgres_folder: Path) -> None:
    release = read_release(SAVED["0.6.0"])
    samples = {event["kind"]: event for event in release.events}

    def write(id: str, kind: str, person: str, replies_to: str | None = None, *, is_held: bool = False) -> Any:
        message = {"kind": kind, "id": id, "person": person, "text": id, "by_twin": True, "replies_to": replies_to}
        return {"kind": "reply", "message": message, "is_held": is_held}

    guess = {"id": "held guess", "person": "ana", "kind": "guess", "text": "Would you say this?"}
    result = samples["result"] | {"result": samples["result"]["result"] | {"questions": [guess]}}
    proposal = samples["proposal"]["proposal"] | {"shares": {"ana": "Ana pays.", "ben": "Ben cooks."}}
    events = [
        samples["opened"],
        write("posted guess", "guess", "ben"),
        write("held guess", "guess", "ana", is_held=True),
        write("answered", "question", "", is_held=True),
        write("unanswered", "question", "", is_held=True),
        write("answer", "reply", "ana", "answered"),
        write("guessed answer", "guess", "ben", "unanswered", is_held=True),
        samples["proposal"] | {"proposal": proposal},
        result,
    ]
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        store_old_events(conninfo, release.migrations, place_samples(events))
        async with Postgres(conninfo) as postgres:
            history = RoomHistory(await PostgresJournal(postgres, FixedClock(AT)).read("room/r1"))

    assert [said.id for said in history.conversation.list_messages()] == ["posted guess", "answered", "answer"]
    assert history.list_open_questions() == []
    [made] = select(history.events, ProposalMade)
    assert made.event.proposal.concessions == "### Who gets and gives what\n- Ana pays.\n- Ben cooks."


@each_release
def test_a_project_continues_after_an_upgrade(file: Path, tmp_path: Path, llm_endpoint: ScriptedEndpoint) -> None:
    release = read_release(file)
    load_state(file, tmp_path)
    settings = SETTINGS | (llm_endpoint.environment if release.debate else {})
    with running_server(tmp_path, **settings) as server, (client := ApiClient.at(server.url)).http:
        observed = observe(client, {"closed": release.rooms["closed"]})
        assert observed.items() <= release.observed.items()
        assert observed["closed"] == ["closed", "pizza"]
        assert "like hiking" in client.list_preferences(ANA)
        assert "like opera" not in client.list_preferences(ANA)
        assert "like pizza" in client.list_preferences(BEN)
        assert "blue pot" in client.ask(ANA, "Where is the spare key?")["answer"]
        assert get_winner(client.decide(PROJECT, "Snack: peanuts or apples?", [ANA, BEN], mode="poll")) == "apples"

        room = release.rooms["open"]
        is_asked_anew = LAST_OF_BASELINE in release.migrations  # In a later state, Ana's saved answers still count.
        waiting = (ANA, BEN) if is_asked_anew else (BEN,)
        if is_asked_anew:
            assert get_winner(wait_until_asked_anew(client, room)) == "hiking", "Ana's saved vote no longer counts"
        for person in waiting:
            client.api.cast_vote(room, person, option="bowling")
        wait_for(lambda: client.room(room)["status"] == "closed", "both votes close the room")
        assert get_winner(client.room(room)) == "bowling"

        if release.debate:
            if is_asked_anew:
                wait_until_asked_anew(client, release.debate)
            assert_debate_is_decided(client, release.debate, waiting)


def wait_until_asked_anew(client: ApiClient, room: str) -> dict[str, Any]:
    """Return a room that was open, once it has counted again. Check that it says so, and has told its people."""
    client.wait_for_jobs()
    state = client.wait_for_result(room)
    assert state["status"] == "open"
    assert sum("asked anew" in said["text"] for said in state["conversation"]) == 1

    def are_told() -> bool:
        return all(room in client.api.list_notifications(person).model_dump_json() for person in (ANA, BEN))

    wait_for(are_told, "both are told")
    return state


def assert_debate_is_decided(client: ApiClient, room: str, waiting: tuple[str, ...]) -> None:
    """Check that a saved debate has a proposal without being asked for one, and closes once `waiting` agree."""
    state = client.wait_for_result(room)
    assert COMMENT in [said["text"] for said in state["conversation"]]
    assert {said["author"] for said in state["conversation"] if said["kind"] == "position"} == {ANA, BEN}

    for person in waiting:
        client.api.agree(room, person, proposal=state["debate"]["proposal"]["id"])
    wait_for(lambda: client.room(room)["status"] == "closed", "both agreements close the debate")
    assert get_winner(client.room(room)) == "hiking"


async def test_an_upgrade_keeps_each_decision_with_its_facts(tmp_path: Path) -> None:
    load_state(MANY_ROOMS, tmp_path)
    conninfo = embedded_postgres.start_or_join(tmp_path / "postgres")
    adopted: dict[str, dict[str, Option]] = {}
    try:
        async with Postgres(conninfo) as postgres:
            journal = PostgresJournal(postgres, FixedClock(AT))
            with psycopg.connect(conninfo) as connection:
                for stream, head in connection.execute("SELECT address, head FROM stream").fetchall():
                    assert [stored.version for stored in await journal.read(stream)] == list(range(1, head + 1))
            for name, room in read_release(MANY_ROOMS).rooms.items():
                results = select(await journal.read(f"room/{room}"), ResultReached)
                closings = [stored.event.result for stored in results if stored.event.closed_by]
                adopted[name] = {option.label: option for result in closings for option in result.adopted}
        assert list_lines(SCHEMA.read_text()) <= list_lines(describe_schema(conninfo)), "Mem0 adds tables of its own"
    finally:
        embedded_postgres.stop(tmp_path / "postgres")

    [meeting] = adopted["two lists"]["Friday evening"].facts.meetings
    assert meeting.start.isoformat() == "2026-06-12T18:00:00+00:00"
    pizza = adopted["two lists"]["Pizza"]
    assert (pizza.details, pizza.facts.costs[0].price.amount) == ("wood-fired", 12)
    assert "wheat" in pizza.facts.dishes[0].contains

    tasks = [task for option in adopted["tasks"].values() for task in option.facts.tasks]
    assert [(task.label, task.hours, task.after) for task in tasks] == [("Shop", 2, ()), ("Cook", 3, ("Shop",))]
    assert all(task.owner in (ANA, BEN) and task.days for task in tasks)

    picnic = adopted["closed debate"]["A picnic in the park"]
    assert picnic.details == "We meet at the gate."
    assert all(facts for _, facts in picnic.facts)
    assert [list(adopted[name]) for name in ("motion", "secret", "reopened")] == [["Yes"], ["Brazil"], ["Lake"]]
    assert set(adopted["menu"]) == {"Pizza", "Apples"}


async def test_what_was_superseded_stays_ended_and_old_tasks_can_free_their_hours(tmp_path: Path) -> None:
    rooms = read_release(MANY_ROOMS).rooms
    superseded = {rooms["two lists"], rooms["closed debate"]}
    load_state(MANY_ROOMS, tmp_path)
    conninfo = embedded_postgres.start_or_join(tmp_path / "postgres")
    try:
        supersede(conninfo, superseded, rooms["motion"])
        async with Postgres(conninfo) as postgres:
            journal = PostgresJournal(postgres, FixedClock(AT))
            plan = await PlanReader(journal, Registry(postgres), FixedClock(AT), AsyncMock()).load(PROJECT)
            motion = RoomHistory(await journal.read(f"room/{rooms['motion']}"))
            folds = [ProfileFold(person, person, "UTC") for person in (ANA, BEN)]
            for fold in folds:
                fold.read(await journal.read(f"twin/{fold.person}"))
    finally:
        embedded_postgres.stop(tmp_path / "postgres")

    ended = {line.id for line in plan.lines.values() if line.ended_by == rooms["motion"]}
    assert ended == {line.id for line in plan.lines.values() if line.room_id in superseded}
    assert ended == set(motion.get_config().question.project_context.ends), "for when it is counted again"

    for fold in folds:
        booked = {id for id, booking in fold.state.bookings.items() if booking.room in superseded and booking.slots}
        assert len(booked) == 2
        assert booked.isdisjoint(known.evidence_id for known in fold.profile.busy)

    work = [booking.work for fold in folds for booking in fold.state.bookings.values()]
    hours = {line: sum(daily.values()) for tasks in work for line, daily in tasks.items()}
    tasks = {line.id: line.task.hours for line in plan.lines.values() if line.due}
    assert len(tasks) == 2
    assert hours == pytest.approx(tasks)


def supersede(conninfo: str, rooms: set[str], successor: str) -> None:
    """Edit a saved room of 0.5.0, as if it had been opened to supersede the decisions of other rooms."""
    with psycopg.connect(conninfo) as connection:
        closings = "SELECT id::text FROM event WHERE stream = ANY(%s) AND payload ->> 'closed_by' IS NOT NULL"
        ids = [id for (id,) in connection.execute(closings, [[f"room/{room}" for room in rooms]])]
        for key in ("supersedes", "replaces"):
            connection.execute(
                "UPDATE event SET payload = replace(payload::text, %s, %s)::jsonb WHERE stream = %s",
                [f'"{key}": []', f'"{key}": {json.dumps(ids)}', f"room/{successor}"],
            )


def list_lines(schema: str) -> set[str]:
    """Return a schema's lines. A restored database has its objects in another order."""
    return {line.rstrip(",") for line in schema.splitlines()}


def test_the_rooms_of_0_5_0_can_be_read_rebuilt_and_erased(
    tmp_path: Path, llm_endpoint: ScriptedEndpoint, monkeypatch: pytest.MonkeyPatch
) -> None:
    release = read_release(MANY_ROOMS)
    rooms = release.rooms
    load_state(MANY_ROOMS, tmp_path)
    settings = SETTINGS | llm_endpoint.environment
    with running_server(tmp_path, **settings) as server, (client := ApiClient.at(server.url)).http:
        api = client.api
        for name, room in rooms.items():
            assert name == "reopened" or client.room(room)["status"] == release.observed[name][0]
            api.get_room(room, person=ANA)
            api.get_ballot(room, ANA, reasons=True)
        assert len(api.list_rooms(project=PROJECT)) == len(rooms) + 1
        assert "I will bring a blanket." in str(client.room(rooms["closed debate"])["conversation"])
        assert "DTSTART:20260612T180000Z" in api.get_room_calendar(rooms["two lists"])
        poll, secret = (api.get_room_details(rooms[name], person=ANA).poll for name in ("two lists", "secret"))
        assert poll is not None
        assert secret is not None
        days, dishes = poll.lists
        assert [row.marks[BEN].answer for row in (days.rows[1], dishes.rows[1])] == ["yes", "if_need_be"]
        assert not secret.voters

        plan = api.get_plan(PROJECT)
        decided = {decision.room_id for decision in (*plan.decisions, *plan.history)}
        assert decided == {room for name, room in rooms.items() if name not in ("open", "cancelled", "draft")}
        client.wait_for_jobs()
        for person in (ANA, BEN):
            assert "conflict" not in [told.kind for told in api.list_notifications(person).notifications]
        for name in ("two lists", "tasks", "closed debate"):
            assert client.reopen(rooms[name])["result"]["outcome"] == "decided"

    for name, value in server_environment(tmp_path, JUNE, settings).items():
        monkeypatch.setenv(name, value)
    assert run_cli(["rebuild"]) == 0

    with running_server(tmp_path, **settings) as server, (client := ApiClient.at(server.url)).http:
        client.api.erase_person(BEN)
        for room in (*rooms.values(), str(release.debate)):
            client.wait_for_jobs()
            assert not any(trace in str(client.room(room)) for trace in (BEN, COMMENT, "blanket"))
            client.api.delete_room(room)
        plan = client.api.get_plan(PROJECT)
        assert plan.decisions == plan.history == []
