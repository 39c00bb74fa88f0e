"""A project's budgets and briefing in its rooms."""

from copy import replace
from itertools import chain, repeat
from unittest.mock import patch

import pytest

from negotiation.room_state.reader import Reader
from negotiation.view import RoomView
from parley.attributes import Price
from parley.context import BriefedDecision, CitedBudget, ProjectBriefing, ProjectContext
from parley.options import Expense, Facts, Option, Task, make_option
from parley.rooms.budgets import find_broken_budget
from parley.rooms.config import RoomConfig
from parley.rooms.requests import ListRequest, OptionRequest
from parley.rooms.results import Result
from parley.rooms.submissions import ContextChanged
from tests.fakes.room_people import RoomHarness, ScriptedTwin, make_config, make_list, read_record

PEOPLE = ("ana", "ben")
PRICES = {"Disneyland": 2600, "Cornwall": 1500}
LIKES = {"Disneyland": 5, "Cornwall": 3}


BRIEFING = ProjectBriefing(
    notes=("No theme parks.",), decisions=[BriefedDecision(heading="When?", lines={"d": "August"})]
)


class Project:
    def __init__(self, *budgets: CitedBudget) -> None:
        self.budgets = budgets

    async def load_budgets(self, project: str) -> tuple[CitedBudget, ...]:
        return self.budgets

    async def load_briefing(self, config: RoomConfig) -> ProjectBriefing:
        return BRIEFING


def budget(amount: int, currency: str = "GBP") -> CitedBudget:
    return CitedBudget(source="note", quote=f"At most {amount}", limit={"amount": amount, "currency": currency})


def cost(amount: int, currency: str = "GBP", per: str = "group") -> Expense:
    return Expense(label="trip", price=Price(amount=amount, currency=currency, per=per))


def open_room(**request: object) -> RoomHarness:
    options = [OptionRequest(text=label, facts=Facts(costs=[cost(amount)])) for label, amount in PRICES.items()]
    return RoomHarness(make_config(PEOPLE, {"lists": [make_list("trip", *options)], "mode": "poll", **request}))


async def run(project: Project, harness: RoomHarness) -> Result:
    return await harness.room(*(ScriptedTwin(person, LIKES) for person in PEOPLE), project=project).run()


def get_result(result: Result) -> str:
    return (result.winner.label if result.winner else result.outcome) + "?" * result.provisional


@pytest.mark.parametrize(
    ("entry", "result", "is_broken"),
    [
        (budget(2000), "Cornwall", True),
        (budget(2600), "Disneyland", False),
        (budget(1000), "none_acceptable", True),
        (budget(2000, currency="EUR"), "Disneyland?", False),
    ],
)
async def test_a_budget_binds_and_only_members_read_it(entry: CitedBudget, result: str, is_broken: bool) -> None:
    harness = open_room()
    assert get_result(await run(Project(entry), harness)) == result
    assert (entry.quote in read_record(await harness.events())) == is_broken
    guest = RoomView(await harness.events(), Reader("ana", insider=True, is_guest=True))
    assert entry.quote not in guest.build_state().model_dump_json()


async def test_an_open_room_follows_the_budget() -> None:
    harness = open_room(wait_for_people=True)
    assert get_result(await run(Project(), harness)) == "Disneyland"
    await harness.submit(ContextChanged())
    assert get_result(await run(Project(budget(2000)), harness)) == "Cornwall"
    await harness.submit(ContextChanged())
    assert get_result(await run(Project(), harness)) == "Disneyland"


async def test_twins_get_the_briefing_for_their_verdicts_and_it_is_not_stored() -> None:
    harness = RoomHarness(replace(open_room().config, model="scripted"))
    ana = ScriptedTwin("ana", LIKES)
    with patch.object(ana, "judge", wraps=ana.judge) as cast:
        await harness.room(ana, ScriptedTwin("ben", LIKES), project=Project()).run()
    assert cast.call_args.args[0].briefing == BRIEFING
    assert "theme parks" not in str(await harness.events())


def limit_dues(**spent: int) -> CitedBudget:
    return CitedBudget(
        source="note", quote="20 a month", limit=Price(amount=20, per="month"), period="month", spent=spent
    )


@pytest.mark.parametrize(
    ("spent", "amount", "ends", "is_broken"),
    [(15, 5, [], False), (15, 6, [], True), (15, 20, ["dues"], False), (25, 0, [], False)],
)
def test_a_resolution_gets_what_the_plan_leaves_of_a_budget(
    spent: int, amount: int, ends: list[str], is_broken: bool
) -> None:
    asked = open_room().config.question.with_context(ProjectContext(budgets=[limit_dues(dues=spent)], ends=["dues"]))
    resolution = make_option("Fee", Facts(costs=[cost(amount, per="month")]), ends)
    assert bool(find_broken_budget(asked, resolution)) == is_broken


async def test_a_room_does_not_close_on_a_budget_that_another_has_spent_meanwhile() -> None:
    options = [OptionRequest(text=text, facts=Facts(costs=[cost(5 * LIKES[text], per="year")])) for text in LIKES]
    harness = RoomHarness(make_config(PEOPLE, {"lists": [make_list("club", *options)], "mode": "poll"}))
    budget = replace(limit_dues(), limit=Price(amount=30, per="year"), period="year")
    project = Project(replace(budget, spent={"dues": 10}))
    with patch.object(project, "load_budgets", side_effect=chain([(budget,)], repeat(project.budgets))):
        assert get_result(await run(project, harness)) == "Cornwall"


def test_only_prices_that_certainly_exceed_a_budget_break_it() -> None:
    def price(*amounts: int, euros: int = 0) -> Option:
        costs = [*(cost(amount, per="person") for amount in amounts), cost(euros, "EUR")]
        return make_option("a", Facts(costs=costs))

    asked = open_room().config.question.with_context(ProjectContext(budgets=[budget(100)]))
    assert find_broken_budget(asked, price(30, 21)) == "At most 100"
    assert find_broken_budget(asked, price(30, 20)) == ""
    assert find_broken_budget(asked, price(30, euros=900)) == ""
    assert find_broken_budget(replace(asked, admits_guests=True), price(51)) == "The project's budget"


async def test_the_best_few_keep_to_a_budget_together() -> None:
    prices = {"Disneyland": 60, "Cornwall": 60, "Kent": 30}
    options = [OptionRequest(text=label, facts=Facts(costs=[cost(amount)])) for label, amount in prices.items()]
    listed = ListRequest(name="trips", options=options, picks=2)
    result = await run(Project(budget(100)), RoomHarness(make_config(PEOPLE, {"lists": [listed], "mode": "poll"})))
    assert [option.label for option in result.adopted] == ["Disneyland", "Kent"]


@pytest.mark.parametrize(("boat", "adopted"), [(40, ["Disneyland", "Boat"]), (41, ["Disneyland"])])
async def test_the_winners_of_all_lists_keep_to_a_budget_together(boat: int, adopted: list[str]) -> None:
    trip = make_list("trip", OptionRequest(text="Disneyland", facts=Facts(costs=[cost(60)])))
    outing = make_list("outing", OptionRequest(text="Boat", facts=Facts(costs=[cost(boat)])))
    harness = RoomHarness(make_config(PEOPLE, {"lists": [trip, outing], "mode": "poll"}))
    twins = [ScriptedTwin(person, {**LIKES, "Boat": 5}) for person in PEOPLE]
    result = await harness.room(*twins, project=Project(budget(100))).run()

    assert [option.label for option in result.adopted] == adopted
    assert ("At most 100" in read_record(await harness.events())) == ("Boat" not in adopted)


async def test_tasks_are_not_shared_out_beyond_a_budget() -> None:
    paint = OptionRequest(text="Paint", facts=Facts(tasks=[Task(label="Paint", hours=1)], costs=[cost(101)]))
    listed = ListRequest(name="tasks", kind="tasks", options=[paint])
    harness = RoomHarness(make_config(PEOPLE, {"lists": [listed], "mode": "poll"}))
    assert get_result(await run(Project(budget(100)), harness)) == "none_acceptable"
    assert "budget" in read_record(await harness.events())


@pytest.mark.parametrize(("euros", "outcome"), [(900, "Disneyland?"), (0, "Disneyland")])
async def test_a_cost_in_another_currency_makes_a_result_provisional(euros: int, outcome: str) -> None:
    option = OptionRequest(text="Disneyland", facts=Facts(costs=[cost(euros, "EUR")]))
    listed = make_list("trip", option, OptionRequest(text="Cornwall"))
    harness = RoomHarness(make_config(PEOPLE, {"lists": [listed], "mode": "poll"}))
    assert get_result(await run(Project(budget(100)), harness)) == outcome
    assert ("another currency" in read_record(await harness.events())) == bool(euros)


@pytest.mark.parametrize(("amounts", "is_broken"), [((30, 30), False), ((30, 31), True)])
def test_a_budget_per_person_holds_for_each_who_pays(amounts: tuple[int, int], is_broken: bool) -> None:
    limit = replace(budget(50), limit=Price(amount=50, per="person"), period="total")
    own = [replace(cost(amount, per="person"), people=[uid]) for uid, amount in zip(PEOPLE, amounts, strict=True)]
    asked = open_room().config.question.with_context(ProjectContext(budgets=[limit]))
    assert bool(find_broken_budget(asked, make_option("a", Facts(costs=[cost(20, per="person"), *own])))) == is_broken
