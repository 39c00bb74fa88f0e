"""One flat form for every type of profile value, as the graph and the API's untyped fields show it."""

from typing import Literal, NamedTuple

from parley.profile import values
from parley.profile.description import ACCESS_LABELS, describe_price_limit, describe_times, describe_value

EntryKind = Literal["like", "dislike", "dealbreaker", "skill", "relation", "availability", "fact"]

_SKILL_SCORES = {"none": -0.7, "beginner": 0.4, "competent": 0.75, "expert": 0.95}
_TIME_SCORES = {"unavailable": -1.0, "avoided": -0.5, "preferred": 0.5, "available": 0.8, "only": 1.0}


class ValueSummary(NamedTuple):
    """A flat value: `polarity` is 1 for the `object`, -1 against, 0 for a fact; `strength` is 0-1."""

    kind: EntryKind
    object: str
    polarity: int
    strength: float


def summarise_value(value: values.ProfileValue, timezone: str = "UTC") -> ValueSummary:
    """Flatten a value. This loses detail, so nothing is decided from the result."""
    match value:
        case values.Allergy():
            return _summarise("dealbreaker", value.allergen, -1)
        case values.Diet(name=str()):
            return _summarise("dealbreaker", describe_value(value).lower(), 1)
        case values.Diet() | values.TextConstraint():
            return _summarise("dealbreaker", ", ".join(value.excludes) or describe_value(value), -1)
        case values.AccessNeed():
            return _summarise("dealbreaker", ACCESS_LABELS[value.need], 1)
        case values.PriceLimit():
            return _summarise("dealbreaker", f"more than {describe_price_limit(value)}", -1)
        case values.Capacity() | values.Conditional():
            return _summarise("dealbreaker", describe_value(value), 1)
        case values.Availability():
            prefix = "only " if value.state == "only" else ""
            return _summarise("availability", prefix + describe_times(value, timezone), _TIME_SCORES[value.state])
        case values.Skill():
            return _summarise("skill", value.name, _SKILL_SCORES[value.level])
        case values.Preference(subject=subject, score=score) | values.Opinion(statement=subject, agreement=score):
            return _summarise("dislike" if score < 0 else "like", subject, score)
        case values.Relationship():
            return ValueSummary("relation", value.name or value.relation, 0, 0.6)
        case values.PersonalFact():
            return ValueSummary("fact", value.text, 0, 0.5)
        case values.Knowledge() | values.Offer():
            return ValueSummary("fact", describe_value(value, timezone), 0, 0.5)


def _summarise(kind: EntryKind, subject: str, score: float) -> ValueSummary:
    return ValueSummary(kind, subject, (score > 0) - (score < 0), float(abs(score)))
