"""Which entries can speak against something that was decided."""

from parley.profile.facts import Knowledge
from parley.profile.tastes import Opinion, Preference
from parley.profile.values import ProfileValue

_STRONG_DISLIKE = -0.8


def may_cause_conflict(value: ProfileValue) -> bool:
    """Return whether a value is a hard limit, a strong dislike, or knowledge about an option."""
    return value.is_hard or isinstance(value, Knowledge) or is_strong_dislike(value)


def is_strong_dislike(value: ProfileValue) -> bool:
    """Whether a value is a taste or an opinion of -0.8 or less, on a scale from -1 to 1."""
    match value:
        case Preference(score=strength) | Opinion(agreement=strength):
            return strength <= _STRONG_DISLIKE
        case _:
            return False
