"""The list of all profile types. Text is parsed into these once; nothing downstream parses it again."""

from typing import Annotated

from pydantic import Field

from parley.profile.access import Accessibility, AccessNeed
from parley.profile.conditions import Condition, Conditional, Help, Offer, OtherLimit, TextLimit
from parley.profile.facts import Knowledge, Pair, PersonalFact, Relationship, WorldFact
from parley.profile.food import Allergy, Diet, Food, NamedDiet
from parley.profile.money import MaxPrice, PriceLimit
from parley.profile.tastes import Attitude, Opinion, Preference
from parley.profile.time import Availability, Times
from parley.profile.work import Ability, Capacity, Skill, Workload

ProfileValue = Annotated[
    Allergy
    | Diet
    | AccessNeed
    | Availability
    | PriceLimit
    | Capacity
    | Skill
    | Preference
    | Opinion
    | Relationship
    | Conditional
    | TextLimit
    | PersonalFact
    | Knowledge
    | Offer,
    Field(discriminator="type"),
]

ValueClaim = (
    Food
    | NamedDiet
    | Accessibility
    | Times
    | MaxPrice
    | Workload
    | OtherLimit
    | Attitude
    | Ability
    | Condition
    | Help
    | WorldFact
    | Pair
)
"""The forms in which an LLM writes the values."""
