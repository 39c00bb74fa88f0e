"""Project context in rooms. Every model answer here is scripted."""

import pytest

from negotiation.context.reader import build_context
from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.job import build_parser
from parley.errors import LlmError, LlmRefusal, LlmTooLarge, LlmUnavailable
from parley.rooms.results import Result
from parley.rooms.submissions import ContextChanged, IssuesReviewed, Reopened
from tests.fakes.room_people import OPENED_AT, RoomHarness, ScriptedTwin, make_candidates, make_config, read_record
from tests.unit.negotiation.project_context import Project
from tests.unit.negotiation.scripted_parsing import Json, ScriptedModel, choice

PEOPLE = ("ana", "ben")
TRIP = "Disneyland (£2600) or Cornwall (£1500)?"
SOLD_OUT = "Disneyland is sold out for the whole summer."
LIMIT = "Our budget is now £2000 at most."
LIKES = {"disneyland": 5, "cornwall": 3, "brittany": 4, "bali": 5, "yes": 5, "no": 0, "plane": 5, "bus": 4}


def budget(amount: int, topic: str | None = None, **limit: str) -> Json:
    return {"type": "budget", "limit": {"amount": amount, "currency": "GBP", **limit}, "topic": topic}


def rule(type: str, quote: str, **fields: object) -> Json:
    return {"context": [{"source": 1, "type": type, "quote": quote, "issues": [1], **fields}]}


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
        (budget(100, "gift"), "Disneyland", "not_applied"),
        ({"type": "exclusion", "options": ["disneyland"]}, "Cornwall", "violated"),
        ({"type": "exclusion", "options": ["Disneyland"], "last_day": "2026-08-31"}, "Disneyland?", "unknown"),
        ({"type": "shortlist", "options": ["Cornwall", "Wales"]}, "Cornwall", "violated"),
        ({"type": "shortlist", "options": ["Pizza"], "topic": "dinner"}, "Disneyland", "not_applied"),
        ({"type": "decision", "topic": "destination", "choice": "Cornwall"}, "Cornwall", "violated"),
        (SOLD_OUT, "Disneyland?", "unknown"),
        (LIMIT, "Disneyland?", "unknown"),
        ("Cornwall is rainy.", "Disneyland", "not_applied"),
    ],
)
async def test_offline_context_binds_or_is_shown(entry: str | Json, result: str, status: str) -> None:
    counted = await run(project := Project(entry, "Grandma turns ninety."), harness := open_room())
    record = read_record(await harness.events())
    assert (get_result(counted), counted.context[0].status) == (result, status)
    assert f"“{project.sources[0].quote}”" in record
    assert "Grandma" not in record


async def test_shortlist_fills_an_open_question() -> None:
    project = Project({"type": "shortlist", "options": ["Cornwall", "Snowdonia", "Brittany"]})
    result = await run(project, open_room("Which destination should we book from the shortlist?"))
    assert get_result(result) == "Brittany"


async def test_fact_changes_the_price_that_the_budget_sees() -> None:
    fact: Json = {"type": "fact", "option": "Disneyland", "attributes": {"prices": [{"amount": 900, "per": "person"}]}}
    assert get_result(await run(Project(fact, budget(1800)))) == "Disneyland"
    assert get_result(await run(Project(fact, budget(1799)))) == "Cornwall"


async def test_budget_limits_the_sum_of_issues_and_of_a_set() -> None:
    issues = [listing("place", "Bali (£900)", "Cornwall (£500)"), listing("way", "Plane (£400)", "Bus (£50)")]
    result = await run(Project(budget(1000)), open_room("Which?", issues=issues))
    assert get_result(result) == "Bali (£900) · Bus (£50)"
    assert result.context[0].label == "Bali (£900) · Plane (£400)"
    assert get_result(await run(Project(budget(450)), open_room("Which?", issues=issues))) == "all_vetoed"
    trips = listing("trips", "Bali (£500)", "Cornwall (£500)", "Brittany (£500)", kind="subset")
    result = await run(Project(budget(1000)), open_room("Which?", issues=[trips]))
    assert {member.id for member in result.members if member.status == "in"} == {"bali", "brittany"}


async def test_closed_place_is_possible_on_another_day() -> None:
    issues = [listing("place", "Bali", "Cornwall"), listing("day", "2026-06-13", "2026-06-20")]
    harness = open_room("Where and when?", issues=issues)
    result = await run(Project({"type": "exclusion", "options": ["Bali"], "last_day": "2026-06-19"}), harness)
    assert get_result(result) == "Bali · 2026-06-20"
    assert len((await harness.history()).current.options) == 3


async def test_confirmation_holds_until_the_context_changes() -> None:
    harness = open_room()
    await harness.submit(IssuesReviewed())
    assert get_result(await run(Project(LIMIT), harness)) == "Disneyland"
    await harness.submit(ContextChanged())
    assert get_result(await run(Project(LIMIT, SOLD_OUT), harness)) == "Disneyland?"


@pytest.mark.parametrize(
    ("answer", "result"),
    [
        (rule("budget", LIMIT, amount=2000, currency="GBP", met=["Disneyland"]), "Cornwall"),
        (rule("exclusion", SOLD_OUT, names=["Disneyland"], met=["Disneyland"]), "Cornwall"),
        (rule("budget", LIMIT, amount=20000), "Disneyland?"),
        (rule("exclusion", SOLD_OUT, names=["Cornwall"]), "Disneyland?"),
        (rule("requirement", "No theme parks.", violated=["Disneyland"]), "Disneyland?"),
        (LlmError("down"), "Disneyland?"),
    ],
)
async def test_llm_rules_bind_only_if_the_note_says_them(answer: Json | LlmError, result: str) -> None:
    counted = await run(Project(f"{SOLD_OUT} {LIMIT}", answers=[answer, answer]))
    assert get_result(counted) == result


@pytest.mark.parametrize(("error", "awaited"), [(LlmUnavailable("down"), "llm"), (LlmRefusal("no"), None)])
async def test_any_note_that_the_llm_could_not_read_leaves_a_doubt(error: LlmError, awaited: str | None) -> None:
    result = await run(Project("No theme parks.", answers=[error]))
    assert (get_result(result), result.waiting_for) == ("Disneyland?", awaited)


async def test_proposed_options_are_judged_once() -> None:
    note = "Wir fliegen nicht."
    harness = open_room("Which destination should we book?", mode="deliberate")
    answers = [rule("requirement", note), rule("requirement", note, violated=["bali"], met=["cornwall"])]
    assert get_result(await run(Project(note, answers=answers), harness)) == "cornwall"
    await harness.submit(Reopened())
    assert get_result(await run(Project(note, answers=[]), harness)) == "cornwall"


async def test_context_is_read_in_the_call_that_parses_the_question() -> None:
    project = Project(LIMIT, answers=[])
    config = open_room().config
    model = ScriptedModel(choice({"label": "Cornwall"}) | rule("budget", LIMIT, amount=2000))
    request = ParseRequest(question=TRIP, asked_at=OPENED_AT, context=tuple(project.sources))
    context = build_context(config.proposal, project.sources, (await build_parser(model).parse(request)).context)
    harness = RoomHarness(config.model_copy(update={"proposal": config.proposal.with_context(context)}))
    assert get_result(await run(project, harness)) == "Cornwall"


async def test_options_proposed_in_the_debate_are_bound() -> None:
    async def list_options(project: Project) -> set[str]:
        harness = open_room("Which?", issues=[listing("dinner", "Pizza", "Sushi")], mode="deliberate")
        ana = ScriptedTwin("ana", {"pizza": 5, "sushi": 1}, says="I love pizza.", adds={"dinner": "Tacos"})
        await harness.room(ana, ScriptedTwin("ben", {"pizza": 1, "sushi": 5}), project=project).run()
        return {option.label for option in (await harness.history()).current.options}

    note = "Nothing Mexican."
    answers = [rule("requirement", note, met=["Pizza", "Sushi"]), rule("requirement", note, violated=["Tacos"])]
    assert await list_options(Project()) == {"Pizza", "Sushi", "Tacos"}
    assert await list_options(Project({"type": "exclusion", "options": ["taco"]})) == {"Pizza", "Sushi"}
    assert await list_options(Project(note, answers=answers)) == {"Pizza", "Sushi"}


async def test_oversized_context_is_read_in_halves() -> None:
    answers = [LlmTooLarge("too long"), {"context": []}, rule("exclusion", SOLD_OUT, names=["Disneyland"])]
    result = await run(Project("The shed is green. " * 90, SOLD_OUT, answers=answers))
    assert (get_result(result), result.llm_failure) == ("Cornwall", None)
