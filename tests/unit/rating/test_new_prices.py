"""A comment tells of a price above a member's limit. The twins and the room are real, and the LLM is scripted."""

from typing import Any

from actors.matching.job import build_matcher
from negotiation.comments import COMMENT_PAUSE
from negotiation.mediator_llm import build_mediator
from parley.clock import FixedClock
from parley.profile.money import PriceLimit
from parley.rooms.debate import Message
from parley.rooms.results import Result
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import build_profile_event
from tests.fakes.judgements import make_judgement
from tests.fakes.room_people import RoomHarness, make_config
from tests.profiles import NOW, make_entry
from tests.unit.matching.requests import ScriptedModel
from tests.unit.rating.fixtures import like

KNOWN = {"ana": [like("sun"), PriceLimit(amount=500, currency="GBP")], "ben": [like("sun")]}
UNIT = {"currency": "GBP", "per": "person"}


def judge(data: Any) -> object:
    """Prefer Lisbon, and find that it breaks any limit once the debate has the new price."""
    limits = [number for number, source in data["evidence"].items() if "constraint" in source]
    likes = [number for number, source in data["evidence"].items() if "entry" in source]
    judgements = []
    for number, option in data["options"].items():
        is_lisbon = "Lisbon" in str(option)
        verdict = "breaks" if is_lisbon and "£620" in str(data.get("debate")) else "keeps"
        judgement = make_judgement(number, basis="stated", rating=5 if is_lisbon else 2, supporting=likes)
        judgements.append(judgement | {verdict: limits})
    return {"judgements": judgements, "struck": []}


async def raise_price(listed: list[str], *, is_corrected: bool = False) -> Result:
    """Let Lisbon lead at £380, comment, and return the result of the next pass.

    Args:
        listed: The options. The mediator proposes Lisbon if it is not among them.
        is_corrected: It then proposes it again at the new price.
    """

    def mediate(data: Any) -> object:
        has_risen = "£620" in str(data.get("debate"))
        if "Lisbon" in listed or (has_risen and not is_corrected):
            return {"decision": ["We go."]}
        lisbon = {"label": "Lisbon", "price": 620 if has_risen else 380, **UNIT}
        return {"proposal": [lisbon], "decision": ["We go south."]}

    twins = []
    for person, values in KNOWN.items():
        events = [build_profile_event(person, value.key, make_entry(value)) for value in values]
        twins.append(ProfileTwin(person, events, NOW, matcher=build_matcher(ScriptedModel(judge))))

    options = [{"label": label, "attributes": {"prices": [{"amount": 380, **UNIT}]}} for label in listed]
    terms = {"issues": [{"name": "trip", "options": options}], "wait_for_people": True}
    harness = RoomHarness(make_config(list(KNOWN), terms, model="scripted"))
    mediator = build_mediator(ScriptedModel(mediate))
    before = await harness.room(*twins, mediator=mediator).run()
    assert before.winner.label == "Lisbon"
    assert not before.provisional

    await harness.submit(Message(id="price", person="ben", text="Lisbon? It's now £620 each."))
    await harness.room(*twins, mediator=mediator).run()
    harness.clock = FixedClock(harness.clock.now() + 2 * COMMENT_PAUSE)
    return await harness.room(*twins, mediator=mediator).run()


async def test_a_listed_option_is_provisional_and_the_person_is_asked() -> None:
    result = await raise_price(["Leeds", "Lisbon"])
    assert result.winner.label == "Lisbon"
    assert result.provisional
    assert [question.person for question in result.questions] == ["ana"]


async def test_a_proposal_at_the_old_price_stops_leading_and_the_person_is_asked() -> None:
    result = await raise_price(["Leeds", "Hull"])
    assert result.winner.label in ("Leeds", "Hull")
    assert [question.person for question in result.questions] == ["ana"]


async def test_a_proposal_at_the_new_price_fails_without_a_question() -> None:
    result = await raise_price(["Leeds", "Hull"], is_corrected=True)
    assert result.winner.label in ("Leeds", "Hull")
    assert not result.questions
