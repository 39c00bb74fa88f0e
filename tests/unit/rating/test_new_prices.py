"""A comment tells of a price above a member's limit. The twins and the room are real, and the LLM is scripted."""

from typing import Any

from actors.representing.judging.llm import LlmMatcher
from parley.profile.money import PriceLimit
from parley.rooms.debate import Message
from parley.rooms.requests import OptionRequest
from parley.rooms.submissions import CloseRequested
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import build_profile_event
from tests.fakes.judgements import make_judgement
from tests.fakes.room_people import RoomHarness, make_config
from tests.profiles import NOW, make_entry
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import (
    like,
    priced,
)

KNOWN = {"ana": [like("sun"), PriceLimit(amount=500, currency="GBP")], "ben": [like("sun")]}


def judge(data: Any) -> object:
    """Prefer Lisbon, and find that it breaks any limit once the debate has the new price."""
    limits = [int(number) for number, source in data["evidence"].items() if "constraint" in source]
    likes = [number for number, source in data["evidence"].items() if "entry" in source]
    judgements = []
    for number, option in data["options"].items():
        is_lisbon = "Lisbon" in str(option)
        verdict = "breaks" if is_lisbon and "£620" in str(data.get("debate")) else "keeps"
        judgements.append(make_judgement(number, rating=5 if is_lisbon else 2, supporting=likes, **{verdict: limits}))
    return {"judgements": judgements}


async def test_a_comment_with_a_new_price_makes_the_closing_provisional_and_the_person_is_asked() -> None:
    twins = []
    for person, values in KNOWN.items():
        events = [build_profile_event(person, value.key, make_entry(value)) for value in values]
        twins.append(ProfileTwin(person, events, NOW, matcher=LlmMatcher(ScriptedModel(judge))))

    options = [OptionRequest(text=label, facts=priced(label, 380, "GBP").facts) for label in ("Leeds", "Lisbon")]
    terms = {"lists": [{"name": "trip", "options": options}], "wait_for_people": True, "mode": "poll"}
    harness = RoomHarness(make_config(list(KNOWN), terms, model="scripted"))
    assert not (await harness.room(*twins).run()).provisional

    await harness.submit(Message(id="price", person="ben", text="Lisbon? It's now £620 each."))
    await harness.submit(CloseRequested())
    result = await harness.room(*twins).run()
    assert result.winner.label == "Lisbon"
    assert result.provisional
    assert [question.person for question in result.questions] == ["ana"]
