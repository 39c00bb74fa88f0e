"""The LLM question parser and its checks. Every model answer here is scripted."""

from datetime import UTC, date, datetime

import pytest

from negotiation.config import RoomEnvironment, RoomRequest, make_parse_request
from negotiation.questions.ability import check_ability
from negotiation.questions.interface import ParseRequest
from negotiation.questions.job import LlmParser
from parley.attributes import TOPICS
from parley.errors import LlmRefusal, LlmUnavailable, LlmUnusable, RequestError
from parley.options import Facts
from tests.unit.negotiation.scripted_parsing import Json, ScriptedModel, choice, parse
from tests.unit.wording import Containing

NOW = datetime(2026, 6, 1, 9, tzinfo=UTC)
ROMA = {"label": "Roma"}
LOTUS = {"label": "Lotus"}


def meeting(start: str, end: str, **fields: str) -> Json:
    return {"label": "Dinner", "start": start, "end": end, **fields}


def costing(label: str, amount: float) -> Json:
    return {"label": label, "facts": {"costs": [{"label": label, "amount": amount, "per": "person"}]}}


async def test_facts_that_no_rule_could_read_are_kept() -> None:
    occasion = meeting("2026-06-21T22:00", "2026-06-22T01:00")
    answer = choice(
        costing("Roma", 10),
        LOTUS | {"remarks": ["on a boat"]},
        {"label": "neither", "opts_out": True},
        occasion=occasion,
    )
    question = "Solstice in Leeds, ten till one: Roma for a tenner, Lotus on a boat, or neither? Dogs come too."
    parsed = await parse(question, answer | {"unused": ["Dogs come too"], "timezone": "Europe/London"})
    roma, lotus, neither = parsed.options
    assert roma.facts.meetings == lotus.facts.meetings
    assert (roma.facts.meetings[0].end, roma.facts.costs[0].price.amount) == (datetime(2026, 6, 22, tzinfo=UTC), 10)
    assert (lotus.text, neither.facts) == ("Lotus\non a boat", Facts())
    assert (parsed.parsed_by, parsed.unused) == ("model", ("Dogs come too",))


async def test_who_does_what_needs_no_list_of_tasks() -> None:
    offered = {"name": "place", "options": [ROMA, LOTUS]}
    parsed = await parse("Roma or Lotus? And who does what?", {"lists": [offered, {"name": "jobs", "kind": "tasks"}]})
    assert ([listed.name for listed in parsed.lists], parsed.unused) == (["place"], ())


async def test_a_mere_day_is_a_meeting_only_if_the_question_decides_whether_it_happens() -> None:
    day = meeting("2026-06-13T00:00", "2026-06-14T00:00")
    menu = await parse("Roma or Lotus on the 13th?", choice(ROMA, LOTUS, occasion=day))
    motion = await parse("Shall we hike on the 13th?", choice({"label": "Yes"}, {"label": "No"}, occasion=day))
    assert [len(option.facts.meetings) for option in menu.options + motion.options] == [0, 0, 1, 0]
    assert motion.lists[0].is_motion


async def test_an_open_time_tasks_and_limits_are_converted() -> None:
    paint = {"label": "paint", "after": ["mow"], "facts": {"tasks": [{"label": "paint", "hours": 3}]}}
    answer: Json = {
        "period": {"start": "2026-06-01", "end": "2026-06-20"},
        "lists": [
            {"name": "weekend", "kind": "times", "open_time": {"weekdays": ["SA"], "days": 2}},
            {"name": "tasks", "kind": "tasks", "options": [{"label": "mow"}, paint]},
        ],
        "max_hours": [{"member": "Ben", "hours": 1}, {"hours": 4}],
        "optional": [{"member": "Ben", "quote": "Ben may skip"}],
        "budget": {"amount": 50, "per": "person", "quote": "Fifty tops"},
    }
    parsed = await parse("Which weekend by the 20th? Who'll mow, then paint? Fifty tops. Ben may skip.", answer)
    weekends, tasks = parsed.lists
    assert [option.facts.meetings[0].start.date() for option in weekends.options] == [
        date(2026, 6, 6),
        date(2026, 6, 13),
    ]
    assert [(task.hours, task.after) for option in tasks.options for task in option.facts.tasks] == [
        (None, ()),
        (3, ("mow",)),
    ]
    assert parsed.budget
    assert (parsed.budget.amount, parsed.hours, parsed.optional) == (50, {"ana": 4, "ben": 1}, ("ben",))


async def test_a_weekly_evening_becomes_one_series_for_each_weekday() -> None:
    open_time = {"weekdays": ["TU", "TH"], "earliest": "18:00", "latest": "22:00", "repeats": "FREQ=WEEKLY;COUNT=6"}
    parsed = await parse("Which evening?", choice(kind="times", open_time=open_time))
    assert [option.label for option in parsed.options] == ["Tuesdays, 18:00 to 22:00", "Thursdays, 18:00 to 22:00"]
    assert parsed.options[0].facts.meetings[0].repeats == "FREQ=WEEKLY;COUNT=6;BYDAY=TU"


@pytest.mark.parametrize(
    "wrong",
    [
        choice({"label": "Burger bar"}),
        choice(ROMA | {"remarks": ["nut-free"]}),
        choice(ROMA, occasion=meeting("9999-12-30T10:00", "9999-12-30T12:00")),
        choice(ROMA, occasion=meeting("2026-06-09T10:00", "2026-06-02T12:00")),
        choice(ROMA, occasion=meeting("2026-06-09T10:00", "2026-06-09T12:00", repeats="Fridays")),
        choice(costing("Roma", -1)),
        choice(ROMA | {"after": ["Paris"]}, kind="tasks"),
        {"optional": [{"member": "Ben", "quote": "Ben is optional"}]},
        {"budget": {"amount": 5, "per": "person", "quote": "five at most"}},
        {"timezone": "Mars/Base"},
    ],
)
async def test_an_invalid_answer_is_sent_back_once_and_then_fails(wrong: Json) -> None:
    repaired = await parse("Roma or Lotus?", wrong, choice(ROMA, LOTUS))
    assert [option.label for option in repaired.options] == ["Roma", "Lotus"]
    with pytest.raises(LlmUnusable):
        await parse("Roma or Lotus?", wrong, wrong)


async def test_the_projects_description_can_give_the_options_and_is_never_unused() -> None:
    request = ParseRequest(question="Where?", asked_at=NOW, description="We eat at Roma or Lotus. Dogs come too.")
    parsed = await LlmParser(ScriptedModel(choice(ROMA, LOTUS) | {"unused": ["Dogs come too"]})).parse(request)
    assert (len(parsed.options), parsed.unused) == (2, ())


@pytest.mark.parametrize(("admits_guests", "description"), [(False, "A secret club"), (True, "")])
def test_a_question_for_guests_is_read_without_the_description(*, admits_guests: bool, description: str) -> None:
    request = RoomRequest(project="club", question="Where?", participants=("ana",), admits_guests=admits_guests)
    environment = RoomEnvironment(room="r", names={"ana": "Ana"}, asked_at=NOW, description="A secret club")
    assert make_parse_request(request, environment).description == description


async def test_given_texts_and_facts_win() -> None:
    given = ["ROMA\nupstairs", {"text": "Lotus", "facts": {"costs": []}}]
    answer = choice(costing("Roma", 30), costing("Lotus", 45), occasion=meeting("2026-06-09T19:00", "2026-06-09T21:00"))
    roma, lotus = (await parse("Where?", answer, given=given)).options
    assert (roma.text, len(roma.facts.costs), lotus.facts.costs, len(lotus.facts.meetings)) == (given[0], 1, (), 1)


async def test_given_options_never_get_each_others_facts() -> None:
    roma, lotus = costing("Roma", 30), costing("Lotus", 45)
    parsed = await parse("Where?", choice(lotus, roma), choice(roma, lotus), given=["Roma", "Lotus"])
    assert [option.facts.costs[0].price.amount for option in parsed.options] == [30, 45]


async def test_the_ability_check_names_what_a_model_missed() -> None:
    failures = await check_ability(ScriptedModel(choice(costing("Casa Verde", 30), costing("Lotus", 45)), {}))
    assert Containing("its price") not in failures
    assert Containing("time of the dinner") in failures
    assert Containing("one task each") in failures


async def test_searches_are_bounded() -> None:
    parsed = await parse("Where?", {"searches": ["x" * 500] * 50})
    assert parsed.searches == ("x" * 200,) * 24


@pytest.mark.parametrize(("answer", "topics"), [({}, TOPICS), ({"topics": []}, ()), ({"topics": ["food"]}, ("food",))])
async def test_the_llm_says_what_a_question_is_about(answer: Json, topics: tuple[str, ...]) -> None:
    assert (await parse("Where?", answer)).topics == topics


async def test_only_given_lists_are_taken_as_they_are_if_the_llm_fails() -> None:
    parsed = await parse("Where?", LlmUnavailable("down"), given=["Roma, €30", "Lotus"])
    assert [option.label for option in parsed.options] == ["Roma, €30", "Lotus"]
    assert parsed.unused
    with pytest.raises(LlmUnavailable):
        await parse("Roma or Lotus?", LlmUnavailable("down"))


async def test_a_question_that_the_provider_refuses_is_turned_away() -> None:
    with pytest.raises(RequestError, match="refuses"):
        await parse("Where?", LlmRefusal("no"), given=["Roma", "Lotus"])


async def test_a_label_may_add_words_or_name_a_member_but_invents_no_option() -> None:
    parsed = await parse(
        "Who gets the piano? A dealer would buy it.", choice({"label": "Sell to the dealer"}, {"label": "Ben"})
    )
    assert [option.label for option in parsed.options] == ["Sell to the dealer", "Ben"]
    invented = choice({"label": "The school"}, {"label": "Ben"})
    with pytest.raises(LlmUnusable):
        await parse("Who gets the piano?", invented, invented)
