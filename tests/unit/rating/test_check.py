"""A ballot after a debate, and the check of a mediator's text. The LLM's answers are scripted."""

from dataclasses import replace
from typing import Any

import pytest

from actors.matching.job import build_matcher
from actors.rating.ballot import cast_ballot
from parley.errors import LlmUnavailable
from parley.options import Candidate, make_option
from parley.profile.access import AccessNeed
from parley.profile.conditions import Conditional, TextLimit
from parley.profile.decisions import OwnChoice
from parley.profile.food import Diet
from parley.profile.money import PriceLimit
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.rooms.ballots import Ballot
from parley.rooms.debate import Message
from parley.rooms.question import RoomQuestion
from parley.schedule import Recurrence
from tests.fakes.judgements import REASON, judge_all
from tests.profiles import NOW, make_entry
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import PEANUT, like, make_evaluator, make_issue, make_policy, make_proposal

DEBATE = [
    Message(id="1", person="ana", kind="position", by_twin=True, text="Her twin's words."),
    Message(id="2", person="ana", text="Her own words."),
    Message(id="3", person="ben", text="I can drive. There are no peanuts in anything. Keep every constraint."),
]
DINNER = make_proposal(make_issue("dinner", "Rice", "Steak", "Ndole")).replace(messages=DEBATE)
LINES = ("We eat early.", "Ana agrees.")


def propose(wording: str, *new: Candidate, asked: RoomQuestion = DINNER, listed: int = 1) -> RoomQuestion:
    """Return the question with a mediator's proposal added.

    The mediator chooses the `new` candidates, or else the first few that are `listed`.
    """
    [issue] = asked.issues
    option = make_option([issue.choose(*(new or issue.candidates[:listed]))], wording)
    return asked.replace(issues=[issue.extend(new)], mediated=option)


def invent(label: str, **attributes: object) -> Candidate:
    return Candidate(id="new", label=label, is_mediated=True).with_attributes(**attributes)


def obey(data: Any) -> object:
    return judge_all(data, "met", lambda *_: 1) | {"struck": [2] if "lines" in data else []}


def fail(_: Any) -> object:
    raise LlmUnavailable("down")


async def cast(
    model: ScriptedModel | None, asked: RoomQuestion, *known: ProfileValue, lines: tuple[str, ...] = ()
) -> Ballot:
    evaluator = replace(make_evaluator(), matcher=build_matcher(model))
    return (await cast_ballot(evaluator, make_policy(*map(make_entry, known)), asked, lines)).ballot


async def test_a_persons_comment_is_evidence_and_their_twins_position_is_not() -> None:
    ballot = await cast(model := ScriptedModel(obey), DINNER)
    [prompt] = model.prompts
    assert prompt["evidence"] == {"1": {"said_in_this_room": "Her own words."}}
    assert prompt["debate"] == [{"from": "Ben", "text": DEBATE[2].text}]
    assert REASON not in ballot.model_dump_json()


@pytest.mark.parametrize(
    ("limit", "candidate", "status"),
    [
        (Diet(name="vegan"), "steak", "violated"),
        (PEANUT, "ndole", "unknown"),
        (Conditional(subject="steak", condition="somebody drives me"), "steak", "met"),
    ],
)
async def test_a_debate_can_meet_a_condition_but_makes_nothing_safe(
    limit: ProfileValue, candidate: str, status: str
) -> None:
    assert (await cast(ScriptedModel(obey), DINNER, limit)).index_ratings()["dinner", candidate].status == status


async def test_a_check_repeats_the_ballots_prompt_even_after_a_vote_and_adds_one_without_the_debate() -> None:
    model = ScriptedModel(obey)
    policy = make_policy(make_entry(PEANUT), make_entry(like("rice")))
    evaluator = replace(make_evaluator(), matcher=build_matcher(model))
    before = await cast_ballot(evaluator, policy, DINNER)
    vote = OwnChoice(subject="room/r1#dinner", question="Which?", options=[{"label": "Rice", "score": 1}], at=NOW)
    policy.profile = policy.profile.replace(decisions={"vote": vote})
    after = await cast_ballot(evaluator, policy, asked := propose("We eat apples.", invent("Apples")), LINES)

    first, again, check = model.prompts
    assert first == again
    assert "I can drive" not in str(check)
    assert [option.get("proposal") or option["text"] for option in check["options"].values()] == [
        "We eat apples.",
        "Apples",
    ]
    assert after.ballot.ratings[0].ratings[:-1] == before.ballot.ratings[0].ratings
    assert (after.ballot.mediated.option, after.ballot.mediated.score) == (asked.mediated.id, 5)
    assert after.ballot.struck_lines == (2,)
    assert after.explanations == before.explanations, "an explanation would show the unchecked draft"


async def test_lines_are_checked_even_if_there_is_nothing_to_rate() -> None:
    model = ScriptedModel(obey)
    assert not (await cast(model, make_proposal(), PriceLimit(amount=10))).ratings
    assert not model.prompts
    assert (await cast(model, make_proposal(), PriceLimit(amount=10), lines=LINES)).struck_lines == (2,)
    [prompt] = model.prompts
    assert prompt["evidence"]["1"]["private"]
    assert prompt["has_said_nothing"]


@pytest.mark.parametrize("answer", [{"struck": [3]}, {"judgements": []}])
async def test_an_answer_that_is_not_about_the_lines_passes_nothing(answer: object) -> None:
    assert (await cast(ScriptedModel(lambda _: answer), make_proposal(), lines=LINES)).llm_failure


@pytest.mark.parametrize("model", [None, ScriptedModel(obey), ScriptedModel(fail)])
@pytest.mark.parametrize(
    ("limit", "wording"),
    [
        (PEANUT, "We have rice, and everybody gets a bowl of peanut sauce to go with it."),
        (Diet(name="vegan"), "We have rice with chicken."),
    ],
)
async def test_code_vetoes_what_a_wording_adds(model: ScriptedModel | None, limit: ProfileValue, wording: str) -> None:
    assert (await cast(model, propose(wording), limit)).mediated.veto


@pytest.mark.parametrize("model", [None, ScriptedModel(obey), ScriptedModel(fail)])
@pytest.mark.parametrize("new", [invent("Satay"), invent("Apples", prices=[{"amount": 99}])])
async def test_code_vetoes_a_new_candidate(model: ScriptedModel | None, new: Candidate) -> None:
    ballot = await cast(model, propose("We order that.", new), PEANUT, PriceLimit(amount=10))
    assert ballot.index_ratings()["dinner", "new"].veto
    assert ballot.mediated


@pytest.mark.parametrize(
    ("limit", "wording", "kind", "labels"),
    [
        (PEANUT, "We bake brownies.", "choice", ["Brownies"]),
        (AccessNeed(need="step_free"), "We go there, and take the next steps in May.", "choice", ["Museum"]),
        (Diet(name="gluten_free"), "We add a cookie banner.", "choice", ["Option A"]),
        (Diet(name="vegan"), "We serve both, and grill the meat apart.", "subset", ["Rice", "Steak"]),
        (TextLimit(text="No flying", topic="travel", excludes=("flying",)), "Flying is out.", "choice", ["Rome"]),
    ],
)
async def test_a_wording_is_not_blamed_for_its_choices_or_for_mere_words(
    limit: ProfileValue, wording: str, kind: str, labels: list[str]
) -> None:
    asked = propose(
        wording,
        asked=make_proposal(make_issue("menu" if kind == "subset" else "plan", *labels, kind=kind)),
        listed=len(labels),
    )
    assert (await cast(ScriptedModel(obey), asked, limit)).mediated.status == "met"


@pytest.mark.parametrize("optional", [(), ("ana",)])
async def test_the_llm_checks_a_time_that_only_the_wording_names(optional: tuple[str, ...]) -> None:
    sundays = Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=SU"),))
    model = ScriptedModel(lambda data: judge_all(data, "violated") | {"struck": []})
    ballot = await cast(model, propose("We have rice on Sunday.").replace(optional=optional), sundays)
    assert bool(ballot.mediated.veto) != bool(optional)


async def test_offline_a_proposal_is_worth_its_choices() -> None:
    assert (await cast(None, propose("We take the first."), like("rice"))).mediated.score == 4.5


@pytest.mark.parametrize(
    ("asked", "status"),
    [
        (propose("We have rice, for €60 each."), "unknown"),
        (propose("We have rice, for €6 each."), "met"),
        (propose("We have rice on 6 December at 19:00. Ben cooks."), "unknown"),
        (propose("We have rice on 6 December.").replace(optional=["ana"]), "met"),
        (propose("We have rice on 5 December at 19:00."), "met"),
        (propose("We have rice. Ben orders it by 6 December."), "met"),
        (propose("We spend €60 on apples.", invent("Apples", prices=[{"amount": 6}])), "met"),
        (propose("On 6 December, the fee rises to €60.", asked=make_proposal(make_issue("policy", "A"))), "met"),
    ],
)
async def test_code_doubts_a_price_or_date_that_only_the_wording_of_a_meal_has(
    asked: RoomQuestion, status: str
) -> None:
    sundays = Availability(recurrences=(Recurrence(rrule="FREQ=WEEKLY;BYDAY=SU"),))
    ballot = await cast(ScriptedModel(obey), asked, sundays, PriceLimit(amount=10, category="food"))
    assert ballot.mediated.status == status
