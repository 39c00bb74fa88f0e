"""Compare two versions of the options that an organiser has listed.

An answer counts only for the very option that it was given for. A veto also holds against an added option with the same
label, or at an overlapping time.
"""

from collections.abc import Hashable, Sequence
from typing import NamedTuple

from parley.options import Candidate
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.text.words import split_words

type Target = tuple[str, str]
"""An issue's name and the ID of one of its candidates."""


class Listing(NamedTuple):
    """A candidate in its issue."""

    issue: Issue
    candidate: Candidate

    @property
    def target(self) -> Target:
        """The issue's name and the candidate's ID."""
        return self.issue.name, self.candidate.id

    @property
    def subject(self) -> Candidate:
        """What a person who accepts it agrees to take, or to give up."""
        return self.issue.find_subject(self.candidate).original

    @property
    def name(self) -> tuple[str, str]:
        """Its subject's label, without case and punctuation. For a task, also the ID of who would do it."""
        label = " ".join(split_words(self.subject.label)) or self.subject.label
        return label, self.candidate.id if isinstance(self.issue, AssignmentIssue) else ""

    @property
    def is_time(self) -> bool:
        """Whether it is one of the times on offer."""
        return self.issue.is_time(self.candidate)

    @property
    def can_be_vetoed(self) -> bool:
        """Whether it asks anything of anybody, unlike a "no", an abstention or dropping something."""
        return self.candidate.is_choice and not (self.issue.declines(self.candidate) or self.candidate.given_up)

    def has_terms_of(self, other: "Listing") -> bool:
        """Return whether accepting either means agreeing to the same."""
        if isinstance(self.issue, AssignmentIssue) and isinstance(other.issue, AssignmentIssue):
            return (self.subject, self.issue.demands) == (other.subject, other.issue.demands)
        return (self.subject, self.issue.goal) == (other.subject, other.issue.goal)

    def overlaps(self, other: "Listing") -> bool:
        """Return whether both are times on offer, and share some of their time or repeat alike."""
        if not (self.is_time and other.is_time):
            return False
        one, two = self.subject, other.subject
        if one.start and one.end and two.start and two.end:
            return one.start < two.end and two.start < one.end
        return one.attributes.recurrence is not None and one.attributes.recurrence == two.attributes.recurrence


class IssueDiff:
    """The difference between two versions of a room's issues. A changed candidate counts as removed and added.

    Attributes:
        before: The candidates of the earlier version.
        after: Those of the later one.
        removed: Those that only the earlier one has.
        added: Those that only the later one has.
    """

    def __init__(self, before: Sequence[Issue], after: Sequence[Issue]) -> None:
        self.before, self.after = index_listings(before), index_listings(after)
        self.removed = _find_missing(self.before, self.after)
        self.added = _find_missing(self.after, self.before)

    def identify(self, target: Target) -> Hashable:
        """Return what is equal for an earlier candidate and its copies in any version: their name and time."""
        listing = self.before.get(target)
        if listing is None or not listing.can_be_vetoed:
            return target
        return listing.name, listing.subject.timing

    def list_heirs(self, target: Target) -> list[Target]:
        """Return the other candidates against which a veto of an earlier one holds."""
        old = self.before.get(target)
        if old is None or not old.can_be_vetoed:
            return []
        alike = [new for new in self.added.values() if new.name == old.name or new.overlaps(old)]
        heirs = [new.target for new in alike if new.can_be_vetoed]
        as_idea = old.issue.name, old.candidate.label.lower()
        if target in self.removed and old.issue.takes_ideas and as_idea not in self.after:
            heirs.append(as_idea)  # anybody may propose it again
        return heirs


def index_listings(issues: Sequence[Issue]) -> dict[Target, Listing]:
    """Return every candidate of the issues."""
    return {(issue.name, each.id): Listing(issue, each) for issue in issues for each in issue.candidates}


def _find_missing(listings: dict[Target, Listing], others: dict[Target, Listing]) -> dict[Target, Listing]:
    """Return the listings that `others` lacks, or has on other terms."""
    kept = {target for target in listings.keys() & others.keys() if listings[target].has_terms_of(others[target])}
    return {target: listing for target, listing in listings.items() if target not in kept}
