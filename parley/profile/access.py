"""What a place or an activity must provide for a person to take part."""

from typing import ClassVar, Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.attributes import AccessFeature
from parley.options import Candidate
from parley.profile.base import CheckContext, Edge, ExtractedClaim, Finding, Limit, label_choices, make_key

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
    answer_scope: ClassVar = "option"

    type: Literal["access_need"] = "access_need"
    need: AccessFeature = Field(title="I need", json_schema_extra=label_choices(_FORM_LABELS))

    @property
    @override
    def key(self) -> str:
        """The key under which a later entry replaces this one: there is one per access feature."""
        return make_key(self.type, self.need)

    @property
    @override
    def binds_only_self(self) -> bool:
        """Whether others may go ahead while the person stays out: true of every need but quiet."""
        return self.need != "quiet"

    @override
    def describe(self, timezone: str = "UTC") -> str:
        """Describe the need, as in "Needs step-free access"."""
        return f"Needs {ACCESS_LABELS[self.need]}"

    @override
    def to_edge(self, timezone: str = "UTC") -> Edge:
        """Return a dealbreaker edge for the graph, in favour of the needed feature."""
        return Edge("dealbreaker", ACCESS_LABELS[self.need], 1)

    @override
    def check(self, candidate: Candidate, context: CheckContext) -> Finding | None:
        """Return "violated" if the candidate is stated to lack the feature, and otherwise None."""
        if candidate.attributes.access.get(self.need) is False:
            return "violated"
        return None

    @override
    def explain_conflict(self, *, certain: bool) -> str:
        """Word the reason for a veto, certain or not: "needs step-free access"."""
        return f"needs {ACCESS_LABELS[self.need]}"


class Accessibility(ExtractedClaim):
    """A need."""

    kind: Literal["access"]
    object: AccessFeature

    def build_value(self, _: ZoneInfo) -> AccessNeed:
        """Convert this claim to a profile value, given the author's time zone."""
        return AccessNeed(need=self.object)
