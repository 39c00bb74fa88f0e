"""A room reads what its project knows."""

from copy import replace
from unittest.mock import AsyncMock, Mock

import pytest

from memory.journal.events import PostgresJournal
from memory.postgres import Postgres
from parley.context import ProjectBriefing, ProjectBudget
from parley.events.project import MessagePosted, NoteAdded
from parley.identity import project_address
from parley.journal import NewEvent
from parley.people import Person
from parley.posts import build_message_events, build_withdrawal_events
from parley.rooms.debate import Message
from serving.stores.plan_store import PlanStore
from serving.workers.project_context import ProjectContextService
from tests.fakes.room_people import OPENED_AT, make_config, make_list
from tests.ledgers import append_entry, make_amendment
from tests.unit.actors.world import ManualClock

PEOPLE = ("ana", "ben", "cleo")
CITY = "City: Lisbon or Porto?"
CONFIG = make_config(PEOPLE, {"question": CITY, "lists": [make_list("City", "Lisbon", "Porto")]})
PROJECT = CONFIG.question.project


async def get_person(uid: str) -> Person:
    return Person(uid=uid, name=uid.title())


class Team:
    """A project whose plan is too small to be searched."""

    def __init__(self, postgres: Postgres) -> None:
        self.clock = ManualClock(OPENED_AT)
        self.journal = PostgresJournal(postgres, self.clock)
        registry = AsyncMock(get_person=get_person, get_project=AsyncMock(return_value=Mock(members=PEOPLE)))
        self.plans = PlanStore(self.journal, self.clock, AsyncMock())
        adapters = Mock(postgres=postgres, journal=self.journal, plans=self.plans, registry=registry)
        self.context = ProjectContextService(adapters)

    async def note(self, text: str, **fields: object) -> None:
        event = NoteAdded(text=text, **fields)
        stream = project_address(PROJECT)
        await self.journal.append([NewEvent(stream=stream, key=text, occurred_at=OPENED_AT, event=event)], "t")


@pytest.fixture
async def team(postgres: Postgres) -> Team:
    tables = "stream, project_note"
    await postgres.run(lambda connection: connection.execute(f"TRUNCATE {tables} CASCADE"))
    return Team(postgres)


async def test_a_briefing_has_the_notes_and_the_decisions_of_other_rooms(team: Team) -> None:
    await team.note("A week away.", slot="description", is_description=True)
    await team.note("No flights.")
    await append_entry(team.journal, PROJECT, make_amendment("first", CITY, "Lisbon", at=OPENED_AT), OPENED_AT)
    [first] = (await team.plans.load(PROJECT)).decisions

    briefing = await team.context.load_briefing(CONFIG)
    assert briefing.notes == ("A week away.", "No flights.")
    assert list(briefing.lines.values()) == ["Lisbon"]
    assert first.evidence_id in briefing.sources
    with_guests = replace(CONFIG, question=replace(CONFIG.question, admits_guests=True))
    assert await team.context.load_briefing(with_guests) == ProjectBriefing()


async def test_code_enforces_only_a_budget_without_a_topic(team: Team) -> None:
    await team.note("At most €500.", value=ProjectBudget(limit={"amount": 500}))
    await team.note("Hotels up to €90.", value=ProjectBudget(limit={"amount": 90}, topic="hotel"))
    assert [budget.quote for budget in await team.context.load_budgets(PROJECT)] == ["At most €500."]
    assert "Hotels up to €90." in (await team.context.load_briefing(CONFIG)).notes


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

    conversation = (await team.context.load_briefing(CONFIG)).conversation
    said = ("Porto is cheap in May.", *["Good morning!"] * 18, "Fine. Ana: I will pay.")
    assert conversation == tuple(f"Ben: {OPENED_AT.date()}: {text}" for text in said)
