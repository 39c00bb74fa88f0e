"""What holds for every kind of question that a planner can ask for."""

from typing import get_args

import pytest
from hypothesis import given
from hypothesis import strategies as st

from negotiation.shared.parsing.interface import ParseRequest
from offline.questions.parser import parse_question
from parley.errors import RequestError
from parley.issues import IssueKind
from parley.issues.request import IssueRequest, OptionRequest
from parley.rooms.question import RoomQuestion
from tests.fakes.room_people import OPENED_AT, make_config
from tests.unit.privacy.group import Group

DISHES = ("Peanut satay", "Pizza", "Sushi")
EXAMPLES = {  # the issue's name, its options, and the result
    "choice": ("dinner", DISHES, "Pizza"),
    "subset": ("menu", DISHES, "Pizza, Sushi"),
    "day": ("day", ("Monday 5 July 2027", "Tuesday 6 July 2027"), "Tuesday 6 July 2027"),
    "assignment": ("cooking", (), "Ben"),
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
    winner = history.current.result.winner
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
    assert RoomQuestion.model_validate_json(proposal.model_dump_json()) == proposal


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
    ("question", "understood"),
    [
        ("Rank these: search, chat, billing", "one of search; chat; billing"),
        ("Rank these features: search, chat, billing", "one of search; chat; billing"),
        ("Pick the top three: search, chat, photos, billing", "3 of search; chat; photos; billing"),
        ("What are the top 2 features: search, chat, billing?", "2 of search; chat; billing"),
        ("Who is coming on 2 July 2027?", "one of yes; no (2027-07-02)"),
        ("How much should we spend: €20, €50 or €100?", "one of €20; €50; €100"),
    ],
)
def test_an_order_the_best_few_an_invitation_and_an_amount_are_understood(question: str, understood: str) -> None:
    request = ParseRequest(question=question, asked_at=OPENED_AT, participants={"ana": "Ana", "ben": "Ben"})
    parsed = parse_question(request)
    assert ([issue.describe(request.zone) for issue in parsed.issues], parsed.unused) == ([understood], ())


@pytest.mark.parametrize(
    ("question", "understood"),
    [
        ("What should we bring: salad, bread or cake?", "one of salad; bread; cake"),
        ("Which drinks: beer, wine or juice?", "one of beer; wine; juice"),
        ("Beer or wine. What do we order?", "one of Beer; wine"),
        ("Which drinks: beer, wine and juice?", "some of beer; wine; juice"),
        ("Which snacks: crisps; nuts or olives; cake?", "some of crisps; nuts or olives; cake"),
        ("Which two games: chess, go or poker?", "2 of chess; go; poker"),
    ],
)
def test_options_joined_by_or_are_a_single_choice(question: str, understood: str) -> None:
    request = ParseRequest(question=question, asked_at=OPENED_AT)
    assert [issue.describe(request.zone) for issue in parse_question(request).issues] == [understood]


async def test_a_choice_has_a_total_for_every_option() -> None:
    group = await Group.create(ana="", ben="")
    room = await group.decide(question="Rank these: search, chat, billing", issues=(), wait_for_people=True)
    for person in ("ana", "ben"):
        scores = {"chat": 5, "billing": 4, "search": 3}
        await group.submit(room, (await group.get_paper(room)).parse_vote(person, None, scores))
    state = await group.read(room, "ana")
    labels = {option.id: option.label for option in state.options}
    assert {labels[total.option]: total.mean_score for total in state.totals} == scores


async def test_the_grid_shows_who_is_coming() -> None:
    group = await Group.create(ana="", ben="", cem="")
    room = await group.decide(question="Who is coming on Friday?", issues=(), wait_for_people=True)
    for person, score in {"ana": 5, "ben": 0, "cem": 5}.items():
        result = await group.submit(room, (await group.get_paper(room)).parse_vote(person, None, {"yes": score}))
    row = (await group.read(room, "ana")).grid.rows[0]
    assert {person: cell.answer for person, cell in row.votes.items()} == {"ana": "yes", "ben": "no", "cem": "yes"}
    assert result.winner.label == "yes"


async def test_people_are_asked_for_amounts_that_the_question_does_not_list() -> None:
    group = await Group.create(ana="", ben="")
    room = await group.decide(question="How much should we spend?", issues=(), wait_for_people=True)
    [question] = (await group.get_history(room)).list_open_questions("ana")
    result = await group.submit(room, (await group.get_paper(room)).parse_answer(question, "€40"))
    assert result.winner.label == "€40"
