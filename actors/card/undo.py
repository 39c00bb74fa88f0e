"""What a twin has just forgotten, kept aside for as long as its person may take that back."""

from parley.preferences import Decision, Preference
from parley.records import Value


class SetAside(Value):
    """`event`: the retraction. `next_message`: the one that may undo it, once there is one. The rest by evidence id."""

    event: str
    next_message: str | None = None
    preferences: dict[str, Preference]
    decisions: dict[str, Decision]
    projects: dict[str, str]
    silenced: frozenset[str]  # by this request, and not before it
