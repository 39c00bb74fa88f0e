"""Follow a candidate through the organiser's edits, which may change its ID, its label and the name of its issue."""

from collections.abc import Sequence
from typing import Literal, NamedTuple

from parley.identity import derive_id
from parley.inference.vocabulary import is_common_word
from parley.options import Candidate
from parley.questions import Issue
from parley.questions.assignment import AssignmentIssue
from parley.text.words import WORD

type Target = tuple[str, str]
"""An issue's name and the ID of one of its candidates."""

Change = Literal["same", "edited", "replaced", "moved"]
"""`same`: typos aside. `edited`: it can be recognised. `replaced`: something new took its place, and may be the same
thing under another name. `moved`: another time took its place."""

_MIN_TYPO_LETTERS = 4  # "Room A" is not "Room B"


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
    def words(self) -> list[str]:
        """The words and numbers of its subject, in lower case."""
        return WORD.findall(self.subject.description.casefold()) or [self.subject.description]

    @property
    def terms(self) -> str:
        """A hash of what is typed about it, such as its time, price and ingredients."""
        typed = self.subject.with_attributes(categories=()).model_dump_json(exclude={"id", "label", "facts"})
        demands = self.issue.demands if isinstance(self.issue, AssignmentIssue) else None
        return derive_id("terms", typed, demands, self.issue.goal).hex

    @property
    def is_only_a_time(self) -> bool:
        """Whether it stands for a time alone, and not for something that takes place then."""
        return self.subject.is_only_a_time(self.issue.subject_kind)


class IssueDiff:
    """The difference between two versions of a room's issues.

    Attributes:
        listings: The candidates of the later version.
    """

    def __init__(self, before: Sequence[Issue], after: Sequence[Issue]) -> None:
        earlier, self.listings = index_listings(before), index_listings(after)
        self._names = {issue.name for issue in after}
        self._new_names = self._names - {issue.name for issue in before}
        self._gone = _list_missing(earlier, self.listings)
        self._new = _list_missing(self.listings, earlier)
        self._successors = {old.target: self._find_successors(old) for old in self._gone}
        for target in earlier.keys() - self._successors.keys():
            self._successors[target] = self._find_copies(earlier[target])

    def follow(self, target: Target) -> dict[Target, Change]:
        """Return what has become of a candidate. One that the organiser had not listed stays as it is."""
        return self._successors.get(target, {target: "same"})

    def list_added_times(self) -> set[Target]:
        """Return the times on offer that are neither an earlier candidate nor in its place."""
        times = {new.target for new in self._new if new.issue.is_time(new.candidate)}
        return times.difference(*self._successors.values())

    def list_changed_drops(self) -> list[Issue]:
        """Return the issues that were reversed, or offer something else to give up. No vote carries over to those."""
        followed = set[Target]().union(*self._successors.values())
        changed = [old for old in self._gone if not self._successors[old.target]]
        changed += [new for new in self._new if new.target not in followed]
        return [each.issue for each in changed if each.candidate.given_up]

    def _find_copies(self, kept: Listing) -> dict[Target, Change]:
        """Listing a candidate a second time must not get round a veto."""
        successors: dict[Target, Change] = {kept.target: "same"}
        for new in self._new:
            if new.issue.name == kept.issue.name and _gives_same_answer(kept, new) and _is_same(kept, new):
                successors[new.target] = "edited"
        return successors

    def _find_successors(self, old: Listing) -> dict[Target, Change]:
        rivals = [new for new in self._new if _gives_same_answer(old, new)]
        names = self._names & {old.issue.name} or self._new_names  # its issue, or what may be it under a new name
        nearby = [new for new in rivals if new.issue.name in names]
        same = [new for new in nearby if _is_same(old, new) and not _swaps_a_word(old, new)]
        if len(same) == 1:
            return {same[0].target: "same"}
        if old.candidate.given_up:
            return {}
        similar = [new for new in rivals if _resembles(old, new)]
        if similar:
            return {new.target: "edited" for new in similar}
        change: Change = "moved" if old.is_only_a_time else "replaced"
        return {new.target: change for new in nearby if not self._is_recognised(new)}

    def _is_recognised(self, new: Listing) -> bool:
        return any(_resembles(old, new) for old in self._gone)


def index_listings(issues: Sequence[Issue]) -> dict[Target, Listing]:
    """Return every candidate of the issues."""
    return {(issue.name, each.id): Listing(issue, each) for issue in issues for each in issue.candidates}


def _list_missing(listings: dict[Target, Listing], others: dict[Target, Listing]) -> list[Listing]:
    """Return the listings that `others` lacks, or has in another form."""
    missing = []
    for target, listing in listings.items():
        other = others.get(target)
        if other is None or (other.words, other.terms) != (listing.words, listing.terms):
            missing.append(listing)
    return missing


def _gives_same_answer(old: Listing, new: Listing) -> bool:
    """The candidates of a task or a yes/no question share their subject, so only their IDs tell them apart."""
    if old.issue.goal != new.issue.goal:
        return False
    if isinstance(old.issue, AssignmentIssue) != isinstance(new.issue, AssignmentIssue):
        return False
    if old.issue.judges_candidates or new.issue.judges_candidates:
        return not (old.issue.declines(old.candidate) or new.issue.declines(new.candidate))
    return old.candidate.id == new.candidate.id


def _resembles(old: Listing, new: Listing) -> bool:
    before, now = old.subject, new.subject
    if old.issue.is_time(old.candidate) and before.start and before.end and now.start and now.end:
        overlaps = before.start < now.end and now.start < before.end
        if overlaps or old.is_only_a_time:
            return overlaps
    if old.is_only_a_time and before.attributes.recurrence and now.attributes.recurrence:
        return before.attributes.recurrence.rrule == now.attributes.recurrence.rrule
    shorter, longer = sorted(({*filter(str.isalpha, each.words)} for each in (old, new)), key=len)
    is_reworded = bool(shorter) and shorter <= longer
    return old.target == new.target or is_reworded or _has_same_words(old, new)


def _is_same(old: Listing, new: Listing) -> bool:
    return _has_same_words(old, new) and old.terms == new.terms


def _swaps_a_word(old: Listing, new: Listing) -> bool:
    """From "hire" to "fire" is one letter, but no typo."""
    pairs = zip(old.words, new.words, strict=True)
    return any(one != other and is_common_word(one) and is_common_word(other) for one, other in pairs)


def _has_same_words(old: Listing, new: Listing) -> bool:
    return len(old.words) == len(new.words) and all(map(_is_same_word, old.words, new.words))


def _is_same_word(one: str, other: str) -> bool:
    """Allow one letter to be added, dropped, changed or swapped with the next (Damerau, 1964), but no digit."""
    if not (one + other).isalpha() or max(len(one), len(other)) < _MIN_TYPO_LETTERS:
        return one == other
    while one and one[:1] == other[:1]:
        one, other = one[1:], other[1:]
    is_swapped = one[:2] == other[:2][::-1] and one[2:] == other[2:]
    return is_swapped or one[1:] == other or one == other[1:] or one[1:] == other[1:]
