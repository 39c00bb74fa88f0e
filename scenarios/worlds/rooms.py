"""Play a world in the product's room. Each twin gets only its own person's part, as form entries."""

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import Any
from zoneinfo import ZoneInfo

from parley.attributes import Category
from parley.journal import NewEvent
from parley.options import Option
from parley.ports import ChatModel
from parley.profile.conditions import TextConstraint
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.questions.request import IssueRequest, OptionRequest
from parley.schedule import Interval, span_days
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import NOW, build_profile_event
from scenarios.worlds.families import DAYS, OPTIONS
from scenarios.worlds.world import HiddenFact, Labels, World

_QUESTIONS = {"activity": "What shall we do?", "dinner": "What shall we eat?", "place": "Where?", "day": "Which day?"}
_CATEGORIES: dict[str, Category] = {"activity": "activity", "dinner": "food", "place": "place"}
_CATEGORY_BY_LABEL = {label: _CATEGORIES[issue] for issue, labels in OPTIONS.items() for label in labels}


def build_entry(person: str, value: ProfileValue) -> NewEvent:
    """Build the event of a form entry."""
    statement = Statement(
        value=value, quote=value.describe("UTC"), status="confirmed", origin="form", stated_at=NOW, valid_from=NOW
    )
    return build_profile_event(person, value.key, statement)


def build_twin(world: World, person: str, model: ChatModel | None = None) -> ProfileTwin:
    """Build a person's twin from their tastes, constraints and knowledge."""
    return ProfileTwin(person, [build_entry(person, value) for value in _list_values(world, person)], NOW, model)


def _list_values(world: World, person: str) -> Iterator[ProfileValue]:
    for label, taste in world.tastes[person].items():
        if label not in DAYS:
            yield Preference(subject=label, score=taste, category=_CATEGORY_BY_LABEL.get(label))
        elif taste:  # the form has no field for how much a day matters
            yield Availability(state="preferred" if taste > 0 else "avoided", intervals=(_span_day(label),))
    yield from (_convert_fact(each) for each in world.facts if each.knower == person)
    for label in (label for who, label in world.refusals if who == person):
        yield TextConstraint(text=f"No {label}", excludes=(label,))
    if limit := world.price_limits.get(person):
        yield PriceLimit(amount=Decimal(limit), currency="EUR")


def _convert_fact(fact: HiddenFact) -> Knowledge:
    if fact.closed:
        return Knowledge(subject=fact.venue, text="is closed", available=False)
    if fact.price is not None:
        return Knowledge(subject=fact.venue, price=Decimal(fact.price), currency="EUR")
    return Knowledge(subject=fact.venue, text=f"has {fact.feature}")


def _span_day(label: str) -> Interval:
    day = date.fromisoformat(label)
    return span_days(day, day, ZoneInfo("UTC"))


def _build_issue(name: str, labels: Sequence[str]) -> IssueRequest:
    if name != "day":
        return IssueRequest(name=name, kind="choice", options=tuple(OptionRequest(label=x) for x in labels))
    days = (OptionRequest(label=each, start=_span_day(each).start, end=_span_day(each).end) for each in labels)
    return IssueRequest(name=name, kind="day", options=tuple(days))


def build_request_fields(world: World) -> dict[str, Any]:
    """Return the `question` and `issues` of a room about the listed options."""
    issues = [_build_issue(name, labels) for name, labels in world.listed.items()]
    return {"question": " ".join(_QUESTIONS[name] for name in world.listed), "issues": issues}


def read_result(winner: Option) -> Labels:
    """Return the labels of a room's winner as worlds spell them."""
    known = {label.casefold(): label for label in _CATEGORY_BY_LABEL}
    return tuple(known.get(choice.label.casefold(), choice.label) for choice in winner.choices)
