"""A project's budgets and briefing in its rooms."""

from unittest.mock import patch

import pytest

from negotiation.shared.reader import Reader
from negotiation.view import RoomView
from parley.attributes import Price
from parley.context import CitedBudget, ProjectBriefing, ProjectContext
from parley.options import Candidate
from parley.rooms.config import RoomConfig
from parley.rooms.context_checks import find_broken_budget
from parley.rooms.results import Result
from parley.rooms.submissions import ContextChanged, IssuesReviewed
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_candidates, make_config, read_record
from tests.unit.negotiation.scripted_parsing import Json

PEOPLE = ("ana", "ben")
TRIP = "Disneyland (£2600) or Cornwall (£1500)?"
LIKES = {"disneyland": 5, "cornwall": 3, "brittany": 4, "bali": 5, "yes": 5, "no": 0, "plane": 5, "bus": 4}


BRIEFING = ProjectBriefing(notes=("No theme parks.",), decisions={"d": "When? Decided: August"})


class Project:
    def __init__(self, *budgets: CitedBudget) -> None:
        self.budgets = budgets

    async def load_budgets(self, project: str) -> tuple[CitedBudget, ...]:
        return self.budgets

    async def load_briefing(self, config: RoomConfig) -> ProjectBriefing:
        return BRIEFING


def budget(amount: int, currency: str = "GBP") -> CitedBudget:
    return CitedBudget(source="note", quote=f"At most {amount}", limit={"amount": amount, "currency": currency})


def listing(name: str, *labels: str, **fields: object) -> Json:
    return {"name": name, "options": [{"id": x.split(" (")[0].lower(), "label": x} for x in labels], **fields}


def open_room(question: str = TRIP, **request: object) -> RoomHarness:
    return RoomHarness(make_config(PEOPLE, {"question": question, "mode": "poll", **request}))


async def run(project: Project, harness: RoomHarness | None = None) -> Result:
    twins = (
        ScriptedTwin(person, LIKES, proposes={"destination": make_candidates("bali", "cornwall")}) for person in PEOPLE
    )
    return await (harness or open_room()).room(*twins, project=project).run()


def get_result(result: Result) -> str:
    return (result.winner.label if result.winner else result.outcome) + "?" * result.provisional


@pytest.mark.parametrize(
    ("entry", "result", "status"),
    [
        (budget(2000), "Cornwall", "violated"),
        (budget(2600), "Disneyland", "met"),
        (budget(1000), "all_vetoed", "violated"),
        (budget(2000, currency="EUR"), "Disneyland?", "unknown"),
    ],
)
async def test_a_budget_binds_and_only_members_read_it(entry: CitedBudget, result: str, status: str) -> None:
    counted = await run(Project(entry), harness := open_room())
    assert (get_result(counted), counted.context[0].status) == (result, status)
    assert f"“{entry.quote}”" in read_record(await harness.events())
    guest = RoomView(await harness.events(), Reader("ana", insider=True, is_guest=True))
    assert entry.quote not in guest.build_state().model_dump_json()


async def test_budget_limits_the_sum_of_issues_and_of_a_set() -> None:
    issues = [listing("place", "Bali (£900)", "Cornwall (£500)"), listing("way", "Plane (£400)", "Bus (£50)")]
    result = await run(Project(budget(1000)), open_room("Which?", issues=issues))
    assert get_result(result) == "Bali (£900) · Bus (£50)"
    assert result.context[0].label == "Bali (£900) · Plane (£400)"
    assert get_result(await run(Project(budget(450)), open_room("Which?", issues=issues))) == "all_vetoed"
    trips = listing("trips", "Bali (£500)", "Cornwall (£500)", "Brittany (£500)", kind="subset")
    result = await run(Project(budget(1000)), open_room("Which?", issues=[trips]))
    assert {member.id for member in result.members if member.status == "in"} == {"bali", "brittany"}


async def test_an_open_room_follows_the_budget() -> None:
    harness = open_room(wait_for_people=True)
    assert get_result(await run(Project(), harness)) == "Disneyland"
    await harness.submit(ContextChanged())
    assert get_result(await run(Project(budget(2000)), harness)) == "Cornwall"
    await harness.submit(ContextChanged())
    assert get_result(await run(Project(), harness)) == "Disneyland"


async def test_confirmation_holds_until_the_context_changes() -> None:
    harness = open_room()
    await harness.submit(IssuesReviewed())
    assert get_result(await run(Project(budget(2000, "EUR")), harness)) == "Disneyland"
    await harness.submit(ContextChanged())
    assert get_result(await run(Project(budget(1900, "EUR")), harness)) == "Disneyland?"


async def test_twins_get_the_briefing_for_their_ballots_and_it_is_not_stored() -> None:
    harness = RoomHarness(open_room().config.replace(model="scripted"))
    ana = ScriptedTwin("ana", LIKES)
    with patch.object(ana, "cast_ballot", wraps=ana.cast_ballot) as cast:
        await harness.room(ana, ScriptedTwin("ben", LIKES), project=Project()).run()
    assert cast.call_args.args[0].briefing == BRIEFING
    assert "theme parks" not in str(await harness.events())


def test_only_prices_that_certainly_exceed_a_budget_break_it() -> None:
    def priced(amount: int, currency: str = "GBP") -> Candidate:
        price = Price(amount=amount, currency=currency, per="person")
        return Candidate(id="a", label="a").with_attributes(prices=[price])

    asked = open_room().config.question.with_context(ProjectContext(budgets=[budget(100)]))
    assert find_broken_budget(asked, [priced(30), priced(21)]) == "At most 100"
    assert find_broken_budget(asked, [priced(30), priced(20)]) == ""
    assert find_broken_budget(asked, [priced(30), priced(900, "EUR"), Candidate(id="b", label="b")]) == ""
    assert find_broken_budget(asked.replace(admits_guests=True), [priced(51)]) == "The project's budget"
