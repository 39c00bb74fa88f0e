"""The LLM question parser and its checks. Every model answer here is scripted."""

from datetime import UTC, datetime

import pytest

from negotiation.config import RoomEnvironment, RoomRequest, make_parse_request
from negotiation.shared.parsing.ability import check_ability
from negotiation.shared.parsing.interface import ParseRequest
from parley.attributes import TOPICS
from parley.errors import LlmRefusal, LlmTooLarge, LlmUnavailable, LlmUnusable, RequestError
from parley.issues import IssueKind
from parley.issues.request import IssueRequest
from parley.profile.money import PriceLimit
from serving.jobs import build_parser
from tests.unit.matching import requests
from tests.unit.negotiation.scripted_parsing import Json, ScriptedModel, choice, parse


async def test_typed_values_that_no_rule_could_read_are_kept() -> None:
    roma = {"label": "Roma", "prices": [{"amount": 10, "currency": "GBP", "per": "person"}]}
    time = {"first_day": "2026-06-21", "start_time": "22:00", "end_time": "01:00"}
    answer = choice(roma, {"label": "Lotus"}, time=time) | {"unused": ["Dogs come too"], "timezone": "Europe/London"}
    parsed = await parse("Solstice in Leeds, ten till one: Roma for a tenner, or Lotus? Dogs come too.", answer)
    options = parsed.issues[0].candidates
    assert [option.end for option in options] == [datetime(2026, 6, 22, tzinfo=UTC)] * 2
    assert options[0].attributes.prices[0].amount == 10
    assert (parsed.parsed_by, parsed.unused) == ("model", ("Dogs come too",))


async def test_an_open_time_a_plan_and_limits_are_converted() -> None:
    weekend = {"type": "open_time", "name": "weekend", "last_day": "2026-06-20", "weekdays": ["SA"], "days": 2}
    answer: Json = {
        "issues": [weekend, {"type": "yes_no", "plan": {"label": "camp"}}],
        "max_hours": [{"person": "ben", "hours": 1}, {"hours": 4}],
        "budget": {"amount": 50, "quote": "Fifty tops"},
    }
    parsed = await parse("Which weekend by the 20th, and do we camp? Fifty tops. Four hours each, Ben one.", answer)
    ids = [[candidate.id for candidate in issue.candidates] for issue in parsed.issues]
    assert ids == [["2026-06-06", "2026-06-13"], ["yes", "no"]]
    assert parsed.budget
    assert (parsed.budget.limit.amount, parsed.hours) == (50, {"ana": 4, "ben": 1})


@pytest.mark.parametrize(
    "wrong",
    [
        {"label": "Burger bar"},
        {"label": "Roma", "facts": ["nut-free"]},
        {"label": "Roma", "time": {"first_day": "9999-12-31"}},
        {"label": "Roma", "time": {"first_day": "2026-06-09", "last_day": "2026-06-02"}},
        {"label": "Roma", "time": {"rrule": "Fridays"}},
        {"label": "Roma", "prices": [{"amount": -1}]},
    ],
)
async def test_an_invalid_answer_is_sent_back_once_and_then_fails(wrong: Json) -> None:
    repaired = await parse("Roma or Lotus?", choice(wrong), choice({"label": "Roma"}, {"label": "Lotus"}))
    assert [candidate.label for candidate in repaired.issues[0].candidates] == ["Roma", "Lotus"]
    with pytest.raises(LlmUnusable):
        await parse("Roma or Lotus?", choice(wrong), choice(wrong))


CLUB = RoomEnvironment(
    room="r", names={"ana": "Ana"}, asked_at=datetime(2026, 6, 1, tzinfo=UTC), description="Roma or Lotus. No dogs."
)
WHERE = RoomRequest(project="club", question="Where do we meet?", participants=("ana",))


async def test_the_projects_description_can_give_the_options_and_is_never_unused() -> None:
    model = requests.ScriptedModel(lambda _: choice({"label": "Roma"}, {"label": "Lotus"}) | {"unused": ["No dogs"]})
    parsed = await build_parser(model).parse(make_parse_request(WHERE, CLUB))
    assert [prompt["project"] for prompt in model.prompts] == [CLUB.description]
    assert [candidate.label for candidate in parsed.issues[0].candidates] == ["Roma", "Lotus"]
    assert not parsed.unused


def test_a_question_for_guests_is_read_without_the_description() -> None:
    assert not make_parse_request(WHERE.replace(admits_guests=True), CLUB).description


async def test_the_model_decides_which_written_values_are_meant() -> None:
    label = "Spa, was €80, now €40, voucher expires on 30 June"
    answer = choice({"label": label, "prices": [{"amount": 40, "currency": "EUR"}]})
    parsed = await parse("Which?", answer, given=[{"label": label}])
    assert parsed.issues[0].candidates[0].start is None
    assert not any(price.disputed for candidate in parsed.issues[0].candidates for price in candidate.attributes.prices)


async def test_given_attributes_win_and_one_option_cannot_describe_another() -> None:
    claims = [{"access": "step_free", "provided": True, "quote": "all have ramps"}]
    given = [{"label": "Roma"}, {"label": "Lotus, all have ramps", "attributes": {"access": {"step_free": False}}}]
    roma, lotus = ({"label": option["label"], "claims": claims} for option in given)
    parsed = await parse("Which?", choice(roma, lotus), choice(given[0], lotus), given=given)
    assert [candidate.attributes.access for candidate in parsed.issues[0].candidates] == [{}, {"step_free": False}]


async def test_given_options_keep_their_order_and_their_own_details() -> None:
    given = [{"label": "Roma"}, {"label": "Lotus"}]
    parsed = await parse("Which?", choice({"label": "Lotus", "categories": ["food"]}, given[0]), given=given)
    found = [(candidate.label, candidate.attributes.categories) for candidate in parsed.issues[0].candidates]
    assert found == [("Roma", ()), ("Lotus", ("food",))]


async def test_a_long_list_is_halved_when_the_answer_is_cut() -> None:
    given = [{"label": letter} for letter in "abcdefgh"]
    parsed = await parse("Which?", LlmTooLarge("cut"), choice(*given[:4]), choice(*given[4:]), given=given)
    assert ("".join(candidate.id for candidate in parsed.issues[0].candidates)) == "abcdefgh"


async def test_the_ability_check_names_what_a_model_missed() -> None:
    claim = {"access": "step_free", "provided": False, "quote": "no step-free access"}
    dinner = choice(
        {"label": "Casa Verde", "prices": [{"amount": 30}]},
        {"label": "Lotus", "prices": [{"amount": 45}], "claims": [claim]},
        time={"first_day": "2026-03-06", "start_time": "19:00", "end_time": "22:00"},
    )
    mow = {"type": "task", "task": {"label": "mow the lawn"}, "hours": 1.5}
    paint = {"type": "task", "task": {"label": "paint the fence"}, "hours": 3, "people": ["ana", "cleo"]}
    tasks: Json = {"issues": [mow, paint]}
    assert await check_ability(ScriptedModel(dinner, tasks | {"rules": {"max_tasks_each": 1}})) == []
    assert await check_ability(ScriptedModel(dinner, tasks)) == ["missed the limit of one task each"]


@pytest.mark.parametrize(
    ("label", "amounts", "nights", "status"),
    [
        ("Million Dollar Baby", [], None, None),
        ("Spa, €35 plus €15 entry", [50], None, "violated"),
        ("Hut, 4 nights for €200", [200], 4, "violated"),
        ("Hut, 5 nights for €200", [200], 5, "met"),
    ],
)
async def test_parsed_prices_against_a_limit(
    label: str, amounts: list[int], nights: int | None, status: str | None
) -> None:
    prices = [{"amount": amount, "currency": "EUR", "per": "person"} for amount in amounts]
    parsed = await parse(
        "Which?", choice({"label": label, "prices": prices, "nights": nights}), given=[{"label": label}]
    )
    limit = PriceLimit(amount=40, per="night" if nights else "person")
    assert limit.check_price(parsed.issues[0].candidates[0], 2) == status


async def test_searches_are_bounded() -> None:
    answer = choice({"label": "Roma"}, {"label": "Lotus"}) | {"searches": ["pasta " * 100] * 100}
    assert len("".join((await parse("Roma or Lotus?", answer)).searches)) < 5_000


@pytest.mark.parametrize(("answer", "topics"), [({"topics": ["food"]}, ("food",)), ({"topics": []}, ()), ({}, TOPICS)])
async def test_the_llm_says_what_a_question_is_about(answer: Json, topics: tuple[str, ...]) -> None:
    parsed = await parse("Pizza or sushi?", choice({"label": "Pizza"}, {"label": "sushi"}) | answer)
    assert parsed.topics == topics


@pytest.mark.parametrize("kind", ["choice", "subset", "day", "assignment", "yes_no"])
async def test_given_issues_are_taken_as_they_are_if_the_llm_fails(kind: IssueKind) -> None:
    options = [{"label": "Roma, €30"}, {"label": "Lotus"}] if kind in ("choice", "subset") else []
    given = IssueRequest(name="Dinner", kind=kind, options=options)
    request = ParseRequest(question="Which?", issues=(given,), participants={"ana": "Ana"}, asked_at=CLUB.asked_at)
    parsed = await build_parser(ScriptedModel(LlmUnavailable("It is down."))).parse(request)
    assert [(issue.name, issue.kind) for issue in parsed.issues] == [("Dinner", kind)]
    assert parsed.parsed_by == "rules"


async def test_a_question_that_the_provider_refuses_is_turned_away() -> None:
    with pytest.raises(RequestError, match="refuses this question"):
        await parse("Which?", LlmRefusal("No."), given=[{"label": "Roma"}, {"label": "Lotus"}])
