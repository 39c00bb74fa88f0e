"""A ballot that reads a room's conversation. The LLM's answers are scripted."""

from dataclasses import replace
from typing import Any

import pytest

from actors.rating.ballot import cast_ballot
from parley.issues.assignment import AssignmentIssue
from parley.options import Candidate
from parley.profile.conditions import Conditional
from parley.profile.decisions import OwnChoice
from parley.profile.facts import Knowledge
from parley.profile.food import Allergy
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from parley.profile.work import Capacity
from parley.rooms.ballots import Ballot
from parley.rooms.debate import Message
from parley.rooms.question import RoomQuestion
from serving.jobs import build_matcher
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


def obey(data: Any) -> object:
    return judge_all(data, "met", lambda *_: 1)


def object_to_all(data: Any) -> object:
    return judge_all(data, "violated")


async def cast(model: ScriptedModel | None, asked: RoomQuestion, *known: ProfileValue) -> Ballot:
    evaluator = replace(make_evaluator(), matcher=build_matcher(model))
    return (await cast_ballot(evaluator, make_policy(*map(make_entry, known)), asked)).ballot


async def test_a_persons_comment_is_evidence_and_their_twins_position_is_not() -> None:
    ballot = await cast(model := ScriptedModel(obey), DINNER)
    [prompt] = model.prompts
    assert prompt["evidence"] == {"1": {"said_in_this_room": "Her own words."}}
    assert prompt["debate"] == [{"from": "Ben", "kind": "comment", "text": DEBATE[2].text}]
    assert REASON not in ballot.model_dump_json()


@pytest.mark.parametrize(
    ("limit", "candidate", "status"),
    [
        (Allergy(allergen="steak"), "steak", "unknown"),
        (Conditional(subject="steak", condition="somebody drives me"), "steak", "met"),
    ],
)
async def test_a_debate_can_meet_a_condition_but_lifts_nothing_that_code_finds(
    limit: ProfileValue, candidate: str, status: str
) -> None:
    assert (await cast(ScriptedModel(obey), DINNER, limit)).index_ratings()["dinner", candidate].status == status


async def test_a_ballot_repeats_its_prompt_even_after_a_vote() -> None:
    model = ScriptedModel(obey)
    policy = make_policy(make_entry(PEANUT), make_entry(like("rice")))
    evaluator = replace(make_evaluator(), matcher=build_matcher(model))
    await cast_ballot(evaluator, policy, DINNER)
    vote = OwnChoice(subject="room/r1#dinner", question="Which?", options=[{"label": "Rice", "score": 1}], at=NOW)
    policy.profile = policy.profile.replace(decisions={"vote": vote})
    await cast_ballot(evaluator, policy, DINNER)

    first, again = model.prompts
    assert first == again


@pytest.mark.parametrize(
    ("model", "status"), [(None, "unknown"), (ScriptedModel(obey), "met"), (ScriptedModel(object_to_all), "violated")]
)
async def test_the_llm_compares_a_task_without_hours_with_a_capacity(model: ScriptedModel | None, status: str) -> None:
    owners = (Candidate(id="ana", label="Ana"),)
    task = AssignmentIssue(name="posters", subject=Candidate(id="posters", label="posters"), candidates=owners)
    ballot = await cast(model, make_proposal(task), Capacity(amount=4))
    assert ballot.index_ratings()["posters", "ana"].status == status


@pytest.mark.parametrize(("known", "status"), [({"text": "peanuts were banned"}, "met"), ({"price": 99}, "violated")])
async def test_code_reads_only_what_is_typed_in_the_persons_knowledge(known: dict[str, Any], status: str) -> None:
    fact = Knowledge(subject="rice", **known)
    ballot = await cast(ScriptedModel(obey), DINNER, fact, PEANUT, PriceLimit(amount=10))
    assert ballot.index_ratings()["dinner", "rice"].status == status
