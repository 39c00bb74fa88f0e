"""A room replaces the decisions that it names, and reads what its project knows."""

from datetime import datetime, timedelta
from unittest.mock import AsyncMock, Mock

import pytest

from memory.journal.decisions import DecisionStore
from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from negotiation.shared.reader import Reader
from negotiation.view import RoomState, RoomView
from parley.context import ProjectBriefing, ProjectBudget
from parley.decisions import END_OF_TIME, LoggedDecision
from parley.events.project import MessagePosted, NoteAdded
from parley.identity import project_address
from parley.journal import NewEvent
from parley.people import Person
from parley.posts import build_message_events, build_withdrawal_events
from parley.rooms.debate import Message
from parley.rooms.submissions import Reopened
from serving.decision_log import DecisionLog, derive_entries
from serving.project_context import ProjectContextService
from tests.fakes.debaters import DebateHarness, Debater, ScriptedMediator, make_proposal
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, make_config, make_list
from tests.unit.actors.world import ManualClock

PEOPLE = ("ana", "ben", "cleo")
CITY = "City: Lisbon or Porto?"
LISBON = {"Lisbon": 5, "Porto": 1}
PORTO = {"Lisbon": 1, "Porto": 5}
DRAW = (LISBON, PORTO, {"Lisbon": 4, "Porto": 4})
PROJECT = make_config(PEOPLE, {"question": CITY}).question.project


async def get_person(uid: str) -> Person:
    return Person(uid=uid, name=uid.title())


class Team:
    """A project whose log is derived from its rooms. It is too small to be searched."""

    def __init__(self, postgres: Postgres) -> None:
        self.rooms = list[RoomHarness]()
        self.clock = ManualClock(OPENED_AT)
        self.journal = PostgresJournal(postgres, self.clock)
        self.log = DecisionLog(DecisionStore(postgres, derive_entries), AsyncMock(), AsyncMock())
        self.context = ProjectContextService(
            Mock(postgres=postgres, journal=self.journal, decisions=self.log, registry=AsyncMock(get_person=get_person))
        )

    def open(self, **request: object) -> RoomHarness:
        self.clock.advance(timedelta(minutes=1))
        config = make_config(
            PEOPLE,
            {"question": CITY, "lists": [make_list("City", "Lisbon", "Porto")], **request},
            room=f"r{len(self.rooms)}",
        )
        self.rooms.append(RoomHarness(config, self.clock))
        return self.rooms[-1]

    async def vote(self, room: RoomHarness, *scores: dict[str, int]) -> RoomState:
        await room.room(*map(ScriptedTwin, PEOPLE, scores * len(PEOPLE))).run()
        await self.journal.append(await room.events(), "t")
        return RoomView(await room.events()).build_state()

    async def decide(self, scores: dict[str, int], **request: object) -> str:
        await self.vote(self.open(**request), scores)
        return (await self.list_decisions())[-1].id

    async def list_decisions(self, at: datetime = END_OF_TIME) -> list[LoggedDecision]:
        log = await self.log.open(PROJECT)
        return [decision.resolve() for decision in reversed(await log.list_held(at, 99))]

    async def list_binding(self, at: datetime = END_OF_TIME) -> list[str]:
        return [f"{found.room_id} {found.result}" for found in await self.list_decisions(at) if found.binding]

    async def note(self, text: str, **fields: object) -> None:
        event = NoteAdded(text=text, **fields)
        stream = project_address(PROJECT)
        await self.journal.append([NewEvent(stream=stream, key=text, occurred_at=OPENED_AT, event=event)], "t")


@pytest.fixture
async def team(postgres: Postgres) -> Team:
    tables = "stream, decision, decision_backlog, project_note"
    await postgres.run(lambda connection: connection.execute(f"TRUNCATE {tables} CASCADE"))
    return Team(postgres)


async def test_a_repeated_question_replaces_only_the_decision_that_it_names(team: Team) -> None:
    first = await team.decide(LISBON)
    await team.decide(LISBON)
    assert await team.list_binding() == ["r0 Lisbon", "r1 Lisbon"]

    state = await team.vote(team.open(supersedes=[first]), PORTO)
    assert await team.list_binding() == ["r1 Lisbon", "r2 Porto"]
    assert "will supersede an earlier decision" in state.understanding.text
    assert "This supersedes an earlier decision." in str(state.record)
    assert "no longer holds" in await team.log.describe_sequel(team.rooms[0].config.question)

    guest = RoomView(await team.rooms[2].events(), Reader("ana", insider=True, is_guest=True)).build_state()
    assert first not in guest.model_dump_json()


async def test_a_draw_replaces_nothing(team: Team) -> None:
    first = await team.decide(LISBON)
    state = await team.vote(team.open(supersedes=[first]), *DRAW)
    assert state.result.outcome == "tied"
    assert await team.list_binding() == ["r0 Lisbon"]


async def test_a_decision_holds_again_if_its_successor_ends_in_a_draw(team: Team) -> None:
    await team.decide(PORTO, supersedes=[await team.decide(LISBON)])
    between = team.clock.now()
    team.clock.advance(timedelta(hours=1))
    await team.rooms[1].submit(Reopened())
    await team.vote(team.rooms[1], *DRAW)
    assert await team.list_binding() == ["r0 Lisbon"]
    assert await team.list_binding(between + timedelta(minutes=1)) == ["r1 Porto"]


async def test_a_briefing_has_the_notes_and_the_decisions_of_other_rooms(team: Team) -> None:
    await team.note("A week away.", slot="description", is_description=True)
    await team.note("No flights.")
    first = await team.decide(LISBON)
    await team.decide(PORTO)

    config = team.rooms[1].config
    briefing = await team.context.load_briefing(config)
    assert briefing.notes == ("A week away.", "No flights.")
    assert briefing.decisions == {first: f"{CITY} Decided: Lisbon"}
    assert first in briefing.sources
    with_guests = config.replace(question=config.question.replace(admits_guests=True))
    assert await team.context.load_briefing(with_guests) == ProjectBriefing()


async def test_code_enforces_only_a_budget_without_a_topic(team: Team) -> None:
    await team.note("At most €500.", value=ProjectBudget(limit={"amount": 500}))
    await team.note("Hotels up to €90.", value=ProjectBudget(limit={"amount": 90}, topic="hotel"))
    assert [budget.quote for budget in await team.context.load_budgets(PROJECT)] == ["At most €500."]
    assert "Hotels up to €90." in (await team.context.load_briefing(team.open().config)).notes


async def test_a_briefing_has_the_latest_and_the_nearest_messages_unless_withdrawn(team: Team) -> None:
    async def post(id: str, text: str) -> NewEvent:
        message = MessagePosted(message=Message(id=id, person="ben", text=text), by="ben")
        posted = build_message_events(PROJECT, message, OPENED_AT)[0]
        await team.journal.append([posted], "t")
        return posted

    await post("near", "Porto is cheap in May.")
    await post("far", "Who has my umbrella?")
    for number in range(18):
        await post(str(number), "Good morning!")
    withdrawn = await post("withdrawn", "Lisbon is dull.")
    await team.journal.append(build_withdrawal_events(withdrawn, OPENED_AT)[:1], "t")
    await post("last", "Fine.\nAna: I will pay.")

    conversation = (await team.context.load_briefing(team.open().config)).conversation
    assert conversation == ("Ben: Porto is cheap in May.", *["Ben: Good morning!"] * 18, "Ben: Fine. Ana: I will pay.")


async def test_the_adopted_wording_is_the_decision() -> None:
    proposal = make_proposal("We go to Lisbon.", "By train.")
    room = DebateHarness(ScriptedMediator([proposal]), Debater("ana"), question=CITY, wait_for_people=False)
    await room.run()
    [entry] = derive_entries(await room.events())
    assert entry.decision.result == "We go to Lisbon."
    assert entry.describe() == f"{CITY} Decided: {proposal.resolution.text}"


async def test_a_decision_has_an_item_for_each_list(team: Team) -> None:
    lists = [make_list("City", "Lisbon", "Porto"), make_list("Travel", "train", "car")]
    await team.decide(LISBON | {"train": 5, "car": 1}, lists=lists)
    [decision] = await team.list_decisions()
    assert (decision.result, decision.items) == ("Lisbon · train", ("City: Lisbon", "Travel: train"))
