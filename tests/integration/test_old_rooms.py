"""Rooms that 0.4.0 wrote can be read, erased and continued after the upgrade. Twins and the mediator are scripted.

Ana, Ben and Cara choose between the lake and the hill. Unless a test says otherwise, the mediator has proposed the
lido, Ben has commented, Ana has agreed, and Ben has voted for the proposal.
"""

from collections.abc import AsyncGenerator, AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import pytest
import pytest_asyncio

from memory import embedded_postgres
from memory.erasure.rewrite import JournalRewrite
from memory.journal.events import PostgresJournal
from memory.postgres import Connection, Postgres
from negotiation.records import format_markdown
from negotiation.shared.reader import Reader
from negotiation.shared.state import RoomHistory
from negotiation.summary import summarise_room
from negotiation.view import RoomState, RoomView
from parley.clock import FixedClock
from parley.events.twin import TimeBooked
from parley.identity import derive_event_id
from parley.journal import StoredEvent, select_events
from parley.profile.calendars import derive_event_uid
from parley.rooms.facts import Dish, Facts
from parley.rooms.submissions import Agreed, CloseRequested, ProfileChanged, Reopened
from serving.erasure.rooms import erase_citations, erase_participant
from tests.fakes.debaters import Debater, ScriptedMediator, make_proposal
from tests.fakes.room_people import RoomHarness, ScriptedTwin
from tests.releases.events import read_old_rooms, store_old_events
from tests.releases.state import RELEASES, read_release
from tests.stores_fixtures import new_database

NOW = FixedClock(datetime(2026, 6, 1, 10, 0, tzinfo=UTC))
PEOPLE = ("ana", "ben", "cara")
NOTE = "00000000-0000-5000-8000-000000000001"
"""The ID of the project's note that the room "briefed" has read."""
ROOMS = sorted({stored["stream"].removeprefix("room/") for stored in read_old_rooms() if "room/" in stored["stream"]})


@dataclass
class Upgraded:
    postgres: Postgres

    async def load(self, room: str) -> list[StoredEvent]:
        return await PostgresJournal(self.postgres, NOW).read(f"room/{room}")

    async def show(self, room: str, *, insider: bool = True) -> RoomState:
        return RoomView(await self.load(room), Reader("ana" if insider else "dev", insider)).build_state()

    async def resume(self, room: str) -> RoomHarness:
        """Return a copy of the room in memory, so that a test can continue it."""
        events = await self.load(room)
        harness = RoomHarness(RoomHistory(events).opening, FixedClock(events[-1].occurred_at))
        await harness.journal.append(events, "t")
        return harness


@asynccontextmanager
async def upgrade_rooms(postgres_folder: Path) -> AsyncGenerator[Upgraded]:
    server = embedded_postgres.start_or_join(postgres_folder)
    with new_database(server) as database:
        conninfo = database.build_conninfo(server)
        store_old_events(conninfo, read_release(RELEASES / "0.4.0.tar.gz").migrations, read_old_rooms())
        async with Postgres(conninfo) as postgres:
            yield Upgraded(postgres)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def upgraded(postgres_folder: Path) -> AsyncIterator[Upgraded]:
    async with upgrade_rooms(postgres_folder) as upgraded:
        yield upgraded


async def read_state(room: RoomHarness) -> RoomState:
    return RoomView(await room.events(), Reader("ana", insider=True)).build_state()


def list_scores(state: RoomState) -> dict[str, dict[str, float]]:
    rows = [row for row in state.grid.rows if row.votes]
    return {row.label: {person: cell.score for person, cell in row.votes.items()} for row in rows}


@pytest.mark.parametrize("room", ROOMS)
async def test_every_room_can_be_read_at_every_step(upgraded: Upgraded, room: str) -> None:
    events = await upgraded.load(room)
    summarise_room(RoomHistory(events))
    for reader in (Reader("ana", insider=True), Reader("dev")):
        view = RoomView(events, reader)
        assert view.list_frames()
        for stored in events:
            assert view.rewind_to(stored.version).build_state().record.headline


async def test_added_events_have_the_ids_by_which_an_erasure_finds_them(upgraded: Upgraded) -> None:
    async def fetch(connection: Connection) -> list[tuple[str, str, object]]:
        cursor = await connection.execute("SELECT stream, key, id FROM event WHERE key LIKE 'upgrade:%'")
        return await cursor.fetchall()

    added = await upgraded.postgres.run(fetch)
    assert added
    assert [id for _, _, id in added] == [derive_event_id(stream, key) for stream, key, _ in added]


async def test_a_closed_debate_keeps_its_record_messages_votes_and_decision(upgraded: Upgraded) -> None:
    state = await upgraded.show("closed")
    assert (state.status, state.winner, state.record.headline) == ("closed", "Lido", "Everybody goes to the lido.")
    assert state.record.text == (
        "- We go to the lido.\n\n## Reasons\n\n- It has shade.\n\n## Dissent\n\n- Ana wanted the lake."
    )
    assert state.result.winner.wording == "Lido\n\nWe go to the lido."
    assert {"I want to swim.", "I can drive.", "I will bring towels."} <= {said.text for said in state.conversation}
    assert list_scores(state) == {"Lido": {"ana": 5, "ben": 5}}
    assert summarise_room(RoomHistory(await upgraded.load("closed"))).decision == "Decided: Lido."

    outside = await upgraded.show("closed", insider=False)
    assert outside.record.headline == "Decided: Lido."
    assert "shade" not in outside.model_dump_json()


@pytest.mark.parametrize(
    ("room", "headline", "hidden"),
    [
        pytest.param("withdrawn", "Decided: Lido.", ["shade", "Everybody goes"], id="position withdrawn after closing"),
        pytest.param("unsent", "Decided: Lido.", ["shade", "Everybody goes"], id="the same, and it was never sent"),
        pytest.param("lapsed", "Decided: lake.", ["Lido", "lido"], id="proposal withdrawn before closing"),
    ],
)
async def test_hidden_words_stay_hidden(upgraded: Upgraded, room: str, headline: str, hidden: list[str]) -> None:
    view = RoomView(await upgraded.load(room), Reader("ana", insider=True))
    past = [view.rewind_to(version).build_state() for version in range(1, view.version + 1)]
    shown = f"{past} {view.list_frames()}"
    assert [words for words in [*hidden, "I will not agree", "deep water"] if words in shown] == []
    assert (view.build_state().winner or "") in headline


async def test_a_draft_that_failed_its_check_is_gone(upgraded: Upgraded) -> None:
    assert "lido" not in str(await upgraded.load("struck")).lower()
    assert "Most want to swim." in format_markdown((await upgraded.show("struck")).record)


async def test_a_decided_time_keeps_its_calendar_uid(upgraded: Upgraded) -> None:
    [booked] = select_events(await PostgresJournal(upgraded.postgres, NOW).read("twin/ana"), TimeBooked)
    [closing] = summarise_room(RoomHistory(await upgraded.load("timed"))).closings
    [issue] = closing.question.issues
    assert booked.booking.uids == (derive_event_uid("timed", issue.name, 1),)
    assert issue.candidates[0].start == booked.booking.slots[0].start


async def test_a_split_of_tasks_keeps_its_owners_and_dates(upgraded: Upgraded) -> None:
    state = await upgraded.show("tasks")
    decided = [(task.task, task.person, task.start) for task in state.result.timeline]
    assert len(decided) == 2
    assert {(task.label, task.owner, task.days.start) for task in state.debate.proposal.facts.tasks} == set(decided)


async def test_an_erased_note_takes_along_the_text_of_the_mediator_that_read_it(postgres_folder: Path) -> None:
    async with upgrade_rooms(postgres_folder) as upgraded:
        assert "It has shade." in (await upgraded.show("briefed")).record.text
        await upgraded.postgres.run(lambda connection: erase_citations(JournalRewrite(connection), [NOTE]))
        assert "It has shade." not in (await upgraded.show("briefed")).model_dump_json()


@pytest.mark.parametrize("name", ["open", "reopened", "closed"])
async def test_a_debate_goes_on_with_a_new_pass(upgraded: Upgraded, name: str) -> None:
    room = await upgraded.resume(name)
    if name == "closed":
        await room.submit(Reopened(stays_open=True))
    else:
        assert await PostgresJournal(upgraded.postgres, NOW).is_counting(f"room/{name}")
    twins = [Debater(person, says=f"{person} is for a picnic.") for person in PEOPLE]
    mediator = ScriptedMediator([make_proposal("A picnic")])
    await room.room(*twins, mediator=mediator).run()

    state = await read_state(room)
    assert (state.status, state.debate.proposal.headline, state.debate.agreed) == ("open", "A picnic", 0)
    assert {"I will bring towels.", "cara is for a picnic."} <= {said.text for said in state.conversation}
    assert len(mediator.briefings) == 1

    await room.submit(Agreed(person="ana", proposal=state.debate.proposal.id))
    await room.submit(CloseRequested())
    assert (await room.room(*twins, mediator=mediator).run()).winner.label == "A picnic"


@pytest.mark.parametrize(
    ("name", "scores"),
    [
        pytest.param("keyless", {"lake": {"ben": 5}, "hill": {"ben": 1, "cara": 5}}, id="a vote and then an agreement"),
        pytest.param("cards", {"lake": {"ana": 1}, "hill": {"ana": 4}}, id="a vote and then a card"),
        pytest.param("shortlist", {"Hill": {"ana": 5}}, id="options from the project's shortlist"),
        pytest.param("items", {"Outing": {"ana": 5}}, id="a plan without an LLM"),
    ],
)
async def test_an_open_poll_keeps_its_votes(upgraded: Upgraded, name: str, scores: dict[str, object]) -> None:
    room = await upgraded.resume(name)
    await room.submit(CloseRequested())
    await room.room(*(ScriptedTwin(person) for person in PEOPLE)).run()
    state = await read_state(room)
    assert (state.status, state.debate, list_scores(state)) == ("closed", None, scores)


async def test_an_agreement_still_ends_no_veto(upgraded: Upgraded) -> None:
    """Cara agreed to the lake. Her twin then learned that it is impossible for her."""
    room = await upgraded.resume("vetoed")
    await room.submit(ProfileChanged(person="cara"))
    twins = [ScriptedTwin(person, {"lake": 5, "hill": 3}) for person in PEOPLE]
    twins[2].rules_out = frozenset({"lake"})
    assert (await room.room(*twins).run()).winner.label == "hill"


@pytest.mark.parametrize(("room", "winner"), [("plan", "Outing"), ("refused", None)])
async def test_a_closed_plan_keeps_its_text(upgraded: Upgraded, room: str, winner: str | None) -> None:
    state = await upgraded.show(room)
    assert (state.status, state.winner, state.record.written_by) == ("closed", winner, "planner")
    assert "Afterwards we go hiking." in state.record.text


@pytest.mark.parametrize("name", ["planopen", "plan"])
async def test_a_plan_is_read_and_checked_again(upgraded: Upgraded, name: str) -> None:
    room = await upgraded.resume(name)
    if name == "plan":
        await room.submit(Reopened(stays_open=True))
    twins = [Debater(person, limits=("satay",)) for person in PEOPLE]
    mediator = ScriptedMediator([], facts=Facts(dishes=[Dish(label="satay")]))
    await room.room(*twins, mediator=mediator).run()

    proposal = (await read_state(room)).debate.proposal
    assert (proposal.author, proposal.facts, proposal.is_vetoed) == ("planner", mediator.facts, True)


async def test_a_person_can_be_erased_from_every_room(postgres_folder: Path) -> None:
    async def erase(connection: Connection) -> None:
        for room in ROOMS:
            await erase_participant(JournalRewrite(connection), f"room/{room}", "cara")

    async with upgrade_rooms(postgres_folder) as upgraded:
        await upgraded.postgres.run(erase)
        for room in ROOMS:
            left = str([stored.event for stored in await upgraded.load(room)]).lower()
            assert [words for words in ("'cara'", "i will not agree", "deep water") if words in left] == [], room

        assert "It has shade." not in str(await upgraded.load("closed"))
        state = await upgraded.show("closed")
    assert (state.record.headline, state.result.winner.wording) == ("Decided: Lido.", "Lido\n\nWe go to the lido.")
