# ruff: noqa: E501  patterns are read as one line, with the marks people write
"""Attitudes to things, and the tables of words for diets, money and its limits."""

import re
from dataclasses import dataclass

from parley.preferences import PreferenceKind

LIKE, DISLIKE, DEALBREAKER = PreferenceKind.LIKE, PreferenceKind.DISLIKE, PreferenceKind.DEALBREAKER
INTEREST, SKILL, FACT = PreferenceKind.INTEREST, PreferenceKind.SKILL, PreferenceKind.FACT


@dataclass(frozen=True, slots=True)
class Attitude:
    """What a predicate says of its object. `axis` keeps slots of different questions apart ("allergy", "skill")."""

    kind: PreferenceKind
    polarity: int
    strength: float
    axis: str = ""


def likes(strength: float) -> Attitude:
    return Attitude(LIKE, 1, strength)


def dislikes(strength: float) -> Attitude:
    return Attitude(DISLIKE, -1, strength)


def refuses(strength: float = 1.0, axis: str = "") -> Attitude:
    return Attitude(DEALBREAKER, -1, strength, axis)


def requires(strength: float = 1.0, axis: str = "") -> Attitude:
    return Attitude(DEALBREAKER, 1, strength, axis)


def interests(strength: float) -> Attitude:
    return Attitude(INTEREST, 1, strength)


def skilled(strength: float) -> Attitude:
    return Attitude(SKILL, 1, strength, "skill")


def unskilled(strength: float) -> Attitude:
    return Attitude(SKILL, -1, strength, "skill")


ALLERGY = refuses(1.0, "allergy")
FREE = Attitude(PreferenceKind.AVAILABILITY, 1, 0.8, "availability")
TAKEN = Attitude(PreferenceKind.AVAILABILITY, -1, 0.9, "availability")
RELATED = Attitude(PreferenceKind.RELATION, 0, 0.6, "relation")

DIETS: dict[str, str] = {
    "vegetarian": "diet:animal", "vegan": "diet:animal", "pescatarian": "diet:animal", "pescetarian": "diet:animal",
    "flexitarian": "diet:animal", "veggie": "diet:animal", "plant-based": "diet:animal", "plant based": "diet:animal",
    "halal": "diet:halal", "kosher": "diet:kosher", "coeliac": "diet:gluten", "celiac": "diet:gluten",
    "gluten free": "diet:gluten", "gluten-free": "diet:gluten", "gluten intolerant": "allergy:gluten",
    "lactose intolerant": "allergy:lactos", "lactose-intolerant": "allergy:lactos", "dairy free": "diet:dairy",
    "dairy-free": "diet:dairy", "sugar free": "diet:sugar", "low carb": "diet:carb", "low-carb": "diet:carb",
    "low-fodmap": "diet:fodmap", "low fodmap": "diet:fodmap", "diabetic": "diet:sugar", "teetotal": "diet:alcohol",
    "sober": "diet:alcohol", "teetotaller": "diet:alcohol", "nut-free": "allergy:nut", "nut free": "allergy:nut",
    "keto": "diet:carb", "paleo": "diet:paleo", "jain": "diet:jain",
}  # fmt: skip
DIET = re.compile(
    r"(?:an? |strictly |strict |a strict |mostly |basically |lifelong |a lifelong |also |fully |on an? |following an? |follows? an? |follows? |adheres? to an? |sticks? to an? |maintain an? |observe an? |keep |eat |eating |"
    r"ha(?:ve|s) |go |went |gone |turned |become |became |now |on the )*"
    r"(?P<diet>"
    + "|".join(sorted(map(re.escape, DIETS), key=len, reverse=True))
    + r")s?(?: diet| disease| food| meals?| meat| person| only)?(?= |$)"
)
CEILING = re.compile(
    r"(?:can|could|will|would|do|does|must|should|may|want to|is|are) (?:not|never) (?:want to |like to |be able to |going to )?(?:spend|pay|go|cost|exceed|be|afford|budget|do)?(?: (?:any|anything))?(?: to)?(?: spend| pay)? ?"
    r"(?:more than|over|above|beyond|exceed(?:ing)?)?|(?:not|no|nothing) (?:more than|over|above|beyond)|budget|at (?:the (?:very )?)?most|max(?:imum)?|"
    r"up to|stretch to|not a (?:cent|penny) more|limit|under|below|less than|cheaper than|within|afford|cap|ceiling|no higher than|tops"
)
