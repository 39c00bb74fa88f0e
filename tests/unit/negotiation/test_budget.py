"""The budget that a question states rules out dearer options, or is reported as unused."""

from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.shared.understanding import describe_understanding
from offline.questions.parser import parse_question
from parley.attributes import Price
from parley.rooms.config import RoomConfig
from tests.profiles import NOW


def configure(question: str, budget: Price) -> RoomConfig:
    request = RoomRequest(project="club", question=question, participants=("ana", "ben"))
    environment = RoomEnvironment(room="r", names={"ana": "Ana", "ben": "Ben"}, asked_at=NOW)
    parsed = parse_question(make_parse_request(request, environment))
    return build_room_config(request, environment, parsed.replace(budget=budget))


def test_the_preview_names_what_is_over_the_budget() -> None:
    config = configure("Roma (€20 each) or Lotus (€40 each)?", Price(amount=60, currency="EUR", per="group"))
    text = describe_understanding(config).text
    assert "Lotus is over the budget" in text
    assert "Roma is over" not in text
    assert config.unused == ()


def test_a_budget_that_a_poll_cannot_enforce_is_unused() -> None:
    config = configure("Roma (€20 each) or Lotus?", Price(amount=30, currency="EUR", per="person"))
    assert config.unused == ("the budget of 30 EUR per person, for options without a price",)
