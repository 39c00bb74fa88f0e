"""What a place or an activity must provide for a person to take part."""

from typing import ClassVar, Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import AccessFeature
from parley.profile.base import Edge, ExtractedClaim, Limit, label_choices, make_key

ACCESS_LABELS: dict[AccessFeature, str] = {
    "step_free": "step-free access",
    "limited_walking": "short walking distances",
    "hearing": "hearing support",
    "vision": "support for low vision",
    "quiet": "a quiet place",
    "assistance_animal": "access for an assistance animal",
}
_FORM_LABELS = {
    "step_free": "Step-free access",
    "limited_walking": "Little walking",
    "hearing": "Hearing support",
    "vision": "Vision support",
    "quiet": "A quiet place",
    "assistance_animal": "Assistance animal",
}


class AccessNeed(Limit, title="Access need"):
    """Something that a place or an activity must provide."""

    _disclosure: ClassVar = "access"

    type: Literal["access_need"] = "access_need"
    need: AccessFeature = Field(title="I need", json_schema_extra=label_choices(_FORM_LABELS))

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: there is one per access feature."""
        return make_key(self.type, self.need)

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe the need, as in "Needs step-free access"."""
        return f"Needs {ACCESS_LABELS[self.need]}"

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a dealbreaker edge for the graph, in favour of the needed feature."""
        return Edge("dealbreaker", ACCESS_LABELS[self.need], 1)


class Accessibility(ExtractedClaim):
    """A need."""

    kind: Literal["access"]
    object: AccessFeature

    def build_value(self, _: ZoneInfo) -> AccessNeed:
        """Convert this claim to a profile value, given the author's time zone."""
        return AccessNeed(need=self.object)
