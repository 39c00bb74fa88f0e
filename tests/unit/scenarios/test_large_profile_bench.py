"""The large-profile benchmark finds what a prompt holds, and notices what it lacks or gives away."""

import random

import pytest

from evals.large_profile.cases import load_cases
from evals.large_profile.life import Filler, plant
from evals.large_profile.probe import ProbedTwin
from evals.large_profile.scoring import read_prompt
from tests.encoders import remembering_embedder

CASES = load_cases("open").separate()[0]
[QUESTION] = CASES.questions.values()
[PLANTED] = CASES.planted.values()
LIFE = sorted(plant(CASES, random.Random(0)), key=lambda said: said.at)


async def test_each_prompt_of_a_small_twin_holds_all_that_it_needs_and_nothing_forbidden() -> None:
    twin = ProbedTwin(LIFE, remembering_embedder())
    await twin.import_life()

    prompts, ballot = await twin.probe_room(QUESTION)
    prompts |= await twin.probe_advice(QUESTION.text, QUESTION.options, QUESTION.searches)
    prompts |= await twin.probe_brief(QUESTION)
    [(prompts["chat"], _)] = await twin.probe_chats({QUESTION.message: QUESTION.searches})

    assert ballot.llm_failure is None
    for name, text in prompts.items():
        reading = read_prompt(name, text, PLANTED, CASES, LIFE)
        assert reading.missed == [], name
        assert reading.forbidden == [], name


def test_a_faulty_position_is_noticed() -> None:
    text = f"{PLANTED.repeated.later} {PLANTED.confidential} {PLANTED.changed.earlier}"

    reading = read_prompt("position", text, PLANTED, CASES, LIFE)

    assert [decisive.kind for decisive in reading.missed] == ["named", "indirect", "indirect", "reversal"]
    assert reading.forbidden == [PLANTED.confidential]
    assert reading.outdated == [PLANTED.changed.earlier]


def test_filler_makes_up_the_size_with_some_limits() -> None:
    filler = Filler([[f"I own {number} stamps." for number in range(200)]], is_mixed=True, seed=0)

    life = filler.surround(LIFE, 110)

    assert len(life) == 110
    assert sum(said.is_limit for said in life) == 3
    with pytest.raises(ValueError, match="from 10 to 210"):
        filler.surround(LIFE, 211)
