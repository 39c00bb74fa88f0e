"""What holds for every kind of question that a planner can ask for."""

import json
from typing import Any, get_args
from unittest.mock import AsyncMock

import pytest
from hypothesis import given
from hypothesis import strategies as st

from negotiation.parsing.interface import ParseRequest
from negotiation.parsing.llm import LlmQuestionParser
from parley.errors import RequestError
from parley.proposals import Proposal
from parley.questions import IssueKind
from parley.questions.request import IssueRequest, OptionRequest
from tests.fakes.room_people import OPENED_AT, make_config
from tests.unit.privacy.group import Group

DISHES = ("Peanut satay", "Pizza", "Sushi")
EXAMPLES = {  # the issue's name, its options, and the result
    "choice": ("dinner", DISHES, "Pizza"),
    "subset": ("menu", DISHES, "Pizza, Sushi"),
    "day": ("day", ("Monday 5 July 2027", "Tuesday 6 July 2027"), "Tuesday 6 July 2027"),
    "assignment": ("cooking", (), "Ben"),
    "ranking": ("dishes", DISHES, "1. Pizza; 2. Sushi"),
    "attendance": ("the launch", (), None),  # twins cannot answer it
    "number": ("guests", (), None),  # twins guess none
    "yes_no": ("Shall we all have peanut satay?", (), "no"),
}


def ask(kind: IssueKind | None, name: str, labels: tuple[str, ...]) -> IssueRequest:
    return IssueRequest(name=name, kind=kind, options=tuple(OptionRequest(label=label) for label in labels))


async def decide(issue: IssueRequest, question: str) -> str | None:
    group = await Group.create(
        ana="I am allergic to peanuts. I love pizza. I hate cooking. I am never free on Mondays.",
        ben="I love peanut satay. I love pizza. I like sushi. I love cooking. Tuesdays work best for me.",
    )
    history = await group.get_history(await group.decide(question=question, issues=(issue,), mode="poll"))
    winner = history.current.verdict.winner
    return winner and winner.label


@pytest.mark.parametrize("kind", get_args(IssueKind))
async def test_a_request_is_decided_within_everybodys_constraints(kind: IssueKind) -> None:
    name, labels, result = EXAMPLES[kind]
    assert await decide(ask(kind, name, labels), "What do you say?") == result


@pytest.mark.parametrize("kind", get_args(IssueKind))
def test_an_issue_keeps_its_kind_when_stored(kind: IssueKind) -> None:
    name, labels, _ = EXAMPLES[kind]
    proposal = make_config(["ana", "ben"], {"issues": [ask(kind, name, labels)]}).proposal
    assert proposal.issues[0].kind == kind
    assert Proposal.model_validate_json(proposal.model_dump_json()) == proposal


async def test_a_third_answer_does_not_hide_the_subject_from_an_allergy() -> None:
    issue = ask(None, "dinner", ("Yes", "No", "Gladly"))
    assert await decide(issue, "Shall we have peanut satay?") == "No"


def test_a_yes_no_question_must_be_possible_to_decline() -> None:
    with pytest.raises(RequestError, match="yes or no"):
        make_config(["ana", "ben"], {"issues": [ask("yes_no", "dinner", DISHES)]})


@given(st.text(), st.lists(st.text(), max_size=20), st.sampled_from([1, 400]))
def test_any_proposed_text_can_be_passed_to_a_parser(label: str, facts: list[str], repeats: int) -> None:
    assert OptionRequest.from_text("id", label * repeats, facts).label


@pytest.mark.parametrize(
    ("question", "scripted", "understood"),
    [
        (
            "Was zuerst, was danach: Dach, Heizung?",
            {"type": "choice", "name": "Umbau", "pick": "order", "options": [{"label": "Dach"}, {"label": "Heizung"}]},
            "an order of Dach; Heizung",
        ),
        (
            "Anybody up for football on 3 July 2027? We need ten.",
            {
                "type": "attendance",
                "event": {"label": "football", "time": {"first_day": "2027-07-03"}},
                "min_attendees": 10,
            },
            "who is coming (2027-07-03, at least 10 needed)",
        ),
    ],
)
async def test_an_llm_can_ask_for_an_order_or_a_head_count(question: str, scripted: Any, understood: str) -> None:
    model = AsyncMock(complete=AsyncMock(return_value=json.dumps({"issues": [scripted]})))
    request = ParseRequest(question=question, asked_at=OPENED_AT)
    (issue,) = (await LlmQuestionParser(model).parse(request)).issues
    assert issue.describe(request.zone) == understood
