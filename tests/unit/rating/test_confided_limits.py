"""A limit that was told in confidence counts until its person turns it off. The twins chat without an LLM."""

import pytest

from tests.unit.privacy.group import Group
from tests.unit.wording import Containing

ALLERGY = "I am allergic to mussels."


async def tell_and_decide(messages: list[str]) -> tuple[str, str | None]:
    """Return the twin's last reply to Ana, and what wins afterwards."""
    group = await Group.create_keyless(ana="", ben="I love mussels.")
    replies = [await group.world.ask("ana", text, f"m{number}", "ana") for number, text in enumerate(messages)]
    group.twins["ana"] = await group.world.twin("ana")
    await group.twins["ana"].editor.confirm_limits()
    room = await group.decide("Mussels", "Rice")
    assert "allerg" not in await group.read_everything(room, "ben")
    return replies[-1], (await group.read(room, "ben")).winner


@pytest.mark.parametrize(
    "messages",
    [
        [f"Between us, {ALLERGY}"],
        [f"{ALLERGY} Keep this private."],
        [ALLERGY, "Don't tell the others."],
        [ALLERGY, "I love jazz.", "Don't tell the others about my allergy"],
    ],
)
async def test_a_confided_constraint_counts_unnamed(messages: list[str]) -> None:
    reply, winner = await tell_and_decide(messages)
    assert Containing("Only the mediator", "“I cannot have any mussel.”") in reply.splitlines(), reply
    assert winner == "Rice", reply


@pytest.mark.parametrize(
    "messages",
    [
        [f"{ALLERGY} Do not use this in group decisions.", "1"],
        [ALLERGY, "Keep this private.", "Do not use this.", "1"],
        [ALLERGY, "I love jazz.", "Please don't use my allergy for decisions", "1"],
    ],
)
async def test_an_explicit_request_turns_a_constraint_off(messages: list[str]) -> None:
    reply, winner = await tell_and_decide(messages)
    assert reply.startswith("I won't use “Allergic to mussel"), reply
    assert "I'll rule out" not in reply
    assert winner == "Mussels"


@pytest.mark.parametrize("wish", ["Don't use mussels.", "Don't use it.", "Don't use that in the paella."])
async def test_a_wish_to_avoid_something_turns_nothing_off(wish: str) -> None:
    _, winner = await tell_and_decide([ALLERGY, wish])
    assert winner == "Rice"
