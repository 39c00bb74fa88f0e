"""A question alone becomes issues: by the tagger, and as a model's draft that code has checked."""

import json
from datetime import datetime
from typing import Any, cast
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest

from negotiation.framing.asks import Ask, ListItem
from negotiation.framing.issues import read_issues, with_their_facts
from negotiation.framing.model_draft import QuestionDraft, checked, drafted_issues
from negotiation.framing.times import Setting, spans_of
from parley.ballots import Candidate
from parley.errors import LlmError, RequestError
from scenarios.benchmarks.questions.scoring import QUESTIONS, Case, faults, read_cases
from tests.fakes.room_people import charter_for

CASES = [case for name in ("open", "mended") for case in read_cases(QUESTIONS / f"{name}.yaml")]
WORKSHOP = CASES[0]


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES, ids=lambda case: case.text[:40])
def test_a_question_is_read_whole(case: Case) -> None:
    assert faults(case, read_issues(case.asked)) == set()


@pytest.mark.parametrize(
    ("right", "wrong", "aspect"), [("€40", "€45", "prices"), ("12 M", "19 M", "times"), ("outdoors, ", "", "options")]
)
def test_the_benchmark_sees_one_wrong_detail(right: str, wrong: str, aspect: str) -> None:
    other = WORKSHOP.model_copy(update={"text": WORKSHOP.text.replace(right, wrong)})
    assert faults(WORKSHOP, read_issues(other.asked)) == {aspect}


def test_a_question_that_would_take_seconds_to_read_is_refused() -> None:
    with pytest.raises(RequestError, match="too much"):
        read_issues(WORKSHOP.asked.model_copy(update={"question": "a or b, and " * 160}))


def draft(**option: Any) -> str:
    return json.dumps({"issues": [{"name": "it", "asks": "one", "options": [option]}]})


@pytest.mark.parametrize(
    ("option", "complaint"),
    [
        ({"label": "Skydiving"}, "does not stand"),
        ({"label": "Pottery", "facts": ["€4"]}, "does not stand"),
        ({"label": "Pottery", "facts": ["$40"]}, "does not stand"),
        ({"label": "Tuesday 3", "start": "2026-02-30"}, "out of range"),
        ({"label": "Thursday 12 March", "start": "2026-03-19"}, "does not begin"),
        ({"label": "Thursday 12 March", "start": "2026-02-12"}, "does not begin"),
        ({"label": "Tuesday 3", "start": "2026-03-03T19:00", "end": "2026-03-03T18:00"}, "must end after"),
    ],
)
def test_a_draft_may_only_point_at_what_the_question_says(option: dict[str, Any], complaint: str) -> None:
    with pytest.raises(ValueError, match=complaint):
        checked(QuestionDraft.model_validate_json(draft(**option)), WORKSHOP.asked)


class Scripted:
    def __init__(self, *answers: str) -> None:
        self.answers = list(answers)

    async def complete(self, *_: object, **__: object) -> str:
        if not self.answers:
            raise LlmError("the endpoint is away")
        return self.answers.pop(0)


async def test_a_wrong_draft_is_sent_back_once_and_then_left_to_the_rules() -> None:
    wrong, right = draft(label="Skydiving"), draft(label="Climbing", facts=["outdoors", "from €55"])
    (mended,) = await drafted_issues(WORKSHOP.asked, cast(Any, Scripted(wrong, right)))
    assert mended.candidates[0].described == "Climbing, outdoors, from €55"
    for model in (Scripted(wrong, wrong, right), Scripted()):
        assert await drafted_issues(WORKSHOP.asked, cast(Any, model)) == ()


def test_hours_are_those_of_the_zone_that_the_question_names() -> None:
    question = "When do we ring, New York time: 6 June at 14:00 or 7 June at 9:00?"
    (call,) = charter_for(["ana", "ben"], {"question": question}).proposal.issues
    assert str(call.candidates[0].start) == "2026-06-06 14:00:00-04:00"


def test_who_has_how_many_hours_is_read_as_a_limit_and_not_as_options() -> None:
    question = "Who does what: posters (3 h), till (2 h)? Nobody does over 4 hours. Ana has 2 hours, Ben has one hour."
    proposal = charter_for(["ana", "ben", "cara"], {"question": question}).proposal
    assert ([each.hours for each in proposal.issues], proposal.hours) == ([3, 2], {"ana": 2, "ben": 1, "cara": 4})


def test_options_that_are_given_by_name_get_what_the_question_says_about_them() -> None:
    question = "Where do we eat? The Anchor has no lift and costs €24. Green Room is vegan, €52."
    issues = [{"name": "place", "options": [{"label": each} for each in ("Green Room", "The Anchor", "At home")]}]
    (place,) = charter_for(["ana", "ben"], {"question": question, "issues": issues}).proposal.issues
    assert [each.facts for each in place.candidates] == [("vegan", "€52"), ("has no lift and costs €24",), ()]


@pytest.mark.parametrize(
    ("jotted", "meant"),
    [
        ("Mo 14-16", "02-16 14:00 16:00"),
        ("morgen früh um halb sieben", "02-11 06:30 07:30"),
        ("heute Abend um acht", "02-10 20:00 22:00"),
        ("tmrw 10am to noon", "02-11 10:00 12:00"),
        ("19/02 19h", "02-19 19:00 21:00"),
        ("the 5th at half past four", "03-05 16:30 17:30"),
        ("Wed 25 Feb 4-5pm", "02-25 16:00 17:00"),
        ("5 March 10-12", "03-05 10:00 12:00"),
        ("the weekend of 14 March", "03-14 00:00 00:00"),
        ("Friday 2-4", "02-13 14:00 16:00"),
        ("Sat 10 to 2", "02-14 10:00 14:00"),
        ("March 7-8", "03-07 00:00 00:00"),
    ],
)
def test_a_time_is_read_as_people_jot_it(jotted: str, meant: str) -> None:
    [when] = spans_of([ListItem(jotted)], Setting("", WORKSHOP.asked.today, "UTC"))
    assert when is not None and f"{when.start:%m-%d %H:%M} {when.end:%H:%M}" == meant


@pytest.mark.parametrize(("zone", "taken"), [("Asia/Tokyo", "Asia/Tokyo"), ("../nowhere", WORKSHOP.asked.timezone)])
def test_hours_are_those_of_the_place_that_a_model_knows(zone: str, taken: str) -> None:
    told = QuestionDraft.model_validate_json(draft(label="Pottery", start="2026-03-03T19:00"))
    [issue] = checked(told.model_copy(update={"timezone": zone}), WORKSHOP.asked)
    assert issue.candidates[0].start == datetime(2026, 3, 3, 19, tzinfo=ZoneInfo(taken))


def test_a_draft_shares_its_currency_and_loses_what_the_planner_rules_out() -> None:
    question = "Tapas for €30, ramen for 18 or steak for 45? Anything but steak."
    options = [{"label": a, "facts": [b]} for a, b in (("Tapas", "€30"), ("ramen", "18"), ("steak", "45"))]
    told = QuestionDraft.model_validate({"issues": [{"name": "food", "asks": "one", "options": options}]})
    [issue] = checked(told, WORKSHOP.asked.model_copy(update={"question": question}))
    assert [each.described for each in issue.candidates] == ["Tapas, €30", "ramen, €18"]


@pytest.mark.parametrize("asks", ["task", "whether", "time", "one"])
def test_a_drafted_issue_needs_no_options(asks: str) -> None:
    told = QuestionDraft.model_validate({"issues": [{"name": "mow the lawn", "asks": asks}]})
    assert [each.name for each in checked(told, WORKSHOP.asked)] == ["mow the lawn"]


@pytest.mark.parametrize(("second", "timed"), [("2026-03-03", False), ("2026-03-04", True)])
def test_a_time_that_all_drafted_options_share_is_not_voted_on(second: str, timed: bool) -> None:
    options = [{"label": "Pottery", "start": "2026-03-03"}, {"label": "Climbing", "start": second}]
    told = QuestionDraft.model_validate({"issues": [{"name": "it", "asks": "one", "options": options}]})
    [issue] = checked(told, WORKSHOP.asked)
    assert [each.start is not None for each in issue.candidates] == [timed, timed]


def test_an_option_is_not_taken_for_a_fact_of_the_one_before_it(monkeypatch: pytest.MonkeyPatch) -> None:
    misread = Ask("cake", "one", "", None, [ListItem("walnut loaf", ("warm cheese scones without nuts", "€4"))])
    monkeypatch.setattr("negotiation.framing.issues.Outline", Mock(return_value=Mock(asks=[misread])))
    asked = WORKSHOP.asked.model_copy(update={"question": "Cake: walnut loaf, €4, warm cheese scones without nuts?"})
    loaf, _ = with_their_facts(
        [Candidate(id=each, label=each) for each in ("walnut loaf", "warm cheese scones")], asked
    )
    assert loaf.facts == ("€4",)
