"""The budget that a question states rules out dearer options, or is reported as unused."""

from copy import replace

import pytest

from actors.representing.judging.facts import exceeds_budget
from negotiation.config import RoomEnvironment, RoomRequest, build_room_config, make_parse_request
from negotiation.questions.understanding import describe_understanding
from offline.questions.parser import parse_question
from parley.attributes import Price, PriceUnit
from parley.profile.money import PriceLimit
from parley.rooms.budgets import find_broken_budget
from parley.rooms.config import RoomConfig
from tests.profiles import NOW
from tests.unit.wording import Containing


def configure(question: str, budget: Price) -> RoomConfig:
    request = RoomRequest(project="club", question=question, participants=("ana", "ben"))
    environment = RoomEnvironment(room="r", names={"ana": "Ana", "ben": "Ben"}, asked_at=NOW)
    parsed = parse_question(make_parse_request(request, environment))
    return build_room_config(request, environment, replace(parsed, budget=budget))


def test_the_preview_names_what_is_over_the_budget() -> None:
    config = configure("Roma (€20 each) or Lotus (€40 each)?", Price(amount=60, currency="EUR", per="group"))
    text = describe_understanding(config).text
    assert "Lotus is over the budget" in text
    assert "Roma is over" not in text
    assert config.unused == ()


def test_a_budget_that_a_poll_cannot_enforce_is_unused() -> None:
    config = configure("Roma (€20 each) or Lotus?", Price(amount=30, currency="EUR", per="person"))
    assert config.unused == (Containing(" 30 EUR per person", "without a price"),)


@pytest.mark.parametrize(("per", "is_over"), [("person", False), ("household", True), ("group", True)])
def test_a_price_per_household_breaks_only_a_budget_that_it_certainly_exceeds(per: PriceUnit, is_over: bool) -> None:
    config = configure("Roma (€80 per household) or Lotus (€20 each)?", Price(amount=60, currency="EUR", per=per))
    roma = config.question.options[0]
    assert "80 EUR per household" in " ".join(config.question.list_lines(roma))
    assert bool(find_broken_budget(config.question, roma)) == is_over
    assert exceeds_budget(PriceLimit(amount=60, per=per), roma, config.question, "ana") == is_over


def test_a_price_per_household_is_not_multiplied_by_the_members() -> None:
    config = configure("Roma (€80 per household) or Lotus?", Price(amount=100, currency="EUR", per="group"))
    assert not find_broken_budget(config.question, config.question.options[0])
