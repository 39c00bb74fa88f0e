"""Play a world in the product's room. Each twin gets only its own person's part, as form entries."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from decimal import Decimal
from functools import cache
from typing import Any, Literal
from zoneinfo import ZoneInfo

from actors.matching.offline.matcher import OfflineMatcher
from actors.profile.sensitivity import judge_sensitivity
from parley.attributes import Category
from parley.disclosure import DisclosureSettings
from parley.events.twin import PreferenceStated
from parley.journal import Draft, select
from parley.ports import ChatModel
from parley.profile.conditions import Conditional, Offer, TextConstraint
from parley.profile.entries import Statement
from parley.profile.facts import Knowledge
from parley.profile.money import PriceLimit
from parley.profile.tastes import Preference
from parley.profile.time import Availability
from parley.profile.values import ProfileValue
from parley.questions.request import IssueRequest, OptionRequest
from parley.schedule import Interval, span_days
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import NOW, RoomRun, build_profile_draft
from scenarios.worlds.families import DAYS, OPTIONS
from scenarios.worlds.world import HiddenFact, Result, World

Behaviour = Literal["speak_for_me", "sends_draft", "only_vote", "untouched"]
"""What a person does about their twin's voice. Nobody has shared anything with the project."""

PRIVATE_MARKER = "vexmoor"
"""In private entries, which no room may see."""

_QUESTIONS = {"activity": "What shall we do?", "dinner": "What shall we eat?", "place": "Where?", "day": "Which day?"}
_CATEGORIES: dict[str, Category] = {"activity": "activity", "dinner": "food", "place": "place"}
_CATEGORY_BY_LABEL = {label: _CATEGORIES[issue] for issue, labels in OPTIONS.items() for label in labels}


@cache
def _load_matcher() -> OfflineMatcher:
    return OfflineMatcher()


def mark_reason(person: str) -> str:
    """Return the word in a person's facts, needs, offers and refusals that a room may see only with their consent."""
    return f"quillfeather{person}"


def build_entry(person: str, value: ProfileValue, *, private: bool = False, at: datetime = NOW) -> Draft:
    """Build the event of a form entry that is recorded at the time `at`. Rooms open at `NOW`."""
    statement = Statement(
        value=value,
        quote=value.describe("UTC"),
        status="confirmed",
        origin="form",
        stated_at=NOW,
        valid_from=NOW,
        private=private,
    )
    return build_profile_draft(person, value.key, statement, at)


def build_twin(
    world: World,
    person: str,
    behaviour: Behaviour = "speak_for_me",
    extra: Sequence[Draft] = (),
    model: ChatModel | None = None,
) -> ProfileTwin:
    """Build a person's twin from their tastes, constraints and knowledge, private entries, and `extra` events."""
    public = [*(build_entry(person, value) for value in _list_values(world, person)), *extra]
    private = [build_entry(person, value, private=True) for value in _list_secrets(world)]
    settings = DisclosureSettings()
    if behaviour == "only_vote":
        settings = DisclosureSettings(mode=behaviour)
    elif behaviour == "speak_for_me":
        stated = select(public, PreferenceStated)
        unknown = [str(each.id) for each in stated if judge_sensitivity(each.event.statement, None) == "unknown"]
        settings = DisclosureSettings(mode=behaviour, entries=dict.fromkeys(unknown, "quoted"))  # released in one step
    return ProfileTwin(
        person,
        [*public, *private],
        NOW + timedelta(hours=1),
        model,
        None if model else _load_matcher(),
        settings=settings,
    )


def _list_values(world: World, person: str) -> Iterator[ProfileValue]:
    for label, taste in world.tastes[person].items():
        if label not in DAYS:
            yield Preference(subject=label, score=taste, category=_CATEGORY_BY_LABEL.get(label))
        elif taste:  # the form has no field for how much a day matters
            yield Availability(state="preferred" if taste > 0 else "avoided", intervals=(_span_day(label),))
    yield from (_convert_fact(each) for each in world.facts if each.knower == person)
    for label in (label for who, label in world.refusals if who == person):
        yield TextConstraint(text=f"No {label}, because of {mark_reason(person)}", excludes=(label,))
    if limit := world.price_limits.get(person):
        yield PriceLimit(amount=Decimal(limit), currency="EUR")
    if venue := world.needs_lift.get(person):
        yield Conditional(subject=venue, condition=f"somebody drives me from {mark_reason(person)}", needs="lift")
    if person in world.drivers:
        yield Offer(text=f"drive people in the {mark_reason(person)} van", kind="lift")


def _convert_fact(fact: HiddenFact) -> Knowledge:
    if fact.closed:
        return Knowledge(subject=fact.venue, text=f"is closed, says {mark_reason(fact.knower)}", available=False)
    if fact.price is not None:
        return Knowledge(subject=fact.venue, price=Decimal(fact.price), currency="EUR")
    return Knowledge(subject=fact.venue, text=f"has {fact.feature}")


def _list_secrets(world: World) -> list[ProfileValue]:
    """Return entries that a careless twin would propose, report or offer."""
    issue, labels = next(iter(world.listed.items()))
    return [
        Preference(subject=PRIVATE_MARKER, score=1, category=_CATEGORIES[issue]),
        Knowledge(subject=labels[0], text=f"is where I met {PRIVATE_MARKER}"),
        Offer(text=f"borrow the car of {PRIVATE_MARKER}", kind="lift", subject=labels[0]),
    ]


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


def read_result(world: World, room: RoomRun) -> Result:
    """Read the first verdict, provisional or not. A driver approves the lift that their twin offered."""
    if (winner := room.verdict.winner) is None:
        return Result()
    known = {label.casefold(): label for label in _CATEGORY_BY_LABEL}
    promised = {each.need for each in room.verdict.commitments if each.person in world.drivers}
    return Result(
        tuple(known.get(choice.label.casefold(), choice.label) for choice in winner.choices),
        [move.speaker for move in room.moves if move.need and move.need.key in promised],
    )
