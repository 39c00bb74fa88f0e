"""Which one, or which of these? A choice has the behaviour that is the default of all other kinds."""

from collections.abc import Sequence
from typing import Literal, override
from zoneinfo import ZoneInfo

from pydantic import Field

from parley.issues.base import ListIssue, describe_candidates
from parley.options import NO_OPINION, Choice


class ChoiceIssue(ListIssue):
    """One of several candidates, such as the restaurant."""

    kind: Literal["choice"] = "choice"


class SubsetIssue(ListIssue):
    """Some of several candidates, such as a menu or the fields of a profile.

    Attributes:
        seats: How many candidates are selected.
        personal: Each person may skip items of the selected subset.
    """

    picks_several = True
    is_swappable = False
    reports_ties = False
    max_suggestions = 10
    counting_note = "These are the best-liked items."

    kind: Literal["subset"] = "subset"
    seats: int | None = Field(default=None, ge=1)
    personal: bool = False

    @property
    def is_limited(self) -> bool:
        """Whether the items compete for seats or money."""
        return self.seats is not None or self.budget is not None

    @property
    @override
    def has_avoidable_items(self) -> bool:
        """Whether a person loses nothing by skipping an item, because items do not compete for seats or money."""
        return not self.is_limited

    @property
    @override
    def may_be_skipped(self) -> bool:
        """Whether an item can go ahead without somebody: items are personal, or there is no limit on them."""
        return self.personal or self.has_avoidable_items

    @override
    def combine_scores(self, scores: Sequence[float]) -> float:
        """Add up liked items with diminishing returns, so that something for everybody beats one dish that suits most.

        Neutral items change nothing, and disliked ones count half because they can be skipped. A mean would penalise
        every addition; a maximum would ignore dislikes. A single item keeps its score.
        """
        if len(scores) < 2:
            return super().combine_scores(scores)

        unmet = 1.0
        unspoiled = 1.0
        for score in sorted(scores):
            deviation = (score - NO_OPINION) / NO_OPINION
            unmet *= 1.0 - max(0.0, deviation)
            unspoiled *= 1.0 - max(0.0, -deviation) / 2
        return NO_OPINION + NO_OPINION * (unspoiled - unmet)

    @override
    def list_decided(self, choice: Choice, zone: ZoneInfo) -> list[str]:
        """Return the label of each chosen item, as its own line for the decision log."""
        return [candidate.label for candidate in choice.candidates]

    @override
    def describe(self, zone: ZoneInfo) -> str:
        """Say what is to be decided: "2 of pizza; sushi; salad", or "some of" if the number is open."""
        return f"{self.seats or 'some'} of {describe_candidates(self.candidates, zone)}"
