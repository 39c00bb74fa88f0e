"""In which order? A question that gives each candidate a place."""

from collections.abc import Sequence
from typing import Literal, override
from zoneinfo import ZoneInfo

from parley.options import Candidate, Choice
from parley.questions.base import ListIssue
from parley.questions.wording import describe_candidates


class RankingIssue(ListIssue):
    """An order of candidates, such as a backlog. Its choice has `places`."""

    picks_several = True
    is_ordered = True
    is_swappable = False
    is_debatable = False
    is_refusable = False
    stands_alone = True
    max_suggestions = 10
    counting_note = "The order follows from comparing each pair of items on every ballot (the Schulze method)."

    kind: Literal["ranking"] = "ranking"

    @property
    @override
    def is_reversible(self) -> bool:
        return False

    @override
    def group_favourites(self, ranked: Sequence[Candidate], liked: Sequence[Candidate]) -> list[Choice]:
        return []

    @override
    def find_booked(self, candidate: Candidate) -> Candidate:
        """A place in an order takes nobody's time."""
        return Candidate(id=candidate.id, label=candidate.label)

    @override
    def describe(self, zone: ZoneInfo) -> str:
        return f"an order of {describe_candidates(self.candidates, zone)}"
