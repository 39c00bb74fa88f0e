"""A dinner's options, limits that bear on them, and twins that rate them."""

from decimal import Decimal

from parley.attributes import OptionAttributes, Price
from parley.issues import Issue
from parley.options import Candidate
from parley.profile.entries import Profile
from parley.profile.money import PriceLimit
from parley.profile.values import ProfileValue
from parley.rooms.ballots import PrivateRating
from scenarios.simulation.profile_twin import ProfileTwin
from scenarios.simulation.room import build_profile_event
from tests.profiles import NOW, make_entry
from tests.unit.rating.fixtures import PEANUT, LiteralMatcher, evaluate, make_issue

DINNER = make_issue("dinner", "Peanut curry", "Mystery stew", "Rice")
CURRY, STEW, _ = DINNER.candidates
ALLERGY = make_entry(PEANUT)
LIMIT = make_entry(PriceLimit(amount=Decimal(40), currency="EUR"))


async def list_ratings(profile: Profile, issue: Issue = DINNER) -> tuple[PrivateRating, ...]:
    return (await evaluate(profile, issue)).list_ratings(issue)


def price(label: str, amount: int, currency: str = "EUR") -> Candidate:
    return Candidate(
        id=label, label=label, attributes=OptionAttributes(prices=(Price(amount=Decimal(amount), currency=currency),))
    )


def make_twin(person: str, *values: ProfileValue) -> ProfileTwin:
    return ProfileTwin(
        person,
        [build_profile_event(person, value.key, make_entry(value)) for value in values],
        NOW,
        matcher=LiteralMatcher(),
    )
