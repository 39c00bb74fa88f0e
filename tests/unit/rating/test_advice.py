"""What a twin recommends, and the explanations that it keeps of its verdicts."""

import pytest

from actors.advising.text import summarise_advice
from parley.rooms.recommendations import RecommendationRequest
from tests.unit.privacy.group import Group


@pytest.mark.parametrize(
    ("options", "summary"),
    [
        (("Pizza", "Sushi"), "I recommend “Sushi”"),
        (("Archery", "Bridge"), "I don't know which"),
        (("Archery", "Bridge", "Pizza"), "I don't know which"),
        (("Archery", "Pizza"), "“Archery” has the least against it"),
        (("Peanuts", "Peanut butter"), "All of these are ruled out"),
    ],
)
async def test_a_winner_is_named_only_on_evidence(options: tuple[str, ...], summary: str) -> None:
    group = await Group.create(ana="I love sushi.\n\nI hate pizza.\n\nI am allergic to peanuts.")
    request = RecommendationRequest(
        id="r", context="Which?", options=options, project=None, asked_at=group.world.clock.now()
    )
    assert summary in summarise_advice(await group.twins["ana"].recommender.recommend(request))


async def test_explanations_stay_out_of_the_room_and_survive_a_restart_but_not_forgetting() -> None:
    group = await Group.create(
        ana="I love sushi, because it reminds me of Osaka.\n\nI like olives.", ben="I like pizza."
    )
    await group.allow("ana", mode="speak_for_me")
    room = await group.decide("Pizza", "Sushi")
    assert "Osaka" not in str(await group.world.journal.read(f"room/{room}"))
    assert "Osaka" in str(await (await group.world.twin("ana")).explanations.load_explanations(room))

    await group.world.chat("ana", "Forget what I said about olives.")
    assert await (await group.world.twin("ana")).explanations.load_explanations(room) == {}


async def test_asking_for_advice_is_no_evidence() -> None:
    world = (await Group.create(ana="")).world
    question = "Which should I choose: origami or bouldering?"
    await world.chat("ana", question)
    request = RecommendationRequest(
        id="r", context=question, options=("origami", "bouldering"), project=None, asked_at=world.clock.now()
    )
    assert (await (await world.twin("ana")).recommender.recommend(request)).needs_rating
