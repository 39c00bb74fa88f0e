"""A "no" to what may break one of the voter's limits is their veto. The twins here are scripted."""

import pytest

from parley.rooms.results import Result
from parley.rooms.submissions import ProfileChanged
from tests.fakes.room_people import RoomHarness, ScriptedTwin, issue, make_config

FANS = [ScriptedTwin(name, {"falafel": 5, "rice": 2, "yes": 5, "no": 0}) for name in ("ben", "cem", "dan")]
UNSURE = ScriptedTwin("ana", unchecked=frozenset({"falafel", "yes"}))
SURE = ScriptedTwin("ana")
DISH = issue("dish", "falafel", "rice")


async def open_room(ana: ScriptedTwin = UNSURE, **terms: object) -> RoomHarness:
    harness = RoomHarness(make_config(["ana", "ben", "cem", "dan"], {"issues": [DISH], **terms}))
    await harness.room(ana, *FANS).run()
    return harness


async def vote(harness: RoomHarness, ana: ScriptedTwin = UNSURE, **scores: float) -> Result:
    await harness.submit(harness.paper.parse_vote("ana", None, scores))
    return await harness.room(ana, *FANS).run()


def name_winner(result: Result) -> str | None:
    return result.winner.label if result.winner else None


@pytest.mark.parametrize("terms", [{}, {"secret": True}, {"optional": ["ana"]}])
async def test_no_rules_out_a_suspected_dish_without_another_question(terms: dict[str, object]) -> None:
    result = await vote(await open_room(**terms), falafel=0, rice=3)
    assert name_winner(result) == "rice"
    assert not result.provisional
    assert not result.questions


@pytest.mark.parametrize(
    "ana", [SURE, ScriptedTwin("ana", importing=True), ScriptedTwin("ana", fails_in=frozenset({"ballot"}))]
)
async def test_no_is_outvoted_without_a_doubt_about_that_option(ana: ScriptedTwin) -> None:
    assert name_winner(await vote(await open_room(ana), ana, falafel=0, rice=3)) == "falafel"


@pytest.mark.parametrize(
    ("scores", "winner"), [({"falafel": 3}, "falafel"), ({"falafel": 2}, "falafel"), ({"rice": 3}, "rice")]
)
async def test_only_another_mark_on_the_dish_takes_the_veto_back(scores: dict[str, float], winner: str) -> None:
    harness = await open_room()
    await vote(harness, falafel=0)
    assert name_winner(await vote(harness, UNSURE, **scores)) == winner


@pytest.mark.parametrize(("before", "after"), [(SURE, UNSURE), (UNSURE, SURE)])
async def test_the_doubt_may_come_or_go_after_the_vote(before: ScriptedTwin, after: ScriptedTwin) -> None:
    harness = await open_room(before, wait_for_people=True)
    await vote(harness, before, falafel=0, rice=3)
    await harness.submit(ProfileChanged(person="ana"))
    assert name_winner(await harness.room(after, *FANS).run()) == "rice"


async def test_no_is_only_a_taste_once_the_person_has_called_the_dish_possible() -> None:
    harness = await open_room()
    [question] = (await harness.history()).list_open_questions("ana")
    await harness.submit(harness.paper.parse_answer(question, "yes"))
    assert name_winner(await vote(harness, falafel=0, rice=3)) == "falafel"


async def test_choosing_no_vetoes_a_suspected_yes() -> None:
    question = {"name": "falafel", "kind": "yes_no"}
    harness = await open_room(issues=[question])
    await harness.submit(harness.paper.parse_vote("ana", "no", {}))
    assert name_winner(await harness.room(UNSURE, *FANS).run()) != "yes"
